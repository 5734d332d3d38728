// SPDX-License-Identifier: MIT
// Finds the mistake in a message or a batch that does not decode, by decoding it again with each common mistake
// assumed. Lint, decode, dump and the Wireshark plugin all ask it, and only after a failure.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kparse/connection.h"
#include "kparse/decode.h"
#include "kparse/json.h"
#include "kparse/mistake.h"
#include "kparse/records.h"
#include "protocol/schema/secrets.h"

namespace kparse::diagnose {

/// What the bytes begin with. Offsets count from there.
enum class Start : std::uint8_t { size, header, body };

enum class Extent : std::uint8_t {
  whole,  ///< The bytes are one message.
  cut,    ///< They are all that was sent, and fewer than the size field says.
  start,  ///< A message should begin with them. It may end before or after they do.
};

struct MessageBytes {
  Bytes bytes;
  Start start = Start::size;
  Extent extent = Extent::whole;
  const Message* message = nullptr;  ///< Null for a request that its header names.
  int version = -1;
  std::optional<std::int32_t> correlation_id = {};  ///< That of a response's request, if it is known.
  bool followed = false;  ///< Another message may follow, whose first bytes a wrong size would take in.
};

struct BatchBytes {
  Bytes message;           ///< All that the offsets count in. It need not be a whole message.
  Bytes records;           ///< From the start of the batch to the end of its field, within `message`.
  std::int64_t index = 0;  ///< Of the batch in its field.
  std::size_t hidden = 0;  ///< The bytes before `message` that the offsets count too: 4 for a size field.
  bool secret = false;
  /// An excerpt needs a search for secrets, which is wasted on a mistake that is only counted. With this, read the
  /// position and the excerpt from Diagnosis::located_mistakes(), while `message` is still valid.
  bool locates_later = false;
};

struct Diagnosis {
  /// Empty if nothing is wrong. Otherwise up to three that fit, the likeliest first, or one that is "unexplained".
  std::vector<Mistake> mistakes;
  const Message* message = nullptr;  ///< Null for a batch.
  int version = -1;
  int other_version = -1;  ///< The nearest one whose layout fits.
  std::size_t size = 0;    ///< Of the message, if the first mistake is assumed.
  /// How the decoder fails, if the header is whole. Null where it is not allowed is Code::badValue.
  Error error = {};
  bool only_surplus = false;  ///< Its only complaint is that bytes are left.
  /// The decoded values of a message must not be trusted: the decoder fails, or leaves bytes after fields that were
  /// probably shifted. False if bytes are merely appended to plausible fields, which Kafka accepts.
  bool fields_are_doubtful = false;
  /// Further mistakes that fit, whose correction is that of one in `mistakes`. The message of that one names them too.
  std::vector<Mistake> equivalent = {};
  /// After Diagnoser::keep_corrected(): the whole message or batch with each of the explained `mistakes` corrected.
  std::vector<std::string> corrected = {};
  std::function<void(Mistake&)> locate_first = {};  ///< See BatchBytes::locates_later.

  [[nodiscard]] bool is_explained() const noexcept { return !mistakes.empty() && mistakes[0].kind != "unexplained"; }
  [[nodiscard]] std::vector<Mistake> located_mistakes() const;
  /// "Produce v9", "Fetch v12 response" or the name of another message.
  [[nodiscard]] std::string subject() const;
  /// All mistakes as the rest of a sentence, with its full stop.
  [[nodiscard]] std::string text() const;
  [[nodiscard]] std::string sentence() const { return subject() + ": " + text(); }
};

class Memory;

/// For one thread and one run. Its functions throw std::bad_alloc, and nothing else.
class Diagnoser {
 public:
  /// A step reads one field, or 16 bytes of text or of compressed data.
  static constexpr std::uint64_t steps_of_message = 2'000'000, steps_of_run = 200'000'000;

  Diagnoser();
  Diagnoser(const Diagnoser&) = delete;
  Diagnoser& operator=(const Diagnoser&) = delete;
  ~Diagnoser();

  /// For a viewer, which must show the same for a message however often it is opened.
  void begin_run() noexcept { run_steps_ = steps_of_run; }
  /// The calls that follow share the steps of one message.
  void begin_message() noexcept;
  /// Turns on the memory of earlier searches (memory.h) for the calls that follow. `sender` is any number that tells
  /// connections apart. Unless `learns`, the memory is only read.
  void set_sender(std::uint64_t sender, bool learns = true) noexcept { sender_ = sender, learns_ = learns; }
  /// MessageBytes::followed for request() and response().
  void set_followed(bool followed) noexcept { followed_ = followed; }
  [[nodiscard]] bool is_followed() const noexcept { return followed_; }
  /// Fills Diagnosis::corrected, which costs a copy of the bytes for each mistake.
  void keep_corrected() noexcept { keeps_corrected_ = true; }
  /// How often the search in malformed bytes was cut short or left out for lack of steps.
  [[nodiscard]] std::uint64_t cut_short() const noexcept { return cut_short_; }

  /// The message without the batches in it. If its extent is not whole, the result is explained or empty.
  [[nodiscard]] Diagnosis message(const MessageBytes& input);
  /// Empty unless the frame is whole and fails, or the stream ends before its size does. `lossy`: its direction lacks
  /// bytes.
  [[nodiscard]] Diagnosis request(const Request& request, bool lossy, Start start = Start::size);
  [[nodiscard]] Diagnosis response(const Response& response, bool lossy, Start start = Start::size);
  /// For a server's bytes, `due` must name the response that is due.
  [[nodiscard]] Diagnosis unframed(const NotAFrame& bytes, MessageBytes due = {});

  /// For a batch with an error, and for the end of a field that should be a whole batch. `batch` is null then.
  /// In message formats 0 and 1, only codec and checksum mistakes are explained.
  [[nodiscard]] Diagnosis batch(const BatchBytes& input, const Batch* batch, const Error& error);
  /// For a readable batch with a wrong checksum. `largest_time` is that of its records. There is a correction only if
  /// a known mistake gives the stored value, since otherwise the checksum may be right and the data damaged.
  [[nodiscard]] Diagnosis checksum(const BatchBytes& input, const Batch& batch, std::int64_t largest_time);
  /// One for each broken batch of a message that decodes, up to 16. `content` is what follows the size field.
  [[nodiscard]] std::vector<Diagnosis> batches_in(const Message& message, int version, Bytes content, Bytes body,
                                                  const RecordOptions& options);

 private:
  class Inquiry;
  [[nodiscard]] bool fails(const Message& message, int version, Bytes body, Diagnosis& result);
  [[nodiscard]] Diagnosis frame(const Frame& frame, MessageBytes input, Bytes body, bool header_whole, bool lossy);

  ProgramSet programs_;
  Scratch scratch_;
  std::unique_ptr<Memory> memory_;
  std::optional<std::uint64_t> sender_;
  bool followed_ = true, keeps_corrected_ = false, learns_ = true;
  std::uint64_t run_steps_ = steps_of_run, message_steps_ = steps_of_message, cut_short_ = 0;
};

/// Null unless it is a request or a response.
[[nodiscard]] inline const Api* api_of(const Message& message) noexcept {
  return message.kind == Kind::request || message.kind == Kind::response ? find_api(message.api_key) : nullptr;
}

/// The start of Snappy's own framing format, which Kafka does not use.
inline constexpr std::string_view snappy_stream_magic("\xff\x06\0\0sNaPpY", 10);

/// Whether the bytes after the last field are what a known client adds. They are no mistake worth a diagnosis.
enum class Habit : std::uint8_t { none, api_versions_zeros, all_topics };
[[nodiscard]] Habit habit_of(const Message& message, int version, Bytes body, std::size_t surplus) noexcept;

/// Calls `f(name, value)` for each member that JSON has.
template <class F>
void each_member(const Mistake& m, const F& f) {
  f("kind", m.kind);
  f("message", m.message);
  f("field", m.field);
  f("offset", m.offset);
  f("length", m.length);
  f("decompressed", m.decompressed);
  f("expected", m.expected);
  f("excerpt", m.excerpt);
  f("excerptOffset", m.excerpt_offset);
  f("count", m.count);
  f("otherFields", m.other_fields);
}

/// Writes an array of objects.
void write_mistakes(JsonWriter& out, const std::vector<Mistake>& mistakes) noexcept;

}  // namespace kparse::diagnose
