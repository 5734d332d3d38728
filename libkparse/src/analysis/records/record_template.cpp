// SPDX-License-Identifier: MIT
#include "analysis/records/record_template.h"

#include <algorithm>
#include <utility>

#include "analysis/render/human.h"
#include "analysis/render/short_escapes.h"
#include "base/support/ascii.h"
#include "base/support/format.h"
#include "kparse/analysis/listing.h"
#include "kparse/convert.h"
#include "protocol/schema/credentials.h"

namespace kparse::analysis {
namespace {

/// `text` starts after the backslash.
std::optional<char> take_template_escape(std::string_view& text) {
  if (std::uint8_t byte = 0; text.size() >= 3 && text[0] == 'x' && read_hex(text.substr(1, 2), &byte)) {
    text.remove_prefix(3);
    return static_cast<char>(byte);
  }
  const std::size_t known = text.empty() ? std::string_view::npos : std::string_view("nrt\\0").find(text[0]);
  if (known == std::string_view::npos) return std::nullopt;
  text.remove_prefix(1);
  return "\n\r\t\\"[known];
}

std::int64_t nullable_size(Bytes bytes) noexcept {
  return bytes.data() != nullptr ? static_cast<std::int64_t>(bytes.size()) : -1;
}

}  // namespace

std::string parse_record_template(std::string_view text, std::vector<TemplatePart>& parts) {
  while (!text.empty()) {
    std::optional<char> literal = text[0];
    text.remove_prefix(1);
    if (literal == '\\') {
      literal = take_template_escape(text);
      if (!literal)
        return format_text(R"(unknown escape '\{}' (expected \n, \r, \t, \0, \\ or \xNN))", text.substr(0, 1));
    } else if (literal == '%' && text.starts_with("H{") && text.find('}') != std::string_view::npos) {
      parts.push_back({'H', std::string(text.substr(2, text.find('}') - 2))});
      text.remove_prefix(text.find('}') + 1);
      continue;
    } else if (literal == '%') {
      if (text.empty() || std::string_view("%tpokKsSRhTcvnCF").find(text[0]) == std::string_view::npos)
        return format_text(
            "unknown token '%{}' (expected %t %p %o %k %K %s %S %R %h %H{{NAME}} %T %c %v %n %C %F or %%)",
            text.substr(0, 1));
      const char token = text[0];
      text.remove_prefix(1);
      if (token != '%') {
        parts.push_back({token, ""});
        continue;
      }
    }
    if (parts.empty() || parts.back().token != 0) parts.emplace_back();
    parts.back().text += *literal;
  }
  return "";
}

bool has_token(std::string_view text, char token) {
  std::vector<TemplatePart> parts;
  (void)parse_record_template(text, parts);
  return std::ranges::count(parts, token, &TemplatePart::token) > 0;
}

std::string check_record_template(std::string_view text) {
  std::vector<TemplatePart> parts;
  return parse_record_template(text, parts);
}

RecordTemplate::RecordTemplate(Output& out, std::vector<TemplatePart> parts, BytesAs bytes, bool show_secrets,
                               ValueDecoder* values, const HeaderTypes* header_types)
    : out_(out),
      parts_(std::move(parts)),
      bytes_(bytes),
      terminal_(out.is_terminal()),
      internal_(show_secrets),
      values_(bytes == BytesAs::text ? values : nullptr),
      header_types_(bytes == BytesAs::text ? header_types : nullptr) {}

void RecordTemplate::begin_field(const RecordsPlace& place) {
  topic_ = place.topic.empty() && place.topic_id != nullptr ? uuid_text(place.topic_id) : std::string(place.topic);
  topic_name_ = place.topic;
  client_id_ = place.client_id;
  via_ = place.via_name();
  stored_ = place.stored;
  partition_ = place.partition;
  at_ = place.at;
  internal_.set_topic(place.topic);
}

void RecordTemplate::write_text(std::string_view text) {
  if (terminal_) return out_.write(with_short_escapes(text));
  out_.write(text);
}

void RecordTemplate::write_value(Bytes bytes) {
  if (bytes_ == BytesAs::hex) return out_.write(to_hex(bytes));
  if (bytes_ == BytesAs::base64) return out_.write(base64_text(bytes));
  if (bytes_ != BytesAs::nothing) write_text(text(bytes));
}

/// Only a type that the user gave changes the bytes.
void RecordTemplate::write_header_value(const RecordHeader& header) {
  const HeaderType* const type = header_types_ != nullptr ? header_types_->find(header.name) : nullptr;
  const std::optional<HeaderValue> value = type != nullptr ? type->read(header.value) : std::nullopt;
  write_value(value ? value->bytes() : header.value);
}

void RecordTemplate::write_headers(const Record& record) {
  HeaderReader reader(record);
  std::string_view separator;
  for (RecordHeader header; reader.next(header); separator = ",") {
    out_.write(separator);
    write_text(header.name);
    out_.write(header.value.data() != nullptr ? "=" : "=NULL");
    write_header_value(header);
  }
}

/// The last header of a name counts, as in Kafka's Headers.lastHeader().
void RecordTemplate::write_header(const Record& record, std::string_view name) {
  HeaderReader reader(record);
  Bytes value;
  for (RecordHeader header; reader.next(header);)
    if (header.name == name) value = header.value;
  write_header_value({name, value});
}

void RecordTemplate::record(const Batch& batch, const Record& record, const RecordCopy& copy) {
  const Bytes value = internal_.decode(batch, record) ? bytes_of(redacted_text) : record.value;
  const auto shown = [&](RecordPart part, Bytes raw) {
    const DecodedValue decoded = decode_part(values_, topic_name_, batch, record, part);
    return decoded.decoded() ? decoded.bytes() : raw;
  };
  const Bytes shown_key = shown(RecordPart::key, record.key), shown_value = shown(RecordPart::value, value);
  for (const auto& [token, literal] : parts_) {
    switch (token) {
      case 't':
        write_text(topic_);
        break;
      case 'p':
        out_.write(std::to_string(partition_));
        break;
      case 'o':
        out_.write(std::to_string(copy.offset.value_or(-1)));
        break;
      case 'k':
        write_value(shown_key);
        break;
      case 'K':
        out_.write(std::to_string(nullable_size(record.key)));
        break;
      case 's':
        write_value(shown_value);
        break;
      case 'S':
        out_.write(std::to_string(nullable_size(value)));
        break;
      case 'R':
        for (int shift = 24; shift >= 0; shift -= 8)
          write_text(std::string(1, static_cast<char>(nullable_size(shown_value) >> shift)));
        break;
      case 'h':
        write_headers(record);
        break;
      case 'H':
        write_header(record, literal);
        break;
      case 'T':
        out_.write(std::to_string(record.timestamp));
        break;
      case 'c':
        write_text(client_id_);
        break;
      case 'v':
        out_.write(via_);
        break;
      case 'F':
        out_.write(name_of(copy.fate));
        break;
      case 'n':
        stored_ ? out_.write("-1") : out_.write(std::to_string(at_.packet));
        break;
      case 'C':
        if (!stored_ || at_.time_ns >= 0) out_.write(rfc3339(at_.time_ns));
        break;
      default:
        out_.write(literal);
    }
  }
}

}  // namespace kparse::analysis
