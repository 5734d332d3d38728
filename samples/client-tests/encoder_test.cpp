// SPDX-License-Identifier: MIT
// A client's encoder under test with GoogleTest. docs/client-authors.md walks through it.
#include <gtest/gtest.h>
#include <kparse/check.h>

#include <cstdint>
#include <string_view>
#include <vector>

namespace {

using Buffer = std::vector<std::uint8_t>;

// The encoder. Yours takes its place.

void put_integer(Buffer& out, std::size_t value, int size) {
  for (int shift = 8 * (size - 1); shift >= 0; shift -= 8) out.push_back(static_cast<std::uint8_t>(value >> shift));
}

/// A FindCoordinator v3 request. The group's name must be shorter than 127 bytes.
Buffer find_coordinator(std::string_view group, bool with_header_tags = true) {
  constexpr std::string_view client_id = "demo";
  Buffer content;
  put_integer(content, 10, 2);  // API key
  put_integer(content, 3, 2);   // API version
  put_integer(content, 1, 4);   // correlation id
  put_integer(content, client_id.size(), 2);
  content.insert(content.end(), client_id.begin(), client_id.end());
  if (with_header_tags) put_integer(content, 0, 1);
  put_integer(content, group.size() + 1, 1);
  content.insert(content.end(), group.begin(), group.end());
  put_integer(content, 0, 1);  // key type: a group
  put_integer(content, 0, 1);  // no tagged fields

  Buffer request;
  put_integer(request, content.size(), 4);
  request.insert(request.end(), content.begin(), content.end());
  return request;
}

// The tests.

void expect_valid(const Buffer& request) {
  for (const kparse::Finding& finding : kparse::check_request(request)) ADD_FAILURE() << finding;
}

TEST(Encoder, WritesValidRequests) {
  expect_valid(find_coordinator("billing"));
  expect_valid(find_coordinator("größe"));
}

TEST(Encoder, AMistakeIsNamed) {
  const std::vector<kparse::Finding> findings = kparse::check_request(find_coordinator("billing", false));
  ASSERT_EQ(findings.size(), 1U);
  ASSERT_EQ(findings[0].mistakes.size(), 1U) << findings[0];
  const kparse::Mistake& mistake = findings[0].mistakes[0];
  EXPECT_EQ(mistake.kind, "missing-tag-buffer");
  EXPECT_EQ(mistake.offset, 18U);
  EXPECT_EQ(mistake.expected, "00");
}

}  // namespace
