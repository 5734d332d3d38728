// SPDX-License-Identifier: MIT
// Which findings come from what `kparse proxy` did, and not from the client or the broker.
#pragma once

#include <cstdint>
#include <string_view>

#include "kparse/stamp.h"

namespace kparse::model {
class ProxyNotes;
}

namespace kparse::lint {

/// See Finding::injected. `error_code` is 0 if the finding names none.
[[nodiscard]] bool is_injected(const model::ProxyNotes& notes, std::string_view rule, const Stamp& at,
                               std::uint64_t connection, std::int16_t error_code) noexcept;

}  // namespace kparse::lint
