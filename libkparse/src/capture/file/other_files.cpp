// SPDX-License-Identifier: MIT
#include "capture/file/other_files.h"

#include <algorithm>
#include <string>

#include "capture/file/head.h"
#include "kparse/convert.h"

namespace kparse::capture {
namespace {

/// The patterns have no white space, so that they also fit JSON that was indented.
struct OtherFile {
  std::string_view start, part, advice;
  std::string_view other_part = {};
};

constexpr std::string_view is_result =
    "is a result of kparse, which cannot be read back. Give the capture that it was made from";
constexpr std::string_view is_decoded = "is a decoded message. kparse encode turns it into bytes";
constexpr std::string_view is_key_log =
    "is a TLS key log. Give it beside the capture: kparse dump --keylog FILE CAPTURE";

constexpr OtherFile other_files[] = {
    {"kparsesavedsummary", "", "is a saved summary. Read it with kparse merge"},
    {R"({"kparseSummary":)", "",
     "is a summary that a program has stored. The library reads it with Summary::deserialize"},
    {R"({"schemaVersion":)", R"(","incidents":[)",
     "is a report in JSON. kparse diff compares it with another report or a capture"},
    // The JSON of lint begins like a baseline, but its findings have a severity, and other members follow them.
    {R"({"schemaVersion":)", R"(","severity":")", is_result},
    {R"({"schemaVersion":)", R"(","findings":[],)", is_result},
    {R"({"schemaVersion":2,)", R"(","findings":[)",
     "is a baseline. Give it beside the capture: kparse lint --baseline FILE CAPTURE"},
    {R"({"schemaVersion":)", R"("kparse":)", is_result},
    {R"({"$schema":)", R"("name":"kparse")", is_result},
    {"<!DOCTYPEhtml>", R"(content="kparse)", "is a report in HTML. Open it in a browser"},
    {R"({"message":)", R"("version":)", is_decoded},
    {R"({"headerVersion":)", "", is_decoded},
    {R"({"kind":)", R"("capture":)", is_result},
    {R"({"capture":)", R"("packet":)", is_result},
    {R"({"rule":"KP-)", "", is_result},
    {R"({"time":)", R"("windowMs":)", is_result},
    {"", "capture,packet", is_result},
    {"clientId,addresses,", "", is_result},
    {"capture,coverage,", "", is_result},
    {"time,by,windowMs,", "", is_result},
    {"", "packets,", is_result, "UTC("},  // The first line of a report.
    {"time(UTC)", "", is_result},
    {"packet", "UTCconnection", is_result},
    {"", "CLIENT_RANDOM", is_key_log},
    {"", "_TRAFFIC_SECRET", is_key_log},
    {"", "connections:-", "is a script. kparse craft makes a capture from it"},
};

}  // namespace

std::string_view other_file_advice(Bytes head) {
  std::string dense = text_file_to_utf8(std::string(text(head.first(std::min(head.size(), head_size)))));
  std::erase_if(dense, [](char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; });
  // Binary data, such as a capture in another format, may contain any text.
  const bool binary = dense.find('\0') != std::string::npos;
  for (const OtherFile& file : other_files)
    if (dense.starts_with(file.start) && !(binary && file.start.empty()) &&
        dense.find(file.part) != std::string::npos && dense.find(file.other_part) != std::string::npos)
      return file.advice;
  return {};
}

}  // namespace kparse::capture
