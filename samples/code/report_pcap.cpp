// SPDX-License-Identifier: MIT
// Prints the report of capture files, and then uses its numbers: report_pcap FILE...
#include <iostream>

#include "kparse/analysis.h"

using namespace kparse::analysis;

int main(int argc, char** argv) {
  if (argc < 2) {
    std::cerr << "usage: report_pcap FILE...\n";
    return 2;
  }
  Summary summary;
  StreamOutput out(std::cout);
  Status status = Pipeline().run({argv + 1, argv + argc}, summary);
  if (status.ok()) status = render(summary, {.view = View::report, .format = Format::text}, out);
  if (!status.ok()) {
    std::cerr << status.message() << '\n';
    return 1;
  }
  // A Summary is plain data.
  if (summary.traffic) std::cout << '\n' << summary.traffic->seen.records_produced << " records were produced.\n";
}
