// SPDX-License-Identifier: MIT
// checks/lint/passes/diagnoses.cpp reports all but a refused ApiVersions request.
#include "checks/lint/text/telling.h"
#include "kparse/api_key.h"
#include "protocol/decode/plausible.h"

namespace kparse::lint::kp_response_version {
namespace {

class ResponseVersion final : public Rule {
 public:
  using Rule::Rule;

  [[nodiscard]] Hooks skips(Routine /*routine*/) const noexcept override { return all_hooks; }

  void begin_response(const Conn& /*connection*/, const Response& r) override {
    if (r.api_key != api_key::api_versions || !r.matched || !r.frame.whole() || !refuses_version(r.body)) return;
    constexpr std::size_t code_and_count = 6, entry = 6;
    if (r.body.size() >= code_and_count) {
      const std::uint64_t size = code_and_count + entry * std::uint64_t{load_be<std::uint32_t>(&r.body[2])};
      // Bytes that belong to no later version are KP-FRAME-TRAIL.
      if (size == r.body.size() || (size < r.body.size() && r.version == 0)) return;
    }
    const std::string cause = 'v' + std::to_string(r.request_version) + " refusal";
    hit({.cause = cause}, [&](Text& t) {
      t << "ApiVersions v" << r.request_version
        << " response: a refusal must have the layout of version 0, but this one ";
      if (r.version > 0)
        t << "has that of v" << r.version << ".";
      else
        t << "does not.";
    });
  }
};

}  // namespace

KPARSE_RULE(
    ResponseVersion, Needs::message, .id = "KP-RESPONSE-VERSION", .severity = Severity::error,
    .scope = RuleScope::frame,
    .condition =
        "A complete response does not fit the version of its request, but fits another version of the same API "
        "to the last byte. Also an ApiVersions response with UNSUPPORTED_VERSION that lacks the layout of version 0.",
    .why =
        "Responses carry no version, so the client decodes the one it asked for. It fails with a buffer "
        "underflow or reads wrong values.",
    .fix =
        "Fix the broker or proxy: a response has the version of its request, and an ApiVersions refusal has version 0.",
    .example = "Produce v1 response: the body has the layout of v0, without throttleTimeMs.",
    .sources = "Kafka's protocol guide: Compatibility; KIP-511");

}  // namespace kparse::lint::kp_response_version
