// SPDX-License-Identifier: MIT
// Refusals and address rewriting for every version of every API.
#include "proxy/refusal.h"

#include <gtest/gtest.h>

#include <set>
#include <string>

#include "kparse/builder.h"
#include "proxy/rewrite.h"

namespace kparse::proxy {
namespace {

constexpr std::int16_t not_leader_or_follower = 6;

/// Gives every array one element, and every topic, partition and address a value.
void fill_in(StructBuilder builder, NodeId node, int version) {
  for (unsigned n = node + 1U; n <= node + unsigned{field(node).below}; n += fields()[n].below + 1U) {
    const Field& f = fields()[n];
    if (!f.versions.has(version)) continue;
    const auto put = [&](const auto& value) { f.array ? builder.append(f.name, value) : builder.set(f.name, value); };
    if (f.type == Type::structure) {
      fill_in(f.array ? builder.add(f.name) : builder.child(f.name), static_cast<NodeId>(n), version);
    } else if (f.type == Type::string) {
      put(f.mark == Mark::topic ? "orders" : "name");
    } else if (f.mark == Mark::topic_id) {
      put("AAECAwQFBgcICQoLDA0ODw");
    } else if (f.mark == Mark::partition || f.mark == Mark::port) {
      put(7);
    }
  }
}

Writer filled_frame(const Message& message, int version) {
  MessageBuilder builder(message.name, version);
  fill_in(builder, message.root, version);
  Writer frame;
  const BuildError error = builder.write_frame(frame, 42, "client");
  EXPECT_FALSE(error) << error.message;
  return frame;
}

std::size_t body_offset_of(const Api& api, int version) { return response_header_version(api, version) == 0 ? 8 : 9; }

std::set<std::string> values_of(const Body& body, Mark mark) {
  std::set<std::string> values;
  for (Body::Row row = 0; row < body.rows(); ++row)
    if (body.is(row, mark))
      values.insert(body[row].what == TreeNode::What::integer ? std::to_string(body[row].integer)
                                                              : std::string(body.text(row)));
  return values;
}

TEST(ProxyRefusal, DecodesAndCarriesTheError) {
  // Kafka's own error responses to these name each partition of the request.
  const std::set<std::string_view> by_partition = {
      "Produce",       "Fetch",        "ListOffsets",        "OffsetCommit", "OffsetFetch",     "TxnOffsetCommit",
      "DeleteRecords", "ElectLeaders", "AddPartitionsToTxn", "ShareFetch",   "WriteTxnMarkers", "OffsetForLeaderEpoch"};
  Body request, response;
  for (const Api& api : apis()) {
    for (int version = api.request->versions.lo; version <= api.request->versions.hi; ++version) {
      SCOPED_TRACE(std::string(api.name) + " v" + std::to_string(version));
      const Writer frame = filled_frame(*api.request, version);
      const RequestHeader header = decode_request_header(frame.view().subspan(4));
      ASSERT_TRUE(request.decode(*api.request, version, frame.view().subspan(4 + header.size)));
      const std::vector<std::uint8_t> refusal = build_refusal(header, request, not_leader_or_follower);
      EXPECT_EQ(load_be<std::uint32_t>(refusal.data()), refusal.size() - 4);
      EXPECT_EQ(load_be<std::int32_t>(refusal.data() + 4), 42);
      const Bytes refused = Bytes(refusal).subspan(body_offset_of(api, version));
      ASSERT_TRUE(response.decode_strictly(*api.response, version, refused));
      // Before v3, its only error field belongs to a log directory, which the request does not name.
      EXPECT_EQ(values_of(response, Mark::error).contains("6"), api.name != "DescribeLogDirs" || version >= 3);
      if (!by_partition.contains(api.name)) continue;
      for (const Mark mark : {Mark::topic, Mark::topic_id, Mark::partition})
        EXPECT_EQ(values_of(response, mark), values_of(request, mark));
    }
  }
}

TEST(ProxyRewrite, ReplacesEveryAddress) {
  AddressRewriter rewriter;
  Body body;
  const Router router = [](const Address&) { return Address{"127.0.0.1", 40000}; };
  for (const Api& api : apis()) {
    for (int version = api.response->versions.lo; version <= api.response->versions.hi; ++version) {
      SCOPED_TRACE(std::string(api.name) + " v" + std::to_string(version));
      const Writer frame = filled_frame(*api.response, version);
      const std::size_t offset = body_offset_of(api, version);
      ASSERT_TRUE(body.decode(*api.response, version, frame.view().subspan(offset)));
      if (values_of(body, Mark::host).empty()) continue;
      Buffer out;
      ASSERT_EQ(rewriter.rewrite(*api.response, version, frame.view(), offset, router, out),
                AddressRewriter::Result::done);
      ASSERT_TRUE(body.decode_strictly(*api.response, version, out.view().subspan(offset)));
      EXPECT_EQ(values_of(body, Mark::host), std::set<std::string>{"127.0.0.1"});
      EXPECT_EQ(values_of(body, Mark::port), std::set<std::string>{"40000"});
    }
  }
}

}  // namespace
}  // namespace kparse::proxy
