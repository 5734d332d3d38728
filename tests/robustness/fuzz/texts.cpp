// SPDX-License-Identifier: MIT
// Files that people write.
#include "process/topic_list.h"
#include "rewrite/craft/item.h"
#include "rewrite/craft/script.h"
#include "rewrite/craft/timeline.h"
#include "input.h"
#include "kparse/convert.h"
#include "kparse/header_register.h"
#include "options/lint/baseline.h"
#include "options/lint/settings.h"
#include "memory_file.h"
#include "targets.h"

namespace kparse::fuzz {

void craft(Bytes input) {
  craft::Script script;
  try {
    script = craft::read_script(std::string(text(input)));
  } catch (const craft::ScriptError& e) {
    KPARSE_HOLDS(!e.reason().empty());
    return;
  }
  std::uint64_t size = 0;
  capture::PcapngWriter blocks([&size](std::string_view block) { size += block.size(); });
  (void)craft::write_packets(script, "fuzz", blocks);
  KPARSE_HOLDS(size > 0);
}

void settings(Bytes input) {
  Input in(input);
  const std::uint8_t which = in.u8();
  if (which % 3 == 0) {
    HeaderRegister r;
    const std::string file(text(in.rest()));
    if (const HeaderRegister::Problem p = r.parse(file)) {
      KPARSE_HOLDS(!p.what.empty());
      return;
    }
    for (const RegisteredKey& k : r.keys()) KPARSE_HOLDS(r.name_of(k.key) == k.name);
    for (const HeaderRegister::Header& h : r.headers()) (void)r.kind_of(h.pattern);
    return;
  }
  const MemoryFile file(in.rest());
  if (which % 3 == 1) {
    findings::Config config;
    const findings::ConfigError e = findings::read_config(file.name(), config);
    if (e.message.empty()) KPARSE_HOLDS(wrong_with(config.lint).empty());
  } else {
    findings::Baseline baseline;
    (void)baseline.read(file.name());
  }
}

void topic_list(Bytes input) {
  const cli::TopicList list = cli::parse_topic_list(text_file_to_utf8(std::string(text(input))));
  if (!list.error.empty()) return;
  KPARSE_HOLDS(!list.names.empty());
  std::string pairs, described;
  for (const auto& [id, name] : list.names) {
    pairs += uuid_text(id.data()) + "=" + name + "\n";
    described += "Topic: " + name + "\tTopicId: " + uuid_text(id.data()) + "\tPartitionCount: 1\n";
  }
  KPARSE_HOLDS(cli::parse_topic_list(pairs).names == list.names);
  KPARSE_HOLDS(cli::parse_topic_list(described).names == list.names);
}

}  // namespace kparse::fuzz
