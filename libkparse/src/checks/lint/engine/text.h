// SPDX-License-Identifier: MIT
// A finding's message, put together piece by piece.
#pragma once

#include <concepts>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "kparse/bytes.h"

namespace kparse::lint {

/// A name from the wire: printable ASCII stays, the rest becomes \xNN; cut after `most`. Other bytes are Content.
struct Quoted {
  std::string_view text;
  std::size_t most = 80;
};
/// A field of a codec's framing, as "82 53 4e 41 ...". Other bytes are HexContent.
struct Hex {
  Bytes bytes;
  std::size_t most = 16;
};
/// Text that may come from a key, a value or a header value. Lint shows it as Quoted does, between `before` and
/// `after`, and without credentials. A report has `otherwise` in place of all three.
struct Content {
  std::string_view before{};
  std::string_view text{};
  std::string_view after{};
  std::string_view otherwise{};
  std::size_t most = 80;
};
/// The same for bytes, as ": 82 53 ** ...". A report has nothing in its place.
struct HexContent {
  Bytes bytes;
  Bytes around;  ///< The message or the records that include them, and show which of them are a credential.
  std::size_t most = 16;
};
/// With so many decimals at most.
struct Decimal {
  double value;
  int decimals = 1;
};

/// "1 batch", "2 batches"
struct Counted {
  std::uint64_t count;
  std::string_view one, many;
};

class Text {
 public:
  Text() noexcept;
  Text(const Text&);
  Text(Text&&) noexcept;
  Text& operator=(const Text&);
  Text& operator=(Text&&) noexcept;
  ~Text();

  /// Trusted text: literals, names of the protocol. What comes from the wire goes through Quoted or Content.
  Text& operator<<(std::string_view s);
  Text& operator<<(const char* s);
  template <std::integral I>
  Text& operator<<(I n) {
    if constexpr (std::signed_integral<I>) return add_integer(std::int64_t{n});
    else return add_integer(std::uint64_t{n});
  }
  Text& operator<<(const Quoted&);
  Text& operator<<(const Hex&);
  Text& operator<<(const Content&);
  Text& operator<<(const HexContent&);
  Text& operator<<(const Text&);
  Text& operator<<(const Decimal&);
  Text& operator<<(const Counted& c);

  [[nodiscard]] bool empty() const noexcept { return text_.empty(); }
  [[nodiscard]] bool has_content() const noexcept { return !contents_.empty(); }
  /// The form for reports.
  [[nodiscard]] Text without_content() const;
  [[nodiscard]] std::string take() && { return std::move(text_); }
  /// The length of the beginning that must not be reworded, because captured text in it looks like a setting.
  [[nodiscard]] std::size_t verbatim() const noexcept { return verbatim_; }

 private:
  struct Span {
    std::size_t begin = 0, end = 0;
    std::string otherwise;
  };

  Text& add_integer(std::int64_t n);
  Text& add_integer(std::uint64_t n);

  std::string text_;
  std::vector<Span> contents_;
  std::size_t verbatim_ = 0;
};

}  // namespace kparse::lint
