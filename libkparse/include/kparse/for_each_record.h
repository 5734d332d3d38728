// SPDX-License-Identifier: MIT
// From the bytes of a Produce request, a Fetch response or a record set to its records, in one call:
//
//   const auto result = kparse::for_each_record_in_request(bytes, [](const kparse::RecordView& record) {
//     std::cout << record.topic << ' ' << kparse::text(record.value) << '\n';
//   });
//   if (!result.ok()) std::cerr << result << '\n';
//
// The bytes are a Bytes, a pointer and a size in braces, or a string, vector or array of any one-byte type.
// The callback returns nothing, or a bool that is false to stop. It gets every record that can be read, also those of a
// batch with a wrong CRC and those after a broken batch.
//
// `scratch` holds decompressed records, and the callback must not use it. Without one, each call makes its own. With a
// reused one, a call that finds no error allocates only for a new codec, a larger batch, or a message version that is
// new to its thread. The functions may run on any threads. They throw only std::bad_alloc and what the callback throws.
#pragma once

#include <cstddef>
#include <cstdint>
#include <iosfwd>
#include <iterator>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>

#include "kparse/api_key.h"  // IWYU pragma: export
#include "kparse/headers.h"  // IWYU pragma: export
#include "kparse/record_walk.h"

namespace kparse {
namespace detail {

class RecordSearch;

/// Headers that are still those of their record, so that a loop over them needs only a HeaderReader.
class UnchangedHeaders : public Headers {
 public:
  class Iterator {
   public:
    using iterator_category = std::input_iterator_tag;
    using value_type = RecordHeader;
    using difference_type = std::ptrdiff_t;
    using pointer = const RecordHeader*;
    using reference = const RecordHeader&;

    Iterator() noexcept = default;
    [[gnu::always_inline]] explicit Iterator(const Record& record) noexcept : reader_(record) { ++*this; }
    reference operator*() const noexcept { return header_; }
    pointer operator->() const noexcept { return &header_; }
    [[gnu::always_inline]] Iterator& operator++() noexcept {
      if (!reader_.next(header_)) header_.name = {};
      return *this;
    }
    Iterator operator++(int) noexcept {
      const Iterator before = *this;
      ++*this;
      return before;
    }
    bool operator==(const Iterator& other) const noexcept { return header_.name.data() == other.header_.name.data(); }

   private:
    HeaderReader reader_{Record()};
    RecordHeader header_;  ///< Its name has no data at the end.
  };

  explicit UnchangedHeaders(const Record& record) noexcept : Headers(record), record_(record) {}
  [[nodiscard, gnu::always_inline]] Iterator begin() const noexcept { return Iterator(record_); }
  [[nodiscard]] Iterator end() const noexcept { return {}; }

 private:
  const Record& record_;
};

}  // namespace detail

/// A record and its place. It and all that it refers to are valid only until the callback returns.
struct RecordView {
  /// The topic's name or, without `has_topic_name`, its id as Kafka prints it. Empty in a bare record set.
  std::string_view topic;
  bool has_topic_name;
  const std::uint8_t* topic_id;  ///< 16 bytes, or null if the message has a name instead.
  std::int32_t partition;        ///< -1 in a bare record set.
  /// Its position in the partition. A Produce request has none, because the broker assigns it.
  std::optional<std::int64_t> offset;
  std::int64_t timestamp;  ///< Milliseconds since 1970, or -1 if it has none.
  Bytes key, value;        ///< data() is null for Kafka's null.
  /// A `const Headers&`: a range of RecordHeader, with last_header() to look one up.
  const detail::UnchangedHeaders& headers;
  const Batch& batch;    ///< With `batch.control`, the record is a marker that applications never get.
  const Record& record;  ///< For its sequence number, its control type, and functions that take a Record.
};

class [[nodiscard]] RecordsResult {
 public:
  /// The first error. A wrong CRC is Code::corrupt. Its offset counts from the first byte that was passed, and for an
  /// error in a batch it is where that batch starts.
  Error error;
  /// The bytes of incomplete batches. They are no error at the end of a fetched partition, where the broker cuts at
  /// the size limit. They are an error in a Produce request, and as the first batch of a Fetch response from v3 on.
  std::uint64_t partial_bytes = 0;

  [[nodiscard]] bool ok() const noexcept { return !error; }
  /// A sentence for people, or empty if ok(). Throws std::bad_alloc.
  [[nodiscard]] std::string message() const { return message_; }

  /// Writes message(), or "no error".
  template <class Traits>
  friend std::basic_ostream<char, Traits>& operator<<(std::basic_ostream<char, Traits>& out,
                                                      const RecordsResult& result) {
    return out << (result.ok() ? "no error" : result.message());
  }

 private:
  friend class detail::RecordSearch;
  std::string message_;
};

namespace detail {

struct AnyBytes {
  template <class Byte>
    requires(sizeof(Byte) == 1)
  AnyBytes(const Byte* data, std::size_t size) noexcept : bytes(reinterpret_cast<const std::uint8_t*>(data), size) {}
  template <class Container>
    requires(sizeof(*std::data(std::declval<const Container&>())) == 1)
  AnyBytes(const Container& container) noexcept : AnyBytes(std::data(container), std::size(container)) {}

  Bytes bytes;
};

/// Returns whether to go on.
template <class Callback, class View>
[[gnu::always_inline]] inline bool call_with_record(Callback& callback, const View& view) {
  static_assert(std::is_invocable_v<Callback&, const View&>,
                "The callback must take one argument: const kparse::RecordView&, or for captures also "
                "const kparse::analysis::CapturedRecord&.");
  if constexpr (std::is_invocable_v<Callback&, const View&>) {
    using Result = std::invoke_result_t<Callback&, const View&>;
    static_assert(std::is_void_v<Result> || std::is_same_v<Result, bool>,
                  "The callback must return nothing, or a bool that is false to stop.");
    if constexpr (std::is_void_v<Result>)
      callback(view);
    else
      return callback(view);
  }
  return true;
}

/// One call. It has all that does not depend on the callback's type, and is used once.
class RecordSearch {
 public:
  RecordSearch(Bytes input, const RecordOptions& options, Scratch* scratch)
      : options_(options), scratch_(scratch != nullptr ? *scratch : own_scratch_.emplace()), input_(input) {
    options_.open = true;
  }
  virtual ~RecordSearch() = default;

  RecordsResult in_request();
  RecordsResult in_response(int api, int version);
  RecordsResult in_set();

  // With record(), these make it a sink of read_records().
  bool begin_batch(const Batch& batch) {
    if (batch.crc_checked && !batch.crc_valid) [[unlikely]]
      fail_crc(batch.position);
    return !stopped_;
  }
  void end_batch(const Batch& batch, const Error& error) {
    if (error || batch.inner_crc_bad > 0) [[unlikely]]
      fail_batch(batch, error);
  }
  void partial(std::uint64_t bytes, std::uint64_t need);

 protected:
  enum class Source : std::uint8_t { request, response, set };

  virtual void read_set(Bytes set) = 0;
  /// Later errors are not reported.
  void stop(const Batch& batch);

  RecordOptions options_;
  std::optional<Scratch> own_scratch_;
  Scratch& scratch_;
  Source source_ = Source::set;
  std::string_view topic_;
  const std::uint8_t* topic_id_ = nullptr;
  std::int32_t partition_ = -1;
  bool stopped_ = false;

 private:
  struct BodySink;

  [[nodiscard]] bool reports_errors() const noexcept { return result_.ok() && !stopped_; }
  [[nodiscard]] Bytes after_size_field();
  void read_body(int api, int version, Bytes body);
  void take_set(Bytes set);
  void fail(const Error& error, std::string sentence);
  void fail_in(std::string_view part, Bytes bytes, Error error);
  void fail_at_batch(std::uint64_t position, Error error, std::string_view predicate);
  void fail_crc(std::uint64_t position);
  void fail_batch(const Batch& batch, const Error& error);

  Bytes input_, set_;
  bool needs_whole_batch_ = false;
  RecordsResult result_;
};

template <class Callback>
class RecordSearchWith final : public RecordSearch {
 public:
  RecordSearchWith(Callback& callback, Bytes input, const RecordOptions& options, Scratch* scratch)
      : RecordSearch(input, options, scratch), callback_(callback) {}

  // Not inlined: the callback then has one caller and is inlined here, so the unused members of the view cost nothing.
  [[gnu::noinline]] void record(const Batch& batch, const Record& record) {
    constexpr bool may_stop = std::is_invocable_r_v<bool, Callback&, const RecordView&>;
    if (may_stop && stopped_) return;
    const UnchangedHeaders headers(record);
    const RecordView view{.topic = topic_,
                          .has_topic_name = source_ != Source::set && topic_id_ == nullptr,
                          .topic_id = topic_id_,
                          .partition = partition_,
                          .offset = source_ == Source::request ? std::nullopt : std::optional(record.offset),
                          .timestamp = record.timestamp,
                          .key = record.key,
                          .value = record.value,
                          .headers = headers,
                          .batch = batch,
                          .record = record};
    if (!call_with_record(callback_, view)) stop(batch);
  }

 private:
  void read_set(Bytes set) override { read_records(set, options_, scratch_, *this); }

  Callback& callback_;
};

}  // namespace detail

/// `frame` is one Produce request as it is sent: its size field, its header and its body. Another API is an error.
template <class Callback>
RecordsResult for_each_record_in_request(detail::AnyBytes frame, Callback&& callback, const RecordOptions& options = {},
                                         Scratch* scratch = nullptr) {
  return detail::RecordSearchWith<Callback>(callback, frame.bytes, options, scratch).in_request();
}

/// Likewise for a response, which does not name its API and version: pass api_key::fetch or api_key::share_fetch, and
/// the version of its request. Aborted records are included, and a partition's error code is no error of the bytes.
template <class Callback>
RecordsResult for_each_record_in_response(detail::AnyBytes frame, int api, int version, Callback&& callback,
                                          const RecordOptions& options = {}, Scratch* scratch = nullptr) {
  return detail::RecordSearchWith<Callback>(callback, frame.bytes, options, scratch).in_response(api, version);
}

/// `set` is the content of a records field, or a log segment. An incomplete last batch is Code::truncated.
template <class Callback>
RecordsResult for_each_record_in_set(detail::AnyBytes set, Callback&& callback, const RecordOptions& options = {},
                                     Scratch* scratch = nullptr) {
  return detail::RecordSearchWith<Callback>(callback, set.bytes, options, scratch).in_set();
}

}  // namespace kparse
