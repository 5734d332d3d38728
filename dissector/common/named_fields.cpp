// SPDX-License-Identifier: GPL-2.0-or-later
#include "named_fields.h"

#include <algorithm>
#include <cstdio>
#include <exception>
#include <fstream>
#include <iterator>
#include <string>
#include <string_view>
#include <vector>

#include "compat.h"
#include "tshark_options.h"

namespace kparse::dissector {
namespace {

using Marks = std::vector<std::uint8_t>;

void mark(const std::string& name, Marks& marks) {
  const header_field_info* f = proto_registrar_get_byname(name.c_str());
  while (f && f->same_name_prev_id != -1) f = proto_registrar_get_nth(static_cast<unsigned>(f->same_name_prev_id));
  for (; f; f = f->same_name_next) {
    const auto n = static_cast<std::size_t>(f->id);
    if (n >= marks.size()) marks.resize(n + 1);
    marks[n] = 1;
  }
}

}  // namespace

NamedFields named_fields;

std::string command_line() {
  std::ifstream file("/proc/self/cmdline", std::ios::binary);
  return {std::istreambuf_iterator<char>(file), std::istreambuf_iterator<char>()};
}

void read_named_fields() noexcept try {
  named_fields.known = true;
  const TsharkOptions options = parse_tshark_options(command_line());
  named_fields.prints_builtin = options.names_kafka && !options.names_kparse;
  if (named_fields.prints_builtin && options.fields.empty() && (options.format.starts_with("json") || options.format == "ek"))
    std::fputs("kparse: the members of \"kafka\" are the plugin's, as with -J kparse. For the built-in dissector's names and "
               "paths, add -o kparse.give_way:TRUE.\n", stderr);
  if (options.fields.empty()) return;
  auto& marks = *new Marks;
  for (const std::string& name : options.fields) mark(name, marks);
  named_fields.only = true;
  named_fields.named = marks.data();
  named_fields.size = marks.size();
} catch (const std::exception&) {
  named_fields = {.known = true};  // without memory: all is built
}

}  // namespace kparse::dissector
