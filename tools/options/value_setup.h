// SPDX-License-Identifier: MIT
// The options that decode record keys and values, and the decoder that they describe.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "kparse/serde.h"
#include "options/option_table.h"

namespace kparse::cli {

class Diagnostics;
struct CommonOptions;

struct SchemaOptions {
  struct TopicFormat {
    std::string topics;
    RecordPart part;
    std::string format;
  };

  bool decode_values = false;
  std::vector<std::string> folders;
  serde::RegistryOptions registry;
  std::vector<TopicFormat> formats;

  [[nodiscard]] bool any() const noexcept {
    return decode_values || !folders.empty() || !registry.url.empty() || !formats.empty();
  }
};

/// `table` keeps references to `options`. --decode-values is only for commands that read traffic.
void add_schema_options(OptionTable& table, SchemaOptions& options, bool reads_traffic);

class ValueSetup {
 public:
  /// Sets `options.values` and `options.streams`, which point into this object. Returns status_done, or the status to
  /// end with after it has printed the error.
  [[nodiscard]] int load(CommonOptions& options, Diagnostics& diagnostics);
  /// After the command has run: warns of formats whose topics it did not meet.
  void finish(Diagnostics& diagnostics) const;

 private:
  std::unique_ptr<serde::SchemaDecoder> decoder_;
  std::unique_ptr<StreamListener> traffic_;
};

}  // namespace kparse::cli
