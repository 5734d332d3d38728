// SPDX-License-Identifier: MIT
#include "protocol/decode/misread.h"
#include "rewrite/extract/redact_frame.h"

#include <algorithm>
#include <cstring>

#include "rewrite/extract/stand_ins.h"
#include "rewrite/extract/trusted_part.h"
#include "checks/diagnose/diagnoser.h"
#include "kparse/api_key.h"
#include "protocol/decode/unmatched_response.h"
#include "protocol/schema/field_class.h"

namespace kparse::cli {
namespace {

/// Finds the integers at the very start of a body, such as an error code. No wrong length can have moved a secret there.
struct LeadingIntegers : Sink {
  explicit LeadingIntegers(Bytes body) noexcept : end(body.data()) {}
  void integer(NodeId, std::int64_t, Bytes span) noexcept {
    if (span.data() == end) end += span.size();
  }
  const std::uint8_t* end;
};

struct Surplus : Sink {
  void note(const Note& n) noexcept {
    if (n.rule == Note::Rule::surplusBytes) size = static_cast<std::size_t>(n.have);
  }
  std::size_t size = 0;
};

/// Some clients add a few zeros and flags to requests that have no other content. As filler they would be a fault.
bool has_harmless_surplus(const Program& program, const Message& m, int version, Bytes body) {
  constexpr std::size_t longest = 8;
  Surplus surplus;
  return body.size() <= longest && !walk(program, body, surplus) && surplus.size > 0 &&
         diagnose::habit_of(m, version, body, surplus.size) != diagnose::Habit::none;
}

}  // namespace

/// Copies what may stay from a body to the same place of another.
class FrameRedactor::Keeper : public Sink {
 public:
  Keeper(FrameRedactor& of, Bytes from, std::uint8_t* to, PayloadGuide& guide, bool compact,
         std::vector<Replacement>* replacements, std::size_t base, std::size_t trusted) noexcept
      : of_(of), from_(from), to_(to), guide_(guide), compact_(compact), replacements_(replacements), base_(base),
        trusted_(trusted) {}

  void null(NodeId, Bytes span) noexcept { keep(span); }
  void boolean(NodeId, bool, Bytes span) noexcept { number(span); }
  void float64(NodeId, double, Bytes span) noexcept { number(span); }
  void integer(NodeId n, std::int64_t v, Bytes span) noexcept {
    guide_.integer(field(n), v);
    number(span);
  }
  void uuid(NodeId n, Bytes id) noexcept {
    guide_.uuid(field(n), id.data());
    number(id);
  }
  void string(NodeId n, std::string_view v, Bytes span) noexcept {
    const Field& f = field(n);
    guide_.string(f, v);
    prefix(span, v.size());
    const FieldClass what = class_of(n);
    if (what != FieldClass::name && what != FieldClass::word) return;
    const Bytes value = span.last(v.size());
    const Bytes kept = value.first(std::min(value.size(), trusted_ - std::min(trusted_, offset(value.data()))));
    keep(kept);
    if (of_.how_ != Redact::names || (what == FieldClass::word && is_standard_word(text(kept)))) return;
    char* const copy = reinterpret_cast<char*>(at(kept));
    if (f.mark == Mark::host || f.name == "host") return of_.names_.replace_host(copy, kept.size());
    of_.names_.replace(copy, kept.size());
  }
  void bytes(NodeId n, Bytes v, Bytes span) noexcept {
    prefix(span, v.size());
    if (class_of(n) != FieldClass::data || guide_.guessed() || offset(span.data()) >= trusted_) return;
    const PayloadKind kind = guide_.kind_of(field(n));
    if (kind == PayloadKind::consumer_subscription) return protocol("ConsumerProtocolSubscription", v);
    if (kind == PayloadKind::consumer_assignment) return protocol("ConsumerProtocolAssignment", v);
  }
  void records(NodeId, Bytes v, Bytes span) noexcept {
    prefix(span, v.size());
    if (replacements_ == nullptr || !guide_.whole_records()) return;
    of_.set_.clear();
    of_.records_.redact(v, of_.set_);
    if (!of_.set_.ok()) return;
    if (of_.keep_lengths_) {
      if (of_.set_.size() == v.size()) std::ranges::copy(of_.set_.view(), at(span.last(v.size())));
      return;
    }
    replacements_->push_back({base_ + offset(span.data()), span.size(), compact_, std::string(text(of_.set_.view()))});
  }
  void end_tag(NodeId) noexcept {}
  void framing(NodeId, Bytes span) noexcept {
    if (!surplus_) keep(span);
    surplus_ = false;
  }
  /// What a tag's value has left over comes next.
  void note(const Note& n) noexcept { surplus_ = n.rule == Note::Rule::tagSize; }

  /// The length of a field that the capture has no more than a part of: without it, what is left doesn't look like Kafka.
  void length_of_cut_field(const Error& e) noexcept {
    std::size_t end = e.offset;
    if (e.code == Code::badCount) {  // told at the count, which counts too
      if (!compact_) {
        end += 4;
      } else {
        while (end < from_.size() && from_[end] >= 0x80) ++end;
        ++end;
      }
      end = std::min(end, from_.size());
    } else if (e.code != Code::truncated) {
      return;
    }
    if (end > kept_ && end - kept_ <= 5 && end <= from_.size()) keep(from_.subspan(kept_, end - kept_));
  }

 private:
  [[nodiscard]] std::size_t offset(const std::uint8_t* p) const noexcept {
    return static_cast<std::size_t>(p - from_.data());
  }
  [[nodiscard]] std::uint8_t* at(Bytes span) const noexcept { return to_ + offset(span.data()); }
  void keep(Bytes span) noexcept {
    if (span.empty()) return;
    std::memcpy(at(span), span.data(), span.size());
    kept_ = std::max(kept_, offset(span.data()) + span.size());
  }
  /// A number that may be misread data stays only if it is small, like a partition or an error code. Others become
  /// zero, because filler would be taken for an offset or a delay.
  void number(Bytes span) noexcept {
    keep(span);
    if (offset(span.data()) < trusted_ || span.size() == 1) return;
    const Bytes high = span.first(std::max<std::size_t>(span.size() - 2, 1));
    const auto all_are = [high](std::uint8_t sign) { return std::ranges::count(high, sign) == std::ssize(high); };
    if (!all_are(0) && !all_are(0xff)) std::fill_n(at(span), span.size(), 0);
  }
  void prefix(Bytes span, std::size_t value) noexcept { keep(span.first(span.size() - value)); }

  /// A consumer's own bytes: topics and partitions stay, its user data doesn't.
  void protocol(std::string_view name, Bytes v) noexcept {
    const Message* m = find_message(name);
    if (m == nullptr || v.size() < 2) return;
    const int version = std::min<int>(load_be<std::int16_t>(v.data()), m->versions.hi);
    if (!m->versions.has(version)) return;
    const Bytes inner = v.subspan(2);
    std::uint8_t* const to = at(v) + 2;
    PayloadGuide guide(*m, {});
    const Program& program = of_.programs_.require(*m, version);
    // A later version appends fields, which are no sign of a wrong length.
    const bool is_later = load_be<std::int16_t>(v.data()) > version;
    const std::size_t trusted = is_later ? inner.size() : trusted_size(program, inner, false);
    if (of_.part(program, inner, to, guide, m->flexible.has(version), nullptr, 0, trusted)) {
      std::fill(to, to + inner.size(), filling);
      return;
    }
    keep(v.first(2));
  }

  FrameRedactor& of_;
  Bytes from_;
  std::uint8_t* to_;
  PayloadGuide& guide_;
  bool compact_, surplus_ = false;
  std::size_t kept_ = 0;  ///< up to here something was
  std::vector<Replacement>* replacements_;
  std::size_t base_;
  std::size_t trusted_;  ///< See trusted_size().
};

Error FrameRedactor::part(const Program& program, Bytes from, std::uint8_t* to, PayloadGuide& guide, bool compact,
                          std::vector<Replacement>* replacements, std::size_t base, std::size_t trusted, bool cut) {
  Keeper keeper(*this, from, to, guide, compact, replacements, base, trusted);
  const Error e = walk(program, from, keeper);
  if (cut) keeper.length_of_cut_field(e);
  return e;
}

void FrameRedactor::body(std::uint64_t conversation, const Message* m, int version, bool known, Bytes body,
                         std::uint8_t* to, std::size_t base, bool cut, std::vector<Replacement>& replacements,
                         bool misplaced) {
  if (!known || m == nullptr) return;
  const Layout layout = layout_for(*m, version, body);
  std::string& protocol = protocols_[conversation];
  BodyContext context;
  context.protocol_type = protocol;
  PayloadGuide guide(*m, context);
  const bool compact = layout.alt != nullptr ? layout.alt->flexible : layout.message->flexible.has(layout.version);
  if (cut ? may_hold_secrets(*m, body) : may_misplace_secret(programs_, *m, version, body)) {
    if (!keep_lengths_) return;
    // What is left of a cut body is decoded, and filler would be read as error codes and throttle times.
    if (cut) std::fill_n(to, body.size(), 0);
    LeadingIntegers leading(body);
    (void)walk(programs_.require(layout), body, leading);
    std::uint8_t* const next = std::copy(body.data(), leading.end, to);
    if (cut && compact) {  // A compact length of zero is null. One that reaches past the cut ends the decoding.
      const auto rest = static_cast<std::size_t>(to + body.size() - next);
      Writer length;
      length.uvarint(static_cast<std::uint32_t>(rest + 2));
      std::copy_n(length.view().begin(), std::min(rest, length.size()), next);
    }
    return;
  }
  if (!cut && has_harmless_surplus(programs_.require(layout), *m, version, body)) {
    std::ranges::copy(body, to);
    return;
  }
  const Program& program = programs_.require(layout);
  const std::size_t trusted = misplaced ? 0 : trusted_size(program, body, cut);
  (void)part(program, body, to, guide, compact, &replacements, base, trusted, cut);
  if (!guide.protocol_type().empty() && guide.protocol_type() != protocol) protocol = std::string(guide.protocol_type());
}

void FrameRedactor::unmatched_body(std::uint64_t conversation, const Response& r) {
  constexpr std::size_t id_size = 4;
  if (r.matched || copy_.size() < id_size) return;
  const Bytes after_id = r.frame.data.subspan(id_size);
  if (!r.frame.whole()) {
    const std::size_t size = r.frame.size - id_size;
    const ResponseLayout layout = find_response_layout(after_id, size);
    if (layout.fields.empty()) return;
    const Bytes records = layout.fields.front();
    const std::size_t at = records.empty() ? after_id.size() : static_cast<std::size_t>(records.data() - after_id.data());
    return shape_incomplete_fetch_response(size, at, std::span(copy_).subspan(id_size));
  }
  const Message& versions = *find_api(api_key::api_versions)->response;
  for (const int version : {0, 1, 3}) {
    if (r.guess != api_key::api_versions || is_malformed(programs_, versions, version, after_id)) continue;
    std::vector<Replacement> none;
    return body(conversation, &versions, version, true, after_id, copy_.data() + id_size, id_size, false, none);
  }
  shape_unmatched_response(r.guess == api_key::fetch, std::span(copy_).subspan(id_size));
}

/// The frame out of copy_, with the replacements.
void FrameRedactor::finish(const Frame& f, const std::vector<Replacement>& replacements, Writer& out) {
  const std::size_t start = out.size();
  out.be(static_cast<std::int32_t>(f.size));
  std::size_t done = 0;
  for (const Replacement& r : replacements) {
    out.bytes(Bytes(copy_).subspan(done, r.at - done));
    if (r.compact) {
      out.uvarint(static_cast<std::uint32_t>(r.bytes.size() + 1));
    } else {
      out.be(static_cast<std::int32_t>(r.bytes.size()));
    }
    out.text(r.bytes);
    done = r.at + r.size;
  }
  out.bytes(Bytes(copy_).subspan(done));
  const std::int64_t grown = static_cast<std::int64_t>(out.size() - start) - 4 - static_cast<std::int64_t>(f.data.size());
  out.patch_be(start, static_cast<std::int32_t>(f.size + grown));
}

void FrameRedactor::request(std::uint64_t conversation, const Request& r, Writer& out) {
  copy_.assign(r.frame.data.size(), filling);
  std::vector<Replacement> replacements;
  const Message& header = *find_message("RequestHeader");
  if (r.header_whole && header.versions.has(r.header_version)) {
    PayloadGuide guide(header, {});
    const std::size_t size = r.frame.data.size() - r.body.size();
    const Message* const message = r.api != nullptr ? r.api->request : nullptr;
    // A client id with a wrong length takes in the start of the body. Request::client_id ends before a secret.
    constexpr std::size_t id_at = 10;
    const std::size_t id_size = r.client_id_null ? 0 : load_be<std::uint16_t>(r.frame.data.data() + 8);
    const std::size_t printable = printable_size(r.client_id);
    const bool misplaced = printable < id_size && (r.client_id.size() < id_size || !r.known || message == nullptr ||
                                                   is_malformed(programs_, *message, r.body_version(), r.body));
    (void)part(programs_.require(header, r.header_version), r.frame.data.first(size), copy_.data(), guide, false, nullptr, 0,
               misplaced ? id_at + printable + 1 : size);
    body(conversation, message, r.body_version(), r.known, r.body, copy_.data() + size, size, !r.frame.whole(),
         replacements, misplaced);
  } else {  // API, version, correlation id
    std::copy_n(r.frame.data.begin(), std::min<std::size_t>(8, r.frame.data.size()), copy_.begin());
    // A header that was cut within its client id is only recognised with a possible length of that id.
    if (!r.frame.whole() && copy_.size() > 8) copy_[8] = 0;
    if (!r.frame.whole() && copy_.size() > 9) {
      const auto id_size = load_be<std::uint16_t>(r.frame.data.data() + 8);
      if (id_size + 10U <= r.frame.size) std::copy_n(r.frame.data.begin() + 8, 2, copy_.begin() + 8);
    }
  }
  finish(r.frame, replacements, out);
}

void FrameRedactor::response(std::uint64_t conversation, const Response& r, Writer& out) {
  copy_.assign(r.frame.data.size(), filling);
  std::vector<Replacement> replacements;
  const Message& header = *find_message("ResponseHeader");
  if (r.matched && r.header_whole && header.versions.has(r.header_version)) {
    PayloadGuide guide(header, {});
    const std::size_t size = r.frame.data.size() - r.body.size();
    (void)part(programs_.require(header, r.header_version), r.frame.data.first(size), copy_.data(), guide, false, nullptr, 0, size);
    body(conversation, r.api != nullptr ? r.api->response : nullptr, r.version, r.known, r.body, copy_.data() + size, size,
         !r.frame.whole(), replacements);
  } else {
    std::copy_n(r.frame.data.begin(), std::min<std::size_t>(4, r.frame.data.size()), copy_.begin());
    unmatched_body(conversation, r);
  }
  finish(r.frame, replacements, out);
}

void FrameRedactor::token(const SaslToken& t, Writer& out) {
  copy_.assign(t.frame.data.size(), filling);
  if (keep_lengths_) shape_token(t.frame, copy_);
  // The first bytes of an RFC 2743 token tell that it is one: kind and length.
  if (!keep_lengths_ && t.mechanism.empty() && !copy_.empty() && t.frame.data[0] == 0x60)
    std::copy_n(t.frame.data.begin(), std::min<std::size_t>(t.frame.data.size() > 129 ? 4 : 2, copy_.size()), copy_.begin());
  finish(t.frame, {}, out);
}

}  // namespace kparse::cli
