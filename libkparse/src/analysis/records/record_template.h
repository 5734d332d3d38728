// SPDX-License-Identifier: MIT
// Records in a layout that the user gives, as with kcat's -f.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "analysis/records/internal_decoder.h"
#include "analysis/records/record_out.h"
#include "kparse/analysis/output.h"
#include "kparse/value_decoder.h"
#include "protocol/dump/typed_headers.h"

namespace kparse::analysis {

struct TemplatePart {
  char token = 0;    ///< The letter after %, or 0 for literal text.
  std::string text;  ///< The literal text, or the name in %H{name}.
};

/// Returns what is wrong with `text`, or "".
[[nodiscard]] std::string parse_record_template(std::string_view text, std::vector<TemplatePart>& parts);

[[nodiscard]] bool has_token(std::string_view text, char token);

/// Files and pipes get keys and values as they are. A terminal gets control characters as escapes.
class RecordTemplate final : public RecordOut {
 public:
  RecordTemplate(Output& out, std::vector<TemplatePart> parts, BytesAs bytes, bool show_secrets,
                 ValueDecoder* values = nullptr, const HeaderTypes* header_types = nullptr);

  void begin_field(const RecordsPlace& place) override;
  void record(const Batch& batch, const Record& record, const RecordCopy& copy) override;

 private:
  void write_text(std::string_view text);
  void write_value(Bytes bytes);
  void write_header_value(const RecordHeader& header);
  void write_headers(const Record& record);
  void write_header(const Record& record, std::string_view name);

  Output& out_;
  std::vector<TemplatePart> parts_;
  BytesAs bytes_;
  bool terminal_;
  InternalDecoder internal_;
  ValueDecoder* values_;
  const HeaderTypes* header_types_;
  std::string topic_, client_id_;
  std::string_view topic_name_, via_;
  std::int32_t partition_ = 0;
  Stamp at_;
  bool stored_ = false;
};

}  // namespace kparse::analysis
