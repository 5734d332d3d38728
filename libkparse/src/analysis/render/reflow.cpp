// SPDX-License-Identifier: MIT
#include "analysis/render/reflow.h"

#include <algorithm>
#include <initializer_list>
#include <utility>

#include "analysis/render/text.h"
#include "base/support/ascii.h"

namespace kparse::analysis {
namespace {

constexpr std::string_view shell_continuation = " \\";

struct TextWord {
  std::size_t spaces = 0;  ///< Before the word.
  std::string painted;
  std::string plain;
};

/// Words that belong on one line.
struct TextPhrase {
  std::vector<TextWord> words;
  bool command = false;

  [[nodiscard]] std::size_t width() const {
    std::size_t columns = 0;
    for (const TextWord& word : words) columns += word.spaces + width_of(word.plain);
    return columns - words.front().spaces;
  }
};

/// Each word is painted by itself, so that a line may end after any of them.
std::vector<TextWord> split_words(std::string_view text) {
  constexpr Painter paint(true);
  constexpr std::size_t usual_words = 256;
  std::vector<TextWord> words;
  words.reserve(std::min(static_cast<std::size_t>(std::ranges::count(text, ' ')), usual_words) + 1);
  words.emplace_back();
  for (Style style = Style::plain; !text.empty();) {
    if (take_style(text, style)) continue;
    if (text.front() == ' ') {
      if (!words.back().plain.empty()) words.emplace_back();
      ++words.back().spaces;
      text.remove_prefix(1);
      continue;
    }
    const std::string_view run(
        text.begin(), std::find_if(text.begin() + 1, text.end(), [](char c) { return c == ' ' || c == '\x1b'; }));
    words.back().painted += paint(style, run);
    words.back().plain += run;
    text.remove_prefix(run.size());
  }
  if (words.back().plain.empty()) words.pop_back();
  return words;
}

bool is_among(std::string_view word, std::initializer_list<std::string_view> words) {
  return std::ranges::find(words, word) != words.end();
}

bool ends_clause(std::string_view word) {
  return std::string_view(",.;:)").find(word.back()) != std::string_view::npos;
}

std::string_view without_punctuation(std::string_view word) {
  while (word.size() > 1 && word.front() == '(') word.remove_prefix(1);
  while (word.size() > 1 && ends_clause(word)) word.remove_suffix(1);
  return word;
}

bool is_option_word(std::string_view word) {
  word = without_punctuation(word);
  return word.size() > 1 && word[0] == '-' && !is_digit(word[1]);
}

bool is_program_name(std::string_view word) {
  word = without_punctuation(word);
  return word.ends_with(".sh") || is_among(word, {"kparse", "tcpdump", "tshark", "editcap", "mergecap"});
}

/// Also a date or a time of day, which stay together in the same way.
bool is_number_word(std::string_view word) {
  word = without_punctuation(word);
  return is_digit(word.back()) && word.find_first_not_of("0123456789,.:-") == std::string_view::npos;
}

/// Whether `word` qualifies the word before it: "Fetch v18", "lz4 ×3", "orders [0,1]", "packet 20".
bool qualifies(std::string_view before, std::string_view word) {
  if (word.size() > 1 && word[0] == 'v' && is_digit(word[1])) return true;
  if (word.starts_with("×") || word.starts_with('[')) return true;
  return is_digit(word[0]) && is_among(without_punctuation(before), {"packet", "packets", "broker", "<"});
}

bool continues(const TextPhrase& phrase, std::string_view word) {
  const std::string& before = phrase.words.back().plain;
  if (is_among(word, {"·", "–", "→"})) return true;
  if (ends_clause(before)) return false;
  if (phrase.command) return phrase.words.size() == 1 || is_option_word(word) || is_option_word(before);
  if (is_number_word(before) && word.front() != '(') return true;
  if (before == "–") return true;
  return (is_option_word(before) && !is_option_word(word)) || qualifies(before, word);
}

std::vector<TextPhrase> split_phrases(std::string_view text) {
  std::vector<TextPhrase> phrases;
  std::vector<TextWord> words = split_words(text);
  phrases.reserve(words.size());
  for (TextWord& word : words) {
    const bool command = is_program_name(word.plain);
    if (phrases.empty() || command || !continues(phrases.back(), word.plain))
      phrases.push_back({.words = {}, .command = command});
    phrases.back().words.push_back(std::move(word));
  }
  return phrases;
}

class LineFiller {
 public:
  LineFiller(std::size_t first_width, std::size_t width) : room_(first_width), width_(width) {}

  void add(const TextPhrase& phrase) {
    const std::size_t columns = phrase.width();
    if (!fits(phrase.words.front().spaces + columns) && (used_ > 0 || (room_ < columns && columns <= width_)))
      next_line();
    const bool whole = used_ > 0 || columns <= room_;
    for (const TextWord& word : phrase.words) {
      const bool last = &word == &phrase.words.back();
      const std::size_t reserved = phrase.command && !last ? shell_continuation.size() : 0;
      if (!whole && used_ > 0 && !fits(word.spaces + width_of(word.plain) + reserved)) {
        if (phrase.command) lines_.back() += shell_continuation;
        next_line();
      }
      append(word);
    }
  }

  [[nodiscard]] std::vector<std::string> finish() && { return std::move(lines_); }

 private:
  [[nodiscard]] bool fits(std::size_t columns) const { return used_ + columns <= room_; }

  void next_line() {
    lines_.emplace_back();
    used_ = 0;
    room_ = width_;
  }

  void append(const TextWord& word) {
    const std::size_t spaces = used_ > 0 ? word.spaces : 0;
    lines_.back().append(spaces, ' ').append(word.painted);
    used_ += spaces + width_of(word.plain);
  }

  std::vector<std::string> lines_ = {std::string()};
  std::size_t used_ = 0;
  std::size_t room_;
  std::size_t width_;
};

}  // namespace

std::vector<std::string> reflow(std::string_view text, std::size_t first_width, std::size_t width) {
  if (width_of(text) <= first_width) return {std::string(text)};
  LineFiller filler(first_width, width);
  for (const TextPhrase& phrase : split_phrases(text)) filler.add(phrase);
  return std::move(filler).finish();
}

std::size_t widest_phrase(std::string_view text) {
  std::size_t widest = 0;
  for (const TextPhrase& phrase : split_phrases(text)) widest = std::max(widest, phrase.width());
  return widest;
}

std::string hanging(std::string_view lead, std::string_view text, std::size_t indent, std::size_t width) {
  const auto room_after = [width](std::size_t columns) { return width - std::min(width, columns); };
  const std::size_t first_room = room_after(width_of(lead));
  const std::vector<std::string> lines = reflow(text, first_room, room_after(indent));
  const bool starts_after_lead = width_of(lines.front()) <= first_room;
  std::string out(lead);
  if (starts_after_lead) out += lines.front();
  out.erase(out.find_last_not_of(' ') + 1);
  if (!out.empty() || (starts_after_lead && lines.size() == 1)) out += '\n';
  for (std::size_t i = starts_after_lead ? 1 : 0; i < lines.size(); ++i)
    out.append(std::min(indent, room_after(width_of(lines[i]))), ' ').append(lines[i]) += '\n';
  return out;
}

}  // namespace kparse::analysis
