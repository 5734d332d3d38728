// SPDX-License-Identifier: MIT
#include "records/record_json.h"

#include "kparse/decimal.h"
#include "kparse/same.h"

namespace kparse::cli {
namespace {

constexpr std::size_t enough = 64 * 1024;

void write_text_or_null(JsonWriter& w, std::string_view text, bool null) {
  if (null) {
    w.null();
  } else {
    w.string(text);
  }
}

[[gnu::always_inline]] inline void write_number(JsonWriter& w, std::string_view before, std::int64_t v) {
  if (char* const to = w.reserve(before.size() + decimal_room))
    w.commit(write_decimal(to + before.copy(to, before.size()), v));
}

std::int64_t size_of(Bytes b) { return b.data() ? static_cast<std::int64_t>(b.size()) : -1; }

}  // namespace

RecordJson::RecordJson(Output& out, const std::vector<std::string>& captures, BytesAs bytes, bool show_secrets,
                       RecordExtras extras)
    : out_(out), captures_(captures), bytes_(bytes), extras_(extras), internal_(show_secrets) {}

RecordJson::~RecordJson() { flush(); }

void RecordJson::flush() {
  out_.write(lines_.view());
  lines_.clear();
  lines_.shrink(4 * enough);
}

void RecordJson::set_time(std::int64_t ns) {
  constexpr std::int64_t second = 1'000'000'000;
  if (time_ns_ > 0 && ns > 0 && ns / second == time_ns_ / second) {
    char digits[decimal_room];
    write_decimal(digits, second + ns % second);  // a 1, then nine with their zeros
    std::memcpy(time_ + rfc3339_size - 10, digits + 1, 9);
  } else {
    (void)rfc3339(ns, time_);
  }
  time_ns_ = ns;
}

void RecordJson::write_packet(const RecordsPlace& p) {
  JsonWriter& w = shared_;
  if (capture_size_ == 0 || p.first.file != first_.file) {
    w.clear();
    w.begin_object();
    w.key("capture");
    w.string(p.first.file < captures_.size() ? std::string_view(captures_[p.first.file]) : std::string_view{});
    capture_size_ = w.size();
  }
  w.truncate(capture_size_);
  first_ = p.first;
  set_time(p.completed.time_ns);
  write_number(w, R"(,"packet":)", static_cast<std::int64_t>(p.first.packet));
  w.append(R"(,"time":")");
  w.append({time_, rfc3339_size});
  w.append(R"(",)");
  w.append(party_members_.view());
  packet_size_ = w.size();
}

void RecordJson::write_party(const RecordsPlace& p) {
  party_.conversation = p.conversation.number;
  if (!same_text(party_.client_id, p.client_id)) party_.client_id = p.client_id;
  party_.client_id_null = p.client_id_null;
  party_.via = p.via;

  JsonWriter& w = party_members_;
  w.clear();
  w.key("conversation");
  w.unsigned_integer(p.conversation.number);
  w.append(R"(,"client":)");
  w.string(p.conversation.client);
  w.append(R"(,"server":)");
  w.string(p.conversation.server);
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
  if (!same_party || p.first != first_ || p.completed.time_ns != time_ns_) write_packet(p);
  JsonWriter& w = shared_;
  w.truncate(packet_size_);
  w.append(R"(,"topic":)");
  write_text_or_null(w, p.topic, p.topic.empty());
  if (p.topic_id) {
    w.key("topicId");
    w.uuid(p.topic_id);
  } else {
    w.append(R"(,"topicId":null)");
  }
  write_number(w, R"(,"partition":)", p.partition);
  field_size_ = w.size();
  internal_.set_topic(p.topic);
}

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
  JsonWriter& w = shared_;
  w.truncate(field_size_);
  write_number(w, R"(,"baseOffset":)", b.base_offset);
  const Head head{b.timestamp_type, b.magic, b.codec, b.producer_id, b.producer_epoch, b.transactional, b.draft};
  if (head_members_.size() == 0 || head != head_) write_head(b);
  head_ = head;
  w.raw(head_members_.view());
}

void RecordJson::record(const Batch& b, const Record& r, std::optional<std::int64_t> offset) {
  const bool secret = internal_.decode(b, r);
  JsonWriter& w = lines_;
  w.append(shared_.view());
  offset ? write_number(w, R"(,"offset":)", *offset) : w.append(R"(,"offset":null)");
  write_number(w, R"(,"timestamp":)", r.timestamp);
  write_number(w, R"(,"sequence":)", r.sequence);
  if (b.control) {
    w.key("control");
    w.string(control_type_name(r.control_type));
  } else {
    w.append(R"(,"control":null)");
  }
  write_number(w, R"(,"keySize":)", size_of(r.key));
  write_number(w, R"(,"valueSize":)", size_of(r.value));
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
      write_carriers(w, r, bytes_);
    }
  }
  if (const std::string_view members = internal_.members(); !members.empty()) w.raw(members);
  w.append("}\n");
  if (w.size() >= enough) flush();
}

}  // namespace kparse::cli
