// SPDX-License-Identifier: MIT
// The text that tcpdump prints with -x, -X, -xx or -XX: a line for each packet, then its bytes in hex.
#include <algorithm>
#include <charconv>
#include <chrono>
#include <utility>

#include "base/support/saturate.h"
#include "capture/file/head.h"
#include "capture/file/reader.h"
#include "kparse/convert.h"

namespace kparse::capture {
namespace {

/// Takes a number and the character after it, if that is `after`. With `after` 0 nothing has to follow.
std::optional<std::int64_t> take_number(std::string_view& text, char after, int base = 10) noexcept {
  std::uint32_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value, base);
  const auto size = static_cast<std::size_t>(end - text.data());
  if (error != std::errc{} || (after != 0 && (size == text.size() || *end != after))) return std::nullopt;
  text.remove_prefix(size + (after != 0 ? 1 : 0));
  return value;
}

/// How much text decides what kind of times it has.
constexpr std::size_t look_ahead = std::size_t{16} << 10;

class TcpdumpReader final : public Reader {
 public:
  explicit TcpdumpReader(Window& window) : window_(window) { (void)window_.need(look_ahead); }

  bool next(Packet& packet) override {
    bytes_.clear();
    for (std::string_view line; !damage_ && peek_line(line); window_.consume(line.size())) {
      std::string_view rest = line.substr(std::min(line.find_first_not_of(" \t"), line.size()));
      std::optional<std::int64_t> offset;
      if (rest.starts_with("0x")) offset = take_number(rest = rest.substr(2), ':', 16);
      if (!offset && rest.empty()) continue;
      if (!offset || *offset == 0) {
        if (!bytes_.empty() && (offset || rest.find_first_not_of("\r\n") != rest.npos)) break;
        if (!offset) read_time(rest);
      }
      if (!offset) continue;
      if (static_cast<std::size_t>(*offset) != bytes_.size() || bytes_.size() > max_packet)
        return stop("a line of the hex dump is missing or incomplete", window_.offset());
      append_hex(rest);
    }
    if (bytes_.empty()) return damage_ ? false : ended(window_);
    constexpr std::uint16_t ethernet = 1, raw_ip = 101;
    const std::optional<std::size_t> ip = find_ip_header(bytes_, false);
    packet.data = Bytes(bytes_).subspan(ip.value_or(0));
    packet.link_type = ip ? raw_ip : ethernet;
    packet.wire_length = static_cast<std::uint32_t>(std::max(packet.data.size(), ip ? ip_packet_size(packet.data) : 0));
    packet.stamp.time_ns = time_ns_;
    return true;
  }

 private:
  /// A longer line comes in pieces.
  bool peek_line(std::string_view& line) {
    constexpr std::size_t longest = 1 << 16;
    std::size_t searched = 0, end = 0;
    while ((end = text(window_.rest()).find_first_of("\r\n", searched)) == std::string_view::npos &&
           searched < longest) {
      searched = window_.rest().size();
      if (window_.need(searched + 1) == nullptr) break;
    }
    line = text(window_.rest()).substr(0, end == std::string_view::npos ? end : end + 1);
    return !line.empty();
  }

  /// Up to eight groups of four digits. The text of -X follows after two spaces.
  void append_hex(std::string_view rest) {
    rest.remove_prefix(std::min(rest.find_first_not_of(' '), rest.size()));
    for (int count = 0; count < 16 && rest.size() >= 2; ++count) {
      std::uint8_t byte = 0;
      if (!read_hex(rest.substr(0, 2), &byte)) return;
      bytes_.push_back(byte);
      rest.remove_prefix(count % 2 == 1 && rest.size() > 2 && rest[2] == ' ' ? 3 : 2);
    }
  }

  /// "12:00:00.000050", "2024-05-01 12:00:00.000050" (-tttt) or "1714564800.000050" (-tt).
  /// With date.h's parser for each packet's date, a report on such text takes 11 % more instructions.
  void read_time(std::string_view line) {
    constexpr std::int64_t second = 1'000'000'000, day = 86400;
    if (std::string_view rest = line; take_number(rest, ' ') && rest.starts_with(' '))  // the packet number of -#
      line = rest.substr(std::min(rest.find_first_not_of(' '), rest.size()));
    std::optional<std::int64_t> date;
    if (const auto year = take_number(line, '-')) {
      const auto month = take_number(line, '-'), day_of_month = take_number(line, ' ');
      if (!month || !day_of_month || *year < 1970 || *year > 2200 || *month > 12 || *day_of_month > 31) return;
      const std::chrono::year_month_day civil(std::chrono::year(static_cast<int>(*year)),
                                              std::chrono::month(static_cast<unsigned>(*month)),
                                              std::chrono::day(static_cast<unsigned>(*day_of_month)));
      if (!civil.ok()) return;
      date = std::chrono::sys_days(civil).time_since_epoch().count() * day;
    }
    const auto hours = take_number(line, ':'), minutes = take_number(line, ':'), seconds = take_number(line, '.');
    const std::size_t before = line.size();
    std::optional<std::int64_t> fraction = take_number(line, ' ');
    if (!seconds || !fraction || before - line.size() > 10 ||
        (hours && (!minutes || *hours > 23 || *minutes > 59 || *seconds > 60)))
      return;
    for (std::size_t digits = before - line.size() - 1; digits < 9; ++digits) *fraction *= 10;
    const std::int64_t clock = hours.value_or(0) * 3600 + minutes.value_or(0) * 60 + *seconds;
    if (!intervals_) intervals_ = hours && !date && clock == 0 && *fraction == 0 && times_decrease();
    if (*intervals_) {
      time_ns_ = saturated_sum(time_ns_, clock * second + *fraction);
      return;
    }
    if (date || !hours)
      midnight_ = date.value_or(0);
    else if ((midnight_ + clock + day / 2) * second < time_ns_ && midnight_ < 36500 * day)
      midnight_ += day;
    time_ns_ = (midnight_ + clock) * second + *fraction;
  }

  /// -ttt prints the time since the previous packet, and -ttttt since the first. Both start with zero.
  [[nodiscard]] bool times_decrease() const {
    const std::string_view ahead = text(window_.rest()).substr(0, look_ahead);
    std::string_view previous;
    for (std::size_t at = 0; (at = ahead.find(" 00:00:", at + 1)) != std::string_view::npos;) {
      const std::string_view time = ahead.substr(at, 16);
      if (time.size() == 16 && time < std::exchange(previous, time)) return true;
    }
    return false;
  }

  Window& window_;
  std::optional<bool> intervals_;  ///< Unknown until the first time.
  std::vector<std::uint8_t> bytes_;
  std::int64_t time_ns_ = 0;
  /// Seconds since 1970. Without a date, the capture starts on the first day of that year.
  std::int64_t midnight_ = 0;
};

}  // namespace

OpenReader open_tcpdump_text(Window& window) { return {std::make_unique<TcpdumpReader>(window), "tcpdump-text", {}}; }

}  // namespace kparse::capture
