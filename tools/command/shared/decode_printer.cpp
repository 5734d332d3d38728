// SPDX-License-Identifier: MIT
#include "command/shared/decode_printer.h"

#include <algorithm>

#include "analysis/annotate/cut_body.h"
#include "analysis/render/human.h"
#include "base/support/format.h"
#include "paste/batch_search.h"
#include "paste/recognise.h"
#include "process/words.h"
#include "protocol/decode/error_text.h"

namespace kparse::cli {
namespace {

std::string why_unidentified(const FoundMessage& found, const MessageHints& hints) {
  if (found.bytes.empty()) return "there are no bytes to decode";
  if (!found.doubt.empty()) return found.doubt;
  if (hints.message != nullptr || hints.api != nullptr)
    return format_text("the bytes decode as no version of {}. Pass --version to see where decoding fails",
                       hints.message != nullptr ? hints.message->name : hints.api->name);
  if (found.bytes.size() > 4 && !found.size && load_be<std::uint16_t>(found.bytes.data()) == 0) {
    const std::size_t size = load_be<std::uint32_t>(found.bytes.data());
    if (size > found.bytes.size() - 4)
      return format_text(
          "the bytes are not a whole request: their size prefix would be {}, but only {} follow. For a "
          "response, pass --message and --version",
          size, found.bytes.size() - 4);
  }
  return "the bytes are not a request. For a response, put its request before it, or pass --message and --version. "
         "For record batches, pass --records, and for a record's headers alone, --header-set";
}

/// Bytes from the middle of a message may pass for the start of another, but they do not decode to their end.
bool may_lack_start(const Interpretation& reading, const Paste& paste, const Recognised& start) {
  if (reading.fit == Fit::exact) return false;
  if (paste.warning.starts_with(starts_at_offset) && start.kind != Recognised::Kind::request) return true;
  if (reading.fit == Fit::none) return false;
  // Four zeros are the API key and version of the oldest Produce request.
  const FoundMessage& first = reading.messages.front();
  return first.message != nullptr && first.message->api_key == 0 && first.version == 0 &&
         first.size != first.bytes.size();
}

}  // namespace

DecodePrinter::DecodePrinter(Context& context, JobDecoder& decoder, DecodeFindings& findings)
    : context_(context),
      decoder_(decoder),
      findings_(findings),
      view_(context.out, Painter(context.color()), context.width(), decoder.options()),
      annotate_(context.options.format == Format::text) {}

void DecodePrinter::warn_of_other(const Paste& taken, const Paste& other) {
  context_.diagnostics.warning("",
                               format_text("the text was read as {}, but also decodes as {}", taken.form, other.form));
}

int DecodePrinter::messages(std::vector<Paste> pastes, const MessageHints& hints) {
  std::vector<std::string> joined(pastes.size());
  std::vector<Interpretation> readings;
  std::vector<std::size_t> connections;
  for (Paste& paste : pastes) {
    connections.push_back(strip_packet_headers(paste.chunks));
    MessageHints own = hints;
    own.abbreviated = paste.warning.starts_with(ends_abbreviated);
    readings.push_back(find_messages(paste.chunks, own, joined[readings.size()]));
  }
  const auto best = static_cast<std::size_t>(
      std::ranges::max_element(
          readings, {}, [](const Interpretation& r) { return std::pair(r.fit, r.evidence >= evidence_of_name); }) -
      readings.begin());
  context_.diagnostics.detail("",
                              format_text("read {} from {}", plural(joined[best].size(), "byte"), pastes[best].form));
  for (std::size_t i = best + 1; i < readings.size(); ++i)
    if (readings[i].fit == Fit::exact && joined[i] != joined[best]) warn_of_other(pastes[best], pastes[i]);
  if (connections[best] > 1)
    return usage_error(context_, "decode",
                       "these are packets of several connections. To see their messages, run: kparse dump FILE");
  if (!pastes[best].warning.empty()) context_.diagnostics.warning("", pastes[best].warning);
  if (connections[best] == 1)
    context_.diagnostics.warning("", "the bytes include IP and TCP headers; only the TCP payload is decoded");
  const Interpretation& reading = readings[best];
  const Recognised other = recognise_bytes(bytes_of(joined[best]));
  const bool is_other = other.kind != Recognised::Kind::unknown && other.kind != Recognised::Kind::request;
  if (is_other && reading.fit == Fit::stated && reading.evidence < evidence_of_name)
    context_.diagnostics.warning("", other.advice);
  // A program that calls decode expects a message, or an error.
  const bool may_be_other = !context_.input && hints.message == nullptr && hints.api == nullptr;
  if (may_be_other && may_lack_start(reading, pastes[best], other)) {
    const std::vector<Bytes> sets = batches_after_missing_start(bytes_of(joined[best]));
    if (!sets.empty()) return print_batches(bytes_of(joined[best]), sets);
  }
  if (reading.fit != Fit::none) return print(reading, hints);
  if (!reading.doubt.empty()) return usage_error(context_, "decode", reading.doubt);
  if (const auto request = with_broken_header(bytes_of(joined[best]), hints)) {
    findings_.check(*request);
    if (!annotate_) findings_.write_line(context_.out, "{}");
    findings_.print(context_.diagnostics, "", true);
    return status_findings;
  }
  const bool is_other_format = is_other && other.kind != Recognised::Kind::records;
  for (std::size_t i = 0; may_be_other && !is_other_format && i < joined.size(); ++i) {
    const std::vector<Bytes> sets = batches_after_missing_start(bytes_of(joined[i]));
    if (!sets.empty()) return print_batches(bytes_of(joined[i]), sets);
    if (pastes[i].chunks.size() > 1 || hints.header || hints.size_prefix || !looks_like_header_set(bytes_of(joined[i])))
      continue;
    context_.diagnostics.warning("", "the bytes are not a message, so they are decoded as with --header-set");
    pastes[i].warning.clear();
    return data({.what = DecodeWhat::header_set, .name = {}}, {pastes[i]});
  }
  if (is_other) return unrecognised_input(context_, "decode", other.advice);
  return unrecognised_input(context_, "decode",
                            why_unidentified({.bytes = bytes_of(joined[best]), .doubt = reading.why_unknown}, hints));
}

int DecodePrinter::print(const Interpretation& reading, const MessageHints& hints) {
  const bool several = reading.messages.size() > 1;
  const bool stated = hints.message != nullptr && hints.version >= 0 && !several;
  const FoundMessage& first = reading.messages.front();
  if (!reading.doubt.empty()) context_.diagnostics.warning("", reading.doubt);
  if (stated && first.header && !hints.header && !hints.size_prefix)
    context_.diagnostics.warning(
        "", format_text("the bytes start with {}, so they are decoded as with {}",
                        first.size ? "a size prefix and a header" : "a header", first.size ? "--frame" : "--header"));
  int status = status_done;
  findings_.prepare(reading.messages);
  for (const FoundMessage& found : reading.messages) {
    findings_.select(static_cast<std::size_t>(&found - &first));
    std::string label = several ? format_text("message {}", &found - &first + 1) : "";
    if (found.message != nullptr) label += format_text("{}{}", several ? ", " : "", found.message->name);
    if (annotate_ && &found != &first) context_.out.write('\n');
    status = std::max(status, print(found, !stated || context_.input, label));
    if (status == status_usage) return status;
    if (found.message == nullptr)
      context_.diagnostics.error(
          label, found.size ? why_unidentified(found, {})
                            : plural(found.bytes.size(), "byte") + " at the end, which is not a message");
    if (found.message != nullptr && !found.doubt.empty()) context_.diagnostics.warning(label, found.doubt);
    if (found.size && *found.size != found.bytes.size() && !findings_.locates_failure())
      context_.diagnostics.error(label,
                                 format_text("the size prefix says {}, but {}{} follow", plural(*found.size, "byte"),
                                             found.missing() > 0 ? "only " : "", found.bytes.size()));
  }
  if (reading.fit == Fit::stated && status != status_done && !hints.size_prefix && !first.size &&
      first.header == hints.header && reading.doubt.empty() && first.message != nullptr &&
      find_api(first.message->api_key) != nullptr)
    context_.diagnostics.warning(
        "", hints.header ? "if the bytes start with a size prefix, pass --frame"
                         : "if the bytes start with a header or a size prefix, pass --header or --frame");
  return status;
}

void DecodePrinter::print_title(const FoundMessage& found) {
  const std::string title =
      found.message != nullptr ? format_text("{} v{}", found.message->name, found.version) : "Unknown message";
  context_.out.print("{}\n", Painter(context_.color())(Style::bold, title));
}

int DecodePrinter::print(const FoundMessage& found, bool with_name, const std::string& label) {
  if (annotate_) print_title(found);
  if (found.message == nullptr) {
    if (annotate_) view_.message(found.for_view());
    return status_findings;
  }
  JsonWriter json;
  const DecodeJob job{.name = std::string(found.message->name),
                      .version = found.version,
                      .header = found.header,
                      .damaged = found.is_cut() || findings_.locates_failure(),
                      .cut = found.is_cut()};
  if (const std::string wrong = decoder_.run(job, found.bytes, json); !wrong.empty())
    return usage_error(context_, "decode", wrong);
  if (!json.ok()) throw_no_memory();
  if (annotate_) {
    ViewedMessage viewed = found.for_view();
    viewed.damaged = job.damaged;
    viewed.request_secrets = decoder_.expected_secrets();
    view_.message(viewed);
  } else if (with_name && json.size() > 0) {
    context_.out.print(R"({{"message":"{}","version":{},{})", job.name, job.version, found.header ? "" : "\"body\":");
    if (!found.header) context_.out.write(json.view());
    findings_.write_line(context_.out, found.header ? json.view().substr(1) : "}");
  } else if (json.size() > 0) {
    context_.out.write(json.view());
    context_.out.write('\n');
  }
  const bool failed = decoder_.failed() || (found.size && *found.size != found.bytes.size());
  report_problems(label, found.size ? 4 : 0, failed);
  return failed ? status_findings : status_done;
}

int DecodePrinter::data(const DecodeJob& job, const std::vector<Paste>& pastes) {
  JsonWriter json;
  std::string bytes;
  const auto run = [&](const Paste& paste) {
    bytes.clear();
    for (const std::string& chunk : paste.chunks) bytes += chunk;
    json.clear();
    return decoder_.run(job, bytes_of(bytes), json);
  };
  const Paste* best = nullptr;
  for (const Paste& paste : pastes) {
    if (pastes.size() == 1 || !run(paste).empty() || decoder_.failed() || contains(json.view(), "\"crcValid\":false") ||
        decoder_.found_no_batch())
      continue;
    if (best != nullptr && paste.chunks.size() == best->chunks.size()) warn_of_other(*best, paste);
    if (best == nullptr) best = &paste;
  }
  if (best == nullptr) best = &pastes.front();
  if (!best->warning.empty()) context_.diagnostics.warning("", best->warning);
  if (const std::string wrong = run(*best); !wrong.empty()) return usage_error(context_, "decode", wrong);
  if (!json.ok()) throw_no_memory();
  if (job.what == DecodeWhat::records) {
    const Recognised other =
        decoder_.failed() || decoder_.found_no_batch() ? recognise_bytes(bytes_of(bytes)) : Recognised{};
    if (!other.advice.empty() && other.kind != Recognised::Kind::records)
      context_.diagnostics.warning("", other.advice);
    findings_.check_records(bytes_of(bytes));
    const bool may_skip =
        !context_.input && (decoder_.failed() || decoder_.found_no_batch() || findings_.locates_failure());
    if (const auto sets = may_skip ? batches_after_missing_start(bytes_of(bytes)) : std::vector<Bytes>();
        !sets.empty()) {
      // The skipped bytes may as well be the encoder's mistake.
      if (findings_.names_mistake() && !best->warning.starts_with(starts_at_offset))
        findings_.print(context_.diagnostics, "", true);
      return print_batches(bytes_of(bytes), sets);
    }
  }
  return print(job, bytes_of(bytes), json);
}

int DecodePrinter::print_batches(Bytes bytes, const std::vector<Bytes>& sets) {
  const DecodeJob job{.what = DecodeWhat::records, .name = {}};
  const std::uint8_t* done = bytes.data();
  for (const Bytes set : sets) {
    if (annotate_ && done != bytes.data()) context_.out.write('\n');
    if (set.data() != done)
      context_.diagnostics.error(
          "", format_text("skipped {} that could not be decoded. A batch with a right CRC follows at byte {}, and "
                          "its positions count from there",
                          plural(static_cast<std::size_t>(set.data() - done), "byte"), set.data() - bytes.data()));
    JsonWriter json;
    (void)decoder_.run(job, set, json);
    if (!json.ok()) throw_no_memory();
    findings_.check_records(set);
    (void)print(job, set, json);
    done = set.data() + set.size();
  }
  if (const auto left = static_cast<std::size_t>(bytes.data() + bytes.size() - done); left > 0)
    context_.diagnostics.error("", format_text("skipped {} after the last whole batch", plural(left, "byte")));
  return status_findings;
}

int DecodePrinter::print(const DecodeJob& job, Bytes bytes, const JsonWriter& json) {
  if (annotate_ && job.what == DecodeWhat::header_set) {
    view_.header_set(bytes);
  } else if (annotate_) {
    view_.record_batches(bytes, decoder_.topic());
  } else if (json.size() > 0) {
    findings_.write_line(context_.out, json.view());
  }
  report_problems(job.name, 0, decoder_.failed());
  return decoder_.failed() ? status_findings : status_done;
}

void DecodePrinter::report_problems(const std::string& label, std::size_t offset, bool failed) {
  findings_.print(context_.diagnostics, label, failed);
  for (const Mistake& mistake : decoder_.mistakes())
    context_.diagnostics.illustrated(failed, label.empty() ? "header set" : label,
                                     (&mistake == decoder_.mistakes().data() ? "" : "or ") + mistake.message,
                                     mistake.field.empty() ? "" : excerpt_text(mistake));
  const bool is_explained = !decoder_.mistakes().empty() && decoder_.mistakes().front().kind != "unexplained";
  if (findings_.locates_failure() || is_explained) return;
  for (const Note& note : decoder_.notes()) {
    char path[256];
    const std::string_view name = note.node == no_node ? std::string_view{} : path_of(note.node, path);
    context_.diagnostics.warning(
        label, format_text("{} at {}{}byte {}: {}", name_of(note.rule), name, name.empty() ? "" : ", ",
                           offset + note.offset, message_of(note.rule)));
  }
  if (const Error& error = decoder_.error())
    context_.diagnostics.error(label, format_text("at byte {}, {}", offset + error.offset, explain_error(error)));
}

}  // namespace kparse::cli
