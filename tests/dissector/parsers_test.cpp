// SPDX-License-Identifier: GPL-2.0-or-later
// The parts of the plugin that need no Wireshark.
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "content_type.h"
#include "label.h"
#include "segment_search.h"

namespace kparse::dissector {
namespace {

std::vector<std::uint8_t> from_hex(const std::string& hex) {
  std::vector<std::uint8_t> bytes;
  for (std::size_t i = 0; i < hex.size(); i += 2)
    bytes.push_back(static_cast<std::uint8_t>(std::stoi(hex.substr(i, 2), nullptr, 16)));
  return bytes;
}

TEST(Label, FollowsWiresharksStyle) {
  EXPECT_EQ(label_of("throttleTimeMs"), "Throttle Time (ms)");
  EXPECT_EQ(label_of("topicIds"), "Topic IDs");
  EXPECT_EQ(label_of("kRaftVersion"), "KRaft Version");
  EXPECT_EQ(label_of("lastKnownELR"), "Last Known ELR");
  EXPECT_EQ(label_of(""), "");
}

TEST(ContentType, IgnoresCaseQuotesAndOtherParameters) {
  const ContentType type = parse_content_type(" Application/X-Protobuf ; charset=x; MessageType=\"shop.Order\"\r\n");
  EXPECT_STREQ(type.media_type.data(), "application/x-protobuf");
  EXPECT_EQ(type.format, ValueFormat::protobuf);
  EXPECT_EQ(type.message_type, "shop.Order");
  EXPECT_EQ(parse_content_type("\"application/cloudevents+json\"").format, ValueFormat::json);
  EXPECT_EQ(parse_content_type("application/soap+xml").format, ValueFormat::xml);
  for (const std::string& other : {std::string(), std::string("application/avro"), std::string(200, 'a') + "/json"})
    EXPECT_EQ(parse_content_type(other).format, ValueFormat::bytes) << other;
}

// From 10.0.0.1:50000 to 10.0.0.9:9092, sequence number 1, acknowledgement 2, and three bytes.
const char* const tcp = "c350238400000001000000025018ffff00000000aabbcc";

std::optional<FoundSegment> find_in(const std::string& hex, std::size_t cut = 0) {
  const std::vector<std::uint8_t> packet = from_hex(hex), source = from_hex("0a000001"), target = from_hex("0a000009");
  return find_segment(Bytes(packet).first(packet.size() - cut), packet.size(), {source, target, 50000, 9092});
}

std::string ipv4(const char* length, const char* fragment = "4000", const char* protocol = "06") {
  return std::string("4500") + length + "0000" + fragment + "40" + protocol + "00000a0000010a000009";
}

TEST(SegmentSearch, LeavesOutEthernetPadding) {
  const FoundSegment found = find_in("0800" + ipv4("002b") + tcp + "000000").value_or(FoundSegment{});
  EXPECT_EQ(found.payload_at, 42);
  EXPECT_EQ(found.payload_size, 3);
  EXPECT_EQ(found.seq, 1);
  EXPECT_EQ(found.ack, 2);
}

TEST(SegmentSearch, HandlesOffloadTunnelsAndSnapshotLengths) {
  EXPECT_EQ(find_in(ipv4("0000") + tcp).value_or(FoundSegment{}).payload_size, 3);
  EXPECT_EQ(find_in(ipv4("003f", "4000", "04") + ipv4("002b") + tcp).value_or(FoundSegment{}).payload_at, 60);
  EXPECT_EQ(find_in(ipv4("002b") + tcp, 2).value_or(FoundSegment{}).payload_size, 3);
  EXPECT_FALSE(find_in(ipv4("002b") + tcp, 4));
  EXPECT_FALSE(find_in(ipv4("002b", "2000") + tcp)) << "a fragment";
}

TEST(SegmentSearch, SkipsIpv6ExtensionHeaders) {
  const std::string source(32, '1'), target(32, '2');
  const auto packet = from_hex("60000000001f3c40" + source + target + "0600000000000000" + tcp);
  const auto found = find_segment(packet, packet.size(), {from_hex(source), from_hex(target), 50000, 9092});
  EXPECT_EQ(found.value_or(FoundSegment{}).payload_at, 68);
}

}  // namespace
}  // namespace kparse::dissector
