// SPDX-License-Identifier: MIT
#include "paste/paste.h"

#include <algorithm>
#include <functional>

#include "kparse/convert.h"
#include "paste/comments.h"
#include "process/words.h"

namespace kparse::cli {
namespace {

/// Nearly every Kafka message has a zero byte, and all have control characters.
bool is_text(std::string_view content) noexcept {
  return std::ranges::none_of(content, [](char c) {
    const auto byte = static_cast<unsigned char>(c);
    return (byte < 0x20 && c != '\t' && c != '\n' && c != '\r' && c != '\x1b') || byte >= 0xf8;
  });
}

/// In `shape`, 9 stands for a digit.
bool take_shape(std::string_view& text, std::string_view shape) noexcept {
  const auto fits = [](char wanted, char c) { return wanted == '9' ? is_digit(c) : wanted == c; };
  if (!std::ranges::equal(shape, text.substr(0, shape.size()), fits)) return false;
  text.remove_prefix(shape.size());
  return true;
}

/// The date and time at the start of a log line would pass for hex with separators.
bool take_timestamp(std::string_view& text) noexcept {
  std::string_view rest = text;
  take_prefix(rest, "[");
  const bool date = take_shape(rest, "9999-99-99");
  const bool clock =
      date ? take_shape(rest, " 99:99:99") || take_shape(rest, "T99:99:99") : take_shape(rest, "99:99:99");
  if (clock && (take_shape(rest, ".9") || take_shape(rest, ",9"))) take_while(rest, is_digit);
  take_prefix(rest, "Z");
  take_prefix(rest, "]");
  if (!(date || clock) || !take_prefix(rest, " ") || (!date && rest.size() > 2 && rest[2] == ':')) return false;
  text = rest;
  return true;
}

/// Undoes what browsers, chat programs and terminals do to text: special spaces, curly quotes, colours, code fences.
std::string plain_text(std::string_view text) {
  static constexpr std::pair<std::string_view, std::string_view> replacements[] = {
      {"\r\n", "\n"},   {"\r", "\n"},      {"\u00a0", " "}, {"\u202f", " "}, {"\u2009", " "},
      {"\u200b", ""},   {"\ufeff", ""},    {"\u2018", "'"}, {"\u2019", "'"}, {"\u201c", "\""},
      {"\u201d", "\""}, {"\u2026", "..."}, {"\x1b(B", ""}};
  std::string out;
  while (!text.empty()) {
    const bool line_start = out.empty() || out.back() == '\n';
    if (line_start && take_timestamp(text)) continue;
    if (line_start && take_prefix(text, "```")) {
      take_while(text, is_letter);
    } else if (take_prefix(text, "\x1b[")) {
      take_while(text, [](char c) { return is_digit(c) || c == ';' || c == ':' || c == '?'; });
      if (!text.empty() && is_letter(text[0])) text.remove_prefix(1);
    } else if (const auto* found =
                   std::ranges::find_if(replacements, [text](const auto& r) { return text.starts_with(r.first); });
               found != std::end(replacements)) {
      out += found->second;
      text.remove_prefix(found->first.size());
    } else {
      out += text[0];
      text.remove_prefix(1);
    }
  }
  return out;
}

bool has_word(std::string_view text) noexcept {
  return std::ranges::any_of(text, [](char c) { return is_letter(c) && hex_digit_value(c) < 0 && to_lower(c) != 'x'; });
}

/// Drops comment lines, and quoting or a label such as "Request:", "[out]" or "payload=" before the digits.
std::string without_labels(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    std::string_view line = trimmed(take_line(text));
    take_while(line, [](char c) { return c == '>' || c == ' '; });
    if (line.starts_with('#') || (line.starts_with("//") && contains(line, " "))) continue;  // Not base64.
    for (const std::string_view end : {"] ", "| ", ": ", "= ", "="}) {
      const std::size_t at = line.rfind(end);
      if (at == std::string_view::npos || !has_word(line.substr(0, at))) continue;
      if (const std::string_view rest = line.substr(at + end.size()); !trimmed(rest, "= ").empty()) line = rest;
    }
    if (!line.ends_with(':') || !has_word(line)) out.append(line) += '\n';
  }
  return out;
}

/// The text in quotes, as in bytes.fromhex("...") or Buffer.from('...', 'base64'). Without quotes, all of it.
std::string unquoted(std::string_view text) {
  std::string out;
  for (std::string_view rest = text;;) {
    const std::size_t open = rest.find_first_of("\"'`");
    if (open == std::string_view::npos) return out.empty() ? std::string(text) : out;
    const std::size_t close = rest.find(rest[open], open + 1);
    if (close == std::string_view::npos) return std::string(text);
    const std::string_view inside = rest.substr(open + 1, close - open - 1);
    rest.remove_prefix(close + 1);
    if (inside != "hex" && inside != "base64" && !rest.starts_with(':')) out.append(inside) += '\n';
  }
}

/// Words are valid base64 too, so the result must have a zero byte, or the text padding.
std::optional<std::string> base64_bytes(std::string_view text) {
  std::string digits;
  while (!text.empty()) digits += trimmed(take_line(text));
  std::ranges::replace(digits, '+', '-');
  std::ranges::replace(digits, '/', '_');
  auto bytes = from_base64(digits, Base64::url);
  return bytes && (digits.ends_with('=') || bytes->find('\0') != std::string::npos) ? bytes : std::nullopt;
}

/// Wireshark's Follow TCP Stream, shown as YAML.
std::optional<PasteResult> read_yaml_stream(std::string_view text) {
  Paste paste{"base64", {}};
  while (!text.empty()) {
    if (!trimmed(take_line(text)).ends_with("!!binary |")) continue;
    std::string digits;
    for (std::string_view rest = text, line; (line = take_line(rest)).starts_with(' ') && !contains(line, ":");
         text = rest)
      digits += trimmed(line);
    const auto bytes = from_base64(digits);
    if (!bytes) return paste_error("a !!binary block is not valid base64");
    paste.chunks.push_back(*bytes);
  }
  return paste.chunks.empty() ? std::nullopt : std::optional(PasteResult{{paste}, ""});
}

/// Logs have one message on each line, and `od -An -x` has words in the machine's byte order.
void add_other_layouts(std::string_view text, std::string_view bare, PasteResult& result) {
  if (result.readings.empty() || result.readings[0].form != "hex") return;
  const std::string bytes = result.readings[0].chunks[0];
  if (text.size() > 5 && text[0] == ' ' && text[5] == ' ' && !contains(text.substr(1, 4), " ") &&
      bytes.size() % 2 == 0) {
    std::string swapped = bytes;
    for (std::size_t at = 0; at < swapped.size(); at += 2) std::swap(swapped[at], swapped[at + 1]);
    result.readings.push_back({"little-endian words", {std::move(swapped)}});
  }
  Paste lines{"one message on each line", {}};
  while (!bare.empty()) {
    const auto line = read_numbers(take_line(bare), false);
    if (line && (line->readings.empty() || line->readings[0].chunks[0].size() < 6)) return;
    if (line) lines.chunks.push_back(line->readings[0].chunks[0]);
  }
  if (lines.chunks.size() > 1) result.readings.push_back(std::move(lines));
}

PasteResult read_any_form(const std::string& text);

/// Digits that end in "...". The cut may have split a byte, or a group of four in base64.
std::optional<PasteResult> read_abbreviated(std::string_view digits) {
  digits = trimmed(digits);
  if (!digits.ends_with("...")) return std::nullopt;
  digits = trimmed(digits.substr(0, digits.find_last_not_of('.') + 1));
  if (contains(digits, "...")) return std::nullopt;
  for (std::size_t dropped = 0; dropped < 4 && dropped < digits.size(); ++dropped) {
    PasteResult result = read_any_form(std::string(digits.substr(0, digits.size() - dropped)));
    for (Paste& paste : result.readings) paste.warning = ends_abbreviated;
    if (!result.readings.empty()) return result;
  }
  return std::nullopt;
}

PasteResult read_any_form(const std::string& text) {
  // A literal may contain brackets, and a dump's text column anything.
  std::optional<PasteResult> result = read_gdb_dump(text);
  if (!result) result = read_hex_dump(text);
  if (result && !result->may_be_plain_hex) return *result;
  // A comment may contain anything too, but "//" is also base64.
  if (const auto numbers = commented_numbers(text); numbers && (contains(text, " ") || !base64_bytes(text)))
    return read_any_form(*numbers);
  const auto code = with_repeats_expanded(without_comments_after_strings(text));
  if (!code) return paste_error("'<repeats ...>' stands for too many bytes");
  for (const auto form : {read_yaml_stream, read_string_literals, read_arrays})
    if (!result) result = form(*code);
  if (result && !result->may_be_plain_hex) return *result;

  const std::string inside = unquoted(*code);
  const auto commented = contains(inside, " ") ? commented_numbers(inside) : std::nullopt;
  const std::string bare = commented ? *commented : without_labels(inside);
  std::optional<PasteResult> numbers = read_numbers(bare, false);
  if (result) {
    std::vector<Paste>& readings = result->readings;
    if (numbers)
      readings.insert(contains(text, "  ") ? readings.end() : readings.begin(), numbers->readings.begin(),
                      numbers->readings.end());
    return *result;
  }
  if (numbers) add_other_layouts(text, bare, *numbers);
  if (auto bytes = base64_bytes(bare); bytes && (!numbers || !numbers->readings.empty())) {
    if (!numbers) numbers.emplace();
    numbers->readings.push_back({"base64", {std::move(*bytes)}});
  }
  if (numbers) return *numbers;
  if (auto start = read_abbreviated(bare)) return *start;
  if (contains(text, "...")) return paste_error("the text is abbreviated with '...', so bytes are missing");
  return {.readings = {},
          .error =
              "this is text, but not hex, a hex dump, base64 or a byte array. If the text itself is the data, pass "
              "--binary",
          .recognised = false};
}

/// A long run of hex digits that is not among the bytes may be another message.
void warn_of_unread_hex(std::string_view text, Paste& paste) {
  if (paste.form == "base64" || !paste.warning.empty()) return;
  const auto is_hex = [](char c) { return hex_digit_value(c) >= 0; };
  std::string bytes;
  for (const std::string& chunk : paste.chunks) bytes += chunk;
  const std::string hex = to_hex({reinterpret_cast<const std::uint8_t*>(bytes.data()), bytes.size()});
  constexpr std::size_t shortest = 24;
  for (int searches = 0; !text.empty() && searches < 100; take_while(text, std::not_fn(is_hex))) {
    std::string run(take_while(text, is_hex).substr(0, 64));
    if (run.size() < shortest) continue;
    ++searches;
    if (contains(bytes, run.substr(shortest / 2))) continue;  // It is text inside the message.
    std::ranges::transform(run, run.begin(), to_lower);
    if (contains(hex, run)) continue;
    paste.warning = "the hex digits " + run.substr(0, 16) +
                    "... were ignored. If they are a message, pass it as an argument of its own";
    return;
  }
}

}  // namespace

PasteResult read_paste(std::string_view pasted) {
  const std::string text = plain_text(pasted);
  if (trimmed(text).empty()) return {{{"hex", {""}}}, ""};
  PasteResult result = read_any_form(text);
  for (Paste& paste : result.readings) warn_of_unread_hex(text, paste);
  return result;
}

PasteResult read_pasted_file(std::string content) {
  // Bytes may start like a byte order mark by chance.
  const std::string text = text_file_to_utf8(content);
  const bool converted = text.size() != content.size();
  const auto ascii = std::ranges::count_if(text, [](char c) { return static_cast<unsigned char>(c) < 0x80; });
  if (is_text(text) && (static_cast<std::size_t>(ascii) * 2 > text.size() || (text.empty() && !converted)))
    return read_paste(text);
  return {{{"binary", {std::move(content)}}}, ""};
}

}  // namespace kparse::cli
