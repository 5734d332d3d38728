// SPDX-License-Identifier: MIT
#include "checks/lint/engine/injected.h"

#include <algorithm>

#include "model/error_code.h"
#include "model/network/proxy_notes.h"

namespace kparse::lint {
namespace {

using Effects = model::ProxyEffects;

struct FaultSymptom {
  std::string_view rule;
  unsigned kinds;
  std::int16_t error_code = 0;  ///< For a rule that is about one code, and does not name it in its findings.
};

/// Only rules that describe what a broker did. A rule about a client's requests or its reaction does not belong here.
constexpr FaultSymptom fault_symptoms[] = {
    {"KP-APIV-FALLBACK", Effects::error},
    {"KP-APIV-NOREPLY", Effects::cut | Effects::silence},
    {"KP-BROKER-FLOOR", Effects::versions},
    {"KP-COORD-LOOP", Effects::error},
    {"KP-ERR-DEGRADED", Effects::error},
    {"KP-ERR-LOOP", Effects::error},
    {"KP-ERR-NORMAL", Effects::error},
    {"KP-ERR-REFUSED", Effects::error},
    {"KP-ERR-RETRY", Effects::error},
    {"KP-IDLE-DROP", Effects::cut | Effects::silence},
    {"KP-LEADER-DENIES", Effects::error},
    {"KP-NO-RESPONSE", Effects::cut | Effects::silence},
    {"KP-RESPONSE-INCOMPLETE", Effects::error},
    {"KP-SASL-CLOSED", Effects::cut},
    {"KP-SASL-FAIL", Effects::error, error_code::sasl_authentication_failed},
    {"KP-SASL-MECH", Effects::error, error_code::unsupported_sasl_mechanism},
    {"KP-SASL-MISSING", Effects::cut},
    {"KP-SASL-STATE", Effects::error},
    {"KP-SESSION-ERR", Effects::error},
    {"KP-SLOW", Effects::delay},
    {"KP-SLOW-OUTLIER", Effects::delay},
    {"KP-STATIC-FENCED", Effects::error, error_code::fenced_instance_id},
    {"KP-THROTTLE", Effects::throttle},
    {"KP-TOO-LARGE", Effects::error},
    {"KP-TOO-LARGE-SPLIT", Effects::error},
    {"KP-VER-DROPPED", Effects::cut},
    {"KP-VER-MIXED", Effects::versions},
};

}  // namespace

bool is_injected(const model::ProxyNotes& notes, std::string_view rule, const Stamp& at, std::uint64_t connection,
                 std::int16_t error_code) noexcept {
  const auto* const symptom = std::ranges::find(fault_symptoms, rule, &FaultSymptom::rule);
  if (symptom == std::end(fault_symptoms)) return false;
  const Effects& effects = notes.of_packet(at);
  if (((effects.kinds | notes.of_connection(connection)) & symptom->kinds) == 0) return false;
  const std::int16_t code = error_code != 0 ? error_code : symptom->error_code;
  return symptom->kinds != Effects::error || code == 0 || std::ranges::count(effects.errors, code) > 0;
}

}  // namespace kparse::lint
