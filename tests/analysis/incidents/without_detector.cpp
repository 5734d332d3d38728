// SPDX-License-Identifier: MIT
// without_detector NAME CAPTURE: prints the cause and the affected clients of each incident that remains.
#include <iostream>
#include <map>
#include <string_view>

#include "analysis/incidents/detector.h"
#include "analysis/incidents/verdict.h"
#include "kparse/analysis/pipeline.h"

int main(int count, char** arguments) {
  namespace analysis = kparse::analysis;
  const std::map<std::string_view, const analysis::incidents::Detector*> by_name = {
#define KPARSE_DETECTOR(name) {#name, &analysis::incidents::name::detector},
#include "analysis/incidents/detectors.def"
  };
  const auto disabled = count == 3 ? by_name.find(arguments[1]) : by_name.end();
  if (disabled == by_name.end()) return 2;
  analysis::Summary summary;
  if (!analysis::Pipeline({}, {.incidents = true}).run(std::vector<std::string>{arguments[2]}, summary).ok()) return 3;
  for (const analysis::Incident& incident : analysis::incidents::judge(summary, disabled->second).list) {
    std::cout << incident.cause;
    for (const std::string& client : incident.affected) std::cout << ' ' << client;
    std::cout << '\n';
  }
  return 0;
}
