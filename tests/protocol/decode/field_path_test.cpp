// SPDX-License-Identifier: MIT
// find_field() and printed errors. The messages are written by hand from Kafka's protocol guide.
#include "kparse/field_path.h"

#include <sstream>
#include <string>

#include <gtest/gtest.h>

#include "kparse/value.h"

namespace kparse {
namespace {

using namespace std::string_view_literals;

// Produce v9: no transactional id, acks -1, a timeout of 1500 ms, and two topics.
constexpr std::string_view produce_v9 =
    "\0\xff\xff\0\0\x05\xdc\3"
    "\2a\2\0\0\0\7\0\0\0"                  // "a": partition 7 with null records
    "\3xy\3\0\0\0\1\0\0\0\0\0\2\4RRR\0\0"  // "xy": partitions 1 and 2, the second with three bytes
    "\1\x09\1!"sv;                         // an unknown tag

struct DecodedBody {
  DecodedBody(std::string_view name, int version, std::string_view bytes) : body(Value::of(bytes).data) {
    ProgramSet programs(Interest::everything());
    error = tree.fill(programs, layout_for(*find_message(name), version, body), body);
  }
  [[nodiscard]] std::int64_t integer(std::string_view path) const {
    const TreeNode* const node = find_field(tree, path);
    return node == nullptr ? -999 : node->integer;
  }
  [[nodiscard]] std::string_view content(std::string_view path) const {
    const TreeNode* const node = find_field(tree, path);
    return node == nullptr ? "(none)" : text(content_of(*node, body));
  }

  Bytes body;
  Tree tree;
  Error error;
};

TEST(FieldPath, FindsFieldsAndElements) {
  const DecodedBody produce("ProduceRequest", 9, produce_v9);
  ASSERT_FALSE(produce.error) << produce.error;
  EXPECT_EQ(produce.integer("acks"), -1);
  EXPECT_EQ(produce.integer("timeoutMs"), 1500);
  EXPECT_EQ(produce.integer("topicData"), 2);
  EXPECT_EQ(produce.integer("topicData[0].partitionData[0].index"), 7);
  EXPECT_EQ(produce.integer("topicData[1].partitionData[1].index"), 2);
  EXPECT_EQ(produce.content("topicData[1].name"), "xy");
  EXPECT_EQ(produce.content("topicData[1].partitionData[1].records"), "RRR");
  EXPECT_EQ(produce.content("acks"), "");
  EXPECT_EQ(find_field(produce.tree, ""), produce.tree.nodes().data());
  const TreeNode* const id = find_field(produce.tree, "transactionalId");
  ASSERT_NE(id, nullptr);
  EXPECT_EQ(id->what, TreeNode::What::null);
}

TEST(FieldPath, FindsElementsThatAreValuesAndTaggedFields) {
  EXPECT_EQ(DecodedBody("ListGroupsRequest", 4, "\3\2x\7Stable\0"sv).content("statesFilter[1]"), "Stable");
  // ApiVersions v3 without APIs, and with tag 1, finalizedFeaturesEpoch.
  const DecodedBody versions("ApiVersionsResponse", 3, "\0\0\1\0\0\0\0\1\1\x08\0\0\0\0\0\0\0\x2a"sv);
  EXPECT_EQ(versions.integer("finalizedFeaturesEpoch"), 42);
  EXPECT_EQ(find_field(versions.tree, "supportedFeatures"), nullptr);
}

TEST(FieldPath, WrongPathsFindNothing) {
  const DecodedBody produce("ProduceRequest", 9, produce_v9);
  for (const char* path :
       {"index", "topicData[2]", "topicData.name", "topicData.topicData", "topicData[0].topicId", "topicData[0]name",
        "topicData[0].", "topicData[", "topicData[]", "topicData[-1]", "topicData[0x]", "topicData[4294967296]",
        "topicData[0][0]", "acks[0]", "acks.acks", ".acks", "[0]", "ProduceRequest"})
    EXPECT_EQ(find_field(produce.tree, path), nullptr) << path;
  EXPECT_EQ(find_field(Tree(), ""), nullptr);
}

TEST(FieldPath, FindsWhatCameBeforeAnError) {
  const DecodedBody produce("ProduceRequest", 9, produce_v9.substr(0, produce_v9.find("RRR") + 2));
  EXPECT_EQ(produce.error.code, Code::truncated);
  EXPECT_EQ(produce.integer("topicData[1].partitionData[1].index"), 2);
  EXPECT_EQ(find_field(produce.tree, "topicData[1].partitionData[1].records"), nullptr);
}

TEST(ErrorText, NamesCodeFieldAndOffset) {
  // Heartbeat v0: the group "g", and two of the generation's four bytes.
  const Error error = DecodedBody("HeartbeatRequest", 0, "\0\1g\0\0"sv).error;
  const std::string expected = "at byte 3, generationId is truncated: it needs 4 bytes, and 2 are left";
  EXPECT_EQ(to_string(error), expected);
  EXPECT_EQ(testing::PrintToString(error), expected);
  EXPECT_EQ(testing::PrintToString(error.code), "truncated");
}

TEST(ErrorText, LeavesOutWhatIsNotKnown) {
  std::ostringstream out;
  out << Error{} << "; " << Error{.code = Code::corrupt, .offset = 17};
  EXPECT_EQ(out.str(), "no error; at byte 17, the data is corrupt");
}

}  // namespace
}  // namespace kparse
