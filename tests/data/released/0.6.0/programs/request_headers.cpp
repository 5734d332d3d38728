#include <fstream>
#include <iostream>

#include "kparse/for_each_record.h"

int main(int argc, char** argv) {
  std::ifstream file(argc > 1 ? argv[1] : "/dev/stdin", std::ios::binary);
  if (!file) std::cerr << "Give the name of a file that holds a request.\n";
  const std::string frame(std::istreambuf_iterator<char>(file), {});
  const auto result = kparse::for_each_record_in_request(frame, [](const kparse::RecordView& record) {
    for (const auto& [name, value] : record.headers)
      std::cout << record.topic << ' ' << name << '=' << (value.data() ? kparse::text(value) : "(null)") << '\n';
  });
  if (!result.ok()) std::cerr << result << '\n';
  return result.ok() ? 0 : 1;
}
