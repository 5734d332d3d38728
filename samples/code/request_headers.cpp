// SPDX-License-Identifier: MIT
#include <iostream>

#include "kparse/for_each_record.h"

int main() {
  const std::string frame(std::istreambuf_iterator<char>(std::cin), {});
  const auto result = kparse::for_each_record_in_request(frame, [](const kparse::RecordView& record) {
    for (const auto& [name, value] : record.headers)
      std::cout << record.topic << ' ' << name << '=' << (value.data() ? kparse::text(value) : "(null)") << '\n';
  });
  if (!result.ok()) std::cerr << result << '\n';
  return result.ok() ? 0 : 1;
}
