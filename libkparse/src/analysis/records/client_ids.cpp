// SPDX-License-Identifier: MIT
#include "analysis/records/client_ids.h"

#include "kparse/same.h"

namespace kparse::analysis {

void ClientIds::request(std::uint64_t serial, std::string_view client_id, bool null) {
  const Change* const last = changes_.find_at_or_before(serial);
  if (!last || last->null != null || !same_text(last->client_id, client_id)) changes_.add(serial, {null, std::string(client_id)});
}

ClientIds::Found ClientIds::of(std::uint64_t serial) const {
  const Change* change = changes_.find_at_or_before(serial);
  if (!change) change = changes_.oldest();
  return change ? Found{change->client_id, change->null} : Found{};
}

}  // namespace kparse::analysis
