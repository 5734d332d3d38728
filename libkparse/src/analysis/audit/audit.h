// SPDX-License-Identifier: MIT
// Clients, judged, and written.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "analysis/audit/libraries.h"
#include "kparse/analysis/audit.h"
#include "analysis/audit/verdict.h"
#include "kparse/analysis/summary.h"
#include "analysis/common/check_result.h"
#include "analysis/common/describe.h"
#include "analysis/render/page.h"

namespace kparse::analysis::audit {

/// A broker is not judged: its verdicts keep their defaults, and no format shows them.
struct JudgedClient {
  const Client* client = nullptr;
  Known library;
  std::vector<std::pair<const Call*, Judged>> calls;   ///< by API key and version
  Verdict verdict = Verdict::ok;                       ///< the worst of them
  std::vector<Verdict> releases;                       ///< of judged_releases()
  std::string fix;                                     ///< "" nothing to do, or not known
};

/// One thing that the capture doesn't tell.
struct Blind {
  std::string_view what;      ///< a word for scripts
  std::uint64_t count = 0;    ///< 0: of nothing countable
  std::string message;
};

struct Audit {
  Target target;
  std::vector<JudgedClient> clients;   ///< the refused first, then the unknown; brokers last
  std::vector<Blind> blind;
  bool may_lack_clients = false;       ///< A client with a worse verdict may use the selected topic by its id.
};

/// `covered_ns` is the time that the captures cover, or -1 without packets. What it returns refers to `seen`.
[[nodiscard]] Audit judge_all(const Seen& seen, const Target& target, std::int64_t covered_ns);
/// The same, with what the run could not see. It refers to `run` too.
[[nodiscard]] Audit judge_all(const Seen& seen, const Target& target, const RunStats& run);

/// The worst verdict of clients; brokers among themselves don't count. At least unknown where some can't be seen.
[[nodiscard]] Verdict worst(const Audit&) noexcept;

/// Replaces the clients whose verdict is worse in `all`, the audit of the same traffic without a selection by name.
/// Afterwards it also refers to what `all` does.
void add_unselected(Audit& audit, const Audit& all, const RunStats& run);
[[nodiscard]] CheckResult check_of(const Audit& audit, const Summary& summary);

/// The members "target", "clients" and "blind".
void describe(Fields&, const Audit&);
/// For CsvRenderer: a header, and one flat object for each client, API and version.
void describe_lines(Fields&, const Audit&);
/// For people.
void compose(Page&, const Audit&);
/// The last section of compose().
void compose_blind(Page&, const Audit&);

}  // namespace kparse::analysis::audit
