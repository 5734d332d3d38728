// SPDX-License-Identifier: MIT
#include "targets.h"

namespace kparse::fuzz {

std::span<const Target> targets() noexcept {
  static constexpr Target all[] = {{"frames", frames},         {"dialogue", dialogue}, {"lint", lint},         {"messages", messages},
                                   {"payloads", payloads},     {"records", records},   {"codecs", codecs},     {"capture_file", capture_file},
                                   {"packets", packets},       {"segments", segments}, {"encode", encode},     {"craft", craft},
                                   {"settings", settings},     {"summary", summary},   {"plugin", plugin},
                                   {"pasted", pasted},         {"option_values", option_values}, {"containers", containers},
                                   {"fault_rules", fault_rules}, {"relay", relay}, {"saved_parts", saved_parts},
                                   {"avro_values", avro_values}, {"protobuf_values", protobuf_values},
                                   {"json_values", json_values}, {"value_framings", value_framings},
                                   {"broker_settings", broker_settings}, {"producer_results", producer_results}, {"registry_traffic", registry_traffic},
                                   {"frame_records", frame_records},
                                   {"topic_list", topic_list}, {"failure_facts", failure_facts}, {"log_segment", log_segment}, {"mistakes", mistakes},
                                   {"redaction", redaction}, {"unmatched", unmatched}, {"credentials", credentials}};
  return all;
}

const Target* find_target(std::string_view name) noexcept {
  for (const Target& t : targets())
    if (t.name == name) return &t;
  return nullptr;
}

}  // namespace kparse::fuzz
