// SPDX-License-Identifier: MIT
// kparse dump: every frame decoded to the last field.

#include <algorithm>
#include <sstream>
#include <string>

#include "analysis/annotate/hex_view.h"
#include "analysis/frames/frame_line.h"
#include "analysis/frames/frame_rows.h"
#include "analysis/frames/message_selection.h"
#include "analysis/render/human.h"
#include "analysis/render/json_text.h"
#include "analysis/render/reflow.h"
#include "analysis/render/text.h"
#include "base/support/format.h"
#include "checks/diagnose/diagnoser.h"
#include "checks/lint/connections/header_tags.h"
#include "kparse/api_key.h"
#include "kparse/field_path.h"
#include "kparse/json.h"
#include "protocol/decode/misread.h"
#include "protocol/dump/unknown_tags.h"
#include "stream/frame/connection_map.h"
#include "stream/frame/detect.h"
#include "stream/frame/request_map.h"

namespace kparse::analysis {
namespace {

JsonOptions json_options(const ListingOptions& o) {
  JsonOptions j;
  j.show_secrets = o.show_secrets;
  j.records = o.records_as;
  j.bytes = o.format == Format::text && o.bytes == BytesAs::text ? BytesAs::lines : o.bytes;
  j.record_limits.max_batch = o.records.max_batch;
  j.max_listed = std::max(j.max_listed, o.records.max_batch);
  j.record_limits.max_ratio = o.records.max_ratio;
  j.record_limits.draft = o.records.draft;
  j.record_limits.values = o.records.values;
  return j;
}

class Dump final : public Observer {
 public:
  Dump(const ListingSetup& options, const Cluster& cluster, Output& out, MessageSelection* selection)
      : options_(options),
        cluster_(cluster),
        out_(out),
        selection_(selection),
        json_(json_options(options)),
        paint_(options.color) {
    if (options.annotate) view_.emplace(out, paint_, options.width, json_.options());
  }

  void end_request(const ConversationInfo& c, const Request& r, const Error& error) override {
    remember_secrets(c, r);
    if (!start(c, r.frame) && !gives_context(r.api)) return;
    append_request_members(w_, options_.captures, c, r);
    heading(c, r.frame, "request", r.api, r.api_key, r.version, r.correlation_id);
    if (options_.format == Format::text && !r.client_id_null) heading_ += "  " + printable(r.client_id);
    add_header_tags(lint::header_tags(r), r.known ? r.api->request : nullptr, r.body_version(), r.body);
    Context& context = contexts_[c];
    body(r.frame, r.known && r.header_whole, r.api ? r.api->request : nullptr, r.body_version(), r.body, context, {},
         error);
    if (const BodyFacts f = facts_; f.inner_api_key >= 0 && r.answer_expected)
      context.inner.add(r.serial, {f.inner_api_key, f.inner_version});
    if (shown_ && r.known && is_suspect(error, r.header_whole, true))
      explain(diagnoser(c).request(r, context.lossy), *r.api->request, r.body_version(), r.frame, r.body, context);
    finish(r.frame, {.header = ViewedMessage::Header::request,
                     .header_version = r.header_version,
                     .message = r.known ? r.api->request : nullptr,
                     .version = r.body_version(),
                     .unknown_body = "body of an unknown API or version",
                     .context = body_context(context, {-1, -1})});
  }

  void end_response(const ConversationInfo& c, const Response& r, const Error& error) override {
    recall_secrets(c, r);
    if (!start(c, r.frame) && !gives_context(r.api)) return;
    append_response_members(w_, options_.captures, c, r);
    heading(c, r.frame, "response", r.api, r.api_key, r.request_version, r.correlation_id);
    if (options_.format == Format::text && r.matched)
      heading_ += r.timed() ? format_text("  request in packet {}, {:.3f} ms", r.request_first.packet,
                                          static_cast<double>(r.latency_ns) / 1e6)
                            : format_text("  request in packet {}", r.request_first.packet);
    Context& context = contexts_[c];
    std::pair<int, int> inner{-1, -1};
    if (r.matched) inner = context.inner.take(r.serial).value_or(inner);
    if (r.matched) {
      add_header_tags(lint::header_tags(r), r.known ? r.api->response : nullptr, r.version, r.body);
      body(r.frame, r.known && r.header_whole, r.api ? r.api->response : nullptr, r.version, r.body, context, inner,
           error);
      if (shown_ && r.known && is_suspect(error, r.header_whole, false))
        explain(diagnoser(c).response(r, context.lossy), *r.api->response, r.version, r.frame, r.body, context);
    } else if (r.frame.error) {
      append_error_member(w_, r.frame.error);
    }
    const bool known = r.matched && r.known;
    finish(r.frame,
           {.header = ViewedMessage::Header::response,
            .header_version = known ? r.header_version : 0,
            .message = known ? r.api->response : nullptr,
            .version = r.version,
            .unknown_body = r.matched ? "body of an unknown API or version" : "body of an unknown request's response",
            .context = body_context(context, inner)});
  }

  void on_unanswered(const ConversationInfo& c, std::uint64_t serial) override {
    Context* const context = contexts_.find(c);
    if (context == nullptr) return;
    context->inner.erase(serial);
    context->secrets.erase(serial);
  }

  void on_sasl(const ConversationInfo& c, const SaslToken& t) override {
    if (!start(c, t.frame)) return;
    append_sasl_members(w_, options_.captures, c, t, options_.show_secrets);
    heading(c, t.frame.from, t.frame.first, t.frame.completed.time_ns,
            format_text("SASL token, {} bytes", t.frame.size));
    append_error_member(w_, t.frame.error);
    finish(t.frame, {.unknown_body = "token"});
  }

  void on_gap(const ConversationInfo& c, const Gap& g) override {
    contexts_[c].lossy = true;
    if (!start(!selection_ || selection_->shows_remarks())) return;
    append_gap_members(w_, options_.captures, c, g);
    heading(c, g.from, g.at, g.at.time_ns,
            format_text("{} bytes {} at offset {}", g.bytes, g.cut ? "cut" : "lost", g.offset));
    finish();
  }

  void on_not_a_frame(const ConversationInfo& c, const NotAFrame& n) override {
    if (!n.kafka || contexts_[c].lossy || name_foreign(n.bytes).sure) return;
    const diagnose::Diagnosis diagnosis = diagnoser(c).unframed(n);
    if (!diagnosis.is_explained() || !start(!selection_ || selection_->shows_remarks())) return;
    append_malformed_members(w_, options_.captures, c, n);
    heading(c, n.from, n.at, n.at.time_ns, "malformed request");
    add_diagnoses({diagnosis});
    contexts_[c].lossy = true;
    finish();
  }

  void on_other(const ConversationInfo& c, Side from, std::string_view what, Stamp at) override {
    if (!start(!selection_ || selection_->shows_remarks())) return;
    append_other_members(w_, options_.captures, c, from, what, at);
    heading(c, from, at, at.time_ns, other_text(c, what));
    finish();
  }

  void on_close(const ConversationInfo& c, Stamp) override { contexts_.erase(c); }

 private:
  /// What earlier frames of a conversation tell about later ones.
  struct Context {
    std::string protocol_type, protocol_name, mechanism;
    RequestMap<std::pair<int, int>> inner;  ///< of Envelope requests without an answer yet
    RequestMap<SecretWords> secrets;        ///< of pending requests that may hold some, and could be read
    bool lossy = false;                     ///< After a gap or a wrong size, the start of a message is uncertain.
  };

  /// These are decoded even if they are not shown, because later messages depend on them.
  static bool gives_context(const Api* api) noexcept {
    return api && (api->key == api_key::join_group || api->key == api_key::sync_group ||
                   api->key == api_key::sasl_handshake || api->key == api_key::envelope);
  }

  bool hides_secrets_of(const Api* api) const noexcept {
    return !options_.show_secrets && api != nullptr && api->request != nullptr && may_hold_secrets(*api->request);
  }
  void remember_secrets(const ConversationInfo& c, const Request& r) {
    json_.impl().request_secrets.emplace();
    if (!hides_secrets_of(r.api) || !r.known || !r.header_whole || !r.frame.whole()) return;
    if (auto words = secret_words_of(json_.impl().programs, *r.api->request, r.version, r.body))
      contexts_[c].secrets.add(r.serial, std::move(*words));
  }
  void recall_secrets(const ConversationInfo& c, const Response& r) {
    json_.impl().request_secrets =
        r.matched && hides_secrets_of(r.api) ? contexts_[c].secrets.take(r.serial) : SecretWords();
  }

  bool start(const ConversationInfo& c, const Frame& f) { return start(!selection_ || selection_->admit(c, f)); }
  bool start(bool shown) {
    w_.clear();
    w_.begin_object();
    facts_ = {};
    return shown_ = shown;
  }

  /// For text: everything about a frame but its body, in one line.
  void heading(const ConversationInfo& c, Side from, const Stamp& first, std::int64_t time_ns, std::string_view what) {
    if (options_.format != Format::text) return;
    w_.truncate(1);  // the heading stands for the members so far
    const bool up = from == Side::client;
    heading_ = format_text("packet {}  {} UTC  connection {}  {} > {}  ", first.packet, human_time(time_ns), c.number,
                           up ? c.client : c.server, up ? c.server : c.client);
    heading_ += printable(what);
  }
  void heading(const ConversationInfo& c, const Frame& f, std::string_view kind, const Api* api, int key, int version,
               int id) {
    if (options_.format != Format::text) return;
    const std::string name = api ? std::string(api->name) : key < 0 ? "of an unknown API" : format_text("API {}", key);
    heading(c, f.from, f.first, f.completed.time_ns,
            format_text("{} {}{} #{}  {} bytes", name, kind, version < 0 ? "" : format_text(" v{}", version), id,
                        f.size + 4ull));
  }

  // JSON (dump): Tagged fields that the schema lacks are in [`.$tags`](#decode-and-encode), and those of the header in
  // `headerTags`.
  void add_header_tags(Bytes tags, const Message* message, int version, Bytes body) {
    if (tags.size() <= 1) return;  // Only their count.
    const bool hidden = message == nullptr || hides_unknown_tags(json_.impl(), *message, version, body);
    w_.key("headerTags");
    w_.begin_array();
    lint::each_tag(tags,
                   [&](std::uint32_t tag, Bytes value) { write_unknown_tag(json_.impl(), w_, tag, value, hidden); });
    w_.end_array();
  }

  // JSON (dump): `body` has the JSON form of Kafka's own message converters, with the field names of Kafka 4.4. It
  // differs from that form in two ways. A records field is an object with `.sizeInBytes` and
  // `.batches`. A bytes field that kparse can decode, such as a group assignment, is followed by a
  // member `NAME.decoded`.
  // JSON (dump): If decoding stopped, `body` has the fields before the `.error`. The error's code is `"lost"` or
  // `"cut"` if the capture lacks bytes, and `"unknownApi"` or `"unknownVersion"` if the message is newer than kparse.
  // Any other error comes with `diagnoses`.
  void body(const Frame& frame, bool known, const Message* message, int version, Bytes bytes, Context& context,
            std::pair<int, int> inner, Error error) {
    if (known && message) {
      w_.key("body");
      const BodyContext given = body_context(context, inner);
      const bool withheld = !options_.show_secrets && may_hold_secrets(*message, bytes) &&
                            (!frame.whole() || is_malformed(json_.impl().programs, *message, version, bytes));
      JsonWriter unseen;
      json_.impl().missing = frame.size - frame.data.size();
      const Error stopped = json_.body(withheld ? unseen : w_, *message, version, bytes, given);
      throw_if_no_memory(stopped);
      if (withheld) w_.begin_object(), w_.end_object();
      error = frame.error;
      if (!error) {
        error = stopped;
      } else if (stopped) {
        error.node = stopped.node;
        error.offset = stopped.offset;
      }
      facts_ = json_.facts();
      if (!facts_.protocol_type.empty()) context.protocol_type = facts_.protocol_type;
      if (!facts_.protocol_name.empty()) context.protocol_name = facts_.protocol_name;
      if (!facts_.mechanism.empty()) context.mechanism = facts_.mechanism;
      notes();
    }
    append_error_member(w_, error);
  }

  diagnose::Diagnoser& diagnoser(const ConversationInfo& c) {
    if (!diagnoser_) diagnoser_.emplace();
    diagnoser_->begin_message();
    diagnoser_->set_sender(c.number);
    return *diagnoser_;
  }

  [[nodiscard]] BodyContext body_context(const Context& context, std::pair<int, int> inner) const noexcept {
    const auto name = [](const void* with, const std::uint8_t* id) noexcept {
      return static_cast<const Cluster*>(with)->topic_name(id);
    };
    return {
        context.protocol_type, context.protocol_name, context.mechanism, inner.first, inner.second, name, &cluster_};
  }

  bool is_suspect(const Error& error, bool header_whole, bool request) {
    const JsonDump::Impl& body = json_.impl();
    return error || !header_whole || body.note_count > 0 || body.broken_batch || (request && body.partial_batch);
  }

  void explain(diagnose::Diagnosis diagnosis, const Message& message, int version, const Frame& frame, Bytes body,
               Context& context) {
    if (diagnosis.is_explained() && diagnosis.mistakes[0].field == "size") context.lossy = true;
    if (!diagnosis.mistakes.empty()) return add_diagnoses({std::move(diagnosis)});
    if (frame.whole() && diagnoser_)
      add_diagnoses(diagnoser_->batches_in(message, version, frame.data, body, json_.options().record_limits));
  }

  void add_diagnoses(std::vector<diagnose::Diagnosis> diagnoses) {
    if (diagnoses.empty()) return;
    // An excerpt may have bytes of records.
    if (options_.bytes == BytesAs::nothing)
      for (diagnose::Diagnosis& d : diagnoses)
        for (Mistake& mistake : d.mistakes) std::ranges::fill(mistake.excerpt, '*');
    if (options_.format == Format::text) {
      for (const diagnose::Diagnosis& d : diagnoses) {
        if (options_.with_findings && !d.mistakes.empty()) {
          diagnosis_text_ += "  " + paint_(Style::red, "malformed at " + printable(d.mistakes.front().field)) + '\n';
          continue;
        }
        diagnosis_text_ +=
            hanging("  ", paint_(Style::red, d.sentence()), 2, options_.width == 0 ? SIZE_MAX / 2 : options_.width);
        for (const Mistake& mistake : d.mistakes) {
          std::istringstream lines(excerpt_text(mistake));
          for (std::string line; std::getline(lines, line);) diagnosis_text_ += "    " + line + '\n';
        }
      }
      return;
    }
    w_.key("diagnoses");
    w_.begin_array();
    for (const diagnose::Diagnosis& d : diagnoses) {
      w_.begin_object();
      w_.key("message");
      w_.string(d.sentence());
      w_.key("mistakes");
      diagnose::write_mistakes(w_, d.mistakes);
      w_.end_object();
    }
    w_.end_array();
  }

  // JSON (dump): `notes` are problems that did not stop decoding.
  void notes() {
    if (json_.notes().empty()) return;
    if (view_) {
      for (const Note& n : shown_ ? json_.notes() : std::span<const Note>()) {
        char path[256];
        diagnosis_text_ += format_text("  {}{}{}: {}\n", name_of(n.rule), n.node == no_node ? "" : " at ",
                                       n.node == no_node ? "" : path_of(n.node, path), message_of(n.rule));
      }
      return;
    }
    w_.key("notes");
    w_.begin_array();
    for (const Note& n : json_.notes()) write_note(w_, n);
    w_.end_array();
  }

  void annotate(const Frame& frame, ViewedMessage message) {
    const std::uint64_t missing = frame.size - frame.data.size();
    // After a gap, the capture may have later bytes of the message, but they cannot be decoded.
    const std::string why_cut = frame.whole()
                                    ? ""
                                    : format_text("the capture {} the message here; its last {} not shown",
                                                  frame.error.code == Code::cut ? "has cut" : "lacks a part of",
                                                  missing == 1 ? "byte is" : format_text("{} bytes are", missing));
    message.size = frame.size;
    message.bytes = frame.data;
    message.cut = !frame.whole();
    message.why_cut = why_cut;
    message.request_secrets = json_.impl().request_secrets;
    if (view_) view_->message(message);
  }

  void finish(const Frame& frame, ViewedMessage message) {
    if (!view_) return finish();
    finish([&] { annotate(frame, std::move(message)); });
  }
  void finish() {
    finish([this] { write_json_as_text(out_, w_.view(), 2, paint_); });
  }
  template <class WriteFields>
  void finish(const WriteFields& write_fields_as_text) {
    if (!shown_) return;
    w_.end_object();
    if (options_.format != Format::text) w_.newline();
    if (!w_.ok()) throw_no_memory();
    if (options_.format == Format::text) {
      const std::string heading = paint_(Style::bold, heading_);
      out_.write(options_.width == 0 ? heading + '\n' : hanging("", heading, 0, options_.width));
      write_fields_as_text();
      out_.write(std::exchange(diagnosis_text_, {}));
      out_.write('\n');
    } else {
      out_.write(w_.view());
    }
    w_.clear();
    w_.shrink(1u << 20);
  }

  const ListingSetup& options_;
  const Cluster& cluster_;
  Output& out_;
  MessageSelection* selection_;
  bool shown_ = true;
  JsonWriter w_;
  JsonDump json_;
  BodyFacts facts_;
  Painter paint_;
  std::string heading_, diagnosis_text_;
  std::optional<diagnose::Diagnoser> diagnoser_;
  std::optional<HexView> view_;  ///< With --annotate.
  ConnectionMap<Context> contexts_;
};

}  // namespace

std::unique_ptr<Observer> make_dump(const ListingSetup& options, const Cluster& cluster, Output& out,
                                    MessageSelection* selection) {
  return std::make_unique<Dump>(options, cluster, out, selection);
}

}  // namespace kparse::analysis
