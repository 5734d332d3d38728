// SPDX-License-Identifier: MIT
#include "kparse/for_each_record.h"

#include <algorithm>
#include <utility>

#include "kparse/convert.h"
#include "protocol/decode/cut_records.h"
#include "protocol/decode/error_text.h"
#include "protocol/decode/read_fields.h"
#include "protocol/decode/thread_programs.h"
#include "protocol/records/first_batch.h"

namespace kparse::detail {
namespace {

constexpr std::size_t size_field_bytes = 4;

Interest interest_in_record_sets() {
  Interest interest = interest_in_records();
  for (const Mark mark : {Mark::topic, Mark::topic_id, Mark::partition}) interest.add(mark);
  return interest;
}

std::string api_label(int key) {
  const Api* const api = find_api(key);
  return api != nullptr ? std::string(api->name) : "key " + std::to_string(key);
}

Error wrong_api(int key) {
  return {.code = find_api(key) != nullptr ? Code::badValue : Code::unknownApi,
          .have = static_cast<std::uint64_t>(key)};
}

/// A valid name has only printable ASCII, and an error message must be safe for a terminal.
std::string printable_topic(std::string_view topic) {
  constexpr std::size_t longest_name = 249;
  std::string name(topic.substr(0, longest_name));
  std::ranges::replace_if(name, [](char c) { return c < ' ' || c > '~'; }, '?');
  return name;
}

}  // namespace

struct RecordSearch::BodySink : Sink {
  RecordSearch& search;
  char id_text[uuid_text_size] = {};
  Error surplus = {};

  void string(NodeId /*node*/, std::string_view name, Bytes /*span*/) const noexcept { search.topic_ = name; }
  void uuid(NodeId /*node*/, Bytes id) noexcept {
    uuid_text(id.data(), id_text);
    search.topic_ = {id_text, uuid_text_size};
    search.topic_id_ = id.data();
  }
  void null(NodeId node, Bytes /*span*/) const noexcept {
    if (field(node).mark == Mark::topic) search.topic_ = {};
  }
  void integer(NodeId /*node*/, std::int64_t partition, Bytes /*span*/) const noexcept {
    search.partition_ = static_cast<std::int32_t>(partition);
  }
  void records(NodeId /*node*/, Bytes set, Bytes /*span*/) const { search.take_set(set); }
  // Often the only sign that the caller gave the wrong version.
  void note(const Note& note) noexcept {
    if (note.rule == Note::Rule::surplusBytes)
      surplus = {.code = Code::surplus, .limit = Limit::frame, .offset = note.offset, .have = note.have};
  }
};

RecordsResult RecordSearch::in_request() {
  source_ = Source::request;
  const Bytes frame = after_size_field();
  const RequestHeader header = decode_request_header(frame);
  if (header.error) {
    fail_in("the request header", frame, header.error);
  } else if (header.api_key != api_key::produce) {
    fail(wrong_api(header.api_key), "the request's API is " + api_label(header.api_key) + ", not Produce");
  } else {
    const Bytes body = frame.subspan(header.size);
    const bool may_be_draft = options_.draft != nullptr;
    read_body(header.api_key,
              may_be_draft ? draft_body_version(*header.api->request, header.version, body) : header.version, body);
  }
  return std::move(result_);
}

RecordsResult RecordSearch::in_response(int api, int version) {
  source_ = Source::response;
  if (api != api_key::fetch && api != api_key::share_fetch) {
    fail(wrong_api(api), "the response's API is given as " + api_label(api) + ", not Fetch or ShareFetch");
    return std::move(result_);
  }
  needs_whole_batch_ = sends_first_batch_whole(api, version);
  const Bytes frame = after_size_field();
  const ResponseHeader header = decode_response_header(frame, response_header_version(*find_api(api), version));
  if (header.error)
    fail_in("the response header", frame, header.error);
  else
    read_body(api, version, frame.subspan(header.size));
  return std::move(result_);
}

RecordsResult RecordSearch::in_set() {
  take_set(input_);
  return std::move(result_);
}

Bytes RecordSearch::after_size_field() {
  if (input_.size() < size_field_bytes) {
    fail({.code = Code::truncated, .limit = Limit::frame, .need = size_field_bytes, .have = input_.size()},
         input_.empty() ? "the frame is empty" : "the frame is shorter than its size field");
    return input_.first(0);
  }
  const Bytes rest = input_.subspan(size_field_bytes);
  const auto size = load_be<std::uint32_t>(input_.data());
  if (size == rest.size()) [[likely]]
    return rest;
  fail({.code = size > rest.size() ? Code::truncated : Code::badLength,
        .limit = Limit::frame,
        .need = size,
        .have = rest.size()},
       "the size field says " + std::to_string(size) + " bytes, but " + std::to_string(rest.size()) +
           " follow; pass one whole frame that starts with its size field");
  return rest.first(std::min<std::size_t>(size, rest.size()));
}

void RecordSearch::read_body(int api, int version, Bytes body) {
  const Api& found = *find_api(api);
  const Message& message = source_ == Source::request ? *found.request : *found.response;
  const auto name = [&] { return std::string(message.name) + " v" + std::to_string(version); };
  if (!message.versions.has(version))
    return fail({.code = Code::unknownVersion, .have = static_cast<std::uint64_t>(version)},
                name() + " is not in kparse's schema");
  BodySink sink{{}, *this};
  const Error error =
      walk(thread_programs<interest_in_record_sets>().require(layout_for(message, version, body)), body, sink);
  if (error) take_set(cut_records(body, error).whole_batches());
  if (error || sink.surplus) fail_in(name(), body, error ? error : sink.surplus);
  topic_ = {};
}

void RecordSearch::take_set(Bytes set) {
  if (set.empty() || stopped_) return;
  set_ = set;
  read_set(set);
  needs_whole_batch_ = false;
}

void RecordSearch::stop(const Batch& batch) {
  if (batch.inner_crc_bad > 0) fail_crc(batch.position);
  stopped_ = true;
  options_.verify_crc = false;  // read_records() then only steps over the remaining batches.
}

void RecordSearch::partial(std::uint64_t bytes, std::uint64_t need) {
  if (stopped_) return;
  result_.partial_bytes += bytes;
  const std::uint64_t position = set_.size() - bytes;
  if (source_ == Source::response && (position > 0 || !needs_whole_batch_ || is_conversion_padding(set_))) return;
  fail_at_batch(position, {.code = Code::truncated, .limit = Limit::batch, .need = need, .have = bytes},
                need == 0 ? "ends within its header"
                          : "has only " + std::to_string(bytes) + " of its " + std::to_string(need) + " bytes");
}

void RecordSearch::fail(const Error& error, std::string sentence) {
  if (!reports_errors()) return;
  result_.error = error;
  result_.message_ = std::move(sentence);
}

void RecordSearch::fail_in(std::string_view part, Bytes bytes, Error error) {
  error.offset += static_cast<std::uint64_t>(bytes.data() - input_.data());
  fail(error, std::string(part) + " is malformed: " + to_string(error));
}

void RecordSearch::fail_at_batch(std::uint64_t position, Error error, std::string_view predicate) {
  if (!reports_errors()) return;
  error.offset = static_cast<std::uint64_t>(set_.data() - input_.data()) + position;
  std::string sentence = "the batch ";
  if (source_ != Source::set) sentence += "of " + printable_topic(topic_) + '-' + std::to_string(partition_) + ' ';
  sentence.append("at byte ").append(std::to_string(error.offset)).append(" ").append(predicate);
  fail(error, std::move(sentence));
}

void RecordSearch::fail_crc(std::uint64_t position) {
  fail_at_batch(position, {.code = Code::corrupt, .limit = Limit::batch}, "has a wrong CRC");
}

void RecordSearch::fail_batch(const Batch& batch, const Error& error) {
  throw_if_no_memory(error);
  if (!reports_errors()) return;
  if (batch.inner_crc_bad > 0) return fail_crc(batch.position);
  fail_at_batch(batch.position, error,
                batch.draft && options_.draft == nullptr
                    ? "is a message of a KIP-82 draft; set RecordOptions::draft to read it"
                    : "cannot be read: " + explain_error(error));
}

}  // namespace kparse::detail
