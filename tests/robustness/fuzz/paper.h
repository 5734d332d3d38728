// SPDX-License-Identifier: MIT
// Output that goes nowhere, and JSON that must be JSON.
#pragma once

#include <rapidjson/document.h>
#include <rapidjson/reader.h>

#include <string_view>

#include "kparse/analysis/output.h"
#include "targets.h"

namespace kparse::fuzz {

class Paper final : public analysis::Output {
  bool deliver(std::string_view) override { return true; }
};

[[nodiscard]] inline bool is_json(std::string_view text) {
  rapidjson::MemoryStream raw(text.data(), text.size());
  rapidjson::EncodedInputStream<rapidjson::UTF8<>, rapidjson::MemoryStream> stream(raw);
  rapidjson::BaseReaderHandler<> nobody;
  return !rapidjson::Reader().Parse<rapidjson::kParseIterativeFlag | rapidjson::kParseValidateEncodingFlag>(stream, nobody).IsError();
}

}  // namespace kparse::fuzz
