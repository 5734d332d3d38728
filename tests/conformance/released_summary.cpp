// SPDX-License-Identifier: MIT
// Reads and writes the JSON of Summary::serialize, for released.py.
//
//   show SUMMARY     prints figures from the summary, and renders and merges it
//   rewrite SUMMARY  prints the summary in the current format
//   analyse CAPTURE  prints a new summary
#include <algorithm>
#include <fstream>
#include <iostream>
#include <sstream>
#include <stdexcept>
#include <string>

#include "kparse/analysis.h"

namespace {

using namespace kparse::analysis;

void require(const Status& status) {
  if (!status.ok()) throw std::runtime_error(std::string(status.message()));
}

Summary load(const std::string& path) {
  std::ostringstream text;
  text << std::ifstream(path).rdbuf();
  Summary summary;
  require(summary.deserialize(text.str()));
  return summary;
}

Summary analyse(const std::string& capture) {
  Pipeline pipeline({}, {.incidents = true,
                         .timeline = true,
                         .groups = true,
                         .transactions = true,
                         .trace = trace::Options{},
                         .lint = kparse::LintOptions{},
                         .header_copies = true});
  Summary summary;
  require(pipeline.run({capture}, summary));
  return summary;
}

void print(const Summary& summary) {
  StreamOutput out(std::cout);
  require(summary.serialize(out));
}

void show_shard(const Shard& shard) {
  if (shard.findings) {
    const AcknowledgedRecords& acknowledged = shard.findings->acknowledged;
    std::cout << "acknowledged " << acknowledged.count << ' ' << acknowledged.seen_again << '\n';
  }
  if (!shard.header_copies) return;
  for (const HeaderCopies::Route& route : shard.header_copies->routes)
    for (const HeaderCopies::Loss& loss : route.losses)
      std::cout << "loss " << loss.name << '>' << loss.renamed_to << ' ' << loss.records << '\n';
}

void show(Summary summary) {
  const auto& seen = summary.traffic.value().seen;
  std::cout << "requests " << seen.requests << "\nproduced " << seen.records_produced << '\n';
  for (const std::string& client : summary.run.selected.filter.clients) std::cout << "selected " << client << '\n';
  for (const Shard& shard : summary.shards) show_shard(shard);

  Incidents found;
  require(find_incidents(summary, found));
  if (std::ranges::count(found.list, "no-response", &Incident::cause) > 0) std::cout << "incident no-response\n";

  StringOutput report;
  require(render(summary, {}, report));
  require(summary.merge(Summary(summary)));
  std::cout << "requests after merging with itself " << summary.traffic.value().seen.requests << '\n';
}

}  // namespace

int main(int argc, char** argv) try {
  const std::string action = argc == 3 ? argv[1] : "";
  if (action == "show") {
    show(load(argv[2]));
  } else if (action == "rewrite") {
    print(load(argv[2]));
  } else if (action == "analyse") {
    print(analyse(argv[2]));
  } else {
    throw std::runtime_error("usage: released_summary show|rewrite|analyse FILE");
  }
  return 0;
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 1;
}
