// SPDX-License-Identifier: MIT
#include "support.h"

#include <rapidjson/document.h>

#include <algorithm>
#include <fstream>
#include <map>
#include <sstream>

#include "kparse/compress.h"

namespace kparse::test {

Blob from_hex(std::string_view hex) {
  Blob out;
  std::string digits;
  for (const char c : hex) {
    if (c == ' ') continue;
    digits += c;
    if (digits.size() < 2) continue;
    out.push_back(static_cast<std::uint8_t>(std::stoi(digits, nullptr, 16)));
    digits.clear();
  }
  return out;
}

std::vector<std::string> lines_of(const std::filesystem::path& path) {
  std::ifstream file(path, std::ios::binary);
  std::string content{std::istreambuf_iterator<char>(file), {}};
  if (path.extension() == ".gz") {
    Scratch scratch;
    const Decompressed out =
        decompress(Codec::gzip, {reinterpret_cast<const std::uint8_t*>(content.data()), content.size()}, scratch);
    content = std::string(text(out.data));
  }
  std::vector<std::string> lines;
  std::istringstream in(content);
  for (std::string line; std::getline(in, line);)
    if (!line.empty()) lines.push_back(line);
  return lines;
}

std::filesystem::path golden_file(std::string_view name) {
  return std::filesystem::path(KPARSE_SOURCE_DIR) / "tests/data/golden" / name;
}

std::vector<std::filesystem::path> golden_messages() {
  std::vector<std::filesystem::path> out;
  for (const auto& entry : std::filesystem::directory_iterator(golden_file("")))
    if (entry.path().filename().string().starts_with("messages-")) out.push_back(entry.path());
  std::sort(out.begin(), out.end());
  return out;
}

static void add_vector(const std::string& line, std::vector<Vector>& out) {
  rapidjson::Document d;
  d.Parse(line.c_str());
  const Message* m = find_message(d["message"].GetString());
  if (m) out.push_back({m, d["version"].GetInt(), from_hex(d["hex"].GetString()), d.HasMember("layout")});
}

std::vector<Vector> vectors_of(const std::filesystem::path& path) {
  std::vector<Vector> out;
  for (const std::string& line : lines_of(path)) add_vector(line, out);
  return out;
}

std::vector<Vector> sample_vectors() {
  std::map<std::string, std::vector<std::string>> files;
  for (const auto& path : golden_messages()) files[path.filename().string()] = lines_of(path);
  std::vector<Vector> out;
  std::ifstream sample(golden_file("sample.txt"));
  std::string file;
  for (std::size_t line = 0; sample >> file >> line;) add_vector(files.at(file).at(line - 1), out);
  return out;
}

void Log::line(const char* what, NodeId n, const std::string& value, const std::uint8_t* at) {
  lines.push_back(std::string(what) + " " + std::to_string(n) + " " + value + " @" + std::to_string(at - body_.data()));
  nodes.push_back(n);
  values_.push_back(value);
}

std::vector<std::string> Log::values(std::string_view field_name) const {
  std::vector<std::string> out;
  for (std::size_t i = 0; i < nodes.size(); ++i)
    if (field(nodes[i]).name == field_name && !lines[i].starts_with("end")) out.push_back(values_[i]);
  return out;
}

Walked walk_all(std::string_view message, int version, Bytes body) {
  ProgramSet programs(Interest::everything());
  Walked w{{}, Log(body)};
  w.error = walk(programs.get(*find_message(message), version), body, w.log);
  return w;
}

}  // namespace kparse::test
