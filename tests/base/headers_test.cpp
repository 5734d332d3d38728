// SPDX-License-Identifier: MIT
// The umbrella header, and the small or generated headers that it includes.
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <vector>

#include "base/support/quota.h"
#include "base/support/saturate.h"
#include "kparse/kparse.h"
#include "protocol/schema/enums.h"
#include "stream/frame/long_poll.h"
#include "stream/session/forwarding_observer.h"
#include "stream/session/tee.h"

namespace kparse {
namespace {

const std::filesystem::path public_headers = KPARSE_SOURCE_DIR "/libkparse/include/kparse";

std::string header_text(const char* name) {
  std::ostringstream text;
  text << std::ifstream(public_headers / name).rdbuf();
  return text.str();
}

TEST(Umbrella, IncludesEveryCoreHeaderAndNoOther) {
  const std::string umbrella = header_text("kparse.h");
  for (const auto& entry : std::filesystem::directory_iterator(public_headers)) {
    const std::string name = entry.path().filename();
    if (!name.ends_with(".h") || name == "kparse.h") continue;
    const bool included = umbrella.find("#include \"kparse/" + name + '"') != std::string::npos;
    EXPECT_EQ(included, name != "tls.h" && name != "key_log.h" && name != "analysis.h" && name != "serde.h") << name;
  }
}

TEST(Version, TheNumbersMatchTheString) {
  std::ostringstream joined;
  joined << KPARSE_VERSION_MAJOR << '.' << KPARSE_VERSION_MINOR << '.' << KPARSE_VERSION_PATCH;
  EXPECT_EQ(joined.str(), KPARSE_VERSION_STRING);
}

// The compiler checks the signatures, because Tee overrides every listed event. This finds the unlisted ones.
TEST(Events, TheListNamesEveryEventOfObserver) {
  const std::vector<std::string> listed = {
#define KPARSE_EVENT(name, parameters, arguments) #name,
#include "kparse/events.def"
  };
  const std::string header = header_text("events.h"), keywords = "virtual void ";
  std::vector<std::string> declared;
  for (auto at = header.find("\nclass Observer "); (at = header.find(keywords, at)) != std::string::npos;) {
    at += keywords.size();
    declared.push_back(header.substr(at, header.find('(', at) - at));
  }
  std::erase(declared, "prefetch");
  EXPECT_EQ(declared, listed);
}

TEST(Events, ForwardingObserverPassesOnWhatIsNotOverridden) {
  struct Log : Observer {
    std::string text;
    void on_acks(std::int16_t) override { text += "acks "; }
    void on_throttle(std::int32_t ms) override { text += std::to_string(ms) + ' '; }
    Wants wants() const noexcept override { return Wants::groups; }
  } log;
  struct LongThrottles : ForwardingObserver {
    using ForwardingObserver::ForwardingObserver;
    void on_throttle(std::int32_t ms) override {
      if (ms >= 100) next().on_throttle(ms);
    }
  } filter(log);
  Tee twice({&filter, &filter});
  twice.on_throttle(5);
  twice.on_throttle(500);
  twice.on_acks(1);
  EXPECT_EQ(log.text, "500 500 acks acks ");
  EXPECT_EQ(filter.wants(), Wants::groups);
}

TEST(ApiKey, HasKafkasNumbers) {
  EXPECT_EQ(api_key::produce, 0);
  EXPECT_EQ(api_key::api_versions, 18);
  EXPECT_EQ(api_key::share_fetch, 78);
  EXPECT_EQ(api_key::list_config_resources, 74);
  EXPECT_EQ(api_key::list_client_metrics_resources, 74);
}

TEST(ErrorText, IsTheNameOrTheNumber) {
  EXPECT_EQ(error_text(16), "NOT_COORDINATOR");
  EXPECT_EQ(error_text(-77), "-77");
}

TEST(LongPoll, IsEmptyAfterNineTenthsOfTheWait) {
  EXPECT_TRUE(is_empty_long_poll(500, 450'000'000, false));
  EXPECT_FALSE(is_empty_long_poll(500, 449'999'999, false));
  EXPECT_FALSE(is_empty_long_poll(500, 500'000'000, true));
  EXPECT_TRUE(is_empty_long_poll(500, 749'999'999, false));
  EXPECT_FALSE(is_empty_long_poll(500, 750'000'000, false));
  EXPECT_FALSE(is_empty_long_poll(500, 6'000'000'000, false));
  EXPECT_TRUE(is_empty_long_poll(10, 59'999'999, false));
  EXPECT_FALSE(is_empty_long_poll(0, 500'000'000, false));
  EXPECT_FALSE(is_empty_long_poll(-1, 500'000'000, false));
}

TEST(Quota, CountsWhatDoesNotFit) {
  Quota quota(5);
  EXPECT_TRUE(quota.take(3));
  EXPECT_FALSE(quota.take(3));
  EXPECT_EQ(quota.remaining(), 2u);
  quota.give_back();
  EXPECT_TRUE(quota.take(3));
  EXPECT_TRUE(quota.has_room(4));
  EXPECT_FALSE(quota.has_room(5));
  EXPECT_EQ(quota.left_out(), 4u);
}

TEST(ValueOf, KeepsTheKindOfItsArgument) {
  EXPECT_EQ(Value::of("orders").kind, Value::Kind::string);
  EXPECT_EQ(text(Value::of("orders").data), "orders");
  EXPECT_EQ(Value::of(static_cast<const char*>(nullptr)).kind, Value::Kind::null);
  EXPECT_EQ(Value::of(true).kind, Value::Kind::boolean);
  EXPECT_EQ(Value::of(0).kind, Value::Kind::integer);
  EXPECT_EQ(Value::of(std::int16_t{-1}).integer, -1);
  EXPECT_EQ(Value::of(UINT32_MAX).integer, 4'294'967'295);
  EXPECT_EQ(Value::of(7LL).integer, 7);
  EXPECT_EQ(Value::of(std::uint64_t{INT64_MAX}).integer, INT64_MAX);
  EXPECT_EQ(Value::of(UINT64_MAX).kind, Value::Kind::real);
  EXPECT_EQ(Value::of(1.5F).kind, Value::Kind::real);
}

}  // namespace
}  // namespace kparse
