// SPDX-License-Identifier: MIT
#include "capture/turns.h"

#include <gtest/gtest.h>

#include <array>
#include <set>
#include <thread>

#include "capture/staffing.h"
#include "packet_builder.h"

namespace kparse::capture {
namespace {

using namespace build;

/// Always has work, which takes no processor.
struct Sleeper final : SideWork {
  std::set<unsigned> threads;
  std::array<std::thread::id, most_threads> owing{};
  std::atomic<int> in_turn = 0;
  unsigned failing = most_threads, affordable = most_threads;

  void begin_turn(unsigned t) override {
    EXPECT_EQ(++in_turn, 1);
    EXPECT_EQ(std::exchange(owing[t], std::this_thread::get_id()), std::thread::id());
    threads.insert(t);
  }
  std::size_t end_turn() override {
    --in_turn;
    return 1u << 20;
  }
  bool work(unsigned t) override {
    EXPECT_EQ(std::exchange(owing[t], {}), std::this_thread::get_id());
    if (t == failing) throw std::bad_alloc();
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
    return false;
  }
  unsigned affordable_threads() const noexcept override { return affordable; }
};

/// 14 MB. A byte out of place breaks the chain of lengths.
Raw long_file(std::int64_t from_us) {
  std::vector<Record> records;
  for (std::size_t n = 0; n < 600; ++n) {  // some longer than the headroom, or than a piece
    const std::size_t size = n % 100 == 99 ? 700'000 : n * n * 977 % (n < 400 ? 9000 : 90'000);
    records.push_back({(from_us + static_cast<std::int64_t>(n)) * 1000, pattern(size, n), 0});
  }
  return pcap(records);
}

std::string read_by(const std::vector<std::string>& names, Sleeper* side, unsigned threads,
                    std::uint64_t until = UINT64_MAX) {
  StreamHandler nobody;
  Capture capture(names, nobody);
  capture.open();
  const GoOn go_on = [until](std::uint64_t bytes) { return bytes < until; };
  side ? read_in_turns(capture, *side, threads, go_on) : read_alone(capture, go_on);
  std::string all = std::to_string(capture.stats().packets);
  for (const FileInfo& f : capture.timeline().files())
    all += ' ' + std::to_string(f.bytes) + text_of(f.damage.value_or(Damage{}));
  return all;
}

TEST(Turns, ReadWhatOneThreadDoes) {
  Folder f;
  const Raw whole = long_file(0);
  const std::string first = f.write("first", whole);
  const std::vector<std::string> cases[] = {
      {first},
      {f.write("cut", Raw(whole.begin(), whole.end() - 9))},
      {f.write("wrong", whole + Raw(4u << 20, 0xee)), f.write("next", long_file(600))},
      {first, f.write("overlapping", long_file(450))}};
  for (const auto& names : cases) {
    const std::string alone = read_by(names, nullptr, 1);
    for (const unsigned threads : {2u, 5u}) {
      Sleeper side;
      EXPECT_EQ(read_by(names, &side, threads), alone);
      EXPECT_GT(side.threads.size(), 1u);
      EXPECT_LE(side.threads.size(), threads);
      EXPECT_EQ(side.owing, Sleeper().owing);
    }
  }
}

TEST(Turns, EndEarly) {
  Folder f;
  const std::string name = f.write("long", long_file(0));
  Sleeper stopped, failed;
  stopped.affordable = 2;
  EXPECT_LT(std::stoi(read_by({name}, &stopped, 8, 8u << 20)), 600);
  EXPECT_LE(stopped.threads.size(), 2u);
  failed.failing = 1;
  EXPECT_THROW(read_by({name}, &failed, 8), std::bad_alloc);
}

unsigned staffed(long (*preemptions)(), Staffing::Turn t, int turns) {
  Staffing staffing(preemptions);
  while (turns-- > 0) t.threads = staffing.after(t);
  return t.threads;
}

TEST(Staffing, FollowsTheWork) {
  const auto calm = [] { return 0L; };
  const auto crowded = [] {
    static long n = 0;
    return n += 100;
  };
  EXPECT_EQ(staffed(calm, {.threads = 1, .read = 100, .outside = 90, .waited = false}, 10), 5u);
  EXPECT_EQ(staffed(calm, {.threads = 3, .read = 100, .outside = 90, .waited = true}, 200), 3u);
  EXPECT_EQ(staffed(calm, {.threads = 3, .read = 100, .outside = 20, .waited = false}, 200), 1u);
  EXPECT_EQ(staffed(crowded, {.threads = 3, .read = 100, .outside = 90, .waited = true}, 200), 1u);
}

}  // namespace
}  // namespace kparse::capture
