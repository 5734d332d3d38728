// SPDX-License-Identifier: MIT
// Reads numbers and lengths as an encoder with one assumed mistake would have written them. It is stricter than the
// decoder, so that few assumptions fit by chance.
#pragma once

#include <array>
#include <bitset>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checks/diagnose/assumption.h"
#include "checks/diagnose/splices.h"
#include "kparse/bytes.h"

namespace kparse::diagnose {

/// Where the bytes differ from what they should be.
struct Edit {
  Site site;
  Form form = Form::none;  ///< Under other_version, what that means for this site.
  std::string path;
  std::size_t offset = 0, length = 0;
  std::string right;
  std::int64_t written = 0, value = 0;  ///< Of a size or a count: what it says, and what it should.
  bool decompressed = false;
  std::string_view neighbour = {};  ///< The name of the field that this one is swapped with.
};

/// For each RecordInteger, the number of a site, counted from 1. It is 0 for none.
using IntegerSites = std::array<std::uint32_t, record_integer_count>;

/// What one reading has found.
struct Reading {
  bool fits = false;
  bool decodes = false;             ///< Nothing is wrong with its structure, whether or not it fits.
  bool ran_out = false;             ///< It failed only because the bytes end before the message does.
  bool edits_decompressed = false;  ///< Decompressed bytes have the mistake.
  std::uint64_t edits = 0;          ///< The places that have the mistake.
  std::uint64_t oddities = 0;       ///< Implausible values.
  std::uint64_t magnitude = 0;      ///< The significant bytes of all numbers. Misaligned numbers are large.
  std::uint64_t padded = 0;         ///< Varints with more bytes than their values need.
  std::uint64_t records = 0;        ///< Those that were begun.
  std::uint32_t last_field = 0;     ///< The field_key() of the last site.
  std::size_t end = 0;
  std::size_t position = 0;          ///< The bytes that were read.
  std::int32_t elements = 0;         ///< Under `open_count`: the elements that were begun.
  Edit first;                        ///< Its path and right bytes are set only when tracing.
  Edit stop;                         ///< Likewise: the last site that was read.
  std::optional<Edit> first_oddity;  ///< Only when tracing.
  IntegerSites reached = {};         ///< The last site of each integer.
  IntegerSites deviates = {};        ///< Under Form::integers: the first site whose bytes are wrong.
  std::uint64_t lengths = 0;         ///< A hash of the lengths and counts in records.
  /// Which fields have had numbers of which rough sizes. The mistakes that fit by chance depend on those.
  std::bitset<512> sizes;
};

class Probe {
 public:
  struct Options {
    bool trace = false;
    bool traces_stop = false;            ///< Also set Reading::stop, which builds a path for every site.
    bool lenient = false;                ///< Accept what the decoder accepts.
    std::vector<Site>* sites = nullptr;  ///< It gets every site that is reached.
    Splices* splices = nullptr;          ///< It gets every edit, and the sizes that change with them.
  };
  /// A part whose size is stated before it.
  struct Region {
    Edit edit;
    std::size_t start = 0, outer_end = 0, deficit = 0, splice = 0;
    std::optional<std::int64_t> size;  ///< Nothing if the assumption is that it is missing or arbitrary.
  };
  /// Names a field or an element while it is read.
  class Step {
   public:
    Step(Probe& probe, std::string_view name, std::int64_t index = -1) noexcept;
    ~Step() { --probe_.depth_; }
    Step(const Step&) = delete;
    Step& operator=(const Step&) = delete;

   private:
    Probe& probe_;
  };

  /// Each site and each 64 bytes of text take one of `steps`. Reading fails when none is left.
  Probe(Bytes bytes, const Assumption& assumption, std::uint64_t& steps, const Options& options) noexcept
      : bytes_(bytes), end_(bytes.size()), assumption_(assumption), steps_(steps), options_(options) {}

  [[nodiscard]] bool ok() const noexcept { return !failed_; }
  [[nodiscard]] const Assumption& assumption() const noexcept { return assumption_; }
  [[nodiscard]] std::size_t position() const noexcept { return at_; }
  [[nodiscard]] Bytes rest() const noexcept { return bytes_.subspan(at_, end_ - at_); }
  [[nodiscard]] Reading& reading() noexcept { return reading_; }

  /// These return whether reading goes on.
  bool require(bool condition) noexcept;
  /// For what the decoder tolerates, and no correct encoder writes.
  bool expect(bool condition);
  bool spend(std::uint64_t steps) noexcept;
  void doubt(bool odd);
  /// The same, but under Form::integers it ends the reading, because so many encodings could fit by chance.
  void doubt_record(bool odd);

  /// Begins a site, and returns the mistake that is assumed there. The functions below do that themselves.
  Form enter(const Site& site);
  /// The value that the encoder meant. For a missing field, the default.
  std::int64_t number(const Site& site);
  /// A length and that many bytes. Nothing for null.
  std::optional<Bytes> counted(const Site& site);
  /// An unsigned varint that belongs to no site.
  std::int64_t plain_varint() noexcept { return read({Encoding::Format::unsigned_varint}); }
  Region begin_region(const Site& site);
  void end_region(Region& region);
  Bytes take(std::uint64_t size) noexcept;
  /// Records that the bytes from `offset` to the current position should be `right`.
  void edit(const Site& site, Form form, std::size_t offset, std::string_view right = {});

  /// Whether `count` elements, of at least one byte each, can follow.
  [[nodiscard]] bool has_room_for(std::int64_t count) const noexcept {
    return count <= std::ssize(rest()) || (open_array_ && count == open_count);
  }
  /// `id` is that of the site of the array's count.
  void begin_element(std::uint32_t id) noexcept { reading_.elements += open_array_ == id ? 1 : 0; }

  /// Whether this field is assumed to follow its successor.
  [[nodiscard]] bool swaps(std::uint32_t id) const noexcept {
    return assumption_.form == Form::swapped && assumption_.where == id;
  }
  /// Records that the field `name`, from `middle` to the current position, belongs before `neighbour`, at `start`.
  void edit_order(std::string_view name, std::string_view neighbour, std::size_t start, std::size_t middle);

  /// Reads `inner` with `read()`, and requires all of it to be used. It is the decompressed form of the bytes from
  /// `start` to the current position, and takes their place in the corrected bytes if it has a mistake.
  template <class F>
  void inside(std::size_t start, Bytes inner, const F& read) {
    const Bytes outer = bytes_;
    const std::size_t at = at_, end = end_;
    const std::uint64_t outer_edits = reading_.edits;
    Splices inner_splices;
    Splices* const splices = options_.splices;
    if (splices != nullptr) options_.splices = &inner_splices;
    bytes_ = inner, at_ = 0, end_ = inner.size(), decompressed_ = true;
    read();
    require(at_ == end_);
    bytes_ = outer, at_ = at, end_ = end, decompressed_ = false;
    options_.splices = splices;
    reading_.edits_decompressed = reading_.edits > outer_edits;
    if (splices != nullptr && ok() && reading_.edits_decompressed)
      splices->replace(start, at - start, inner_splices.applied_to(inner));
  }

  /// Under other_version and other_flexibility: how the lengths and tag buffers that follow differ.
  enum class Shift : std::uint8_t { none, to_classic, to_flexible };
  void set_shift(Shift shift) noexcept { shift_ = shift; }
  /// The bytes may end before a region does.
  void set_open_ended() noexcept { open_ended_ = true; }

 private:
  struct Name {
    std::string_view name;
    std::int64_t index = -1;
  };

  [[nodiscard]] Form form_at(const Site& site) const noexcept;
  [[nodiscard]] Encoding written_as(const Site& site, Form form) const noexcept;
  [[nodiscard]] Edit edit_at(const Site& site, Form form, std::size_t offset) const;
  std::int64_t read(const Encoding& encoding) noexcept;
  std::int64_t number(const Site& site, Form form);
  void check_padding(const Site& site, std::size_t size, bool is_padded, std::int64_t value);
  std::optional<std::int64_t> wrong_null(const Site& site) noexcept;
  std::int64_t true_count(const Site& site, std::int64_t written);
  void correct_number(const Site& site, Form form, std::size_t start, std::int64_t value);
  std::int64_t deviating_integer(const Site& site) noexcept;
  std::optional<Bytes> utf16_text(const Site& site);
  void skip_extra_bytes(const Site& site);
  std::int64_t bytes_of_characters(std::int64_t count) noexcept;
  std::int64_t bytes_of_batches(std::int64_t written) noexcept;
  std::optional<std::int64_t> headers_in(Bytes bytes) noexcept;
  std::int64_t bytes_of_header_key() noexcept;
  void add(Edit edit);

  Bytes bytes_;
  std::size_t at_ = 0, end_;
  const Assumption assumption_;
  std::uint64_t& steps_;
  Options options_;
  Reading reading_;
  std::uint32_t occurrence_ = 0;
  std::size_t deficit_ = 0;  ///< The bytes that lengths in characters have not counted.
  std::optional<std::uint32_t> open_array_;
  std::array<Name, 32> path_;
  std::size_t depth_ = 0;
  /// For each RecordInteger: the size of its longest padded varint, and of its shortest other one. 0 for none.
  std::array<std::size_t, record_integer_count> longest_padded_ = {}, shortest_unpadded_ = {};
  Shift shift_ = Shift::none;
  bool failed_ = false, decompressed_ = false, open_ended_ = false;
};

}  // namespace kparse::diagnose
