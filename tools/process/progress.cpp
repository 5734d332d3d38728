// SPDX-License-Identifier: MIT
#include "process/progress.h"

#include <algorithm>

#include "base/support/format.h"
#include "process/library.h"
#include "platform/process/terminal.h"
#include "analysis/render/human.h"

namespace kparse::cli {
namespace {

constexpr auto patience = std::chrono::seconds(1);
constexpr auto interval = std::chrono::milliseconds(100);

void show(std::string_view text) {
  platform::write(platform::standard_error, text);
}

}  // namespace

Progress::Progress(When when, bool quiet, std::uint64_t total)
    : total_(total),
      start_(std::chrono::steady_clock::now()),
      next_(start_ + (when == When::always ? std::chrono::steady_clock::duration{} : patience)),
      on_(when == When::always || (when == When::automatic && !quiet && platform::is_terminal(platform::standard_error))) {}

Progress::~Progress() { clear(); }

void Progress::update(std::uint64_t done, std::uint64_t packets) {
  if (!on_) return;
  const auto now = std::chrono::steady_clock::now();
  const std::lock_guard lock(mutex_);
  if (now < next_) return;
  next_ = now + interval;
  const double seconds = std::max(1e-3, std::chrono::duration<double>(now - start_).count());
  const auto rate = human_bytes(static_cast<std::uint64_t>(static_cast<double>(done) / seconds));
  const double share = total_ == 0 ? 0 : std::min(1.0, static_cast<double>(done) / static_cast<double>(total_));
  std::string line = total_ == 0 ? human_bytes(done)
                                 : format_text("{:3.0f} %  {} of {}", share * 100, human_bytes(done), human_bytes(total_));
  line += format_text(", {} packets, {}/s", human_count(packets), rate);
  // A line that wraps cannot be overwritten.
  const std::size_t columns = platform::terminal_size(platform::standard_error).columns;
  const std::size_t room = (columns == 0 ? 80 : columns) - 1;
  constexpr std::size_t longest_text = 63;  // keeps the bar's width steady while the figures grow
  if (const std::size_t taken = std::max(line.size(), longest_text) + 3; total_ > 0 && room >= taken + 10) {
    const std::size_t width = std::min<std::size_t>(30, room - taken);
    const auto filled = static_cast<std::size_t>(share * static_cast<double>(width));
    line = format_text("[{}{}] {}", std::string(filled, '#'), std::string(width - filled, '.'), line);
  }
  while (line.size() > room) line.resize(line.rfind(", ") == std::string::npos ? room : line.rfind(", "));
  show("\r\x1b[K" + line);
  shown_ = true;
}

void Progress::clear() {
  const std::lock_guard lock(mutex_);
  if (shown_) show("\r\x1b[K");
  shown_ = false;
}

}  // namespace kparse::cli
