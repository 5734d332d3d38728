// SPDX-License-Identifier: GPL-2.0-or-later
// What `kparse records --recognise` finds in a record, as items: trace and schema ids, CloudEvents, value wrappers.
#pragma once

#include "item_writer.h"
#include "kparse/records.h"

namespace kparse::dissector {

void register_convention_fields(int proto);
[[nodiscard]] bool convention_fields_asked_for();

void add_convention_items(const ItemWriter&, const Record&);

}  // namespace kparse::dissector
