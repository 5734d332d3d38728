// SPDX-License-Identifier: MIT
#include "paste/readings.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "analysis/annotate/cut_body.h"
#include "base/support/format.h"
#include "base/support/sort_rows.h"
#include "capture/file/head.h"
#include "capture/net/decoder.h"
#include "capture/net/segment_writer.h"
#include "kparse/tree.h"
#include "process/library.h"
#include "protocol/decode/plausible.h"

namespace kparse::cli {
namespace {

struct Candidate {
  FoundMessage found;
  Fit fit = Fit::none;
  int evidence = 0;       ///< Ranks the candidates that are Fit::stated.
  bool runs_out = false;  ///< It decodes up to the last byte, and needs more.
};

constexpr auto rank_of = [](const auto& reading) {
  return std::pair(reading.fit, reading.fit == Fit::stated ? reading.evidence : 0);
};

std::string name_and_version(const FoundMessage& m) { return format_text("{} v{}", m.message->name, m.version); }

std::string layout_name(const FoundMessage& m) {
  return m.size ? "a size prefix, a header and a body" : m.header ? "a header and a body" : "a body alone";
}

/// Without "...", the bytes may as well be malformed. A header that the options do not mention is then assumed only if
/// a name follows it, or if the body alone has unlikely values and stops before the end.
int evidence_if_unmarked(const Candidate& c) {
  if (c.evidence >= evidence_of_name && (c.runs_out || !c.found.header)) return c.evidence;
  if (!c.found.header) return c.runs_out || c.evidence >= 0 ? 0 : -2;
  constexpr std::size_t fewest_bytes = 16;  // Anything shorter runs out.
  return c.runs_out && c.evidence >= 0 && c.found.bytes.size() >= fewest_bytes ? -1 : -3;
}

/// The first of the best, with a doubt if another one is exact too.
Candidate best_of(std::vector<Candidate> candidates) {
  sort_rows(candidates, std::greater{}, rank_of);
  Candidate best = std::move(candidates.front());
  for (std::size_t i = 1; i < candidates.size() && candidates[i].fit == Fit::exact; ++i) {
    const FoundMessage& other = candidates[i].found;
    if (other.message != best.found.message && best.found.doubt.empty())
      best.found.doubt = format_text("the bytes also decode as {}; choose with --message", name_and_version(other));
  }
  return best;
}

bool has_known_mistake(diagnose::Diagnoser& diagnoser, const FoundMessage& found) {
  diagnoser.begin_message();
  const diagnose::Diagnosis diagnosis = diagnoser.message(found.for_diagnosis());
  if (!diagnosis.is_explained()) return false;
  // With one of these, the zeros of a response often pass for a Produce request.
  const std::string& kind = diagnosis.mistakes.front().kind;
  return diagnosis.message->api_key != 0 ||
         (kind != "width" && kind != "missing-field" && kind != "extra-field" && kind != "wrong-size" &&
          kind != "wrong-count" && kind != "swapped-fields" && kind != "null-marker");
}

bool agrees(const FoundMessage& found, const MessageHints& hints) {
  return found.message != nullptr && (hints.version < 0 || found.version == hints.version) &&
         (hints.message == nullptr || found.message == hints.message) &&
         (hints.api == nullptr || found.message == hints.api->request || found.message == hints.api->response);
}

class MessageFinder {
 public:
  explicit MessageFinder(const MessageHints& hints) : hints_(hints) {}

  /// Requests that were found stay known, so that their responses can follow in a later call.
  Interpretation read(Bytes bytes) {
    const Requests before = requests_;
    std::vector<std::pair<Interpretation, Requests>> options;
    const auto add = [&](Interpretation reading) {
      options.emplace_back(std::move(reading), std::exchange(requests_, before));
    };
    if (!hints_.header && !hints_.size_prefix) add(single(named(bytes, false, false)));
    if (!hints_.size_prefix) add(single(with_header(bytes, false)));
    // A cut is likelier than a wrong size before another message than the named one.
    const bool looks_cut = std::ranges::any_of(
        options, [](const auto& option) { return rank_of(option.first).second >= evidence_of_name; });
    Interpretation resized = hints_.abbreviated ? Interpretation{} : with_wrong_size(bytes);
    if (looks_cut && resized.fit != Fit::none && !agrees(resized.messages[0], hints_)) resized = {};
    add(std::move(resized));
    add(stream(bytes));
    const std::vector<FoundMessage>& frames = options.back().first.messages;
    const std::string why = frames.empty() ? "" : frames.front().doubt;
    // Among all versions, one often fits by chance. A size prefix seldom does.
    if (hints_.version < 0 && options.back().first.fit == Fit::exact)
      std::rotate(options.begin(), options.end() - 1, options.end());
    sort_rows(options, std::greater{}, [](const auto& option) { return rank_of(option.first); });
    Interpretation& best = options[0].first;
    const bool may_tie = best.fit == Fit::exact || (best.fit == Fit::stated && hints_.abbreviated);
    if (options.size() > 1 && may_tie && rank_of(options[1].first) == rank_of(best))
      best.doubt = format_text("the bytes were read as {}, but also decode as {}; choose with --header or --frame",
                               layout_name(best.messages[0]), layout_name(options[1].first.messages[0]));
    if (best.fit == Fit::none) best.why_unknown = why;
    requests_ = std::move(options[0].second);
    return std::move(best);
  }

 private:
  /// By correlation id.
  using Requests = std::map<std::int32_t, std::pair<const Api*, int>>;

  static Interpretation single(Candidate candidate) {
    return {.messages = {std::move(candidate.found)}, .fit = candidate.fit, .evidence = candidate.evidence};
  }

  bool decodes(const Message& message, int version, Bytes bytes, bool header) {
    if (header) {
      const Api* api = find_api(message.api_key);
      const bool request = message.kind == Kind::request;
      if (api == nullptr || (!request && message.kind != Kind::response)) return false;
      const RequestHeader as_request = decode_request_header(bytes);
      const ResponseHeader as_response = decode_response_header(bytes, response_header_version(*api, version));
      if (request ? as_request.error || as_request.api != api || as_request.version != version
                  : static_cast<bool>(as_response.error))
        return false;
      bytes = bytes.subspan(request ? as_request.size : as_response.size);
    }
    if (hints_.drafts) version = draft_body_version(message, version, bytes);
    const Error error = tree_.fill(programs_, layout_for(message, version, bytes), bytes);
    throw_if_no_memory(error);
    return !error && std::ranges::none_of(tree_.notes(), [](const Note& note) {
      return note.rule == Note::Rule::surplusBytes || note.rule == Note::Rule::otherVersion;
    });
  }

  /// Adds the evidence of the header, and returns the body. Nothing if the header is wrong or cut.
  static std::optional<Bytes> weigh_header(Candidate& candidate) {
    const FoundMessage& found = candidate.found;
    const Api* api = find_api(found.message->api_key);
    if (api == nullptr) return std::nullopt;
    if (found.message == api->response) {
      const ResponseHeader header = decode_response_header(found.bytes, response_header_version(*api, found.version));
      candidate.runs_out = header.error && found.bytes.size() <= 4;
      // No tagged field of a response header is defined.
      return header.error || header.size > 5 ? std::nullopt : std::optional(found.bytes.subspan(header.size));
    }
    const RequestHeader header = decode_request_header(found.bytes);
    if (found.message != api->request || header.api != api || header.version != found.version) return std::nullopt;
    // Any small number starts with the API key of Produce.
    candidate.evidence = header.api_key == 0 ? 2 : evidence_of_name;
    constexpr std::size_t client_id_at = 10;
    if (found.bytes.size() >= client_id_at) {
      const auto size =
          static_cast<std::size_t>(std::max<int>(load_be<std::int16_t>(&found.bytes[client_id_at - 2]), 0));
      const Bytes rest = found.bytes.subspan(client_id_at);
      candidate.evidence += evidence_of_text(rest.first(std::min(size, rest.size())), size);
    }
    candidate.runs_out = header.error.code == Code::truncated;
    return header.error ? std::nullopt : std::optional(found.bytes.subspan(header.size));
  }

  /// Reads the bytes as the start of this message.
  Candidate as_cut(const Message& message, int version, Bytes bytes, bool header) {
    Candidate candidate{{.message = &message, .version = version, .header = header, .bytes = bytes}, Fit::stated};
    if (const std::optional<Bytes> body = header ? weigh_header(candidate) : bytes) {
      if (hints_.drafts) version = draft_body_version(message, version, *body);
      const CutBody cut(programs_, layout_for(message, version, *body), *body, first_fields_);
      candidate.runs_out = cut.runs_out();
      candidate.evidence += cut.evidence();
    }
    if (hints_.abbreviated) {
      candidate.evidence -= candidate.runs_out ? 0 : evidence_of_name;
    } else {
      candidate.evidence = evidence_if_unmarked(candidate);
    }
    return candidate;
  }

  /// The newest of the versions that explain the fields before a cut best.
  Candidate cut_in_any_version(const Message& message, Bytes bytes, bool header) {
    Candidate best{.found = {}, .evidence = hints_.abbreviated ? -evidence_of_name : evidence_of_name};
    std::vector<int> versions;
    for (int version = message.versions.lo; version <= message.versions.hi; ++version) {
      Candidate candidate = as_cut(message, version, bytes, header);
      if (!candidate.runs_out || candidate.evidence < best.evidence) continue;
      if (candidate.evidence > best.evidence) versions.clear();
      versions.push_back(version);
      best = std::move(candidate);
    }
    if (!header || message.kind != Kind::request)
      best.found.doubt =
          format_text("the bytes end early, so the version is a guess (best fit: {}). Choose with --version",
                      join_text(versions, ", "));
    return versions.empty() ? Candidate{} : best;
  }

  /// In the hinted version, or the newest that decodes. `sized`: a size prefix says that the bytes are whole.
  Candidate in_version(const Message& message, Bytes bytes, bool header, bool sized) {
    Candidate candidate{{.message = &message, .version = hints_.version, .header = header, .bytes = bytes}, Fit::exact};
    const bool may_be_whole = sized || !hints_.abbreviated;
    if (hints_.version >= 0) {
      if (!message.versions.has(hints_.version)) return {};
      const bool exact = may_be_whole && decodes(message, hints_.version, bytes, header);
      return exact ? candidate : as_cut(message, hints_.version, bytes, header);
    }
    std::vector<int> versions;
    for (int version = message.versions.lo; version <= message.versions.hi; ++version)
      if (decodes(message, version, bytes, header)) versions.push_back(version);
    if (!sized && (versions.empty() || !may_be_whole)) {
      Candidate cut = cut_in_any_version(message, bytes, header);
      if (cut.fit != Fit::none) return cut;
      candidate.fit = Fit::stated;
      candidate.evidence = -evidence_of_name;
    }
    if (versions.empty()) return {};
    candidate.found.version = versions.back();
    if (versions.size() > 1)
      candidate.found.doubt = format_text("the bytes decode as versions {}; this is the last. Choose with --version",
                                          join_text(versions, ", "));
    return candidate;
  }

  Candidate named(Bytes bytes, bool header, bool sized) {
    if (hints_.message != nullptr) return in_version(*hints_.message, bytes, header, sized);
    if (hints_.api == nullptr) return {};
    return best_of({in_version(*hints_.api->request, bytes, header, sized),
                    in_version(*hints_.api->response, bytes, header, sized)});
  }

  Candidate as_request(Bytes bytes, bool sized) {
    const RequestHeader header = decode_request_header(bytes);
    if (!header.known) return {};
    Candidate candidate{{.message = header.api->request, .version = header.version, .header = true, .bytes = bytes}};
    const bool cut = hints_.abbreviated && !sized;
    // A response with a small correlation id starts like a Produce request.
    const bool named_client = !header.client_id.empty() && std::ranges::all_of(header.client_id, [](char c) {
      return static_cast<unsigned char>(c) >= 0x20;
    });
    if (!header.error && (named_client || (sized && header.api_key != 0))) candidate.fit = Fit::likely;
    if (candidate.fit == Fit::none && cut) {
      if (hints_.message != nullptr || hints_.api != nullptr) return {};
      candidate = as_cut(*header.api->request, header.version, bytes, true);
      return candidate.runs_out && candidate.evidence >= evidence_of_name ? candidate : Candidate{};
    }
    if (decodes(*header.api->request, header.version, bytes, true)) candidate.fit = Fit::exact;
    if (candidate.fit == Fit::none && sized && has_known_mistake(diagnoser_, candidate.found))
      candidate.fit = Fit::likely;
    return candidate;
  }

  /// Why a whole frame is neither a request nor a response, if more can be said than that.
  [[nodiscard]] std::string why_unknown(Bytes bytes) const {
    const RequestHeader header = decode_request_header(bytes);
    if (!requests_.empty() && bytes.size() >= 4 && (header.api == nullptr || header.api_key == 0))
      return format_text(
          "if this is a response, its correlation id is wrong: it is {}, but {} {}",
          load_be<std::int32_t>(bytes.data()),
          requests_.size() == 1 ? "the request before it has" : "no request before it has that, only such as",
          requests_.begin()->first);
    if (header.api == nullptr || header.api_key == 0 || header.known || bytes.size() < 8) return "";
    const auto [lowest, highest] = header.api->request->versions;
    return format_text(
        "the header says {} v{}, but kparse knows only versions {} to {}. For a response, put its "
        "request before it, or pass --message and --version",
        header.api->name, header.version, lowest, highest);
  }

  /// One message that is right except for its size prefix.
  Interpretation with_wrong_size(Bytes bytes) {
    if (bytes.size() < 8 || load_be<std::uint32_t>(bytes.data()) == bytes.size() - 4) return {};
    Candidate candidate = with_header(bytes.subspan(4), false);
    // Among all versions of a response, one often fits by chance.
    if (candidate.fit != Fit::exact || (hints_.version < 0 && candidate.found.message->kind != Kind::request))
      return {};
    candidate.found.size = load_be<std::uint32_t>(bytes.data());
    return {{std::move(candidate.found)}, Fit::likely};
  }

  Candidate as_response(Bytes bytes) {
    const auto request = bytes.size() < 4 ? requests_.end() : requests_.find(load_be<std::int32_t>(bytes.data()));
    if (request == requests_.end()) return {};
    const Message& message = *request->second.first->response;
    int version = request->second.second;
    bool exact = decodes(message, version, bytes, true);
    // A broker refuses an ApiVersions request that is too new for it in version 0.
    const bool refuses = message.name == "ApiVersionsResponse" && refuses_version(bytes.subspan(4));
    if (!exact && refuses && (exact = decodes(message, 0, bytes, true))) version = 0;
    return {{.message = &message, .version = version, .header = true, .bytes = bytes},
            exact ? Fit::exact : Fit::likely};
  }

  /// A small correlation id or count at the start of a response reads as the header of a Produce request.
  bool fits_by_chance(const Candidate& request, const Candidate& stated, bool sized) {
    if (request.fit < Fit::likely) return false;
    const FoundMessage& found = request.found;
    const bool response = stated.fit == Fit::stated && stated.found.message->kind == Kind::response;
    if (request.fit == Fit::likely && response) return true;
    if (sized || found.message->api_key != 0) return false;
    if (request.fit == Fit::exact)
      return response && stated.runs_out &&
             stated.evidence > as_cut(*found.message, found.version, found.bytes, true).evidence;
    const Candidate body = named(found.bytes, false, false);
    return body.runs_out && body.found.message->api_key != 0 && body.found.message->kind == Kind::response;
  }

  Candidate with_header(Bytes bytes, bool sized) {
    Candidate request = as_request(bytes, sized);
    Candidate stated = named(bytes, true, sized);
    if (fits_by_chance(request, stated, sized)) request.fit = Fit::none;
    Candidate best = best_of({as_response(bytes), std::move(stated), std::move(request)});
    if (best.fit == Fit::none) return {{.header = true, .bytes = bytes, .doubt = sized ? why_unknown(bytes) : ""}};
    if (best.found.message->kind == Kind::request && bytes.size() >= 8) {
      requests_[load_be<std::int32_t>(bytes.data() + 4)] = {find_api(best.found.message->api_key), best.found.version};
    } else if (bytes.size() >= 4) {
      requests_.erase(load_be<std::int32_t>(bytes.data()));
    }
    return best;
  }

  Interpretation stream(Bytes bytes) {
    Interpretation reading;
    Fit worst = Fit::exact;
    while (!bytes.empty()) {
      const std::uint32_t size = bytes.size() < 4 ? 0 : load_be<std::uint32_t>(bytes.data());
      if (size < 4 || size > INT32_MAX) {
        reading.messages.push_back({.bytes = bytes});
        worst = Fit::none;
        break;
      }
      const Bytes frame = bytes.subspan(4, std::min<std::size_t>(size, bytes.size() - 4));
      bytes = bytes.subspan(4 + frame.size());
      Candidate candidate = with_header(frame, frame.size() == size);
      const bool only_stated = candidate.fit == Fit::stated;
      if (reading.messages.empty()) reading.evidence = candidate.evidence;
      candidate.found.size = size;
      candidate.found.followed = !bytes.empty();
      if (frame.size() < size) {
        candidate.fit = std::min(candidate.fit, Fit::likely);
      } else if (only_stated && bytes.empty()) {
        candidate.fit = Fit::likely;
      }
      // A small correlation id passes for the size of a whole frame, which then does not decode.
      if (hints_.abbreviated && reading.messages.empty() && frame.size() == size && !hints_.size_prefix && only_stated)
        return {};
      worst = std::min(worst, candidate.fit);
      reading.fit = std::max(reading.fit, candidate.fit);
      reading.messages.push_back(std::move(candidate.found));
    }
    if (worst != Fit::exact) reading.fit = std::min(reading.fit, Fit::likely);
    return reading;
  }

  const MessageHints& hints_;
  ProgramSet programs_{Interest::everything()};
  Tree tree_{16};
  Tree first_fields_{1000};
  diagnose::Diagnoser diagnoser_;
  Requests requests_;
};

}  // namespace

diagnose::MessageBytes FoundMessage::for_diagnosis() const noexcept {
  using diagnose::Start;
  return {.bytes = size ? Bytes(bytes.data() - 4, bytes.size() + 4) : bytes,
          .start = size     ? Start::size
                   : header ? Start::header
                            : Start::body,
          .extent = missing() > 0 ? diagnose::Extent::cut : diagnose::Extent::whole,
          .message = message,
          .version = version,
          .followed = followed};
}

ViewedMessage FoundMessage::for_view() const {
  ViewedMessage viewed{.size = size, .bytes = bytes, .message = message, .version = version, .cut = is_cut()};
  if (message == nullptr || !header) return viewed;
  const Api& api = *find_api(message->api_key);
  const bool request = message->kind == Kind::request;
  viewed.header = request ? ViewedMessage::Header::request : ViewedMessage::Header::response;
  viewed.header_version = request ? request_header_version(api, version) : response_header_version(api, version);
  return viewed;
}

Interpretation find_messages(const std::vector<std::string>& chunks, const MessageHints& hints, std::string& joined) {
  // Each reading copies the known requests, so very many chunks are read only as a stream.
  constexpr std::size_t most_chunks = 1000;
  joined.clear();
  for (const std::string& chunk : chunks) joined += chunk;
  Interpretation best = MessageFinder(hints).read(bytes_of(joined));
  if (chunks.size() > 1 && chunks.size() <= most_chunks && (best.fit != Fit::exact || !best.messages[0].size)) {
    MessageFinder finder(hints);
    Interpretation each{{}, Fit::exact};
    for (const std::string& chunk : chunks) {
      const Interpretation one = finder.read(bytes_of(chunk));
      each.messages.insert(each.messages.end(), one.messages.begin(), one.messages.end());
      each.fit = std::min(each.fit, one.fit);
    }
    if (each.fit > best.fit || (each.fit == best.fit && (best.messages.empty() || !best.messages[0].size)))
      best = std::move(each);
  }
  if (best.fit != Fit::none && std::ranges::none_of(best.messages, [&](const auto& m) { return agrees(m, hints); })) {
    const auto known = std::ranges::find_if(best.messages, [](const FoundMessage& m) { return m.message != nullptr; });
    return {{},
            Fit::none,
            format_text("the header says {}, which is not what --message and --version say", name_and_version(*known))};
  }
  if (hints.abbreviated && best.fit != Fit::exact && !best.messages.empty()) {
    FoundMessage& last = best.messages.back();
    last.abbreviated = !last.size || last.missing() > 0;
  }
  return best;
}

std::optional<FoundMessage> with_broken_header(Bytes bytes, const MessageHints& hints) {
  if (bytes.size() < 8 || hints.message != nullptr || hints.api != nullptr) return std::nullopt;
  const FoundMessage request{.header = true, .size = load_be<std::uint32_t>(bytes.data()), .bytes = bytes.subspan(4)};
  diagnose::Diagnoser diagnoser;
  return has_known_mistake(diagnoser, request) ? std::optional(request) : std::nullopt;
}

std::size_t strip_packet_headers(std::vector<std::string>& chunks) {
  std::set<std::pair<std::string, std::string>> connections;
  std::set<std::pair<std::string, std::uint32_t>> sent;
  capture::Decoder decoder;
  for (std::string& chunk : chunks) {
    const auto ip = capture::find_ip_header(bytes_of(chunk), true);
    if (!ip) continue;
    capture::Packet packet;
    packet.data = bytes_of(chunk).subspan(*ip);
    packet.wire_length = static_cast<std::uint32_t>(packet.data.size());
    packet.link_type = capture::raw_ip;
    capture::Segment segment;
    if (decoder.decode(packet, segment) != capture::Decoded::tcp) continue;
    const std::string source = segment.source.text();
    const std::string destination = segment.destination.text();
    connections.emplace(std::min(source, destination), std::max(source, destination));
    const bool is_new = !segment.payload.empty() && sent.emplace(source, segment.seq).second;
    chunk = is_new ? std::string(text(segment.payload)) : "";
  }
  if (!connections.empty()) std::erase(chunks, "");
  return connections.size();
}

}  // namespace kparse::cli
