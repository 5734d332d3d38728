// SPDX-License-Identifier: GPL-2.0-or-later
#include "listed_header_fields.h"

#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <string>
#include <vector>

#include "compat.h"
#include "header_field_names.h"
#include "items.h"
#include "kparse/record_walk.h"
#include "listeners.h"
#include "protocol.h"

namespace kparse::dissector {
namespace {

/// A capture may have any number of names, and a field is never freed.
constexpr std::size_t max_listed_header_fields = 1000 + common_headers.size();

/// Wireshark keeps pointers into it.
struct ListedHeaderField {
  std::string abbreviation;
  int id = -1;
  hf_register_info info{};
};

std::map<std::string, ListedHeaderField, std::less<>>& listed_header_fields() {
  static auto& by_header = *new std::map<std::string, ListedHeaderField, std::less<>>;
  return by_header;
}

/// Takes over a string that Wireshark allocated.
std::filesystem::path path_from(char* allocated) {
  std::filesystem::path path(allocated);
  g_free(allocated);
  return path;
}

/// The user may switch to any profile, and Wireshark then compiles its columns before it notifies the plugin.
std::vector<std::filesystem::path> profile_folders() {
  std::vector<std::filesystem::path> folders{path_from(personal_configuration_folder())};
  std::error_code error;
  for (std::filesystem::directory_iterator entry(path_from(personal_profiles_folder()), error), end;
       !error && entry != end; entry.increment(error))
    folders.push_back(entry->path());
  return folders;
}

std::string read_saved_filters() {
  std::string all = command_line();
  for (const std::filesystem::path& folder : profile_folders()) {
    for (const char* const name : {"preferences", "colorfilters", "coloring_rules.jsonc", "dfilter_buttons", "dfilters",
                                   "dfilter_macros", "dmacros", "io_graphs", "recent_common"}) {
      std::error_code error;
      if (!std::filesystem::is_regular_file(folder / name, error)) continue;
      std::ifstream file(folder / name, std::ios::binary);
      all.append("\n").append(std::istreambuf_iterator<char>(file), std::istreambuf_iterator<char>());
    }
  }
  return all;
}

struct HeaderSampler : RecordSink {
  std::int64_t& allowance;

  [[nodiscard]] bool begin_batch(const Batch& batch) const noexcept { return allowance > 0 && batch.magic == 2; }
  static void record(const Batch& /*batch*/, const Record& record) {
    HeaderReader headers(record);
    for (RecordHeader header; headers.next(header);) (void)make_listed_header_field(header.name);
  }
  void end_batch(const Batch& batch, const Error& /*error*/) const noexcept { allowance -= std::ssize(batch.opened); }
};

}  // namespace

const std::string& saved_filters() {
  static const std::string& all = *new std::string(read_saved_filters());
  return all;
}

void register_mentioned_header_fields() {
  for (const std::string_view header : common_headers) (void)make_listed_header_field(header);
  for (const std::string_view header : listed_headers_in(saved_filters())) (void)make_listed_header_field(header);
}

void sample_header_fields(Bytes set, std::int64_t& allowance) {
  constexpr std::int64_t share = 32;
  allowance += std::ssize(set) / share;
  if (allowance <= 0) return;
  HeaderSampler sampler{{}, allowance};
  read_records(set, {.max_batch = record_options().max_batch, .verify_crc = false}, listener_scratch(), sampler);
}

int find_listed_header_field(std::string_view header) noexcept {
  const auto found = listed_header_fields().find(header);
  return found == listed_header_fields().end() ? -1 : found->second.id;
}

int make_listed_header_field(std::string_view header) {
  const int known = find_listed_header_field(header);
  if (known >= 0 || !fits_field_name(header) || listed_header_fields().size() >= max_listed_header_fields) return known;
  auto& [name, field] = *listed_header_fields().try_emplace(std::string(header)).first;
  field.abbreviation = std::string(listed_header_prefix) + name;
  field.info = {&field.id,
                {name.c_str(), field.abbreviation.c_str(), FT_STRING, BASE_NONE, nullptr, 0,
                 "The value of this record header", HFILL}};
  proto_register_field_array(proto_kparse, &field.info, 1);
  return field.id;
}

int listed_header_fields_asked_for() {
  int count = 0;
  for (const auto& [header, field] : listed_header_fields()) count += asked_for(field.id) ? 1 : 0;
  return count;
}

}  // namespace kparse::dissector
