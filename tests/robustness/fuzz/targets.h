// SPDX-License-Identifier: MIT
// What the fuzz targets do with their bytes. Each takes any input, and aborts where something that must hold doesn't.
#pragma once

#include <cstdio>
#include <cstdlib>
#include <span>
#include <string_view>

#include "kparse/bytes.h"

/// In all builds, unlike assert.
#define KPARSE_HOLDS(condition)                                                           \
  do {                                                                                    \
    if (!(condition)) {                                                                   \
      std::fprintf(stderr, "%s:%d: doesn't hold: %s\n", __FILE__, __LINE__, #condition); \
      std::abort();                                                                       \
    }                                                                                     \
  } while (false)

namespace kparse::fuzz {

/// A connection's streams, cut into pieces in two ways: the same is found.
void frames(Bytes);
/// A connection's streams, to the events and everything that counts and prints them.
void dialogue(Bytes);
/// The same, to the rules of lint.
void lint(Bytes);
/// A body of a message: walked, as a tree, as JSON, encoded again.
void messages(Bytes);
/// A request, a response or records, to the mistakes that would explain them.
void mistakes(Bytes);
/// Payloads in bytes fields, SASL tokens, what is in keys, values and headers.
void payloads(Bytes);
/// Text, to the credentials in it.
void credentials(Bytes);
/// A record set, shipped formats and drafts.
void records(Bytes);
/// Compressed bytes, and bytes compressed and opened again.
void codecs(Bytes);
/// A request, a response or a record set, to its records in one call.
void frame_records(Bytes);
/// The search for batches in a response without its request.
void unmatched(Bytes);
/// A capture file of any format.
void capture_file(Bytes);
/// A broker's log segment, with any damage.
void log_segment(Bytes);
/// Packets of any link type, to streams.
void packets(Bytes);
/// Segments of a few TCP connections, to streams.
void segments(Bytes);
/// JSON as a message's body, to bytes.
void encode(Bytes);
/// A script of `kparse craft`.
void craft(Bytes);
/// .kparse.toml, a baseline of lint, a register of headers.
void settings(Bytes);
/// The text of a --topic-ids file.
void topic_list(Bytes);
/// The saved facts of failures, one on each line.
void failure_facts(Bytes);
/// A serialised Summary: rendered, merged and serialised again.
void summary(Bytes);
/// The file of `report --save`, or the events in one: merged and rendered.
void saved_parts(Bytes);
/// The parsers of the Wireshark plugin.
void plugin(Bytes);
/// Text or bytes for `kparse decode`, through to the annotated view.
void pasted(Bytes);
/// Times, durations, hosts, patterns, topic ids and templates.
void option_values(Bytes);
/// Archives, compressed and concatenated captures, and tcpdump's text.
void containers(Bytes);
/// A --fault rule of `kparse proxy`.
void fault_rules(Bytes);
/// Both directions of a proxied connection, through rewriting, faults and redaction.
void relay(Bytes);
/// A schema of each type, and a value for it.
void avro_values(Bytes);
void protobuf_values(Bytes);
void json_values(Bytes);
/// A client.properties file, a list of brokers, and a mapping of addresses.
void broker_settings(Bytes);
/// What a producer prints for kparse conform.
void producer_results(Bytes);
/// Keys and values in each framing, in the layouts of Kafka Streams, and as Protobuf without a schema.
void value_framings(Bytes);
/// HTTP exchanges with schema registries, and values for their schemas.
void registry_traffic(Bytes);
/// Compressed data, PROXY and TLS headers, and packets, as a redacted copy of a whole capture rewrites them.
void redaction(Bytes);

struct Target {
  std::string_view name;
  void (*run)(Bytes);
};
[[nodiscard]] std::span<const Target> targets() noexcept;
/// nullptr: no such target.
[[nodiscard]] const Target* find_target(std::string_view name) noexcept;

}  // namespace kparse::fuzz
