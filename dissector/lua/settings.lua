-- SPDX-License-Identifier: GPL-2.0-or-later
-- The preferences. Reading one from Wireshark is slow, so this table holds their values by name.
local settings = {}

local PREFERENCES = {
  { "tcp.port", Pref.range("TCP ports", "9092", "The ports of brokers", 65535) },
  { "only_topic", Pref.string("Show only records of topic", "",
    "Names or ids, separated by commas. * and ? are wildcards") },
  { "only_key", Pref.string("Show only records with key", "",
    "* and ? are wildcards. 0x00ff also matches those bytes, and null a null key") },
  { "only_header", Pref.string("Show only records with header", "", "NAME or NAME=VALUE. * and ? are wildcards") },
  { "without_header", Pref.string("Show only records without header", "",
    "NAME or NAME=VALUE. * and ? are wildcards") },
  { "header_types", Pref.string("Types of headers", "",
    "NAME=TYPE, separated by commas, such as retries=int32. * and ? are wildcards") },
  { "heuristic", Pref.bool("Look on all ports", true, "Recognise requests on other ports and inside TLS") },
  { "give_way", Pref.bool("Give way", false, "Leave all traffic to Wireshark's own Kafka dissector") },
  { "loss_warnings", Pref.bool("Warn where TCP may have lost records", true,
    "Missing TCP segments, and connections that another dissector has taken") },
  { "dissect_values", Pref.bool("Dissect JSON values", true, "Pass them to Wireshark's JSON dissector") },
  { "verify_crc", Pref.bool("Verify CRCs", false,
    "Check the CRC of each batch, which is slow in Lua. Otherwise only the details and filters check it") },
  { "max_uncompressed", Pref.uint("MiB to decompress", 64, "The most for one packet") },
  { "max_listed_records", Pref.uint("Records listed at the top of a message", 1000,
    "The others are below their batches. 0 puts all records there") },
  { "max_linked_batches", Pref.uint("Batches linked between Produce and Fetch", 1000000,
    "Each takes up to 2 kB. Later batches have no links or assigned offsets, and their fates may be unknown. "
      .. "0 turns all three off") },
  { "show_lengths", Pref.bool("Show counts, lengths and the encoding of records", false,
    "A malformed message always shows them") },
  { "show_secrets", Pref.bool("Show secrets", false,
    "Show SASL tokens, HMACs, and credentials in configs, records and error messages") },
}

-- Only Linux has it in a file. Elsewhere it is empty.
local file = io.open("/proc/self/cmdline", "rb")
settings.command_line = file and file:read("*a") or ""
if file then file:close() end

function settings.register(proto)
  for _, row in ipairs(PREFERENCES) do proto.prefs[row[1]] = row[2] end
end

function settings.load(proto)
  for _, row in ipairs(PREFERENCES) do settings[row[1]] = proto.prefs[row[1]] end
end

return settings
