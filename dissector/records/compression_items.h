// SPDX-License-Identifier: GPL-2.0-or-later
// The container around compressed records as items: kparse.xerial.*, .snappy.*, .lz4.*, .zstd.* and .gzip.*.
#pragma once

#include "item_writer.h"
#include "kparse/compress.h"

namespace kparse::dissector {

void register_compression_fields(int proto);
[[nodiscard]] bool compression_fields_asked_for();

/// `payload` stands at `at` of the writer's bytes.
void add_compression(const ItemWriter&, Codec, Bytes payload, int at);

}  // namespace kparse::dissector
