// SPDX-License-Identifier: MIT
// What `kparse decode` does, without its command line.
#pragma once

#include <cstdint>
#include <cstdio>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kparse/decode.h"
#include "kparse/json.h"
#include "process/file_output.h"
#include "command/shared/batch.h"
#include "command/shared/decode_findings.h"
#include "protocol/dump/shared.h"

namespace kparse::cli {

enum class DecodeWhat : std::uint8_t { message, records, payload, header_set };

/// One thing to decode.
struct DecodeJob {
  DecodeWhat what = DecodeWhat::message;
  std::string name;  ///< of the message; of the kind of payload
  std::string topic = {};  ///< Of records, if it is known.
  int version = -1;
  int api_key = -1;     ///< coordinator values: the type of the key
  bool header = false;  ///< a request or response header comes before the body
  /// It is cut or has a mistake. Its size prefix or a batch can be wrong while the body itself is well-formed.
  bool damaged = false;
  bool cut = false;  ///< Its end is known to be missing.
};

/// Decodes what one command asked for. Not thread-safe.
class JobDecoder {
 public:
  explicit JobDecoder(const JsonOptions& o) : dump_(o) {}

  /// Appends one JSON value. Returns "" or what is wrong with the job itself (no such message); nothing is written
  /// then. error(): where decoding stopped. What Kafka's own readers refuse or read otherwise is an error here,
  /// although it doesn't stop decoding: null where none is allowed, a tag of the wrong size.
  std::string run(const DecodeJob&, Bytes, JsonWriter&);
  /// The secrets of earlier requests, which the error messages of the last job may repeat.
  [[nodiscard]] const std::optional<SecretWords>& expected_secrets() noexcept { return dump_.impl().request_secrets; }
  [[nodiscard]] const Error& error() const noexcept { return error_; }
  /// There was an error, also one that stands in the JSON already (of a record batch).
  [[nodiscard]] bool failed() const noexcept { return failed_ || error_; }
  [[nodiscard]] const std::vector<Note>& notes() const noexcept { return notes_; }
  /// Of the last header set.
  [[nodiscard]] const std::vector<Mistake>& mistakes() const noexcept { return mistakes_; }
  /// Of the last records, or "" if it is unknown.
  [[nodiscard]] const std::string& topic() const noexcept { return topic_; }
  [[nodiscard]] const JsonOptions& options() const noexcept { return dump_.options(); }
  /// Whether the last records had bytes, but no whole batch.
  [[nodiscard]] bool found_no_batch() const noexcept { return found_no_batch_; }

 private:
  std::string message(const DecodeJob&, Bytes, JsonWriter&);
  void header_set(Bytes, JsonWriter&);
  void follow_secrets(const Message&, const DecodeJob&, Bytes);
  void body(const Message&, int version, Bytes, JsonWriter&);
  std::string with_header(const Message&, int version, Bytes, JsonWriter&);

  JsonDump dump_;
  ProgramSet checks_{Interest::everything()};
  std::map<int, std::optional<SecretWords>> request_secrets_;  ///< Of the requests so far, by API key.
  Error error_;
  bool failed_ = false, withheld_ = false, found_no_batch_ = false, cut_ = false;
  std::vector<Note> notes_;
  std::vector<Mistake> mistakes_;
  std::string topic_;
};

/// ndjson in, ndjson out, line by line in order. `base` fills what a line leaves unsaid. Returns what for_each_line() does.
BatchCounts decode_batch(std::FILE* in, const DecodeJob& base, JobDecoder&, DecodeFindings&, FileOutput&);

}  // namespace kparse::cli
