// Reads a summary that the release serialized: analysis CAPTURE SUMMARY (the capture is not used)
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
    Pipeline pipeline({}, {.incidents = true, .lint = LintOptions{}});
    StreamOutput out(std::cout);
    return !(pipeline.run({argv + 2, argv + argc}, summary).ok() && summary.serialize(out).ok());
  }

  std::stringstream json;
  json << std::ifstream(argv[2]).rdbuf();
  Incidents found;
  if (!summary.deserialize(json.str()).ok() || !find_incidents(summary, found).ok()) return 1;
  for (const auto& [key, api] : summary.traffic->apis)
    std::cout << "api " << key << ' ' << api.requests << ' ' << api.queue_measured << '\n';
  for (const Incident& incident : found.list)
    std::cout << "incident " << incident.cause << '\n';
}
