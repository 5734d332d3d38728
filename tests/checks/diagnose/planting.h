// SPDX-License-Identifier: MIT
// What the tests that plant mistakes share. They write bytes with their own code, and none of the diagnosis.
#pragma once

#include <gtest/gtest.h>
#include <rapidjson/document.h>

#include <algorithm>
#include <cstdio>
#include <fstream>
#include <map>
#include <set>
#include <sstream>
#include <string>
#include <tuple>
#include <vector>

#include "checks/diagnose/diagnoser.h"
#include "kparse/compress.h"
#include "kparse/convert.h"

namespace kparse::planting {

inline Bytes view(std::string_view s) { return {reinterpret_cast<const std::uint8_t*>(s.data()), s.size()}; }

inline std::string big_endian(std::int64_t value, std::size_t width) {
  std::string bytes(width, '\0');
  for (std::size_t i = width; i-- > 0; value >>= 8) bytes[i] = static_cast<char>(value);
  return bytes;
}

inline std::string reversed(std::string bytes) {
  std::reverse(bytes.begin(), bytes.end());
  return bytes;
}

inline std::string varint(std::uint64_t value) {
  std::string bytes;
  for (; value > 127; value /= 128) bytes += static_cast<char>(128 + value % 128);
  return bytes + static_cast<char>(value);
}

inline std::string signed_varint(std::int64_t value) {
  const auto bits = static_cast<std::uint64_t>(value);
  return varint(value < 0 ? 2 * ~bits + 1 : 2 * bits);
}

/// Encoders that reserve space for a varint fill it with bytes that add nothing. Kafka's ByteUtils reads those.
struct Padding {
  std::size_t of_lengths = 0, of_others = 0;  ///< The least number of bytes.
};
/// Every varint at the full width of an int32, and only the lengths at two bytes.
inline constexpr Padding paddings[] = {{5, 5}, {2, 0}};

inline std::string padded(std::string varint, std::size_t width) {
  while (varint.size() < width) {
    varint.back() = static_cast<char>(varint.back() | 0x80);
    varint += '\0';
  }
  return varint;
}

inline std::int64_t code_points(std::string_view utf8) {
  return std::count_if(utf8.begin(), utf8.end(), [](char c) { return (c & 0xc0) != 0x80; });
}

/// Calls `f(line, bytes)` for each vector of a file in tests/data/golden.
template <class F>
void each_vector(const std::string& file, const F& f) {
  std::stringstream packed;
  packed << std::ifstream(KPARSE_SOURCE_DIR "/tests/data/golden/" + file, std::ios::binary).rdbuf();
  Scratch scratch;
  const Decompressed all = decompress(Codec::gzip, view(packed.str()), scratch);
  ASSERT_FALSE(all.error) << file;
  std::istringstream lines{std::string(text(all.data))};
  for (std::string line; std::getline(lines, line);) {
    rapidjson::Document vector;
    ASSERT_FALSE(vector.Parse(line.c_str()).HasParseError());
    const std::string_view hex = vector["hex"].GetString();
    std::string bytes(hex.size() / 2, '\0');
    ASSERT_TRUE(read_hex(hex, reinterpret_cast<std::uint8_t*>(bytes.data())));
    f(vector, bytes);
  }
}

inline std::string without_indexes(std::string path) {
  for (std::size_t at = 0; (at = path.find('[', at)) != std::string::npos;) path.erase(at, path.find(']', at) - at + 1);
  return path;
}

/// Each correction must be printed once, change the bytes, and give bytes for which `decodes` holds.
template <class F>
void check_corrections(const diagnose::Diagnosis& diagnosis, const std::string& bytes, const F& decodes) {
  if (!diagnosis.is_explained()) return;
  SCOPED_TRACE(diagnosis.sentence());
  ASSERT_EQ(diagnosis.corrected.size(), diagnosis.mistakes.size());
  std::set<std::tuple<std::uint64_t, std::uint64_t, std::string>> printed;
  for (std::size_t i = 0; i < diagnosis.mistakes.size(); ++i) {
    const Mistake& m = diagnosis.mistakes[i];
    const std::string& corrected = diagnosis.corrected[i];
    EXPECT_TRUE(printed.emplace(m.offset, m.length, m.expected).second);
    EXPECT_TRUE(corrected != bytes && decodes(corrected));
    if (m.expected.empty()) continue;
    EXPECT_NE(m.excerpt.substr(2 * (m.offset - m.excerpt_offset), 2 * m.length), m.expected);
    // A size also changes with the repetitions of the mistake within its content.
    if (m.count == 1) {
      EXPECT_NE(to_hex(view(corrected)).find(m.expected), std::string::npos);
    }
  }
}

class Score {
 public:
  /// `field` is a path without indexes, or empty if the mistake is in no one field.
  void add(const std::string& kind, const std::string& field, const diagnose::Diagnosis& diagnosis) {
    const auto names_it = [&](const Mistake& m) {
      const auto is_field = [&](const std::string& path) { return without_indexes(path) == field; };
      // Another version may differ in just that field, or in just that encoding.
      if (m.kind == "other-version" && kind != m.kind) return !field.empty() && is_field(m.field);
      return m.kind == kind && (field.empty() || is_field(m.field) ||
                                std::any_of(m.other_fields.begin(), m.other_fields.end(), is_field));
    };
    ASSERT_LE(diagnosis.mistakes.size(), 3U);
    const bool named = std::any_of(diagnosis.mistakes.begin(), diagnosis.mistakes.end(), names_it) ||
                       std::any_of(diagnosis.equivalent.begin(), diagnosis.equivalent.end(), names_it);
    const bool wrong = !named && diagnosis.is_explained() && diagnosis.mistakes.size() == 1 &&
                       diagnosis.mistakes[0].other_fields.empty() && diagnosis.equivalent.empty();
    for (Counts* counts : {&all_, &by_kind_[kind]}) {
      ++counts->planted;
      counts->named += named ? 1 : 0;
      counts->wrong += wrong ? 1 : 0;
    }
    if (!named && std::getenv("KPARSE_SHOW_MISSES") != nullptr)
      std::printf("%s %s %s | %s: %s\n", wrong ? "WRONG" : "missed", kind.c_str(), field.c_str(),
                  diagnosis.subject().c_str(), diagnosis.text().c_str());
  }

  void check(std::size_t kinds) const {
    for (const auto& [kind, counts] : by_kind_) {
      print(kind, counts);
      EXPECT_GT(counts.named, counts.planted / 2) << kind;
    }
    EXPECT_EQ(by_kind_.size(), kinds);
    check_total();
  }

  void check_total() const {
    print("all", all_);
    EXPECT_LT(all_.wrong, 0.02 * all_.planted);
    EXPECT_GE(all_.named, 0.9 * all_.planted);
  }

  /// The two scores are of the same mistakes, but some break only one form of the bytes.
  void check_as_good_as(const Score& other) const {
    check_total();
    EXPECT_GE(all_.named / all_.planted, other.all_.named / other.all_.planted - 0.01);
    EXPECT_LE(all_.wrong / all_.planted, other.all_.wrong / other.all_.planted + 0.01);
  }

 private:
  struct Counts {
    double planted = 0, named = 0, wrong = 0;
  };
  static void print(const std::string& kind, const Counts& c) {
    std::printf("%-20s %6.0f broken, %5.1f %% named, %4.1f %% with a single wrong cause\n", kind.c_str(), c.planted,
                100 * c.named / c.planted, 100 * c.wrong / c.planted);
  }

  Counts all_;
  std::map<std::string, Counts> by_kind_;
};

}  // namespace kparse::planting
