// SPDX-License-Identifier: MIT
#include "analysis/records/record_json.h"

#include <cstring>
#include <new>

#include "base/wire/decimal.h"
#include "kparse/same.h"
#include "protocol/schema/enums.h"

namespace kparse::analysis {
namespace {

constexpr std::size_t enough = 64 * 1024;

void write_text_or_null(JsonWriter& w, std::string_view text, bool null) {
  if (null) {
    w.null();
  } else {
    w.string(text);
  }
}

/// Writes without asking for room each time: that is reserved once, for `text` bytes, ten numbers and their keys.
class Pen {
 public:
  [[gnu::always_inline]] Pen(JsonWriter& w, std::size_t text) : w_(w), at_(w.reserve(text + 10 * (decimal_room + 24))) {
    if (!at_) throw_no_memory();
  }
  Pen(const Pen&) = delete;
  [[gnu::always_inline]] ~Pen() { w_.commit(at_); }
  [[gnu::always_inline]] Pen& operator<<(std::string_view t) noexcept {
    at_ = static_cast<char*>(std::memcpy(at_, t.data(), t.size())) + t.size();
    return *this;
  }
  [[gnu::always_inline]] Pen& operator<<(std::int64_t v) noexcept {
    at_ = write_decimal(at_, v);
    return *this;
  }

 private:
  JsonWriter& w_;
  char* at_;
};

std::int64_t size_of(Bytes b) { return b.data() ? static_cast<std::int64_t>(b.size()) : -1; }

}  // namespace

RecordJson::RecordJson(Output& out, const std::vector<std::string>& captures, BytesAs bytes, bool show_secrets,
                       RecordExtras extras)
    : out_(out),
      captures_(captures),
      bytes_(bytes),
      extras_(extras),
      internal_(show_secrets) {}

RecordJson::~RecordJson() {
  try {
    flush();
  } catch (const std::bad_alloc&) {  // After an explicit flush(), only a run that has already failed gets here.
  }
}

void RecordJson::flush() {
  if (!lines_.ok()) throw_no_memory();
  if (!lines_.view().empty()) out_.write(lines_.view());
  lines_.clear();
  lines_.shrink(4 * enough);
}

void RecordJson::set_time(std::int64_t ns) {
  constexpr std::int64_t second = 1'000'000'000;
  if (time_ns_ > 0 && ns > 0 && ns / second == time_ns_ / second) {
    // A 1 where the point is, then nine digits with their zeros.
    char* const point = time_ + rfc3339_size - 11;
    *write_decimal(point, static_cast<std::uint64_t>(second + ns % second)) = 'Z';
    *point = '.';
  } else {
    (void)rfc3339(ns, std::span(time_).first<rfc3339_size>());
  }
  time_ns_ = ns;
}

void RecordJson::write_capture(std::uint32_t file) {
  file_ = file;
  capture_.clear();
  capture_.begin_object();
  capture_.key("capture");
  capture_.string(file < captures_.size() ? std::string_view(captures_[file]) : std::string_view{});
  capture_.key("packet");
}

// JSON (records): `via` is `"produce"`, `"fetch"`, `"shareFetch"`, `"snapshot"` or `"segment"`. For a log segment,
// `time` is the record's timestamp, and the packet, connection and client are null.
void RecordJson::write_party(const RecordsPlace& p) {
  party_.conversation = p.conversation.number;
  if (!same_text(party_.client_id, p.client_id)) party_.client_id = p.client_id;
  party_.client_id_null = p.client_id_null;
  party_.via = p.via;

  JsonWriter& w = party_members_;
  w.clear();
  w.key("conversation");
  if (p.stored) {
    w.append(R"(null,"client":null,"server":null,"clientId":null,"via":)");
    w.string(p.via_name());
    return;
  }
  w.unsigned_integer(p.conversation.number);
  w.append(R"(,"client":)");
  w.string(p.conversation.client);
  w.append(R"(,"server":)");
  w.string(p.conversation.server);
  if (!p.conversation.translated_client.empty()) {
    w.append(R"(,"translatedClient":)");
    w.string(p.conversation.translated_client);
  }
  if (!p.conversation.translated_server.empty()) {
    w.append(R"(,"translatedServer":)");
    w.string(p.conversation.translated_server);
  }
  w.append(R"(,"clientId":)");
  write_text_or_null(w, p.client_id, p.client_id_null);
  w.append(R"(,"via":)");
  w.string(name_of(p.via));
}

void RecordJson::begin_field(const RecordsPlace& p) {
  const bool same_party = party_members_.size() != 0 && party_.conversation == p.conversation.number &&
                          party_.via == p.via && party_.client_id_null == p.client_id_null &&
                          same_text(party_.client_id, p.client_id);
  if (!same_party) write_party(p);
  if (capture_.size() == 0 || p.at.file != file_) write_capture(p.at.file);
  if (!party_members_.ok() || !capture_.ok()) throw_no_memory();
  if (time_ns_ == 0 || p.at.time_ns != time_ns_) set_time(p.at.time_ns);
  place_ = {p.at.packet, {p.topic.data(), p.topic.size()}, p.topic_id, p.partition, p.stored, p.has_partition(),
            p.unmatched, p.name_inferred, p.follower, p.error};
  internal_.set_topic(p.topic);
}

// JSON (records): `codec` is `"none"`, `"gzip"`, `"snappy"`, `"lz4"` or `"zstd"`. `timestampType` is `"CreateTime"`,
// `"LogAppendTime"` or `"NoTimestampType"`.
void RecordJson::write_head(const Batch& b) {
  JsonWriter& w = head_members_;
  w.clear();
  w.key("timestampType");
  w.string(name_of(b.timestamp_type));
  w.key("magic");
  w.integer(b.magic);
  w.key("codec");
  w.string(name_of(b.codec));
  w.key("producerId");
  w.integer(b.producer_id);
  w.key("producerEpoch");
  w.integer(b.producer_epoch);
  w.key("transactional");
  w.boolean(b.transactional);
  if (b.draft && extras_.draft) {
    w.key("draft");
    (void)w.string(extras_.draft->profile_name());
  }
}

void RecordJson::begin_batch(const Batch& b) {
  const Head head{b.timestamp_type, b.magic, b.codec, b.producer_id, b.producer_epoch, b.transactional, b.draft};
  if (head_members_.size() == 0 || head != head_) {
    write_head(b);
    if (!head_members_.ok()) throw_no_memory();
    head_ = head;
  }
  shared_.clear();
}

void RecordJson::write_stored_place() {
  Pen pen(lines_, capture_.size() + rfc3339_size + party_members_.size());
  pen << capture_.view() << R"(null,"time":)";
  time_ns_ < 0 ? pen << "null" : pen << "\"" << std::string_view(time_, rfc3339_size) << "\"";
  pen << "," << party_members_.view() << R"(,"topic":)";
}

[[gnu::always_inline]] inline void RecordJson::write_shared(const Batch& b) {
  JsonWriter& w = lines_;
  const Place& p = place_;
  const std::size_t from = w.size();
  if (p.stored) [[unlikely]] {
    write_stored_place();
  } else {
    Pen(w, capture_.size() + rfc3339_size + party_members_.size())
        << capture_.view() << static_cast<std::int64_t>(p.packet) << R"(,"time":")"
        << std::string_view(time_, rfc3339_size) << R"(",)" << party_members_.view() << R"(,"topic":)";
  }
  write_text_or_null(w, p.topic, p.topic.empty());
  if (p.topic_id) {
    w.key("topicId");
    w.uuid(p.topic_id);
  } else {
    w.append(R"(,"topicId":null)");
  }
  {
    Pen pen(w, head_members_.size());
    !p.has_partition ? pen << R"(,"partition":null)" : pen << R"(,"partition":)" << p.partition;
    pen << R"(,"baseOffset":)" << b.base_offset << "," << head_members_.view();
    if (p.follower) *p.follower ? pen << R"(,"follower":true)" : pen << R"(,"follower":false)";
  }
  if (p.error != 0 || p.name_inferred || p.unmatched) [[unlikely]] {
    if (p.error != 0) {
      w.key("error");
      w.string(error_text(p.error));
    }
    if (p.name_inferred) w.append(R"(,"nameInferred":true)");
    if (p.unmatched) w.append(R"(,"unmatched":true)");
  }
  if (b.count != 1) shared_.append(w.view().substr(from));
}

// JSON (records): These members describe the record itself.
// - `offset` is null for a produced record, unless a response assigned the offset. `baseOffset` is the batch's base
//   offset as it was sent.
// - `control` is the type of a control record, such as `"COMMIT"`.
// - `keySize` and `valueSize` are -1 for a null key or value.
// - `headers` has pairs of name and value in wire order, with duplicates. In a [KIP-82 `draft`](../kip82.md), an
//   integer key's registered name may be a third element.
// - `fate` says [what became of this copy](../record-headers.md#fates). `error` appears only if the Produce response has
//   one. A fetched copy has `follower`, which is false for a consumer.
// - `unverified` appears only if the record's batch was partly captured.
// - `unmatched` appears only if the response has no captured request. Such a batch must be whole and of magic 2,
//   because it is recognised by its length and CRC. Its topic, partition, client id and fate are unknown.
//   Only batches of KRaft's metadata log get their topic's name, so that their secrets can
//   be redacted.
void RecordJson::record(const Batch& b, const Record& r, const RecordCopy& copy) {
  const bool secret = internal_.decode(b, r);
  JsonWriter& w = lines_;
  shared_.size() == 0 ? write_shared(b) : w.append(shared_.view());
  {
    const std::string_view control = b.control ? control_type_name(r.control_type) : std::string_view{};
    Pen pen(w, control.size());
    copy.offset ? pen << R"(,"offset":)" << *copy.offset : pen << R"(,"offset":null)";
    pen << R"(,"fate":")" << name_of(copy.fate);
    pen << R"(","timestamp":)" << r.timestamp << R"(,"sequence":)" << r.sequence;
    b.control ? pen << R"(,"control":")" << control << "\"" : pen << R"(,"control":null)";
    pen << R"(,"keySize":)" << size_of(r.key) << R"(,"valueSize":)" << size_of(r.value);
  }
  if (copy.unverified) w.append(R"(,"unverified":true)");
  if (bytes_ != BytesAs::nothing) {
    w.append(R"(,"key":)");
    write_bytes(w, r.key, bytes_);
    w.append(R"(,"value":)");
    if (secret) {
      w.string("(redacted)");
    } else {
      write_bytes(w, r.value, bytes_);
    }
  }
  w.append(R"(,"headers":)");
  write_headers(w, b, r, bytes_, extras_.draft);
  if (extras_.recognise) {
    w.key("carrier");
    if (b.control || internal_.internal()) {
      w.null();
    } else {
      write_carriers(w, r, bytes_, extras_);
    }
  }
  if (const std::string_view members = internal_.members(); !members.empty()) w.raw(members);
  if (extras_.values != nullptr)
    for (const RecordPart part : {RecordPart::key, RecordPart::value})
      write_decoded_members(w, part, decode_part(extras_.values, place_.topic, b, r, part));
  w.append("}\n");
  if (w.size() >= enough) flush();
}

}  // namespace kparse::analysis
