// SPDX-License-Identifier: MIT
#include "checks/diagnose/wording.h"

#include <algorithm>

#include "checks/diagnose/verify.h"
#include "kparse/convert.h"

namespace kparse::diagnose {

std::string bytes_text(std::uint64_t count) { return std::to_string(count) + (count == 1 ? " byte" : " bytes"); }

namespace {

/// "the request header", "the body" or a path.
std::string struct_name(const Edit& edit, const Message* message) {
  if (edit.path == "header")
    return message != nullptr && message->kind == Kind::response ? "the response header" : "the request header";
  return edit.path.empty() ? "the body" : edit.path;
}

std::string site_name(const Edit& edit, const Message* message) {
  const Site& site = edit.site;
  if (site.group == group::tag_parts && site.role != Role::size)
    return (site.role == Role::tag_number ? "a tag number in " : "the size of a tagged field in ") +
           struct_name(edit, message);
  switch (site.role) {
    case Role::string_length:
    case Role::bytes_length:
      return "the length of " + edit.path;
    case Role::count:
      return "the count of " + edit.path;
    case Role::size:
      if (site.group == group::tag_parts) return "the size of the tagged field " + edit.path;
      return edit.path == "size" ? "the size field" : edit.path;
    case Role::null_marker:
      return "the null marker of " + edit.path;
    case Role::tag_count:
      return "the tag buffer of " + struct_name(edit, message);
    case Role::end:
      return "the end of " + struct_name(edit, message);
    default:
      return edit.path;
  }
}

std::string type_name(const Encoding& encoding) {
  return encoding.format == Encoding::Format::fixed           ? "an int" + std::to_string(8 * encoding.width)
         : encoding.format == Encoding::Format::zigzag_varint ? "a zigzag varint"
                                                              : "an unsigned varint";
}

std::string missing_text(const Edit& edit, const Message* message) {
  const Role role = edit.site.role;
  if (role == Role::count && message == nullptr) return "the header count of " + edit.path + " is missing";
  const bool only_prefix =
      role == Role::size || role == Role::null_marker || (edit.site.holds_batches && edit.value > 0);
  return (only_prefix ? site_name(edit, message) : edit.path) + " is missing";
}

std::string flexibility_text(Form form) {
  return form == Form::classic || form == Form::missing_tags ? "classic lengths and no tag buffers"
                                                             : "compact lengths and tag buffers";
}

std::string version_text(const Candidate& candidate, const Message& message, int version) {
  const Fit& best = candidate.front();
  int low = best.assumption.parameter, high = low;
  const auto fits = [&](int other) {
    return std::ranges::any_of(candidate, [&](const Fit& fit) { return fit.assumption.parameter == other; });
  };
  while (fits(low - 1)) --low;
  while (fits(high + 1)) ++high;
  std::string text = "the body has the layout of v" + std::to_string(low);
  if (high > low) text += (high == low + 1 ? " and v" : " to v") + std::to_string(high);
  const Edit& edit = best.reading.first;
  if (message.flexible.has(low) != message.flexible.has(version))
    return text + ", with " + flexibility_text(message.flexible.has(low) ? Form::compact : Form::classic);
  return text + (edit.form == Form::missing ? ", without " : ", with ") + edit.path;
}

std::string null_text(const Edit& edit, int parameter) {
  if (parameter == null_before_struct)
    return "the null marker of " + edit.path + " says null, but the structure follows";
  constexpr std::string_view forms[] = {
      "00", "ff", "ff ff", "ff ff ff ff", "the unsigned varint of -1", "the unsigned varlong of -1"};
  std::string text = edit.path + " is null, which is written as " + std::string(forms[parameter]) + " but should be";
  for (const char byte : edit.right) text += ' ' + to_hex(bytes_of({&byte, 1}));
  return edit.site.role == Role::null_marker && edit.site.null_value < 0 ? text + " for a structure (KIP-893)" : text;
}

/// The written count is left out where it may be the bytes of a secret.
std::string count_text(const Edit& edit, const Message* message) {
  const std::string name = edit.site.counts_records ? edit.path : site_name(edit, message);
  if (message != nullptr && may_hold_secrets(*message)) return name + " is not the number of elements that follow";
  return name + " is " + std::to_string(edit.written) + ", but " + std::to_string(edit.value) +
         (edit.site.counts_records ? " record" : " element") + (edit.value == 1 ? " follows" : "s follow");
}

std::string negative_length_text(const Edit& edit) {
  const std::string text = "the length of " + edit.path + " is negative (" + std::to_string(edit.written) + "), but ";
  if (edit.value == 0) return text + "a header's key must not be null";
  return text + "a key of " + bytes_text(static_cast<std::uint64_t>(edit.value)) + " follows";
}

std::string single_clause(const Fit& fit, const Message* message, int version) {
  const Edit& edit = fit.reading.first;
  const std::string name = site_name(edit, message), right = type_name(edit.site.encoding);
  const int parameter = fit.assumption.parameter;
  const std::string declared = 'v' + std::to_string(version);
  switch (fit.assumption.form) {
    case Form::missing_tags:
      return struct_name(edit, message) + " lacks its tag buffer";
    case Form::extra_tags:
      if (edit.path == "header" && message != nullptr && message->name == "ApiVersionsResponse")
        return "the response header has a tag buffer, which it must not have for this API";
      if (message == nullptr) return edit.path + " ends in a tag buffer, which records and headers never have";
      return struct_name(edit, message) + " has a tag buffer that this version does not allow";
    case Form::characters:
      return name + " counts characters instead of UTF-8 bytes";
    case Form::utf16:
      return edit.path + " is UTF-16 instead of UTF-8, and its length counts characters";
    case Form::integers:
      return describe(fit.assumption.integers);
    case Form::counts_itself:
      return name + (parameter == 0 ? " counts its own bytes" : " counts its own bytes and those of baseOffset");
    case Form::no_plus_one:
      return name + " is 1 too small: a compact length is the length plus 1";
    case Form::plus_one:
      return name + " is 1 too large: only compact lengths add 1";
    case Form::zigzag:
      return name + " is a zigzag varint instead of an unsigned one";
    case Form::unsigned_varint:
      // The byte 01 is both a compact 0 and a zigzag -1.
      if (parameter == 1 && !edit.site.nullable && edit.right == std::string(1, '\0'))
        return name + " is -1, or a compact length, instead of the zigzag varint 0";
      return name + (parameter == 0 ? " is an unsigned varint" : " is a compact length") +
             " instead of a zigzag varint";
    case Form::classic:
      return name + " is a classic length, but " + declared + " is flexible and needs a compact one";
    case Form::compact:
      return name + (parameter == 0 ? " is a varint" : " is a compact length") + " instead of " + right +
             (edit.site.group == group::header && message != nullptr ? ", which it is in every version" : "");
    case Form::little_endian:
      return name + " is little-endian instead of big-endian";
    case Form::extra_field:
      return edit.path + " does not belong there in " + declared;
    case Form::null_marker:
      return null_text(edit, parameter);
    case Form::negative_length:
      return negative_length_text(edit);
    case Form::swapped:
      return edit.path + " and " + std::string(edit.neighbour) + " are swapped";
    case Form::wrong_count:
      return count_text(edit, message);
    case Form::missing:
      return missing_text(edit, message);
    case Form::width:
      return name + " is " + type_name({.width = static_cast<std::uint8_t>(parameter)}) + " instead of " + right;
    case Form::extra_bytes:
      return (parameter == 0 ? "an extra string" : "an extra field of " + bytes_text(edit.length)) + " stands " +
             (edit.site.role == Role::end ? "at " : "before ") +
             (edit.site.role == Role::end || edit.site.role == Role::tag_count ? name : field_of(edit));
    default:
      return name + " says " + std::to_string(edit.written) + " bytes, but its content has " +
             std::to_string(edit.value);
  }
}

}  // namespace

std::string field_of(const Edit& edit) { return edit.path.empty() ? "body" : edit.path; }

std::string clause_of(const Candidate& candidate, const Message* message, int version) {
  const Fit& best = candidate.front();
  const std::uint64_t more = best.reading.edits - 1;
  const std::string places = std::to_string(more) + (more == 1 ? " later place)" : " later places)");
  if (best.assumption.form == Form::other_version && message != nullptr)
    return version_text(candidate, *message, version) +
           (best.reading.edits > 1 ? " (it also differs in " + places : "");
  if (best.assumption.form == Form::other_flexibility)
    return "the body has " + flexibility_text(best.reading.first.form) + ", but v" + std::to_string(version) +
           (kind_of(best) == "classic-length" ? " is flexible" : " is not flexible");
  if (best.assumption.form == Form::integers)
    return single_clause(best, message, version) + " (first in " + best.reading.first.path +
           (more == 0 ? ")" : ", and in " + places);
  return single_clause(best, message, version) + (more == 0 ? "" : " (also in " + places);
}

std::string clause_of_stop(const Edit& stop, const Error& error, bool secret) {
  const std::string name = site_name(stop, nullptr);
  const Role role = stop.site.role;
  const bool is_length = role == Role::string_length || role == Role::bytes_length || role == Role::count;
  const bool has_numbers = !secret && error.need > error.have && error.offset > stop.offset;
  if (error.code == Code::surplus)
    return bytes_text(error.have) + (error.have == 1 ? " follows" : " follow") + " the last field";
  if (error.code == Code::badVarint) return name + " is a varint with too many bytes";
  if (is_length && has_numbers)
    return name + " is " + std::to_string(static_cast<std::int64_t>(error.need)) + ", but only " +
           bytes_text(error.have) + (error.have == 1 ? " is left" : " are left");
  if (error.code == Code::truncated && error.limit == Limit::frame) return "the message ends within " + name;
  return "decoding stopped at " + name;
}

std::string clause_of_oddity(const Reading& reading, const Message* message) {
  const std::optional<Edit>& odd = reading.first_oddity;
  if (!odd || odd->offset >= reading.stop.offset) return {};
  return "; the first implausible value is " + site_name(*odd, message) + ", at byte " + std::to_string(odd->offset);
}

}  // namespace kparse::diagnose
