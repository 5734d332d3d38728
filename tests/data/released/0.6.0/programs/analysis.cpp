// Reads a capture, and a summary that the release serialized under a filter: analysis CAPTURE SUMMARY
// To print such a summary instead: analysis --serialize CAPTURE...
#include <fstream>
#include <iostream>
#include <sstream>

#include "kparse/analysis.h"

using namespace kparse;
using namespace kparse::analysis;

int main(int argc, char** argv) {
  Summary summary;
  if (argv[1] == std::string("--serialize")) {
    Pipeline pipeline({.filter = {.clients = {"checkout-api"}}}, {.incidents = true, .lint = LintOptions{}});
    StreamOutput out(std::cout);
    return !(pipeline.run({argv + 2, argv + argc}, summary).ok() && summary.serialize(out).ok());
  }

  int records = 0, unmatched = 0;
  const auto count = [&](const CapturedRecord& record) { ++(record.unmatched ? unmatched : records); };
  if (!for_each_record_in_captures({argv[1]}, count, {}, {.unmatched = true}).status.ok()) return 1;
  std::cout << "records " << records << ' ' << unmatched << '\n';

  std::stringstream json;
  json << std::ifstream(argv[2]).rdbuf();
  Incidents found;
  if (!summary.deserialize(json.str()).ok() || !find_incidents(summary, found).ok()) return 1;
  std::cout << "selected " << summary.run.selected.filter.clients.at(0) << ' ' << summary.run.judged_requests.value() << '\n';
  std::cout << "clients " << summary.unselected.at(0).relations.clients.size() << '\n';
  for (const Incident& incident : found.list) std::cout << "incident " << incident.cause << '\n';
}
