// SPDX-License-Identifier: MIT
// Random bytes are almost never JSON. These mutations keep a summary well-formed, so they reach its validation.
#include <gtest/gtest.h>
#include <rapidjson/document.h>
#include <rapidjson/stringbuffer.h>
#include <rapidjson/writer.h>

#include <array>
#include <cstdint>
#include <limits>
#include <random>
#include <string>
#include <vector>

#include "corpus.h"
#include "kparse/analysis/summary.h"
#include "targets.h"

namespace kparse::fuzz {
namespace {

class Mutant {
 public:
  Mutant(Bytes original, std::mt19937& random) : random_(random) {
    json_.Parse(text(original).data(), original.size());
  }

  void mutate() {
    numbers_.clear();
    containers_.clear();
    collect(json_);
    if (!numbers_.empty() && random_() % 3 != 0) return set_extreme(*numbers_[random_() % numbers_.size()]);
    if (containers_.empty()) return;
    rapidjson::Value& container = *containers_[random_() % containers_.size()];
    container.IsArray() ? change_list(container) : change_object(container);
  }

  [[nodiscard]] std::string written() const {
    rapidjson::StringBuffer buffer;
    rapidjson::Writer writer(buffer);
    json_.Accept(writer);
    return buffer.GetString();
  }

 private:
  void collect(rapidjson::Value& root) {
    for (std::vector<rapidjson::Value*> open{&root}; !open.empty();) {
      rapidjson::Value& value = *open.back();
      open.pop_back();
      if (value.IsNumber()) numbers_.push_back(&value);
      if (value.IsArray() && !value.Empty()) {
        containers_.push_back(&value);
        for (rapidjson::Value& item : value.GetArray()) open.push_back(&item);
      }
      if (value.IsObject() && !value.ObjectEmpty()) {
        containers_.push_back(&value);
        for (rapidjson::SizeType i = 0; i < value.MemberCount(); ++i) open.push_back(&value.MemberBegin()[i].value);
      }
    }
  }

  /// The largest value of an integer type, the one after it, or the smallest of a signed type.
  void set_extreme(rapidjson::Value& number) {
    constexpr std::array widths{0, 1, 7, 8, 15, 16, 31, 32, 62, 63, 63, 64};
    const int bits = widths.at(random_() % widths.size());
    const std::uint64_t largest = bits == 0 ? 0 : std::numeric_limits<std::uint64_t>::max() >> (64 - bits);
    const auto kind = random_() % 3;
    kind == 2 ? number.SetInt64(static_cast<std::int64_t>(~largest)) : number.SetUint64(largest + kind);
  }

  void change_list(rapidjson::Value& list) {
    const auto at = static_cast<rapidjson::SizeType>(random_() % list.Size());
    if (random_() % 2 == 0) {
      list.Erase(list.Begin() + at);
    } else {
      list.PushBack(rapidjson::Value(list[at], json_.GetAllocator()), json_.GetAllocator());
    }
  }

  void change_object(rapidjson::Value& object) {
    const auto member = object.MemberBegin() + static_cast<int>(random_() % object.MemberCount());
    if (random_() % 4 != 0) {
      object.EraseMember(member);
    } else {
      auto& allocator = json_.GetAllocator();
      object.AddMember(rapidjson::Value(member->name, allocator), rapidjson::Value(member->value, allocator),
                       allocator);
    }
  }

  std::mt19937& random_;
  rapidjson::Document json_;
  std::vector<rapidjson::Value*> numbers_, containers_;
};

TEST(SummaryMutations, TheLargestSumOfAHistogramCanBeMergedAndStored) {
  const std::string json =
      R"({"kparseSummary":1,"summary":{"metrics":[["m",[["k",{"exact":[0],"sum_high":281474976710656}]]]]}})";
  ASSERT_TRUE(analysis::Summary().deserialize(json).ok());
  summary(std::vector<std::uint8_t>(json.begin(), json.end()));
}

TEST(SummaryMutations, AreRejectedOrSafeToUse) {
  std::mt19937 random(28);  // NOLINT(cert-msc32-c,cert-msc51-cpp): a failure must be repeatable
  int accepted = 0;
  int damaged = 0;
  const long inputs = each_input(KPARSE_SOURCE_DIR "/tests/robustness/fuzz/corpus/summary.corpus", [&](Bytes original) {
    if (!analysis::Summary().deserialize(text(original)).ok()) return;
    for (int round = 0; round < 40; ++round) {
      Mutant mutant(original, random);
      for (int changes = 0; changes <= round % 3; ++changes) mutant.mutate();
      const std::string json = mutant.written();
      const analysis::Status status = analysis::Summary().deserialize(json);
      accepted += status.ok() ? 1 : 0;
      damaged += status.message().starts_with("the summary is damaged") ? 1 : 0;
      summary(std::vector<std::uint8_t>(json.begin(), json.end()));
    }
  });
  EXPECT_GT(inputs, 0);
  EXPECT_GE(accepted, 250);
  EXPECT_GE(damaged, 250);
}

}  // namespace
}  // namespace kparse::fuzz
