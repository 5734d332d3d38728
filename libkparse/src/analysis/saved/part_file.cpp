// SPDX-License-Identifier: MIT
// The file of a saved part: the line "kparse saved summary VERSION", and sections up to its end.
//
// A section is its size in 8 bytes, its CRC-32C in 4, both big-endian, and a packed block. The first is the header, the
// second the text of Summary::serialize(), and the others are Part::events and unselected_events.
#include <charconv>
#include <utility>

#include "analysis/render/guard.h"
#include "analysis/saved/block_reader.h"
#include "analysis/saved/block_writer.h"
#include "analysis/saved/packing.h"
#include "base/support/format.h"
#include "kparse/analysis/parts.h"
#include "kparse/crc.h"

namespace kparse::analysis {
namespace {

constexpr std::string_view signature = "kparse saved summary ";
constexpr std::size_t section_head = 12;

using Texts = std::span<const std::string_view>;

void write_section(Output& out, std::string_view packed) {
  for (int shift = 56; shift >= 0; shift -= 8) out.write(static_cast<char>(std::uint64_t{packed.size()} >> shift));
  const std::uint32_t crc = crc32c(bytes_of(packed));
  for (int shift = 24; shift >= 0; shift -= 8) out.write(static_cast<char>(crc >> shift));
  out.write(packed);
}

std::string header_of(const Part& part) {
  std::vector<std::string> settings;
  for (const auto& [name, value] : part.settings) settings.insert(settings.end(), {name, value});
  parts::BlockWriter header;
  header.put(std::uint64_t{part.events.size()});
  header.put(part.events_complete);
  header.put(part.split.shard);
  header.put(part.split.shards);
  for (const auto* list : {&part.split.captured_on, &part.split.captured_hosts, &part.selection,
                           &std::as_const(settings), &part.lint_words, &part.frames_words})
    header.put(Texts(std::vector<std::string_view>(list->begin(), list->end())));
  header.put(std::uint64_t{part.unselected_events.size()});
  header.put(part.unselected_events_complete);
  return header.take();
}

bool read_header(std::string_view block, Part& part, std::uint64_t& event_blocks, std::uint64_t& unselected_blocks) {
  parts::BlockReader header(block);
  header.get(event_blocks);
  header.get(part.events_complete);
  header.get(part.split.shard);
  header.get(part.split.shards);
  std::vector<std::string> settings;
  // Texts can be repeated by their number, so their copies might be far larger than the block.
  std::size_t room = 16 * block.size() + (std::size_t{1} << 20);
  for (auto* list : {&part.split.captured_on, &part.split.captured_hosts, &part.selection, &settings, &part.lint_words,
                     &part.frames_words}) {
    if (list == &part.lint_words && header.at_end()) break;  // Older files end here.
    Texts texts;
    header.get(texts);
    for (const std::string_view text : texts) {
      if (text.size() > room) return false;
      room -= list->emplace_back(text).size();
    }
  }
  if (!header.at_end()) {  // Before version 5, it ends here.
    header.get(unselected_blocks);
    header.get(part.unselected_events_complete);
  }
  for (std::size_t i = 0; i + 1 < settings.size(); i += 2) part.settings[settings[i]] = settings[i + 1];
  return header.ok() && header.at_end() && part.split.shard < part.split.shards;
}

Status damaged(std::string_view what) { return {Failure::bad_summary, format_text("the saved summary is {}", what)}; }

/// Sets `position` to the byte after the first line.
Status read_signature(std::string_view bytes, std::size_t& position) {
  if (bytes.empty()) return {Failure::bad_summary, "not a saved summary: the file is empty"};
  if (signature.starts_with(bytes)) return damaged("truncated in its first line");
  if (!starts_part(bytes)) return {Failure::bad_summary, "not a saved summary; kparse report --save FILE writes one"};
  int version = 0;
  const char* const last = bytes.data() + bytes.size();
  const auto [end, error] = std::from_chars(bytes.data() + signature.size(), last, version);
  if (error == std::errc() && version > Part::format_version) {
    return {Failure::bad_summary,
            format_text("the saved summary has format version {}, and this kparse reads up to {}: use a newer kparse",
                        version, Part::format_version)};
  }
  if (end == last) return damaged("truncated in its first line");
  if (*end == '\r') return damaged("damaged: its line ends were converted. Copy it as a binary file");
  if (error != std::errc() || version < 1 || *end != '\n') return damaged("damaged in its first line");
  position = static_cast<std::size_t>(end + 1 - bytes.data());
  return {};
}

Status read_section(std::string_view bytes, std::size_t& position, std::string_view& packed) {
  const std::string_view rest = bytes.substr(position);
  if (rest.size() < section_head || load_be<std::uint64_t>(bytes_of(rest).data()) > rest.size() - section_head)
    return damaged(format_text("truncated or damaged: the section at byte {} goes beyond its end", position));
  packed = rest.substr(section_head, load_be<std::uint64_t>(bytes_of(rest).data()));
  if (crc32c(bytes_of(packed)) != load_be<std::uint32_t>(bytes_of(rest).data() + 8))
    return damaged(format_text("damaged: the section at byte {} has a wrong checksum", position));
  position += section_head + packed.size();
  return {};
}

Status read_part(std::string_view bytes, Part& part) {
  std::size_t position = 0;
  std::string_view packed;
  std::uint64_t event_blocks = 0, unselected_blocks = 0;
  if (Status status = read_signature(bytes, position); !status.ok()) return status;
  if (Status status = read_section(bytes, position, packed); !status.ok()) return status;
  if (!read_header(parts::unpack(packed).value_or(""), part, event_blocks, unselected_blocks))
    return damaged("damaged in its header");
  if (Status status = read_section(bytes, position, packed); !status.ok()) return status;
  if (Status status = part.summary.deserialize(parts::unpack(packed).value_or("")); !status.ok()) return status;
  while (part.events.size() < event_blocks || part.unselected_events.size() < unselected_blocks) {
    if (Status status = read_section(bytes, position, packed); !status.ok()) return status;
    (part.events.size() < event_blocks ? part.events : part.unselected_events).emplace_back(packed);
  }
  if (position == bytes.size()) return {};
  return damaged(starts_part(bytes.substr(position)) ? "followed by another one; give each its own file"
                                                     : format_text("damaged: it should end at byte {}", position));
}

}  // namespace

bool starts_part(std::string_view bytes) noexcept { return bytes.starts_with(signature); }

Status save_part(const Part& part, Output& out) noexcept {
  return guarded([&] {
    StringOutput summary;
    Status status = part.summary.serialize(summary);
    if (!status.ok()) return status;
    out.write(format_text("{}{}\n", signature, Part::format_version));
    write_section(out, parts::pack(header_of(part)));
    write_section(out, parts::pack(summary.text()));
    for (const std::string& block : part.events) write_section(out, block);
    for (const std::string& block : part.unselected_events) write_section(out, block);
    out.flush();
    return status;
  });
}

Status load_part(std::string_view bytes, Part& part) noexcept {
  return guarded([&] {
    Part loaded;
    Status status = read_part(bytes, loaded);
    if (!status.ok()) return status;
    loaded.name = std::move(part.name);
    part = std::move(loaded);
    return status;
  });
}

}  // namespace kparse::analysis
