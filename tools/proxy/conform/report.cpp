// SPDX-License-Identifier: MIT
#include "proxy/conform/report.h"

#include <algorithm>

#include "analysis/render/table.h"
#include "analysis/render/text.h"
#include "base/support/format.h"

namespace kparse::conform {
namespace {

using analysis::printable;

const std::vector<Note>& reasons_of(const Outcome& outcome) {
  return outcome.failures.empty() ? outcome.doubts : outcome.failures;
}

std::string sentence_of(const Note& note) {
  return printable(note.message) +
         (note.packets.empty() ? "" : format_text(" See {}.", numbered("packet", note.packets)));
}

std::string first_sentence(const std::string& message) {
  const std::size_t end = message.find(". The client said");
  return printable(end == std::string::npos ? message : message.substr(0, end + 1));
}

std::string summary_of(const Outcome& outcome) {
  if (!outcome.ran) return "not run";
  std::vector<std::string> parts;
  for (const Note& note : reasons_of(outcome))
    if (std::ranges::find(parts, note.kind) == parts.end()) parts.emplace_back(note.kind);
  for (const Note& note : outcome.observations)
    if (outcome.verdict() == Verdict::pass) parts.push_back(first_sentence(note.message));
  return join_text(parts, outcome.verdict() == Verdict::pass ? " " : ", ");
}

std::size_t count_of(const Run& run, Verdict verdict) {
  return static_cast<std::size_t>(std::ranges::count(run.outcomes, verdict, &Outcome::verdict));
}

void write_notes(JsonWriter& json, std::string_view name, const std::vector<Note>& notes) {
  const auto write_numbers = [&json](std::string_view key, const auto& numbers) {
    json.key(key);
    json.begin_array();
    for (const auto number : numbers) json.unsigned_integer(number);
    json.end_array();
  };
  json.key(name);
  json.begin_array();
  for (const Note& note : notes) {
    json.begin_object();
    json.key("kind");
    json.string(note.kind);
    json.key("message");
    json.string(note.message);
    write_numbers("records", note.records);
    write_numbers("packets", note.packets);
    json.end_object();
  }
  json.end_array();
}

/// XML also forbids U+FFFE and U+FFFF.
std::string xml_text(std::string_view text) {
  std::string escaped;
  for (const char c : printable(text)) {
    escaped += c == '<' ? "&lt;" : c == '>' ? "&gt;" : c == '&' ? "&amp;" : c == '"' ? "&quot;" : std::string(1, c);
    if (escaped.ends_with("\xef\xbf\xbe") || escaped.ends_with("\xef\xbf\xbf")) escaped.back() = '\xbd';
  }
  return escaped;
}

}  // namespace

void write_text(const Run& run, cli::FileOutput& out, bool color) {
  using analysis::Align;
  using analysis::Style;
  const analysis::Painter paint(color);
  const auto painted = [&paint](Verdict verdict) {
    return paint(verdict == Verdict::pass   ? Style::green
                 : verdict == Verdict::fail ? Style::red
                                            : Style::yellow,
                 name_of(verdict));
  };
  analysis::Table table(
      {{"scenario"}, {"verdict"}, {"ok", Align::right}, {"error", Align::right}, {"stored", Align::right}, {"notes"}});
  for (const Outcome& outcome : run.outcomes) {
    const auto figure = [&outcome](std::size_t number) { return outcome.ran ? std::to_string(number) : ""; };
    table.row({std::string(outcome.scenario->name), painted(outcome.verdict()), figure(outcome.acknowledged),
               figure(outcome.failed), figure(outcome.stored), summary_of(outcome)});
  }
  table.print(out, paint, 0);
  for (const Outcome& outcome : run.outcomes) {
    if (!outcome.ran || outcome.verdict() == Verdict::pass) continue;
    out.print("\n{}: {}\n", paint(Style::bold, outcome.scenario->name), outcome.scenario->what);
    for (const auto* notes : {&outcome.failures, &outcome.doubts, &outcome.observations})
      for (const Note& note : *notes)
        out.print("  {}{}\n", notes == &outcome.observations ? "Also seen. " : "", sentence_of(note));
    out.print("  Kept: {}, and its .stdout and .stderr\n", printable(outcome.recording));
  }
  const bool idempotent = std::ranges::any_of(run.outcomes, &Outcome::idempotent);
  const bool stored = std::ranges::any_of(run.outcomes, [](const Outcome& outcome) { return outcome.stored > 0; });
  out.print("\n{}: {} passed, {} failed, {} inconclusive.{}\n", painted(run.verdict()), count_of(run, Verdict::pass),
            count_of(run, Verdict::fail), count_of(run, Verdict::inconclusive),
            idempotent ? " The producer is idempotent."
            : stored   ? " The producer is not idempotent."
                       : "");
}

void write_json(const Run& run, JsonWriter& json) {
  const auto write_text_member = [&json](std::string_view name, std::string_view text) {
    json.key(name);
    text.empty() ? json.null() : void(json.string(text));
  };
  write_text_member("verdict", name_of(run.verdict()));
  json.key("errors");
  json.begin_array();
  for (const std::string& error : run.errors) json.string(error);
  json.end_array();
  json.key("scenarios");
  json.begin_array();
  for (const Outcome& outcome : run.outcomes) {
    json.begin_object();
    write_text_member("name", outcome.scenario->name);
    write_text_member("fault", outcome.scenario->fault);
    write_text_member("verdict", name_of(outcome.verdict()));
    json.key("idempotent");
    json.boolean(outcome.idempotent);
    for (const auto& [name, number] :
         {std::pair("acknowledged", outcome.acknowledged), {"failed", outcome.failed}, {"stored", outcome.stored}}) {
      json.key(name);
      json.unsigned_integer(number);
    }
    write_notes(json, "failures", outcome.failures);
    write_notes(json, "doubts", outcome.doubts);
    write_notes(json, "observations", outcome.observations);
    write_text_member("recording", outcome.recording);
    json.end_object();
  }
  json.end_array();
}

void write_junit(const Run& run, cli::FileOutput& out) {
  out.print(
      "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuite name=\"kparse conform\" tests=\"{}\" failures=\"{}\" "
      "errors=\"{}\">\n",
      run.outcomes.size(), count_of(run, Verdict::fail), count_of(run, Verdict::inconclusive));
  for (const Outcome& outcome : run.outcomes) {
    out.print("  <testcase classname=\"kparse.conform\" name=\"{}\" time=\"{:.3f}\">\n", outcome.scenario->name,
              outcome.seconds);
    std::string lines;
    for (const Note& note : reasons_of(outcome)) lines += xml_text(sentence_of(note)) + '\n';
    if (!outcome.recording.empty()) lines += "Recording: " + xml_text(outcome.recording) + '\n';
    if (outcome.verdict() != Verdict::pass)
      out.print("    <{0} type=\"{1}\" message=\"{2}\">{3}</{0}>\n", outcome.failures.empty() ? "error" : "failure",
                reasons_of(outcome).front().kind, xml_text(reasons_of(outcome).front().message), lines);
    lines.clear();
    for (const Note& note : outcome.observations) lines += xml_text(sentence_of(note)) + '\n';
    if (!lines.empty()) out.print("    <system-out>{}</system-out>\n", lines);
    out.write("  </testcase>\n");
  }
  std::string errors;
  for (const std::string& error : run.errors) errors += xml_text(error) + '\n';
  if (!errors.empty()) out.print("  <system-err>{}</system-err>\n", errors);
  out.write("</testsuite>\n");
}

}  // namespace kparse::conform
