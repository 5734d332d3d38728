// SPDX-License-Identifier: MIT
// Prints what the for_each_record functions give, for record_calls.py. A record is a line of words with bytes in hex.
//   record_calls captures PATH   the records, then each warning after "! "
//   record_calls frames PATH     "API VERSION HEADER_SIZE HEX" for each whole message that can have records
//   record_calls bytes           reads lines of "API VERSION xHEX", where API -1 is a record set. It prints the records
//                                of each, and then "! " with the error
#include <iostream>

#include "kparse/analysis.h"

namespace {

using namespace kparse;

std::string word(Bytes bytes) { return bytes.data() != nullptr ? 'x' + to_hex(bytes) : "None"; }
std::string word(std::string_view text) {
  return 'x' + to_hex({reinterpret_cast<const std::uint8_t*>(text.data()), text.size()});
}

void print(const RecordView& record) {
  std::cout << word(record.topic) << ' ' << record.partition << ' '
            << (record.offset ? std::to_string(*record.offset) : "None") << ' ' << record.timestamp << ' '
            << word(record.key) << ' ' << word(record.value);
  for (const auto& [name, value] : record.headers) std::cout << ' ' << word(name) << ' ' << word(value);
  std::cout << '\n';
}

int print_captures(const std::string& path) {
  const auto result = analysis::for_each_record_in_captures({path}, [](const analysis::CapturedRecord& record) {
    std::cout << word(record.capture) << ' ' << record.packet << ' ' << record.time_ns << ' ' << record.client << ' '
              << record.server << ' ' << word(record.client_id) << ' ' << name_of(record.via) << ' '
              << name_of(record.fate) << ' ' << record.follower << ' ';
    print(record);
  });
  for (const std::string& warning : result.warnings) std::cout << "! " << warning << '\n';
  return result.status.ok() ? 0 : 1;
}

struct FramePrinter : Observer {
  static void print_frame(const auto& message) {
    if (message.known && message.frame.whole())
      std::cout << message.api_key << ' ' << message.version << ' ' << message.frame.size - message.body.size() << ' '
                << to_hex(message.frame.data) << '\n';
  }
  void begin_request(const ConversationInfo& /*connection*/, const Request& request) override {
    if (request.api_key == api_key::produce) print_frame(request);
  }
  void begin_response(const ConversationInfo& /*connection*/, const Response& response) override {
    if (response.api_key == api_key::fetch || response.api_key == api_key::share_fetch) print_frame(response);
  }
};

int print_bytes() {
  const RecordOptions as_decode{.lz4_header = Lz4Header::checked};
  int api = 0, version = 0;
  for (std::string hex; std::cin >> api >> version >> hex;) {
    std::vector<std::uint8_t> bytes(hex.size() / 2);
    if (!read_hex(hex.substr(1), bytes.data())) return 1;
    const RecordsResult result = api < 0                   ? for_each_record_in_set(bytes, print, as_decode)
                                 : api == api_key::produce ? for_each_record_in_request(bytes, print)
                                                           : for_each_record_in_response(bytes, api, version, print);
    std::cout << "! " << result.message() << '\n';
  }
  return 0;
}

}  // namespace

int main(int argc, char** argv) {
  std::ios::sync_with_stdio(false);
  if (argc < 3) return print_bytes();
  if (std::string_view(argv[1]) == "captures") return print_captures(argv[2]);
  FramePrinter printer;
  analysis::Summary summary;
  return analysis::Pipeline({}, {.report = false, .observers = {&printer}}).run({argv[2]}, summary).ok() ? 0 : 1;
}
