// SPDX-License-Identifier: MIT
#include "top/screen.h"

#include <algorithm>
#include <utility>

#include "analysis/render/human.h"
#include "base/support/format.h"
#include "platform/process/terminal.h"

namespace kparse::top {
namespace {

/// A fast replay has more samples than anybody can read.
constexpr std::chrono::milliseconds least_frame_time(50);

Lines help_lines() {
  return {"",
          "t c b g       Show topics, clients, brokers or groups",
          "Tab           Show the next table",
          "s S → ←       Sort by the next or the previous column",
          "r             Reverse the order",
          "p Space       Pause. A replay waits; live traffic is still counted",
          "↑ ↓ k j       Scroll; also Page Up, Page Down, Home and End",
          "h ?           Show or hide this help",
          "q             Quit",
          "",
          "Bytes are those of record batches as sent, and rec/s are their records.",
          "p50 and p99 are response times, without long polls and joins of groups.",
          "err/s counts responses with an error code.",
          "Rows marked replication (repl) or controller (ctrl) are the cluster's own.",
          "A wider window shows more columns."};
}

void append_lines(Lines& to, const Lines& more) { to.insert(to.end(), more.begin(), more.end()); }

std::size_t scrolled_rows(const Sample& sample, const Arrangement& how) { return sample.tables[place(how.by)].size(); }

}  // namespace

Screen::Screen(cli::Diagnostics& diagnostics, Options options)
    : diagnostics_(diagnostics), options_(std::move(options)), paint_(options_.color) {}

Screen::~Screen() {
  terminal_.reset();
  diagnostics_.release();
}

void Screen::open() {
  diagnostics_.hold();
  terminal_.emplace();
  draw();
}

void Screen::show(Sample sample) {
  (paused_ ? newest_ : shown_) = std::move(sample);
  outdated_ = outdated_ || !paused_;
}

void Screen::set_starved(std::int64_t ns) {
  const std::int64_t seconds = ns >= 2 * second_ns ? ns / second_ns : 0;
  if (std::exchange(starved_seconds_, seconds) != seconds) outdated_ = true;
}

void Screen::set_delay(std::int64_t ns) {
  const std::int64_t seconds = ns >= 2 * second_ns ? ns / second_ns : 0;
  if (std::exchange(delay_seconds_, seconds) != seconds) outdated_ = true;
}

bool Screen::attend(std::chrono::milliseconds wait) {
  if (!terminal_) return true;
  if (outdated_ && std::chrono::steady_clock::now() - drawn_ >= least_frame_time) draw();
  const platform::RawTerminal::Input input = terminal_.value().read(wait);
  for (const std::string& key : input.keys) press(key);
  quit_ = quit_ || input.closed || (options_.stop != nullptr && *options_.stop);
  if (!quit_ && (input.redraw || !input.keys.empty())) draw();
  return !quit_;
}

void Screen::on_input_end() {
  ended_ = outdated_ = true;
  while (terminal_ && attend(least_frame_time * 2)) {
  }
}

void Screen::switch_table(std::size_t by) {
  Arrangement& how = options_.arrangement;
  how.by = static_cast<By>(by % by_names.size());
  if (std::ranges::count(sorts_of(how.by), how.sort) == 0) how.sort = Sort::requests;
  first_row_ = 0;
}

void Screen::step_sort(bool forward) {
  Arrangement& how = options_.arrangement;
  const std::vector<Sort> sorts = sorts_of(how.by);
  const auto at = static_cast<std::size_t>(std::ranges::find(sorts, how.sort) - sorts.begin());
  how.sort = sorts[(at + (forward ? 1 : sorts.size() - 1)) % sorts.size()];
  first_row_ = 0;
}

void Screen::scroll(std::string_view key) {
  const auto is = [key](std::initializer_list<std::string_view> keys) { return std::ranges::count(keys, key) > 0; };
  const std::size_t rows = shown_ ? scrolled_rows(*shown_, options_.arrangement) : 0;
  if (is({"k", "\x1b[A", "\x1bOA"})) first_row_ -= std::min<std::size_t>(first_row_, 1);
  if (is({"j", "\x1b[B", "\x1bOB"})) ++first_row_;
  if (is({"\x1b[5~"})) first_row_ -= std::min(first_row_, page_rows_);
  if (is({"\x1b[6~"})) first_row_ += page_rows_;
  if (is({"\x1b[H", "\x1bOH", "\x1b[1~", "\x1b[7~"})) first_row_ = 0;
  if (is({"\x1b[F", "\x1bOF", "\x1b[4~", "\x1b[8~"})) first_row_ = rows;
  first_row_ = std::min(first_row_, rows - std::min(rows, page_rows_));
}

void Screen::press(std::string_view key) {
  constexpr std::string_view table_keys = "tcbg";
  const bool was_help = std::exchange(help_, false);
  if (key == "q" || key == "Q") {
    quit_ = true;
  } else if (key == "h" || key == "?") {
    help_ = !was_help;
  } else if (key.size() == 1 && table_keys.find(key) != std::string_view::npos) {
    switch_table(table_keys.find(key));
  } else if (key == "\t") {
    switch_table(place(options_.arrangement.by) + 1);
  } else if (key == "s" || key == "\x1b[C" || key == "\x1bOC") {
    step_sort(true);
  } else if (key == "S" || key == "\x1b[D" || key == "\x1bOD") {
    step_sort(false);
  } else if (key == "r") {
    options_.arrangement.reverse = !options_.arrangement.reverse;
    first_row_ = 0;
  } else if (key == "p" || key == " ") {
    paused_ = !paused_;
    if (newest_) shown_ = std::exchange(newest_, std::nullopt);
  } else {
    scroll(key);
  }
}

std::string Screen::state() const {
  if (paused_) return paint_(Style::yellow, "paused");
  if (ended_) return paint_(Style::yellow, "end of input");
  if (starved_seconds_ > 0) return paint_(Style::yellow, format_text("no input for {} s", starved_seconds_));
  if (delay_seconds_ > 0) return paint_(Style::yellow, format_text("{} s behind", delay_seconds_));
  return options_.state;
}

Lines Screen::body(std::size_t width, std::size_t height) {
  position_.clear();
  if (help_) return help_lines();
  if (!shown_) return {state(), "Waiting for the end of the first interval."};
  const Layout layout(*shown_, paint_, width);
  Lines lines = {layout.heading() + "  " + state()};
  append_lines(lines, layout.totals());
  if (const std::uint64_t errors = diagnostics_.errors(); errors > 0)
    lines.push_back(paint_(Style::red, plural(errors, "error message") + " will be printed when you quit."));
  append_lines(lines, layout.not_seen(std::max<std::size_t>(1, height / 7)));
  append_lines(lines, layout.incidents(std::max<std::size_t>(1, height / 4)));
  lines.emplace_back();

  const Arrangement& how = options_.arrangement;
  page_rows_ = height > lines.size() + 1 ? height - lines.size() - 1 : 1;
  const auto visible = [this](auto rows) {
    first_row_ = std::min(first_row_, rows.size() - std::min(rows.size(), page_rows_));
    const auto page = rows.subspan(first_row_, std::min(page_rows_, rows.size() - first_row_));
    if (page.size() < rows.size())
      position_ = format_text("{}–{} of {}  ", first_row_ + 1, first_row_ + page.size(), rows.size());
    return page;
  };
  const std::vector<const Row*> rows = arrange(*shown_, how, true);
  append_lines(lines, layout.table(how, visible(std::span(rows))));
  return lines;
}

void Screen::draw() {
  const platform::TerminalSize size = platform::terminal_size(platform::standard_output);
  if (size.rows == 0) return;
  Lines lines = body(size.columns, size.rows - 1);
  lines.resize(size.rows - 1);
  lines.push_back(position_ + paint_(Style::dim, "q quit  h help  t c b g a table  s sort  r reverse  p pause"));
  // Every line is drawn each time, which also removes what other programs of the pipeline have printed.
  std::string frame;
  for (std::size_t row = 0; row < lines.size(); ++row) {
    const std::string line = cut_to(lines[row], size.columns);
    // In the last column, erasing the rest of the line would erase that column too.
    frame += format_text("\x1b[{};1H{}{}", row + 1, line, width_of(line) < size.columns ? "\x1b[K" : "");
  }
  platform::write(platform::standard_output, frame);
  outdated_ = false;
  drawn_ = std::chrono::steady_clock::now();
}

}  // namespace kparse::top
