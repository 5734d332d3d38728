// SPDX-License-Identifier: MIT
// kparse's own path and pattern code, against that of the C and C++ libraries.
#include <fnmatch.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <random>

#include "base/support/stored_hash.h"
#include "platform/paths.h"
#include "platform/patterns.h"
#include "platform/wildcards.h"

namespace kparse::platform {
namespace {

std::string random_text(std::mt19937& random, const std::vector<std::string>& pieces) {
  std::string text;
  for (auto count = random() % 6; count > 0; --count) text += pieces[random() % pieces.size()];
  return text;
}

TEST(Platform, PathsAgreeWithTheStandardLibrary) {
  std::mt19937 random(1);
  const std::vector<std::string> pieces = {"a", "b.c", ".", "/", "\\", "C:"};
  for (int i = 0; i < 5000; ++i) {
    const std::string text = random_text(random, pieces), name = "x" + random_text(random, pieces);
    const std::filesystem::path path = text;
    ASSERT_EQ(file_name(text), path.filename().string()) << text;
    ASSERT_EQ(extension(text), path.extension().string()) << text;
    ASSERT_EQ(std::filesystem::path(parent_of(text)).lexically_normal() / name,
              path.parent_path().lexically_normal() / name)
        << text;
    ASSERT_EQ(join(text, name), (path / name).string()) << text;
    ASSERT_EQ(root_of(text).empty(), path.is_relative()) << text;
  }
}

TEST(Platform, WildcardsAgreeWithFnmatch) {
  std::mt19937 random(1);
  int matched = 0;
  for (int i = 0; i < 50'000; ++i) {
    const std::string pattern =
        random_text(random, {"a", "b", "*", "*", "?", "]", "[ab]", "[!a]", "[a-c]", "[]a]", "[a-]"});
    const std::string text = random_text(random, {"a", "a", "b", "c", "-", "]", "A"});
    const bool expected = fnmatch(pattern.c_str(), text.c_str(), 0) == 0;
    ASSERT_EQ(matches_wildcards(pattern, text, Brackets::sets), expected) << pattern << ' ' << text;
    matched += expected ? 1 : 0;
  }
  EXPECT_GT(matched, 1000);
}

TEST(Platform, WildcardsMatchWholeCharacters) {
  EXPECT_TRUE(matches_wildcards("?[ä-ü]?[", "日ö😀[", Brackets::sets));
  EXPECT_TRUE(matches_wildcards("M?ller", "Müller"));
  EXPECT_FALSE(matches_wildcards("??", "ö"));
  EXPECT_FALSE(matches_wildcards("*??", "日"));
  EXPECT_FALSE(matches_wildcards("*a*a*a*a*a*a*a*a*a*a*a*a*b", std::string(1000, 'a')));
}

TEST(Platform, WildcardsTakeSingleBytesOfBinaryData) {
  EXPECT_TRUE(matches_wildcards("????", "a\x80\xff\xc3"));
  EXPECT_TRUE(matches_wildcards("???", "\xed\xa0\x80")) << "a surrogate is no character";
  EXPECT_TRUE(matches_wildcards("*\xbc*", "\x01\xc3\xbc\x02"));
}

TEST(Platform, BracketsAreLiteralInFilters) {
  EXPECT_TRUE(matches_wildcards("*[ab]", "x[ab]"));
  EXPECT_FALSE(matches_wildcards("[ab]", "a"));
}

TEST(Platform, TheStoredHashIsThatOfReleasedFiles) {
#ifndef __GLIBCXX__
  GTEST_SKIP() << "The releases were built with libstdc++.";
#endif
  constexpr std::string_view text = "[2001:db8::1]:9092 \xff\x80 and more";
  for (std::size_t size = 0; size <= text.size(); ++size)
    EXPECT_EQ(stored_hash(text.substr(0, size)), std::hash<std::string_view>()(text.substr(0, size)));
}

}  // namespace
}  // namespace kparse::platform
