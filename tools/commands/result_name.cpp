// SPDX-License-Identifier: MIT
#include "commands/result_name.h"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include <fmt/format.h>

#include "capture/file/head.h"
#include "cli/memory_file.h"
#include "cli/words.h"

namespace kparse::cli {
namespace {

std::string head_of_file(const std::string& name) {
  if (name == "-" || is_pipe(name)) return "";
  std::string head(capture::head_size, '\0');
  std::ifstream file(name, std::ios::binary);
  file.read(head.data(), static_cast<std::streamsize>(head.size()));
  head.resize(static_cast<std::size_t>(file.gcount()));
  return head;
}

}  // namespace

std::string take_result_name(CommonOptions& options) {
  if (options.captures.size() < 2) return "missing the name of the result: give it after the capture, or with -o";
  options.output_file = options.captures.back();
  options.captures.pop_back();
  const std::string head = head_of_file(options.output_file);
  // That the result is also an input has an error of its own.
  const auto is_result = [&options](const std::string& input) {
    std::error_code ignored;
    return std::filesystem::equivalent(input, options.output_file, ignored);
  };
  if (std::ranges::any_of(options.captures, is_result) ||
      !capture::may_be_capture({reinterpret_cast<const std::uint8_t*>(head.data()), head.size()}) ||
      contains(head, "Written by kparse"))
    return "";
  return fmt::format(
      "the last name is that of the result, but {} is a capture that kparse did not write. Name the result with -o",
      options.output_file);
}

}  // namespace kparse::cli
