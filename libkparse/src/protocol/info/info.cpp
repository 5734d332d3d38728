// SPDX-License-Identifier: MIT
#include "protocol/info/info.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/wire/utf8.h"
#include "kparse/convert.h"
#include "protocol/decode/thread_programs.h"
#include "protocol/dump/payload.h"
#include "protocol/info/tables.h"
#include "protocol/schema/enums.h"
#include "protocol/schema/field_class.h"

namespace kparse {
namespace {

using What = TreeNode::What;

constexpr std::size_t longest_name = 100;
constexpr std::size_t longest_free_text = 160;
constexpr std::size_t most_topics = 2;
constexpr std::size_t most_values = 3;
constexpr std::size_t most_partitions = 64;
/// A list of this many bytes gets no further value.
constexpr std::size_t full_list = 160;

Interest every_field() { return Interest::everything(); }

/// Brokers end a member id with a UUID, of which the first eight digits tell members apart.
std::string_view without_uuid_tail(std::string_view id) {
  constexpr std::string_view shape = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";
  const auto fits = [](char c, char wanted) {
    return wanted == '-' ? c == '-' : (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f');
  };
  if (id.size() < shape.size() || !std::ranges::equal(id.substr(id.size() - shape.size()), shape, fits)) return id;
  return id.substr(0, id.size() - shape.size() + shape.find('-'));
}

void append_string(std::string& line, const TreeNode& row, const InfoSource& source) {
  const std::string_view value = text(source.bytes.subspan(row.value_offset, row.value_length));
  if (value.empty()) return;
  if (class_of(row.node) == FieldClass::text) {
    if (source.secret_words == nullptr) return append_info_text(line, value, longest_free_text);
    return append_info_text(line, without_secrets(value, *source.secret_words), longest_free_text);
  }
  const std::string_view shown = field(row.node).mark == Mark::member ? without_uuid_tail(value) : value;
  append_info_text(line, shown, longest_name);
  if (shown.size() < value.size() && shown.size() <= longest_name) line += "…";
}

void append_uuid(std::string& line, const TreeNode& row, const InfoSource& source) {
  const Bytes id = source.bytes.subspan(row.value_offset, row.value_length);
  if (std::ranges::all_of(id, [](std::uint8_t byte) { return byte == 0; })) return;
  const bool has_names = field(row.node).mark == Mark::topic_id && source.topic_name != nullptr;
  if (const std::string_view name = has_names ? source.topic_name(source.with, id.data()) : ""; !name.empty())
    return append_info_text(line, name, longest_name);
  char digits[uuid_text_size];
  uuid_text(id.data(), digits);
  line.append(digits, sizeof digits);
}

void append_integer(std::string& line, const TreeNode& row) {
  const Enumeration* const names = enumeration_of(row.node);
  const std::string_view name = names != nullptr ? value_name(*names, row.integer) : "";
  if (name.empty() && row.integer >= 0) line += std::to_string(row.integer);
  if (name.empty() || field(row.node).mark != Mark::generation)
    line += name;
  else
    line.append(std::to_string(row.integer)).append(" (").append(name).append(")");
}

void append_character(std::string& line, const Utf8Piece& piece, std::string_view bytes) {
  const bool is_c1_control = piece.code >= 0x80 && piece.code < 0xa0;
  if (!piece.valid || is_c1_control)
    line += "\ufffd";
  else if (piece.code >= 0x20 && piece.code != 0x7f)
    line += bytes;
  else if (const std::size_t known = std::string_view("\t\n\r").find(bytes); known != std::string_view::npos)
    line.append({'\\', "tnr"[known]});
  else
    line.append({'\xe2', '\x90', static_cast<char>(piece.code == 0x7f ? 0xa1 : 0x80 + piece.code)});
}

void append_more(std::string& line, std::size_t count) {
  if (count > 0) line.append(" and ").append(std::to_string(count)).append(" more");
}

/// "0-2,5"
void append_ranges(std::string& line, std::span<std::int64_t> numbers) {
  std::ranges::sort(numbers);
  for (std::size_t first = 0, last = 0; first < numbers.size(); first = ++last) {
    while (last + 1 < numbers.size() && numbers[last + 1] - numbers[last] <= 1) ++last;
    line.append(first == 0 ? "" : ",").append(std::to_string(numbers[first]));
    if (numbers[last] != numbers[first]) line.append("-").append(std::to_string(numbers[last]));
  }
}

class InfoWriter {
 public:
  InfoWriter(std::string& line, const InfoSource& source) : line_(line), source_(source), rows_(source.rows) {}

  /// The first item has no separator before it unless `separates_first`.
  void items(const Message& message, bool separates_first) {
    const std::size_t start = line_.size();
    for (const InfoTerm& item : tables::info_of_messages[static_cast<std::size_t>(&message - messages().data())]) {
      if (rows_.empty() && item.form != InfoForm::group) continue;
      const std::size_t before = line_.size();
      if (separates_first || before > start) line_ += " · ";
      if (!terms({&item, 1}, 0)) line_.resize(before);
    }
  }

 private:
  /// Calls `visit` with the index of each field that `paths` lead to from the struct at `from`.
  template <class Visit>
  void each_field(std::string_view paths, std::uint32_t from, const Visit& visit) const {
    while (!paths.empty() && !rows_.empty()) {
      const std::string_view path = paths.substr(0, paths.find(','));
      paths.remove_prefix(std::min(path.size() + 1, paths.size()));
      follow(path, from, visit);
    }
  }

  template <class Visit>
  void follow(std::string_view path, std::uint32_t from, const Visit& visit) const {
    const std::string_view name = path.substr(0, path.find('.'));
    for (std::uint32_t i = from + 1; i < rows_[from].end; i = rows_[i].end) {
      if (!is_value(rows_[i]) || field(rows_[i].node).name != name) continue;
      if (name.size() == path.size()) return visit(i);
      return each_element(i, [&](std::uint32_t element) { follow(path.substr(name.size() + 1), element, visit); });
    }
  }

  /// Visits the elements of an array, or else the field itself unless it is null.
  template <class Visit>
  void each_element(std::uint32_t row, const Visit& visit) const {
    if (rows_[row].what == What::null) return;
    if (rows_[row].what != What::array) return visit(row);
    for (std::uint32_t i = row + 1; i < rows_[row].end; i = rows_[i].end)
      if (is_value(rows_[i]) && rows_[i].what != What::null) visit(i);
  }

  template <class Visit>
  void each_value(const InfoTerm& term, std::uint32_t from, const Visit& visit) const {
    each_field(term.paths, from, [&](std::uint32_t row) { each_element(row, visit); });
  }

  static bool is_value(const TreeNode& row) {
    return row.what != What::framing && row.what != What::rest && row.what != What::unknown_tag;
  }

  [[nodiscard]] Bytes bytes_of(std::uint32_t row) const {
    return source_.bytes.subspan(rows_[row].value_offset, rows_[row].value_length);
  }

  /// Returns whether any of them had a value.
  bool terms(std::span<const InfoTerm> list, std::uint32_t from) {
    const std::size_t start = line_.size();
    for (const InfoTerm& term : list) {
      const std::size_t before = line_.size();
      const std::size_t punctuation = before == start ? term.before.find_first_not_of(" ,:-") : 0;
      line_ += term.before.substr(std::min(punctuation, term.before.size()));
      const std::size_t value = line_.size();
      append(term, from);
      if (line_.size() == value)
        line_.resize(before);
      else
        line_ += term.after;
    }
    return line_.size() > start;
  }

  void append(const InfoTerm& term, std::uint32_t from) {
    switch (term.form) {
      case InfoForm::sequence:
        terms({term.parts, term.part_count}, from);
        return;
      case InfoForm::count:
        return count(term, from);
      case InfoForm::null:
        if (any_field(term, from, [](const TreeNode& row) { return row.what == What::null; })) line_ += term.argument;
        return;
      case InfoForm::topic:
        return topic(term, from);
      case InfoForm::partitions:
        return partitions(term, from);
      case InfoForm::reason:
        return reason(term, from);
      default:
        return list(term, from);
    }
  }

  bool any_field(const InfoTerm& term, std::uint32_t from, bool (*test)(const TreeNode&)) const {
    bool found = false;
    each_field(term.paths, from, [&](std::uint32_t row) { found = found || test(rows_[row]); });
    return found;
  }

  void list(const InfoTerm& term, std::uint32_t from) {
    const bool of_topics = term.form == InfoForm::topics;
    if (of_topics && source_.omits_topics) return;
    const std::size_t start = line_.size();
    std::array<std::pair<std::size_t, std::size_t>, most_values> shown{};  // Positions and sizes in the line.
    std::size_t count = 0;
    std::size_t more = 0;
    each_value(term, from, [&](std::uint32_t row) {
      if (count == (of_topics ? most_topics : most_values) || line_.size() - start >= full_list) return void(++more);
      const std::size_t before = line_.size();
      if (count > 0) line_ += term.form == InfoForm::each ? "; " : ", ";
      const std::size_t at = line_.size();
      element(term, row);
      const std::string_view all = line_;
      const auto is_same = [&](const auto& old) { return all.substr(old.first, old.second) == all.substr(at); };
      // The unused places are empty, so they drop an element without text.
      if (std::ranges::any_of(shown, is_same)) return line_.resize(before);
      shown[count++] = {at, line_.size() - at};
    });
    append_more(line_, more);
    if (of_topics && more > 0) line_ += more == 1 ? " topic" : " topics";
    if (count > 0) return;
    if (term.form == InfoForm::group) append_info_text(line_, source_.group, longest_name);
    const auto is_empty = [](const TreeNode& row) { return row.what == What::array && row.integer == 0; };
    const bool of_structs = of_topics || term.form == InfoForm::each;
    if (of_structs && !source_.has_error && any_field(term, from, is_empty)) line_ += term.argument;
  }

  void element(const InfoTerm& term, std::uint32_t row) {
    const std::size_t slash = term.argument.find('/');
    switch (term.form) {
      case InfoForm::each:
      case InfoForm::topics:
        terms({term.parts, term.part_count}, row);
        return;
      case InfoForm::number:
        if (rows_[row].integer >= 0) line_ += std::to_string(rows_[row].integer);
        return;
      case InfoForm::choice:
        line_ += rows_[row].integer != 0 ? term.argument.substr(0, slash) : term.argument.substr(slash + 1);
        return;
      case InfoForm::consumer:
        return consumer_data(term, row);
      case InfoForm::sasl:
        return append_login(line_, source_.mechanism, bytes_of(row));
      default:
        return append_info_value(line_, rows_[row], source_);
    }
  }

  void count(const InfoTerm& term, std::uint32_t from) {
    std::size_t total = 0;
    each_value(term, from, [&total](std::uint32_t /*row*/) { ++total; });
    if (total > 0) line_.append(std::to_string(total)).append(" ").append(term.argument).append(total == 1 ? "" : "s");
  }

  void topic(const InfoTerm& term, std::uint32_t from) {
    const std::size_t start = line_.size();
    for (const What wanted : {What::string, What::uuid}) {
      each_value(term, from, [&](std::uint32_t row) {
        if (line_.size() == start && rows_[row].what == wanted) append_info_value(line_, rows_[row], source_);
      });
    }
  }

  void partitions(const InfoTerm& term, std::uint32_t from) {
    std::array<std::int64_t, most_partitions> numbers;  // NOLINT(*-member-init): only `total` of them are read.
    std::size_t total = 0;
    const bool has_offsets = !term.argument.empty();
    each_value(term, from, [&](std::uint32_t row) {
      if (total == 0) line_ += '[';
      if (total < numbers.size()) numbers[total] = rows_[row].integer;
      if (++total > most_values || !has_offsets) return;
      line_.append(total == 1 ? "" : ",").append(std::to_string(rows_[row].integer));
      const InfoTerm offset{InfoForm::value, "@", "", term.argument, "", nullptr, 0};
      terms({&offset, 1}, rows_[row].parent);
    });
    if (total == 0) return;
    if (has_offsets)
      append_more(line_, total - std::min(total, most_values));
    else if (total > numbers.size())
      line_.append(std::to_string(total)).append(" partitions");
    else
      append_ranges(line_, std::span(numbers).first(total));
    line_ += ']';
  }

  /// Only beside an error code, because some responses say "NONE" otherwise.
  void reason(const InfoTerm& term, std::uint32_t from) {
    if (!source_.has_error) return;
    const std::size_t start = line_.size();
    each_value(term, from, [&](std::uint32_t row) {
      const std::uint32_t around = rows_[row].parent;
      for (std::uint32_t i = around + 1; i < rows_[around].end && line_.size() == start; i = rows_[i].end)
        if (rows_[i].what == What::integer && rows_[i].integer != 0 && field(rows_[i].node).mark == Mark::error)
          append_info_value(line_, rows_[row], source_);
    });
  }

  [[nodiscard]] std::string_view protocol_type() const {
    std::string_view type = source_.protocol_type;
    each_field("protocolType", 0, [&](std::uint32_t row) {
      if (rows_[row].what == What::string) type = text(bytes_of(row));
    });
    return type;
  }

  void consumer_data(const InfoTerm& term, std::uint32_t row) {
    const std::size_t start = line_.size();
    const Bytes data = bytes_of(row);
    const bool is_assignment = field(rows_[row].node).mark == Mark::assignment;
    const Message& message =
        *find_message(is_assignment ? "ConsumerProtocolAssignment" : "ConsumerProtocolSubscription");
    if (!data.empty() && !versioned(message, data)) return;
    if (line_.size() == start && !source_.has_error) line_ += term.argument;
  }

  /// If the group's protocol type is unknown, only what fits to the last byte counts. Returns whether it is decoded.
  bool versioned(const Message& message, Bytes data) {
    const std::string_view type = protocol_type();
    if (data.size() < 2 || data[0] >= 0x80 || !(type.empty() || type == "consumer")) return false;
    const int version = data[0] << 8 | data[1];
    InfoSource inner = source_;
    inner.bytes = data.subspan(2);
    Tree tree;
    // Later versions only add fields at the end.
    const Layout layout = layout_for(message, std::min<int>(version, message.versions.hi), inner.bytes);
    const Error error = tree.fill(thread_programs<every_field>(), layout, inner.bytes);
    throw_if_no_memory(error);
    inner.rows = tree.nodes();
    if (error || inner.rows.empty()) return false;
    if (type.empty() && version <= message.versions.hi && inner.rows.back().what == What::rest) return false;
    InfoWriter(line_, inner).items(message, false);
    return true;
  }

  std::string& line_;
  const InfoSource& source_;
  std::span<const TreeNode> rows_;
};

}  // namespace

void append_info(std::string& line, const Message& message, const InfoSource& source) {
  InfoWriter(line, source).items(message, true);
}

void append_info_value(std::string& line, const TreeNode& row, const InfoSource& source) {
  if (row.what == What::string) append_string(line, row, source);
  if (row.what == What::uuid) append_uuid(line, row, source);
  if (row.what == What::integer) append_integer(line, row);
  if (row.what == What::boolean) line += row.integer != 0 ? "True" : "False";
}

void append_info_text(std::string& line, std::string_view text, std::size_t most) {
  const bool is_cut = text.size() > most;
  while (is_cut && most > 0 && (text[most] & 0xc0) == 0x80) --most;
  text = text.substr(0, most);
  for (std::size_t at = 0; at < text.size();) {
    const Utf8Piece piece = utf8_piece(text, at);
    append_character(line, piece, text.substr(at, piece.size));
    at += piece.size;
  }
  if (is_cut) line += "…";
}

void append_login(std::string& line, std::string_view mechanism, Bytes token) {
  append_info_text(line, mechanism, longest_name);
  const std::string user = sasl_user(mechanism, token);
  if (user.empty()) return;
  line += ", user ";
  append_info_text(line, user, longest_name);
}

}  // namespace kparse
