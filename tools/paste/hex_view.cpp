// SPDX-License-Identifier: MIT
#include "paste/hex_view.h"

#include <algorithm>
#include <span>

#include <fmt/format.h>

#include "analysis/render/human.h"
#include "analysis/render/print.h"
#include "analysis/render/reflow.h"
#include "analysis/render/short_escapes.h"
#include "kparse/compress.h"
#include "kparse/convert.h"
#include "kparse/record_walk.h"
#include "paste/cut_body.h"
#include "protocol/decode/cut_records.h"
#include "protocol/decode/error_text.h"
#include "protocol/records/record_mask.h"
#include "protocol/records/unread_bytes.h"
#include "protocol/schema/enums.h"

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

/// Java reads any negative length as null, but the protocol defines only -1.
std::string null_text(std::int64_t length) { return length == -1 ? "null" : fmt::format("invalid length {}", length); }

/// The length in a null field of a message. A compact one is a varint of 0, which may be padded.
std::int64_t length_of_null(Bytes field) noexcept {
  if ((field.size() != 2 && field.size() != 4) || field[0] < 0x80) return -1;
  const auto is_padding = [](std::uint8_t byte) { return byte == 0x80; };
  if (field.back() == 0 && std::ranges::all_of(field.first(field.size() - 1), is_padding)) return -1;
  return field.size() == 2 ? load_be<std::int16_t>(field.data()) : load_be<std::int32_t>(field.data());
}

/// A header's name cannot be null.
bool is_invalid_name(const EntryField& f) noexcept { return f.name == "header key" && f.number < 0; }

Bytes take_bytes(Bytes& rest, std::size_t size) {
  const Bytes taken = rest.first(std::min(size, rest.size()));
  rest = rest.subspan(taken.size());
  return taken;
}

/// The library's verdict on one batch.
struct BatchCheck : RecordSink {
  Batch batch;
  Error error;
  RecordMask mask;
  void record(const Batch& /*batch*/, const Record& r) { (void)mask.apply(r); }
  void end_batch(const Batch& b, const Error& e) {
    batch = b;
    error = e;
  }
};

}  // namespace

HexView::HexView(Output& out, Painter paint, std::size_t width, const RecordOptions& records, bool show_credentials)
    : out_(out),
      paint_(paint),
      width_(width == 0 ? SIZE_MAX / 2 : std::max<std::size_t>(width, 60)),
      records_(records),
      show_credentials_(show_credentials) {}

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
  cut_ = found.is_cut();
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
  const CutBody body(programs_, layout_for(message, version, bytes), bytes, tree, cut_);
  const Error& error = body.error();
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
      const bool hidden = hide_secrets || (!show_credentials_ && unread_bytes_may_be_secret(own));
      if (!own.empty()) row(own, depth, error || tree.left_out() > 0 ? "not decoded" : "surplus bytes", hidden);
    } else if (node.what == TreeNode::What::framing) {
      const bool tags = parent == nullptr || parent->what != TreeNode::What::array;
      row(own, depth,
          paint_(Style::dim, !tags ? fmt::format("count = {}", body.count_at(node.offset, parent->integer))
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
  if (!show_credentials_ && node.what == What::string && !value.empty() && is_free_text(field(node.node))) {
    const std::string shown = without_secrets(text(value), request_secrets_);
    if (shown != text(value)) return row(own, depth, fmt::format("{} = {}", name, quoted(bytes_of(shown))), true);
  }
  switch (node.what) {
    case What::null:
      return show(null_text(length_of_null(own)));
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
  const auto incomplete = [&] {
    row(set, depth, "incomplete batch", !show_credentials_ && unread_batches_may_be_secret(set));
  };
  while (!set.empty()) {
    const std::int64_t length = set.size() >= log_overhead ? batch_format::batch_length.read(set) : -1;
    if (length < 6) return incomplete();
    const std::size_t size = log_overhead + static_cast<std::size_t>(length);
    if (size <= set.size()) {
      batch(take_bytes(set, size), depth);
      continue;
    }
    const EntryStart start(set, missing);
    return start.is_cut ? cut_batch(set, start, depth, hide_cut_record) : incomplete();
  }
}

void HexView::cut_batch(Bytes bytes, const EntryStart& start, std::size_t depth, bool hide_cut_record) {
  const bool old = start.magic == 0 || start.magic == 1;
  const bool may_be_secret = !show_credentials_ && unread_batches_may_be_secret(bytes);
  Batch b;
  if (!old && bytes.size() >= batch_format::header_size) b = detail::sound_batch(bytes, 0, {.verify_crc = false});
  b.magic = static_cast<std::int8_t>(start.magic);
  b.codec = static_cast<Codec>(start.codec);
  row({}, depth++,
      paint_(Style::cyan, old ? "message" : "batch") + paint_(Style::yellow, " (cut: its records are unverified)"));
  const bool has_header = header(bytes, b, depth);
  if (has_header && old) key_and_value(bytes, depth);
  const bool has_records = has_header && !old;
  if (has_records && b.codec != Codec::none)
    return row(bytes, depth, "compressed records: --format json shows what they yield", !show_credentials_);
  for (std::size_t index = 0; has_records && !bytes.empty(); ++index) {
    const bool whole = EntryFields(bytes, {}).whole_record_size() > 0;
    if (!record(bytes, depth, fmt::format("{}record [{}]", whole ? "" : "incomplete ", index),
                hide_cut_record && !whole))
      break;
  }
  if (!bytes.empty()) row(bytes, depth, "not decoded", may_be_secret || (hide_cut_record && has_records));
}

bool HexView::header(Bytes& rest, const Batch& b, std::size_t depth) {
  EntryFields entry(rest, [&](const EntryField& f) {
    std::string value = std::to_string(f.number);
    if (f.name == "crc") value = !b.crc_checked ? "not checked" : b.crc_valid ? "correct" : paint_(Style::red, "wrong");
    if (f.name == "attributes")
      value += fmt::format(" (codec {}{}{})", name_of(b.codec), b.transactional ? ", transactional" : "",
                           b.control ? ", control" : "");
    row(f.encoded, depth, fmt::format("{} = {}", paint_(Style::cyan, f.name), value));
  });
  const bool whole = entry.header(b.draft || b.magic > 2 ? 1 : b.magic);
  rest = entry.rest();
  return whole;
}

void HexView::batch(Bytes bytes, std::size_t depth) {
  BatchCheck check;
  Scratch scratch;
  read_records(bytes, records_, scratch, check);
  throw_if_no_memory(check.error);
  const Batch& b = check.batch;
  // Compression leaves much of the text as it is.
  const bool hidden =
      !show_credentials_ && (check.mask.changed() > 0 || (check.error && unread_batches_may_be_secret(bytes)));
  const bool current = b.magic == 2 && !b.draft;
  row({}, depth, paint_(Style::cyan, current ? "batch" : "message"));
  header(bytes, b, depth + 1);
  const bool plain = current && b.codec == Codec::none;
  for (std::size_t index = 0; plain && !bytes.empty() && record(bytes, depth + 1, fmt::format("record [{}]", index));)
    ++index;
  if (!current && !b.draft && !check.error) key_and_value(bytes, depth + 1);
  if (check.error) failure("the batch is broken: " + explain_error(check.error));
  const std::string_view rest = plain ? "not decoded" : current ? "compressed records" : "key and value";
  if (!bytes.empty()) row(bytes, depth + 1, rest, hidden);
}

bool HexView::record(Bytes& rest, std::size_t depth, std::string_view title, bool hide_data) {
  row({}, depth, paint_(Style::cyan, title));
  bool broken = false;
  EntryFields entry(rest, [&](const EntryField& f) {
    if (broken) return;
    entry_field(f, depth + 1, hide_data);
    rest = rest.subspan(f.encoded.size());
    broken = is_invalid_name(f);
  });
  return entry.record() && !broken;
}

void HexView::key_and_value(Bytes& rest, std::size_t depth) {
  EntryFields entry(rest, [&](const EntryField& f) { entry_field(f, depth, false); });
  entry.key_and_value();
  rest = entry.rest();
}

void HexView::entry_field(const EntryField& f, std::size_t depth, bool hide_data) {
  const bool hidden = (hide_data && !f.data.empty()) || (f.holds_credential && !show_credentials_);
  std::string value = std::to_string(f.number);
  if (f.is_data) value = f.number < 0 ? null_text(f.number) : data_text(f.data);
  if (is_invalid_name(f)) value = fmt::format("invalid length {}", f.number);
  if (hidden) value = "(redacted)";
  if (f.is_cut()) value += fmt::format(" (only {} of {} bytes)", f.data.size(), f.number);
  row(f.encoded, depth, fmt::format("{} = {}", paint_(Style::cyan, f.name), value), hidden);
}

}  // namespace kparse::cli
