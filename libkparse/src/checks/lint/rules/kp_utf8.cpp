// SPDX-License-Identifier: MIT
#include <algorithm>

#include "base/wire/text.h"
#include "checks/lint/text/telling.h"
#include "protocol/schema/secrets.h"

namespace kparse::lint::kp_utf8 {
namespace {

constexpr std::string_view instead[] = {"KP-TAGBUF"};

class Utf8 final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void begin_request(const Conn& c, const Request& r) override {
    if (r.client_id.empty() || r.client_id.find('\0') != r.client_id.npos || plain_utf8(r.client_id)) return;
    attend(c, Next::request);
    say("clientId", {reinterpret_cast<const std::uint8_t*>(r.client_id.data()), r.client_id.size()}, {});
  }

  bool wants_header(std::string_view name) override {
    // Redaction fills names with zeros.
    if (name.find('\0') != name.npos) return name.find_first_not_of('\0') != name.npos;
    return !name.empty() && !plain_utf8(name);
  }
  void on_header(const RecordsSeen& seen, const Batch&, const HeaderSeen& h) override {
    const std::string name = topic(seen.topic);
    const std::string_view header = h.header.name;
    say("a record header name", {reinterpret_cast<const std::uint8_t*>(header.data()), header.size()}, {}, name,
        seen.partition);
  }

  void on_note(const Note& n, Bytes body) override {
    if (n.rule != Note::Rule::badUtf8 || n.node == no_node) return;
    if (const Subject s = subject(frames()); s.api == nullptr || may_hold_secrets(*(s.answer ? s.api->response : s.api->request)))
      return say(path(n.node), {}, {});
    // The note tells where the value begins with its length, and the bytes of text in it.
    const std::size_t at = std::min<std::size_t>(body.size(), static_cast<std::size_t>(n.offset));
    Bytes value = body.subspan(at);
    const std::size_t prefix = prefix_of(value, static_cast<std::size_t>(n.have));
    value = value.subspan(std::min(prefix, value.size()));
    say(path(n.node), value.first(std::min<std::size_t>(value.size(), static_cast<std::size_t>(n.have))), body);
  }

 private:
  /// A length of two bytes, or a varint of it and one more.
  static std::size_t prefix_of(Bytes b, std::size_t size) {
    if (b.size() >= 2 && load_be<std::uint16_t>(b.data()) == size && size + 1 != b[0]) return 2;
    std::size_t n = 1;
    while (n < b.size() && n < 5 && b[n - 1] >= 0x80) ++n;
    return n;
  }

  void say(const std::string& where, Bytes value, Bytes around, std::string_view topic_name = {},
           std::int32_t partition = -1) {
    const std::string what = subject(frames()).text(), cause = what + ' ' + where;
    hit({.topic = topic_name, .partition = partition, .cause = cause,
         .stable_cause = field_cause(subject(frames()), topic_name.empty() ? std::string_view(where) : "records")},
        [&](Text& t) {
      if (!topic_name.empty() && std::ranges::count(value, 0) > 0) {
        t << what << ": " << where << " contains NUL" << HexContent{value, around, 32}
          << ". librdkafka's consumers see only the part before the first NUL.";
      } else {
        t << what << ": " << where << " is not valid UTF-8";
        (value.empty() ? t << ": (redacted)" : t << HexContent{value, around, 32}) << ".";
      }
    });
  }
};

}  // namespace

KPARSE_RULE(Utf8, Needs::message, .id = "KP-UTF8", .severity = Severity::warning, .scope = RuleScope::frame,
            .condition = "A string field or a record header name is not valid UTF-8, or such a name contains NUL. Bytes fields, record keys and "
                         "values are not checked.",
            .why = "Java substitutes replacement characters and other clients throw an exception, so names no longer "
                   "match.",
            .fix = "Encode strings as UTF-8, not UTF-16, and without a terminating NUL.",
            .example = "Metadata v4: topics.name is not valid UTF-8: 6f 72 64 e9 72 73.",
            .sources = "Kafka's protocol guide: strings are UTF-8", .instead = instead);

}  // namespace kparse::lint::kp_utf8
