// SPDX-License-Identifier: MIT
#include "checks/diagnose/assumption.h"

#include "base/support/ascii.h"
#include "kparse/varint.h"

namespace kparse::diagnose {

std::string encoded(std::int64_t value, const Encoding& encoding) {
  auto bits = static_cast<std::uint64_t>(value) + static_cast<std::uint64_t>(std::int64_t{encoding.bias});
  std::string bytes;
  if (encoding.format == Encoding::Format::fixed) {
    for (int shift = 8 * encoding.width - 8; shift >= 0; shift -= 8)
      bytes += static_cast<char>(shift < 64 ? bits >> shift : 0);
    return bytes;
  }
  if (encoding.format == Encoding::Format::zigzag_varint) bits = bits << 1 ^ (0 - (bits >> 63));
  for (; bits >= 0x80; bits >>= 7) bytes += static_cast<char>(bits | 0x80);
  return bytes += static_cast<char>(bits);
}

std::size_t longest_varint(const Encoding& encoding) noexcept { return encoding.width <= 4 ? 5 : max_varlong_bytes; }

bool is_written_as(Bytes written, std::string_view right, const Encoding& encoding) noexcept {
  if (written.size() <= right.size() || encoding.format == Encoding::Format::fixed) return text(written) == right;
  const std::uint8_t* const end = written.data() + written.size();
  const Bytes shortest = bytes_of(right);
  std::uint64_t bits = 0, right_bits = 0;
  return written.size() <= longest_varint(encoding) && read_uvarlong(written.data(), end, bits) == end &&
         read_uvarlong(shortest.data(), shortest.data() + shortest.size(), right_bits) != nullptr && bits == right_bits;
}

bool can_occur(Form form, int parameter, const Site& site) noexcept {
  using Format = Encoding::Format;
  const Role role = site.role;
  const Encoding& e = site.encoding;
  const bool is_value = role == Role::value || role == Role::element;
  const bool in_tags = role == Role::tag_count || role == Role::tag_number;
  const bool is_number = (is_value && site.integer) || is_length(role) || role == Role::size || in_tags;
  switch (form) {
    case Form::missing_tags:
      return role == Role::tag_count;
    case Form::extra_tags:
      return role == Role::end && site.group != 0;
    case Form::characters:
      return role == Role::string_length || role == Role::bytes_length;
    case Form::counts_itself:
      return parameter == 0 ? role == Role::size || role == Role::bytes_length || role == Role::string_length
                            : role == Role::size && site.mark == Mark::offset;
    case Form::no_plus_one:
      return is_length(role) && e.bias == 1;
    case Form::plus_one:
      return role == Role::tag_count || (site.group == group::tag_parts && role != Role::tag_number);
    case Form::zigzag:
      return is_number && e.format == Format::unsigned_varint;
    case Form::unsigned_varint:
      return is_number && e.format == Format::zigzag_varint;
    case Form::classic:
      return is_length(role) && e.bias == 1;
    case Form::compact:
      return (is_length(role) || (role == Role::size && parameter == 0)) && e.format == Format::fixed;
    case Form::little_endian:
      return is_number && e.format == Format::fixed && e.width > 1;
    case Form::utf16:
      return is_header_key(site);
    case Form::extra_field:
      return role == Role::absent;
    case Form::null_marker:
      return role == Role::null_marker ||
             (is_length(role) && site.nullable && parameter != null_as_zero && parameter != null_before_struct);
    case Form::negative_length:
      return is_header_key(site);
    case Form::wrong_count:
      return role == Role::count || site.counts_records;
    case Form::missing:
      return role != Role::element && role != Role::end && role != Role::absent && !in_tags;
    case Form::width:
      if (e.format != Format::fixed) return is_number && e.bias == 0 && parameter > 1;
      return (is_number || (is_value && e.width == 1)) && parameter != e.width;
    case Form::extra_bytes:
      return role != Role::element && role != Role::absent && role != Role::structure &&
             site.group != group::tag_parts && site.group != group::size;
    case Form::any_size:
      return parameter == 0 ? role == Role::size : site.holds_batches;
    default:
      return false;
  }
}

}  // namespace kparse::diagnose
