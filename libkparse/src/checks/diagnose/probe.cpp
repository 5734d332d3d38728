// SPDX-License-Identifier: MIT
#include "checks/diagnose/probe.h"

#include <algorithm>
#include <bit>
#include <utility>

#include "base/wire/batch_header.h"
#include "base/wire/utf8.h"
#include "kparse/varint.h"
#include "kparse/walker.h"
#include "protocol/decode/plausible.h"

namespace kparse::diagnose {
namespace {

/// The size in bytes of the first batch, or 0 unless all of one is there.
std::size_t whole_batch_size(Bytes records) noexcept {
  const std::size_t size = declared_batch_size(records);
  if (size == 0 || size > records.size()) return 0;
  // A partition's offsets can look like a length and magic 0, so the key and the value must fill the message.
  return records[batch_format::magic.at] == 2 || key_and_value_fill_message(records, size) ? size : 0;
}

using Format = Encoding::Format;

bool fits_in(std::int64_t value, const Encoding& encoding) noexcept {
  if (encoding.width >= 8) return true;
  const std::int64_t limit = std::int64_t{1} << (8 * encoding.width);
  return value >= -limit / 2 && value < limit;
}

/// Removes a header's key or value from the start of `bytes`. Returns its length, or nothing if it is not all there.
std::optional<std::int64_t> skip_header_part(Bytes& bytes) noexcept {
  std::uint64_t bits = 0;
  const std::uint8_t* const next = read_uvarlong(bytes.data(), bytes.data() + bytes.size(), bits);
  if (next == nullptr) return std::nullopt;
  bytes = bytes.subspan(static_cast<std::size_t>(next - bytes.data()));
  const std::int64_t length = zigzag(bits);
  if (length < -1 || length > std::ssize(bytes)) return std::nullopt;
  if (length > 0) bytes = bytes.subspan(static_cast<std::size_t>(length));
  return length;
}

}  // namespace

Probe::Step::Step(Probe& probe, std::string_view name, std::int64_t index) noexcept : probe_(probe) {
  if (probe.depth_ < probe.path_.size()) probe.path_[probe.depth_] = {name, index};
  ++probe.depth_;
}

bool Probe::require(bool condition) noexcept {
  failed_ = failed_ || !condition;
  return ok();
}

bool Probe::expect(bool condition) {
  if (!options_.lenient) return require(condition);
  doubt(!condition);
  return ok();
}

void Probe::doubt(bool odd) {
  if (!odd) return;
  if (++reading_.oddities == 1 && options_.trace && ok()) reading_.first_oddity = reading_.stop;
}

void Probe::doubt_record(bool odd) {
  if (assumption_.form == Form::integers) require(!odd);
  doubt(odd);
}

bool Probe::spend(std::uint64_t steps) noexcept {
  const bool enough = steps_ > steps;
  steps_ = enough ? steps_ - steps : 0;
  return require(enough);
}

Bytes Probe::take(std::uint64_t size) noexcept {
  if (failed_) return {};
  if (!require(size <= end_ - at_)) {
    reading_.ran_out = end_ == bytes_.size() && !decompressed_;
    reading_.end = at_ + static_cast<std::size_t>(std::min<std::uint64_t>(size, INT32_MAX));
    return {};
  }
  at_ += static_cast<std::size_t>(size);
  return bytes_.subspan(at_ - static_cast<std::size_t>(size), static_cast<std::size_t>(size));
}

Form Probe::form_at(const Site& site) const noexcept {
  const Assumption& a = assumption_;
  if (a.form == Form::other_version || a.form == Form::other_flexibility) {
    if (site.role == Role::absent) return site.in_other_version ? Form::extra_field : Form::none;
    if (!site.in_other_version) return Form::missing;
    const bool to_classic = shift_ == Shift::to_classic;
    for (const Form form :
         {to_classic ? Form::classic : Form::compact, to_classic ? Form::missing_tags : Form::extra_tags})
      if (shift_ != Shift::none && site.group != group::header && can_occur(form, 1, site)) return form;
    return Form::none;
  }
  if (a.form == Form::integers) {
    const auto integer = static_cast<std::size_t>(site.record_integer);
    return integer < a.integers.size() && a.integers[integer] != nullptr ? Form::integers : Form::none;
  }
  const bool in_scope = a.scope == Assumption::Scope::groups  ? (site.group & a.where) != 0
                        : a.scope == Assumption::Scope::field ? field_key(site) == a.where
                                                              : occurrence_ == a.where;
  return in_scope && can_occur(a.form, a.parameter, site) ? a.form : Form::none;
}

Form Probe::enter(const Site& site) {
  if (!spend(1)) return Form::none;
  const Form form = form_at(site);
  ++occurrence_;
  reading_.last_field = field_key(site);
  if (site.record_integer != RecordInteger::none)
    reading_.reached[static_cast<std::size_t>(site.record_integer)] = occurrence_;
  if (options_.sites != nullptr) options_.sites->push_back(site);
  if (options_.traces_stop && site.role != Role::absent && spend(1)) reading_.stop = edit_at(site, form, at_);
  if (form != Form::extra_bytes) return form;
  skip_extra_bytes(site);
  return Form::none;
}

void Probe::skip_extra_bytes(const Site& site) {
  const std::size_t start = at_;
  if (assumption_.parameter > 0) {
    take(static_cast<std::uint64_t>(assumption_.parameter));
  } else {
    // The first byte of a classic length is 0 for any likely string, and that of a compact one is not.
    const bool classic = !rest().empty() && rest().front() == 0;
    const std::int64_t length = read(classic ? Encoding{.width = 2} : Encoding{Format::unsigned_varint, 4, 1});
    const std::string_view content = require(length > 0 && length < 256) ? text(take(length)) : "";
    require(is_plausible_text(content) && is_utf8(content));
  }
  edit(site, Form::extra_bytes, start);
}

Encoding Probe::written_as(const Site& site, Form form) const noexcept {
  Encoding e = site.encoding;
  const auto parameter = static_cast<std::int8_t>(assumption_.form == form ? assumption_.parameter : 1);
  const auto bias_of_length = static_cast<std::int8_t>(is_length(site.role) ? parameter : 0);
  switch (form) {
    case Form::no_plus_one:
    case Form::plus_one:
      e.bias = form == Form::plus_one ? 1 : 0;
      return e;
    case Form::zigzag:
      return {Format::zigzag_varint, e.width, std::min(bias_of_length, e.bias)};
    case Form::unsigned_varint:
    case Form::compact:
      return {Format::unsigned_varint, std::max<std::uint8_t>(e.width, 4), bias_of_length};
    case Form::classic:
      return {.width = static_cast<std::uint8_t>(site.role == Role::string_length ? 2 : 4)};
    case Form::little_endian:
      e.little_endian = true;
      return e;
    case Form::width:
      return {.width = static_cast<std::uint8_t>(parameter)};
    default:
      return e;
  }
}

std::int64_t Probe::read(const Encoding& encoding) noexcept {
  std::uint64_t bits = 0;
  if (encoding.format == Format::fixed) {
    const Bytes bytes = take(encoding.width);
    if (bytes.empty() || bytes.size() > 8) return 0;
    for (std::size_t i = 0; i < bytes.size(); ++i)
      bits = bits << 8 | bytes[encoding.little_endian ? bytes.size() - 1 - i : i];
    const std::size_t unused = 64 - 8 * bytes.size();
    return static_cast<std::int64_t>(bits << unused) >> unused;
  }
  const Bytes left = rest();
  const std::uint8_t* const next = read_uvarlong(left.data(), left.data() + left.size(), bits);
  if (next == nullptr && left.size() < max_varlong_bytes) take(left.size() + 1);
  if (!require(next != nullptr)) return 0;
  const Bytes bytes = take(static_cast<std::uint64_t>(next - left.data()));
  if (bytes.size() > 1 && bytes.back() == 0) {
    ++reading_.padded;
    expect(bytes.size() <= longest_varint(encoding));
  }
  auto value = static_cast<std::int64_t>(bits);
  if (encoding.format == Format::zigzag_varint) {
    value = zigzag(bits);
  } else if (encoding.width <= 4 && bits <= UINT32_MAX) {
    value = static_cast<std::int32_t>(static_cast<std::uint32_t>(bits));
  }
  return require(fits_in(value, encoding)) ? static_cast<std::int64_t>(static_cast<std::uint64_t>(value) -
                                                                       static_cast<std::uint64_t>(encoding.bias > 0))
                                           : 0;
}

std::optional<std::int64_t> Probe::wrong_null(const Site& site) noexcept {
  using namespace std::string_view_literals;
  const std::string_view right_marker = site.null_value == 0 ? "\0"sv : "\xff"sv;
  const std::array forms = {"\0"sv,
                            "\xff"sv,
                            "\xff\xff"sv,
                            "\xff\xff\xff\xff"sv,
                            "\xff\xff\xff\xff\x0f"sv,
                            "\xff\xff\xff\xff\xff\xff\xff\xff\xff\x01"sv,
                            right_marker};
  const std::string_view written = forms[static_cast<std::size_t>(assumption_.parameter)];
  if (!text(rest()).starts_with(written)) return std::nullopt;
  take(written.size());
  return assumption_.parameter == null_before_struct ? 1 : site.null_value;
}

/// How many headers fill these bytes exactly. Empty keys do not count, because any run of zeros reads as such.
std::optional<std::int64_t> Probe::headers_in(Bytes bytes) noexcept {
  std::int64_t count = 0;
  for (; !bytes.empty(); ++count)
    if (!spend(1) || skip_header_part(bytes).value_or(0) == 0 || !skip_header_part(bytes)) return std::nullopt;
  return count;
}

/// The shortest key after which a value and further headers fill the record.
std::int64_t Probe::bytes_of_header_key() noexcept {
  constexpr std::size_t longest_likely = 256;
  for (std::size_t size = 0; size < std::min(rest().size(), longest_likely) && spend(1); ++size)
    if (Bytes after = rest().subspan(size); skip_header_part(after) && headers_in(after))
      return static_cast<std::int64_t>(size);
  require(false);
  return 0;
}

std::int64_t Probe::true_count(const Site& site, std::int64_t written) {
  if (assumption_.scope == Assumption::Scope::field && assumption_.parameter == open_count) {
    const std::int64_t count = headers_in(rest()).value_or(written);
    require(written >= 0 || count > 0);
    return count;
  }
  if (assumption_.scope != Assumption::Scope::occurrence) {
    require(written < 0 || written >= assumption_.parameter);
    return written < 0 ? written : written - assumption_.parameter;
  }
  if (assumption_.parameter == open_count) open_array_ = site.id;
  // Null for an empty array is no miscount.
  require(written >= 0 || assumption_.parameter > 0);
  // Such a number is more likely another field.
  doubt(written < -1 || written > UINT16_MAX);
  return assumption_.parameter;
}

void Probe::correct_number(const Site& site, Form form, std::size_t start, std::int64_t value) {
  const bool foreign_null = site.null_is_foreign && value < 0;
  if ((form == Form::any_size && !site.holds_batches) || (form == Form::none && !foreign_null)) return;
  const std::string right = encoded(foreign_null ? 0 : value, site.encoding);
  if (form == Form::none) {
    if (options_.splices != nullptr) options_.splices->replace(start, at_ - start, right);
  } else if (!is_written_as(bytes_.subspan(start, at_ - start), right, site.encoding)) {
    edit(site, form, start, right);
    if (form != Form::integers) return;
    std::uint32_t& first = reading_.deviates[static_cast<std::size_t>(site.record_integer)];
    if (first == 0) first = occurrence_;
  }
}

std::int64_t Probe::deviating_integer(const Site& site) noexcept {
  const IntegerEncoding& encoding = *assumption_.integers[static_cast<std::size_t>(site.record_integer)];
  if (encoding.layout == IntegerEncoding::Layout::absent) return site.default_value;
  const ReadInteger read = read_integer(encoding, rest()).value_or(ReadInteger());
  require(read.size > 0 && (site.encoding.width == 8 || std::in_range<std::int32_t>(read.value)));
  take(read.size);
  reading_.padded += read.is_padded ? 1 : 0;
  return read.value;
}

/// An encoder that pads an integer does so in every record, whereas misread bytes look padded here and there.
void Probe::check_padding(const Site& site, std::size_t size, bool is_padded, std::int64_t value) {
  if (site.record_integer == RecordInteger::none || size == 0) return;
  // A length that is too large may take the first bytes of a padded varint, and leave the rest to be read as 0.
  if (const std::size_t width = std::ranges::max(longest_padded_); value == 0 && size < width && width > 2) {
    const Bytes whole = bytes_.first(at_).last(std::min(width, at_));
    doubt(whole.front() >= 0x80 && std::ranges::count(whole.subspan(1), 0x80) == std::ssize(whole) - 2);
  }
  // Null and empty often have a branch of their own.
  if (!is_padded && value <= 0) return;
  std::size_t& longest = longest_padded_[static_cast<std::size_t>(site.record_integer)];
  std::size_t& shortest = shortest_unpadded_[static_cast<std::size_t>(site.record_integer)];
  if (is_padded) {
    longest = std::max(longest, size);
  } else if (shortest == 0 || size < shortest) {
    shortest = size;
  }
  doubt_record(shortest > 0 && shortest < longest);
}

std::int64_t Probe::number(const Site& site, Form form) {
  const std::size_t start = at_;
  const std::uint64_t padded_before = reading_.padded;
  std::int64_t value = site.default_value;
  if (const auto meant = form == Form::null_marker ? wrong_null(site) : std::nullopt) {
    value = *meant;
  } else if (form == Form::integers) {
    value = deviating_integer(site);
  } else if (form == Form::missing && is_header_count(site)) {
    value = headers_in(rest()).value_or(0);
  } else if (form != Form::missing && form != Form::missing_tags) {
    const Encoding encoding = written_as(site, form);
    value = read(encoding);
    // Whatever an encoder does to a compact length, it has a branch of its own for null.
    if (value == 0 && site.nullable && site.encoding.bias == 1 && encoding.format != Format::fixed &&
        encoding.bias == 0)
      value = -1;
    if (form == Form::counts_itself && value >= 0) {
      value -= static_cast<std::int64_t>(at_ - start) + assumption_.parameter;
      require(value >= 0);
    }
    if (form == Form::characters && value > 0) value = bytes_of_characters(value);
    require(fits_in(value, site.encoding));
  }
  const std::int64_t written = value;
  if (form == Form::wrong_count) value = true_count(site, written);
  if (form == Form::negative_length && written < 0) value = bytes_of_header_key();
  if ((form == Form::any_size || form == Form::missing) && site.holds_batches) value = bytes_of_batches(written);
  if (!ok()) return 0;
  check_padding(site, at_ - start, reading_.padded > padded_before, written);
  const bool is_first = reading_.edits == 0;
  correct_number(site, form, start, value);
  if (value != written && is_first) reading_.first.written = written, reading_.first.value = value;
  if (site.record_integer >= RecordInteger::key_length && site.record_integer != RecordInteger::none)
    reading_.lengths = (reading_.lengths + static_cast<std::uint64_t>(value) + 2) * 0x9e3779b97f4a7c15U;
  if (site.integer) {
    doubt(!is_plausible(site.mark, value));
    const std::uint64_t bytes = (std::bit_width(static_cast<std::uint64_t>(value < 0 ? ~value : value)) + 7U) / 8U;
    reading_.magnitude += bytes;
    const std::uint64_t rough_size = value < 0 ? 16 + bytes : value == 1 ? 15 : bytes;
    reading_.sizes[(std::uint64_t{field_key(site)} << 5 | rough_size) * 0x9e3779b97f4a7c15U >> 55] = true;
  }
  return value;
}

std::int64_t Probe::number(const Site& site) { return number(site, enter(site)); }

std::int64_t Probe::bytes_of_characters(std::int64_t count) noexcept {
  const std::string_view left = text(rest());
  if (!require(static_cast<std::uint64_t>(count) <= left.size())) return 0;
  std::size_t size = 0;
  std::int64_t counted = 0;
  while (counted < count && size < left.size()) {
    const Utf8Piece piece = utf8_piece(left, size);
    if (!piece.valid) break;
    size += piece.size;
    counted += piece.size == 4 && assumption_.parameter == 1 ? 2 : 1;
  }
  if (!spend(size / 16) || counted != count) return count;  // Binary data has no characters.
  deficit_ += size - static_cast<std::size_t>(count);
  return static_cast<std::int64_t>(size);
}

std::int64_t Probe::bytes_of_batches(std::int64_t written) noexcept {
  Bytes left = rest();
  for (std::size_t size = whole_batch_size(left); size > 0 && spend(1); size = whole_batch_size(left))
    left = left.subspan(size);
  const std::int64_t total = std::ssize(rest()) - std::ssize(left);
  return total > 0 ? total : written;
}

/// Only ASCII is tried, since its zero bytes are what shows the encoding.
std::optional<Bytes> Probe::utf16_text(const Site& site) {
  const std::size_t start = at_;
  const std::int64_t units = read(site.encoding);
  if (!require(units >= 0 && units <= max_string) || !spend(static_cast<std::uint64_t>(units) / 8)) return std::nullopt;
  const Bytes content = take(2 * static_cast<std::uint64_t>(units));
  const std::size_t high = !content.empty() && content[0] == 0 ? 0 : 1;
  std::string ascii;
  for (std::size_t at = 0; at < content.size() && ok(); at += 2) {
    const std::uint8_t low = content[at + 1 - high];
    require(content[at + high] == 0 && low >= ' ' && low < 0x7f);
    ascii += static_cast<char>(low);
  }
  if (units > 0) edit(site, Form::utf16, start, encoded(units, site.encoding) + ascii);
  return content;
}

std::optional<Bytes> Probe::counted(const Site& site) {
  const Form form = enter(site);
  if (form == Form::utf16) return utf16_text(site);
  const std::int64_t length = number(site, form);
  if (length < 0) {
    expect(length == -1 && site.nullable);
    return std::nullopt;
  }
  if (site.role != Role::string_length) return take(static_cast<std::uint64_t>(length));
  require(length <= max_string);
  const Bytes content = take(static_cast<std::uint64_t>(length));
  if (spend(content.size() / 16)) expect(is_utf8(text(content)));
  doubt_record(!is_plausible_text(text(content)) ||
               (content.empty() && is_header_key(site) && form != Form::negative_length));
  return content;
}

Probe::Region Probe::begin_region(const Site& site) {
  const Form form = enter(site);
  Region region{.edit = edit_at(site, form, at_), .outer_end = end_, .deficit = deficit_, .size = std::nullopt};
  const std::int64_t size = form == Form::missing ? 0 : number(site, form);
  region.edit.length = at_ - region.edit.offset;
  region.edit.written = size;
  region.start = at_;
  if (options_.splices != nullptr && ok())
    region.splice = options_.splices->replace(region.edit.offset, region.edit.length, encoded(size, site.encoding));
  if (form == Form::missing || form == Form::any_size) return region;
  region.size = size;
  const bool available = size >= 0 && static_cast<std::uint64_t>(size) <= end_ - at_;
  require(available || (size >= 0 && open_ended_ && site.group == group::size));
  // A size may be the sum of lengths in characters.
  if (available && assumption_.form != Form::characters) end_ = at_ + static_cast<std::size_t>(size);
  return region;
}

void Probe::end_region(Region& region) {
  end_ = region.outer_end;
  if (!ok()) return;
  const auto used = static_cast<std::int64_t>(at_ - region.start);
  Edit& edit = region.edit;
  if (Splices* const splices = options_.splices) {
    const std::string right = encoded(used + splices->growth_after(region.splice), edit.site.encoding);
    const Bytes written = bytes_.subspan(edit.offset, edit.length);
    splices->revise(region.splice,
                    is_written_as(written, right, edit.site.encoding) ? std::string(text(written)) : right);
  }
  if (region.size) {
    if (!require(*region.size == used || *region.size + static_cast<std::int64_t>(deficit_ - region.deficit) == used) &&
        options_.trace)
      reading_.stop = edit;
  } else if (edit.form == Form::missing || edit.written != used) {
    edit.value = used;
    edit.right = encoded(used, edit.site.encoding);
    add(std::move(edit));
  }
}

Edit Probe::edit_at(const Site& site, Form form, std::size_t offset) const {
  Edit edit{.site = site,
            .form = form,
            .path = {},
            .offset = offset,
            .length = at_ - offset,
            .right = {},
            .decompressed = decompressed_};
  for (std::size_t i = 0; options_.trace && i < std::min(depth_, path_.size()); ++i) {
    const auto& [name, index] = path_[i];
    if (!name.empty()) (edit.path += edit.path.empty() ? "" : ".") += name;
    if (index >= 0) edit.path += '[' + std::to_string(index) + ']';
  }
  return edit;
}

void Probe::edit(const Site& site, Form form, std::size_t offset, std::string_view right) {
  if (!ok()) return;
  if (options_.splices != nullptr) options_.splices->replace(offset, at_ - offset, std::string(right));
  if (reading_.edits > 0 && reading_.first.offset <= offset) {
    ++reading_.edits;
    return;
  }
  Edit made = edit_at(site, form, offset);
  made.right = right;
  add(std::move(made));
}

void Probe::edit_order(std::string_view name, std::string_view neighbour, std::size_t start, std::size_t middle) {
  if (!spend((at_ - start) / 64)) return;
  const std::string_view written = text(bytes_.subspan(start, at_ - start));
  const std::string right = std::string(written.substr(middle - start)).append(written.substr(0, middle - start));
  if (right == written) return;
  const Step step(*this, name);
  edit({.id = assumption_.where}, Form::swapped, start, right);
  reading_.first.neighbour = neighbour;
}

void Probe::add(Edit edit) {
  if (++reading_.edits == 1 ||
      std::pair(edit.decompressed, edit.offset) < std::pair(reading_.first.decompressed, reading_.first.offset))
    reading_.first = std::move(edit);
}

}  // namespace kparse::diagnose
