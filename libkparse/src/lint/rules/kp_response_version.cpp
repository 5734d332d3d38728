// SPDX-License-Identifier: MIT
#include <optional>

#include "decode/fit.h"
#include "kparse/api_key.h"
#include "lint/telling.h"

namespace kparse::lint::kp_response_version {
namespace {

constexpr std::string_view instead[] = {"KP-TAGBUF", "KP-NULL-STRING", "KP-NULL-RECORDS"};

class ResponseVersion final : public Rule {
 public:
  using Rule::Rule;

  [[nodiscard]] Hooks skips(Routine /*routine*/) const noexcept override { return all_hooks; }

  void on_note(const Note& note, Bytes /*body*/) override {
    const bool misfit = note.rule == Note::Rule::otherVersion || note.rule == Note::Rule::surplusBytes;
    if (misfit && frames().response != nullptr) check(*frames().response);
  }
  void end_response(const Conn& /*connection*/, const Response& response, const Error& error) override {
    if (error) check(response);
  }

 private:
  void check(const Response& response) {
    // A broker answers an unsupported ApiVersions request in version 0 by design.
    if (!response.frame.whole() || !response.matched || !response.known || response.api_key == api_key::api_versions)
      return;
    const std::optional<int> actual = nearest_fitting_version(response);
    if (!actual) return;
    const Subject asked = subject(frames());
    const std::string cause = asked.text();
    hit({.cause = cause, .stable_cause = field_cause(asked, {})}, [&](Text& t) {
      t << conn().server() << " answers " << asked.text() << " in the layout of v" << *actual << ", which is "
        << (*actual < response.version ? "older" : "newer") << ".";
    });
  }

  /// Versions often share a layout. The nearest is named, and an older one before a newer one.
  std::optional<int> nearest_fitting_version(const Response& response) {
    const Message& message = *response.api->response;
    for (int version = response.version - 1; version >= message.versions.lo; --version)
      if (fits(response, version)) return version;
    for (int version = response.version + 1; version <= message.versions.hi; ++version)
      if (fits(response, version)) return version;
    return std::nullopt;
  }

  bool fits(const Response& response, int version) {
    const Bytes frame = response.frame.data;
    const ResponseHeader header = decode_response_header(frame, response_header_version(*response.api, version));
    return !header.error &&
           fits_exactly(programs_.require(*response.api->response, version), frame.subspan(header.size));
  }

  ProgramSet programs_{Interest::nothing()};
};

}  // namespace

KPARSE_RULE(ResponseVersion, .id = "KP-RESPONSE-VERSION", .severity = Severity::error, .scope = RuleScope::frame,
            .condition =
                "A complete response does not fit the version of its request, but fits another version of the same API "
                "to the last byte. For ApiVersions see KP-APIV-FALLBACK.",
            .why =
                "Responses carry no version, so the client decodes the one it asked for. It fails with a buffer "
                "underflow or reads wrong values.",
            .fix = "Make the client use the version that the server writes, or update the broker or proxy.",
            .example = "10.0.0.2:9092 answers Produce v1 in the layout of v0, which is older.",
            .sources = "Kafka's protocol guide: Compatibility", .instead = instead);

}  // namespace kparse::lint::kp_response_version
