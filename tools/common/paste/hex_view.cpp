// SPDX-License-Identifier: MIT
#include "common/paste/hex_view.h"

#include <algorithm>
#include <span>

#include <fmt/format.h>

#include "decode/cut_records.h"
#include "decode/error_text.h"
#include "kparse/compress.h"
#include "kparse/convert.h"
#include "kparse/enums.h"
#include "kparse/record_walk.h"
#include "kparse/varint.h"
#include "render/human.h"
#include "render/print.h"
#include "render/reflow.h"
#include "render/short_escapes.h"

namespace kparse::cli {
namespace {

constexpr std::size_t bytes_per_row = 8;
constexpr std::size_t most_rows = 16;
constexpr std::size_t label_column = 6 + 3 * bytes_per_row + 1;

std::string quoted(Bytes value) {
  constexpr std::size_t longest = 200;
  return fmt::format("\"{}\"{}", with_short_escapes(text(value.first(std::min(value.size(), longest)))),
                     value.size() > longest ? "…" : "");
}

std::string data_text(Bytes value) {
  const bool binary = std::ranges::any_of(value, [](std::uint8_t c) { return c < '\t'; });
  return binary ? plural(value.size(), "byte") : quoted(value);
}

std::string integer_text(const TreeNode& row) {
  const Mark mark = field(row.node).mark;
  const Api* api = mark == Mark::api_key ? find_api(static_cast<int>(row.integer)) : nullptr;
  const std::string_view name = api != nullptr        ? api->name
                                : mark == Mark::error ? error_name(static_cast<int>(row.integer))
                                                      : "";
  return name.empty() ? std::to_string(row.integer) : fmt::format("{} ({})", row.integer, name);
}

std::int64_t big_endian(Bytes bytes) {
  std::uint64_t value = !bytes.empty() && bytes[0] >= 0x80 ? ~std::uint64_t{0} : 0;
  for (const std::uint8_t byte : bytes) value = value << 8 | byte;
  return static_cast<std::int64_t>(value);
}

Bytes take_bytes(Bytes& rest, std::size_t size) {
  const Bytes taken = rest.first(std::min(size, rest.size()));
  rest = rest.subspan(taken.size());
  return taken;
}

/// Takes a zigzag varint, or nothing if it is cut or too long.
Bytes take_varint(Bytes& rest, std::int64_t& value) {
  std::uint64_t bits = 0;
  for (std::size_t i = 0; i < std::min<std::size_t>(rest.size(), 10); ++i) {
    bits |= std::uint64_t{rest[i] & 0x7fU} << (7 * i);
    if (rest[i] >= 0x80) continue;
    value = static_cast<std::int64_t>(bits >> 1 ^ (0 - (bits & 1)));
    return take_bytes(rest, i + 1);
  }
  return {};
}

bool starts_with_record(Bytes bytes) {
  std::int64_t length = 0;
  return !take_varint(bytes, length).empty() && length > 0 && length <= std::ssize(bytes);
}

struct FixedField {
  std::string_view name;
  std::size_t size;
};
// Source: Kafka's documentation, "Record Batch" and "Old Message Format".
constexpr FixedField batch_fields[] = {
    {"baseOffset", 8},   {"batchLength", 4}, {"partitionLeaderEpoch", 4}, {"magic", 1},
    {"crc", 4},          {"attributes", 2},  {"lastOffsetDelta", 4},      {"baseTimestamp", 8},
    {"maxTimestamp", 8}, {"producerId", 8},  {"producerEpoch", 2},        {"baseSequence", 4},
    {"count", 4}};
constexpr FixedField message_fields[] = {{"offset", 8}, {"messageSize", 4}, {"crc", 4},
                                         {"magic", 1},  {"attributes", 1},  {"timestamp", 8}};

/// The library's verdict on one batch.
struct BatchCheck : RecordSink {
  Batch batch;
  Error error;
  void end_batch(const Batch& b, const Error& e) {
    batch = b;
    error = e;
  }
};

}  // namespace

HexView::HexView(Output& out, Painter paint, std::size_t width, const RecordOptions& records)
    : out_(out),
      paint_(paint),
      width_(width == 0 ? SIZE_MAX / 2 : std::max<std::size_t>(width, 60)),
      records_(records) {}

void HexView::row(Bytes bytes, std::size_t depth, std::string_view label, bool hidden) {
  const std::size_t indent = std::min<std::size_t>(2 * depth, 16);
  const std::size_t room = width_ - label_column - indent - 2;
  const std::vector<std::string> labels = reflow(label, room, room - 2);
  const std::size_t rows = (bytes.size() + bytes_per_row - 1) / bytes_per_row;
  for (std::size_t i = 0; i < std::max(std::min(rows, most_rows), labels.size()); ++i) {
    std::string line = i < std::min(rows, most_rows) ? fmt::format("{:04x} ", offset_ + i * bytes_per_row) : "";
    if (i + 1 == most_rows && rows > most_rows) {
      line += fmt::format(" ... {} more bytes", bytes.size() - i * bytes_per_row);
    } else if (!line.empty()) {
      for (const std::uint8_t byte :
           bytes.subspan(i * bytes_per_row).first(std::min(bytes_per_row, bytes.size() - i * bytes_per_row)))
        line += hidden ? " **" : fmt::format(" {:02x}", byte);
    }
    if (i < labels.size()) line = fmt::format("{:<{}}{}", line, label_column + indent + (i > 0 ? 2 : 0), labels[i]);
    print_to(out_, "{}\n", line);
  }
  offset_ += bytes.size();
}

void HexView::failure(std::string_view what) {
  out_.write(hanging(paint_(Style::red, ">>>>  "), paint_(Style::red, what), 6, width_));
}

void HexView::message(const FoundMessage& found, bool hide_secrets) {
  offset_ = 0;
  print_to(out_, "{}\n",
           paint_(Style::bold, found.message != nullptr ? fmt::format("{} v{}", found.message->name, found.version)
                                                        : "Unknown message"));
  if (found.size) row({found.bytes.data() - 4, 4}, 0, fmt::format("{} = {}", paint_(Style::cyan, "size"), *found.size));
  if (found.message == nullptr) return row(found.bytes, 0, "not decoded", hide_secrets);
  Bytes body = found.bytes;
  if (found.header) {
    const Api& api = *find_api(found.message->api_key);
    const bool request = found.message->kind == Kind::request;
    const int version =
        request ? request_header_version(api, found.version) : response_header_version(api, found.version);
    const RequestHeader as_request = decode_request_header(body);
    const ResponseHeader as_response = decode_response_header(body, version);
    const bool broken = request ? static_cast<bool>(as_request.error) : static_cast<bool>(as_response.error);
    const Bytes header = take_bytes(body, broken ? body.size() : request ? as_request.size : as_response.size);
    fields(*find_message(request ? "RequestHeader" : "ResponseHeader"), version, header, broken && hide_secrets);
    if (broken) return;
  }
  fields(*found.message, found.version, body, hide_secrets, found.size ? found.missing() : UINT64_MAX);
}

void HexView::fields(const Message& message, int version, Bytes bytes, bool hide_secrets, std::uint64_t missing) {
  if (records_.draft != nullptr) version = draft_body_version(message, version, bytes);
  Tree tree;
  const Error error = tree.fill(programs_, layout_for(message, version, bytes), bytes);
  throw_if_no_memory(error);
  const CutRecords cut = hide_secrets ? CutRecords{} : cut_records(bytes, error, missing);
  const std::span<const TreeNode> rows = tree.nodes();
  std::vector<std::size_t> depths(rows.size());
  bool failure_shown = !error;
  const auto show_failure = [&] {
    if (!std::exchange(failure_shown, true)) failure("decoding failed here: " + explain_error(error));
  };
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const TreeNode& node = rows[i];
    const TreeNode* parent = node.parent == TreeNode::none ? nullptr : &rows[node.parent];
    const std::size_t depth = depths[i] = parent == nullptr ? 0 : depths[node.parent] + 1;
    const bool in_array = parent != nullptr && parent->what == TreeNode::What::array;
    const std::string name = paint_(Style::cyan, in_array               ? fmt::format("[{}]", node.index)
                                                 : node.node == no_node ? ""
                                                                        : std::string(field(node.node).name));
    const Bytes own = bytes.subspan(node.offset, node.length);
    if (node.what == TreeNode::What::rest && cut && own.size() > cut.bytes.size()) {
      // The rest hangs on the message, but the field belongs beside the last one that was read.
      const std::size_t inner = i > 0 ? depths[i - 1] : depth;
      row(own.first(own.size() - cut.bytes.size()), inner,
          fmt::format("{} = {}", paint_(Style::cyan, field(error.node).name), plural(cut.size, "byte")));
      batches(cut.bytes, inner + 1, cut.size - cut.bytes.size());
    } else if (node.what == TreeNode::What::rest) {
      if (node.offset + node.length == bytes.size()) show_failure();
      if (!own.empty()) row(own, depth, error || tree.left_out() > 0 ? "not decoded" : "surplus bytes", hide_secrets);
    } else if (node.what == TreeNode::What::framing) {
      const bool tags = parent == nullptr || parent->what != TreeNode::What::array;
      row(own, depth,
          paint_(Style::dim, !tags                            ? fmt::format("count = {}", parent->integer)
                             : own.size() == 1 && own[0] == 0 ? "no tagged fields"
                                                              : "tags or null marker"));
    } else if (node.leaf()) {
      leaf(node, bytes, depth, name, hide_secrets);
    } else {
      row({}, depth, name);
    }
  }
  show_failure();
}

void HexView::leaf(const TreeNode& node, Bytes bytes, std::size_t depth, const std::string& name, bool hide_secrets) {
  using What = TreeNode::What;
  const Bytes own = bytes.subspan(node.offset, node.length);
  const Bytes value = bytes.subspan(node.value_offset, node.value_length);
  const auto show = [&](const std::string& text) { row(own, depth, fmt::format("{} = {}", name, text)); };
  const bool opaque = node.what == What::bytes || node.what == What::records || node.what == What::unknown_tag;
  if (hide_secrets && !value.empty() &&
      (opaque || field(node.node).secret || field(node.node).mark == Mark::config_value))
    return row(own, depth, name + " = (redacted)", true);
  switch (node.what) {
    case What::null:
      return show("null");
    case What::boolean:
      return show(node.integer != 0 ? "true" : "false");
    case What::integer:
      return show(integer_text(node));
    case What::float64:
      return show(fmt::format("{}", node.real));
    case What::uuid:
      return show(uuid_text(own.last(16).data()));
    case What::string:
      return show(quoted(value));
    case What::unknown_tag:
      return row(own, depth, fmt::format("unknown tag {}", node.integer));
    case What::records:
      row(own.first(own.size() - value.size()), depth, fmt::format("{} = {}", name, plural(value.size(), "byte")));
      return batches(value, depth + 1);
    default:
      return show(plural(value.size(), "byte"));
  }
}

void HexView::withheld(Bytes bytes, std::string_view name) {
  offset_ = 0;
  row(bytes, 0, fmt::format("{} (redacted): may hold a secret; see --secrets show", name), true);
}

void HexView::record_batches(Bytes bytes, bool hide_secrets) {
  offset_ = 0;
  batches(bytes, 0, UINT64_MAX, hide_secrets);
}

void HexView::batches(Bytes set, std::size_t depth, std::uint64_t missing, bool hide_cut_record) {
  while (!set.empty()) {
    const std::int64_t length = set.size() >= 12 ? big_endian(set.subspan(8, 4)) : -1;
    if (length < 6) return row(set, depth, "incomplete batch");
    const std::size_t size = 12 + static_cast<std::size_t>(length);
    if (size <= set.size()) {
      batch(take_bytes(set, size), depth);
      continue;
    }
    // A batch that overruns its set was cut by the broker.
    if (size - set.size() > missing || !cut_batch(set, depth, hide_cut_record)) row(set, depth, "incomplete batch");
    return;
  }
}

bool HexView::cut_batch(Bytes bytes, std::size_t depth, bool hide_cut_record) {
  if (bytes.size() < detail::batch_header || bytes[16] != 2 || load_be<std::uint16_t>(&bytes[21]) >= 0x80) return false;
  const Batch b = detail::sound_batch(bytes, 0, {.verify_crc = false});
  if (b.codec > Codec::zstd) return false;
  row({}, depth, paint_(Style::cyan, "batch") + paint_(Style::yellow, " (cut: its records are unverified)"));
  header(bytes, b, depth + 1);
  if (b.codec != Codec::none) {
    row(bytes, depth + 1, "compressed records: --format json shows what they yield");
    return true;
  }
  for (std::size_t index = 0; starts_with_record(bytes) && record(bytes, depth + 1, index);) ++index;
  if (!bytes.empty()) row(bytes, depth + 1, "incomplete record", hide_cut_record);
  return true;
}

void HexView::header(Bytes& rest, const Batch& b, std::size_t depth) {
  const bool current = b.magic == 2 && !b.draft;
  for (const FixedField& f :
       current ? std::span(batch_fields).first(13) : std::span(message_fields).first(b.magic == 0 ? 5 : 6)) {
    if (rest.size() < f.size) break;
    const Bytes own = take_bytes(rest, f.size);
    std::string value = std::to_string(big_endian(own));
    if (f.name == "crc") value = !b.crc_checked ? "not checked" : b.crc_valid ? "correct" : paint_(Style::red, "wrong");
    if (f.name == "attributes")
      value += fmt::format(" (codec {}{}{})", name_of(b.codec), b.transactional ? ", transactional" : "",
                           b.control ? ", control" : "");
    row(own, depth, fmt::format("{} = {}", paint_(Style::cyan, f.name), value));
  }
}

void HexView::batch(Bytes bytes, std::size_t depth) {
  BatchCheck check;
  Scratch scratch;
  read_records(bytes, records_, scratch, check);
  throw_if_no_memory(check.error);
  const Batch& b = check.batch;
  const bool current = b.magic == 2 && !b.draft;
  row({}, depth, paint_(Style::cyan, current ? "batch" : "message"));
  header(bytes, b, depth + 1);
  const bool plain = current && b.codec == Codec::none;
  for (std::size_t index = 0; plain && !bytes.empty() && record(bytes, depth + 1, index);) ++index;
  if (check.error) failure("the batch is broken: " + explain_error(check.error));
  if (!bytes.empty()) row(bytes, depth + 1, plain ? "not decoded" : current ? "compressed records" : "key and value");
}

bool HexView::record(Bytes& rest, std::size_t depth, std::size_t index) {
  std::int64_t value = 0;
  const auto number = [&](std::string_view name) {
    const Bytes own = take_varint(rest, value);
    if (!own.empty()) row(own, depth + 1, fmt::format("{} = {}", paint_(Style::cyan, name), value));
    return !own.empty();
  };
  const auto data = [&](std::string_view name) {
    Bytes after = rest;
    const std::size_t length_size = take_varint(after, value).size();
    if (length_size == 0 || value > static_cast<std::int64_t>(after.size())) return false;
    const auto size = static_cast<std::size_t>(std::max<std::int64_t>(value, 0));
    row(take_bytes(rest, length_size + size), depth + 1,
        fmt::format("{} = {}", paint_(Style::cyan, name), value < 0 ? "null" : data_text(after.first(size))));
    return true;
  };
  row({}, depth, paint_(Style::cyan, fmt::format("record [{}]", index)));
  if (!number("length") || rest.empty()) return false;
  const auto length = static_cast<std::size_t>(value);
  const std::size_t start = offset_;
  row(take_bytes(rest, 1), depth + 1, paint_(Style::cyan, "attributes"));
  if (!number("timestampDelta") || !number("offsetDelta") || !data("key") || !data("value") || !number("headerCount"))
    return false;
  for (std::int64_t left = value; left > 0; --left)
    if (!data("header key") || !data("header value")) return false;
  return offset_ - start == length;
}

}  // namespace kparse::cli
