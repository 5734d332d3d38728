// SPDX-License-Identifier: MIT
#include "paste/paste.h"

#include <algorithm>
#include <array>
#include <functional>

#include "analysis/render/text.h"
#include "kparse/convert.h"
#include "paste/characters.h"
#include "paste/comments.h"
#include "process/words.h"

namespace kparse::cli {
namespace {

/// Nearly every Kafka message has a zero byte, and all have control characters. Text is also mostly ASCII.
bool is_text(std::string_view content) noexcept {
  std::size_t others = 0;
  for (std::size_t at = 0; (at += analysis::printable_ascii_prefix(content.substr(at))) < content.size(); ++at) {
    const char c = content[at];
    const auto byte = static_cast<unsigned char>(c);
    if ((byte < 0x20 && c != '\t' && c != '\n' && c != '\r' && c != '\x1b') || byte >= 0xf8) return false;
    others += byte >= 0x80 ? 1 : 0;
  }
  return others * 2 < content.size();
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
void make_plain(std::string& pasted) {
  static constexpr std::pair<std::string_view, std::string_view> replacements[] = {
      {"\r\n", "\n"},   {"\r", "\n"},      {"\u00a0", " "}, {"\u202f", " "}, {"\u2009", " "},
      {"\u200b", ""},   {"\ufeff", ""},    {"\u2018", "'"}, {"\u2019", "'"}, {"\u201c", "\""},
      {"\u201d", "\""}, {"\u2026", "..."}, {"\x1b(B", ""}};
  // No replacement is longer than what it replaces, so the text is changed in place.
  std::size_t size = 0;
  const auto keep = [&](std::string_view part) {
    if (part.data() != &pasted[size]) std::char_traits<char>::move(&pasted[size], part.data(), part.size());
    size += part.size();
  };
  for (std::string_view text = pasted; !text.empty();) {
    const bool line_start = size == 0 || pasted[size - 1] == '\n';
    if (line_start && take_timestamp(text)) continue;
    if (line_start && take_prefix(text, "```")) {
      take_while(text, is_letter);
    } else if (const std::size_t plain = text[0] == '\n' ? 1 : analysis::printable_ascii_prefix(text); plain > 0) {
      keep(text.substr(0, plain));
      text.remove_prefix(plain);
    } else if (take_prefix(text, "\x1b[")) {
      take_while(text, [](char c) { return is_digit(c) || c == ';' || c == ':' || c == '?'; });
      if (!text.empty() && is_letter(text[0])) text.remove_prefix(1);
    } else if (const auto* found =
                   std::ranges::find_if(replacements, [text](const auto& r) { return text.starts_with(r.first); });
               found != std::end(replacements)) {
      keep(found->second);
      text.remove_prefix(found->first.size());
    } else {
      keep(text.substr(0, 1));
      text.remove_prefix(1);
    }
  }
  pasted.resize(size);
}

bool has_word(std::string_view text) noexcept {
  return std::ranges::any_of(text, [](char c) { return is_letter(c) && hex_digit_value(c) < 0 && to_lower(c) != 'x'; });
}

/// Drops comment lines, and quoting or a label such as "Request:", "[out]" or "payload=" before the digits.
std::string_view without_labels(std::string_view text, std::string& out) {
  // Without any of these, only blanks would go, and they matter only before an abbreviation.
  if (!has_any_of(text, "#/>]|:=.")) return text;
  out.reserve(text.size() + 1);
  while (!text.empty()) {
    std::string_view line = trimmed(take_line(text));
    take_while(line, [](char c) { return c == '>' || c == ' '; });
    if (line.starts_with('#') || (line.starts_with("//") && contains(line, " "))) continue;  // Not base64.
    for (const std::string_view end : {"] ", "| ", ": ", "= ", "="}) {
      const std::size_t at = contains(line, end) ? line.rfind(end) : std::string_view::npos;
      if (at == std::string_view::npos || !has_word(line.substr(0, at))) continue;
      if (const std::string_view rest = line.substr(at + end.size()); !trimmed(rest, "= ").empty()) line = rest;
    }
    if (!line.ends_with(':') || !has_word(line)) out.append(line) += '\n';
  }
  return out;
}

/// The text in quotes, as in bytes.fromhex("...") or Buffer.from('...', 'base64'). Without quotes, all of it.
std::string_view unquoted(std::string_view text, std::string& out) {
  static constexpr CharacterSet quotes("\"'`");
  if (!has_any_of(text, "\"'`")) return text;
  for (std::string_view rest = text;;) {
    const std::size_t open = quotes.find_in(rest);
    if (open == std::string_view::npos) return out.empty() ? text : out;
    const std::size_t close = rest.find(rest[open], open + 1);
    if (close == std::string_view::npos) return text;
    const std::string_view inside = rest.substr(open + 1, close - open - 1);
    rest.remove_prefix(close + 1);
    if (inside != "hex" && inside != "base64" && !rest.starts_with(':')) out.append(inside) += '\n';
  }
}

/// Words are valid base64 too, so the result must have a zero byte, or the text padding.
std::optional<std::string> base64_bytes(std::string_view text) {
  if (!has_any_of(text, "=ABCD")) return std::nullopt;  // A zero byte has one of these digits.
  std::string digits;
  digits.reserve(text.size());
  while (!text.empty()) digits += trimmed(take_line(text));
  if (has_any_of(digits, "+/"))
    for (char& c : digits) c = c == '+' ? '-' : c == '/' ? '_' : c;
  auto bytes = from_base64(digits, Base64::url);
  return bytes && (digits.ends_with('=') || bytes->find('\0') != std::string::npos) ? std::move(bytes) : std::nullopt;
}

/// Wireshark's Follow TCP Stream, shown as YAML.
std::optional<PasteResult> read_yaml_stream(std::string_view text) {
  if (!contains(text, "!!binary |")) return std::nullopt;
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
  return paste.chunks.empty() ? std::nullopt : std::optional(only_reading(std::move(paste)));
}

/// Logs have one message on each line, and `od -An -x` has words in the machine's byte order.
void add_other_layouts(std::string_view text, std::string_view bare, PasteResult& result) {
  if (result.readings.empty() || result.readings[0].form != "hex") return;
  if (text.size() > 5 && text[0] == ' ' && text[5] == ' ' && !contains(text.substr(1, 4), " ") &&
      result.readings[0].chunks[0].size() % 2 == 0) {
    std::string swapped = result.readings[0].chunks[0];
    for (std::size_t at = 0; at < swapped.size(); at += 2) std::swap(swapped[at], swapped[at + 1]);
    result.readings.push_back(paste_of("little-endian words", std::move(swapped)));
  }
  if (!contains(trimmed(bare), "\n")) return;
  Paste lines{"one message on each line", {}};
  while (!bare.empty()) {
    auto line = read_numbers(take_line(bare), false);
    if (line && (line->readings.empty() || line->readings[0].chunks[0].size() < 6)) return;
    if (line) lines.chunks.push_back(std::move(line->readings[0].chunks[0]));
  }
  if (lines.chunks.size() > 1) result.readings.push_back(std::move(lines));
}

PasteResult read_any_form(std::string_view text);

/// Digits that end in "...". The cut may have split a byte, or a group of four in base64.
std::optional<PasteResult> read_abbreviated(std::string_view digits) {
  digits = trimmed(digits);
  if (!digits.ends_with("...")) return std::nullopt;
  digits = trimmed(digits.substr(0, digits.find_last_not_of('.') + 1));
  if (contains(digits, "...")) return std::nullopt;
  for (std::size_t dropped = 0; dropped < 4 && dropped < digits.size(); ++dropped) {
    PasteResult result = read_any_form(digits.substr(0, digits.size() - dropped));
    for (Paste& paste : result.readings) paste.warning = ends_abbreviated;
    if (!result.readings.empty()) return result;
  }
  return std::nullopt;
}

/// `bare` is the text without what surrounds its digits.
PasteResult read_bare_digits(std::string_view text, std::string_view bare) {
  std::optional<PasteResult> numbers = read_numbers(bare, false);
  if (numbers) add_other_layouts(text, bare, *numbers);
  if (auto bytes = base64_bytes(bare); bytes && (!numbers || !numbers->readings.empty())) {
    if (!numbers) numbers.emplace();
    numbers->readings.push_back(paste_of("base64", std::move(*bytes)));
  }
  if (numbers) return std::move(*numbers);
  if (auto start = read_abbreviated(bare)) return std::move(*start);
  if (contains(text, "...")) return paste_error("the text is abbreviated with '...', so bytes are missing");
  return {.readings = {},
          .error =
              "this is text, but not hex, a hex dump, base64 or a byte array. If the text itself is the data, pass "
              "--binary",
          .recognised = false};
}

PasteResult read_any_form(std::string_view text) {
  // One word of hex digits is the commonest form, and has nothing that the others look for.
  if (std::string_view rest = trimmed(text); !take_hex_digits(rest).empty() && rest.empty())
    return read_bare_digits(text, text);
  // A literal may contain brackets, and a dump's text column anything.
  std::optional<PasteResult> result = read_gdb_dump(text);
  if (!result) result = read_hex_dump(text);
  if (result && !result->may_be_plain_hex) return std::move(*result);
  // A comment may contain anything too, but "//" is also base64.
  if (const auto numbers = commented_numbers(text); numbers && (contains(text, " ") || !base64_bytes(text)))
    return read_any_form(*numbers);
  std::array<std::string, 4> copies;  // Each step fills one only if it has something to change.
  const auto code = with_repeats_expanded(without_comments_after_strings(text, copies[0]), copies[1]);
  if (!code) return paste_error("'<repeats ...>' stands for too many bytes");
  for (const auto form : {read_yaml_stream, read_string_literals, read_arrays})
    if (!result) result = form(*code);
  if (result && !result->may_be_plain_hex) return std::move(*result);

  const std::string_view inside = unquoted(*code, copies[2]);
  const auto commented = contains(inside, " ") ? commented_numbers(inside) : std::nullopt;
  const std::string_view bare = commented ? *commented : without_labels(inside, copies[3]);
  if (result) {
    std::vector<Paste>& readings = result->readings;
    if (const auto numbers = read_numbers(bare, false))
      readings.insert(contains(text, "  ") ? readings.end() : readings.begin(), numbers->readings.begin(),
                      numbers->readings.end());
    return std::move(*result);
  }
  return read_bare_digits(text, bare);
}

/// Whether a run of hex digits is a part of the bytes, or text inside them. Most are near the start, so the bytes are
/// converted piece by piece.
bool is_among(std::string_view bytes, std::string run, std::size_t ignored_start) {
  constexpr std::size_t step = 4096;
  const std::string as_text = run.substr(ignored_start);
  std::ranges::transform(run, run.begin(), to_lower);
  for (std::size_t at = 0; at < bytes.size(); at += step) {
    const std::string_view piece = bytes.substr(at, step + run.size());
    if (contains(piece, as_text) || contains(to_hex(bytes_of(piece)), run)) return true;
  }
  return false;
}

/// A long run of hex digits that is not among the bytes may be another message.
void warn_of_unread_hex(std::string_view text, Paste& paste) {
  if (paste.form == "base64" || !paste.warning.empty()) return;
  std::string joined;
  constexpr std::size_t shortest = 24;
  for (int searches = 0; !text.empty() && searches < 100; take_while(text, std::not_fn(is_hex_digit))) {
    const std::string_view digits = take_hex_digits(text);
    if (digits.size() < shortest) continue;
    if (searches++ == 0 && paste.chunks.size() > 1)
      for (const std::string& chunk : paste.chunks) joined += chunk;
    std::string run(digits.substr(0, 64));
    if (is_among(paste.chunks.size() == 1 ? paste.chunks[0] : joined, run, shortest / 2)) continue;
    std::ranges::transform(run, run.begin(), to_lower);
    paste.warning = "the hex digits " + run.substr(0, 16) +
                    "... were ignored. If they are a message, pass it as an argument of its own";
    return;
  }
}

}  // namespace

PasteResult read_paste(std::string text) {
  make_plain(text);
  if (trimmed(text).empty()) return {{{"hex", {""}}}, ""};
  PasteResult result = read_any_form(text);
  for (Paste& paste : result.readings) warn_of_unread_hex(text, paste);
  return result;
}

PasteResult read_pasted_file(std::string content) {
  if (content.empty()) return read_paste("");
  // Bytes may start like a byte order mark by chance, so they are kept.
  if (static_cast<unsigned char>(content[0]) >= 0x80) {
    if (std::string text = text_file_to_utf8(content); is_text(text)) return read_paste(std::move(text));
  } else if (is_text(content)) {
    return read_paste(std::move(content));
  }
  return only_reading(paste_of("binary", std::move(content)));
}

}  // namespace kparse::cli
