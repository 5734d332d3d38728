// SPDX-License-Identifier: MIT
// From captures to their records, in one call. These are the records of `kparse records`, in its order:
//
//   const auto result = kparse::analysis::for_each_record_in_captures({"my.pcap"}, [](const auto& record) {
//     std::cout << record.client_id << ' ' << record.topic << '\n';
//   });
//   if (!result.ok()) std::cerr << result << '\n';
#pragma once

#include <cstdint>
#include <functional>
#include <iosfwd>
#include <string>
#include <string_view>
#include <vector>

#include "kparse/analysis/listing.h"  // IWYU pragma: export
#include "kparse/events.h"
#include "kparse/for_each_record.h"  // IWYU pragma: export

namespace kparse::analysis {

/// A record comes once for each message that carries it. A produced one has the `offset` that the broker assigned, if
/// the capture has a successful response. It and all that it refers to are valid only until the callback returns.
///
/// A record from a broker's log segment has packet 0, no addresses, Via::fetch, and its own timestamp as its time.
struct CapturedRecord : RecordView {
  Via via;                          ///< Whether it was produced or fetched.
  std::string_view client_id;       ///< Empty for null.
  std::string_view client, server;  ///< "ip:port" or "[ipv6]:port".
  std::string_view capture;         ///< The name of the file.
  std::uint64_t packet;             ///< The first one of its message in that file, counted from 1.
  std::int64_t time_ns;             ///< When its message was complete, in nanoseconds since 1970.
  bool aborted;                     ///< The Fetch response lists its transaction as aborted.
  bool unverified;                  ///< The capture has cut its batch. Only with ListingOptions::unverified.
  /// The request of its response is missing, so `topic` is empty and `partition` -1. Only with
  /// ListingOptions::unmatched.
  bool unmatched = false;
  Fate fate = Fate::unknown;   ///< Skip the copies for which counts() is false, to get each stored record once.
  std::int16_t error = 0;      ///< Kafka's error code in the Produce response, or 0.
  bool follower = false;       ///< A replica fetched it, and no consumer.
  bool name_inferred = false;  ///< No message has paired `topic` with `topic_id`, so the name can be wrong.
};

struct [[nodiscard]] CaptureResult {
  Status status;  ///< Fails if an input cannot be read or an option is wrong. The other inputs are still read.
  /// The command's warnings, as printable sentences: what was lost, cut, encrypted or malformed, and why nothing
  /// matched.
  std::vector<std::string> warnings;

  /// True if there is no failure and no warning.
  [[nodiscard]] bool ok() const noexcept { return status.ok() && warnings.empty(); }
  /// The failure and the warnings, one on each line. Empty if ok(). Throws std::bad_alloc.
  [[nodiscard]] std::string message() const;

  /// Writes message(), or "no error".
  template <class Traits>
  friend std::basic_ostream<char, Traits>& operator<<(std::basic_ostream<char, Traits>& out,
                                                      const CaptureResult& result) {
    return out << (result.ok() ? "no error" : result.message());
  }
};

}  // namespace kparse::analysis

namespace kparse::detail {

analysis::CaptureResult search_captures(const std::vector<std::string>& paths,
                                        const std::function<bool(const analysis::CapturedRecord&)>& callback,
                                        const analysis::PipelineOptions& pipeline,
                                        const analysis::ListingOptions& listing);

}  // namespace kparse::detail

namespace kparse::analysis {

/// `paths` are captures, directories, archives or patterns, or else log segments. The callback runs on the calling
/// thread, and returns nothing, or a bool that is false to stop. The call throws only what the callback throws.
/// Unlike the command, it reads neither .kparse.toml nor SSLKEYLOGFILE.
///
/// Of `listing`, the options for formats have no effect. Without `listing.show_secrets`, a value of Kafka's metadata
/// log that holds a secret is "(redacted)"; the bytes of its `batch` are not.
template <class Callback>
CaptureResult for_each_record_in_captures(const std::vector<std::string>& paths, Callback&& callback,
                                          const PipelineOptions& pipeline = {}, const ListingOptions& listing = {}) {
  return kparse::detail::search_captures(
      paths, [&callback](const CapturedRecord& record) { return kparse::detail::call_with_record(callback, record); },
      pipeline, listing);
}

}  // namespace kparse::analysis
