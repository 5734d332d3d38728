// SPDX-License-Identifier: MIT
// Who sends and gets which headers: the rows by topic name, what stands out in them, and which records lack a header.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/common/check_result.h"
#include "analysis/common/describe.h"
#include "analysis/common/topic_clusters.h"
#include "analysis/render/page.h"
#include "kparse/analysis/render.h"
#include "kparse/analysis/summary.h"

namespace kparse::analysis::report {

struct Report;

/// By the index into TopicClientRow::acks.
inline constexpr std::array<std::string_view, 3> acks_names = {"0", "1", "all"};

using HeadersByName = std::map<std::string, ClientHeaderRow, std::less<>>;

struct ClientUse {
  TopicClientRow row;
  HeadersByName headers;
  bool has_all_names = true;  ///< False if a header without a row may have been sent all the same.

  /// Its records without this header. Nothing if that is unknown.
  [[nodiscard]] std::optional<std::uint64_t> lacking(std::string_view name) const;
};

struct TopicUse {
  TopicLabel label;
  std::vector<ClientUse> clients;        ///< By copy, client id and host. Each has records.
  std::array<TopicClientRow, 3> sums{};  ///< By Copy.

  [[nodiscard]] const TopicClientRow& sum(Copy copy) const { return sums.at(static_cast<std::size_t>(copy)); }
  /// The first kind of copy that the topic has.
  [[nodiscard]] Copy main_copy() const;
  /// Summed over the producers. It is not kept, since it can be as large as the whole table of headers.
  [[nodiscard]] HeadersByName produced_headers() const;
  /// Whether a client's records have the produced header names, in the same shares and with sizes that were produced.
  /// Values are not kept, so they are not compared. False if no producer was captured.
  [[nodiscard]] bool is_as_produced(const ClientUse& client, const HeadersByName& sent_headers) const;
};

/// Something that stands out. Its kind is one of these:
/// - omitted: a producer lacks a header that another producer of the topic sends as a rule.
/// - caseOnly: two header names in a topic differ only in letter case.
/// - oldVersion: a client uses Produce before v3 or Fetch before v4, which cannot carry headers.
/// - oldFormat: records are in message format 0 or 1, which has no headers.
/// Its pointers lead into a HeaderUse and its Summary.
struct HeaderNote {
  std::string_view kind;
  const TopicUse* topic = nullptr;    ///< Null for a client with an old version and no records.
  const ClientUse* client = nullptr;  ///< Null for caseOnly.
  std::vector<std::string> names = {};
  std::uint64_t records = 0;               ///< That lack the headers, or have the rarest spelling.
  Stamp packet = {};                       ///< 0 if no packet is known to show it.
  const ClientRow* idle_client = nullptr;  ///< In place of `topic` and `client`.
  std::uint32_t idle_api = 0;              ///< Its api_version().
};

struct HeaderUse {
  HeaderUse(const Summary& summary, const TopicClusters& clusters);
  HeaderUse(const HeaderUse&) = delete;
  HeaderUse& operator=(const HeaderUse&) = delete;

  std::map<std::string, TopicUse> topics;  ///< By TopicLabel::shown().
  std::vector<HeaderNote> notes;           ///< The most records first.
  bool has_all_clients = true;             ///< False after a full table, and for a summary of an earlier release.
  bool has_all_names = true;               ///< Of all clients.
};

/// Its pointers lead into a HeaderUse.
struct RequiredHeader {
  struct Lack {
    const TopicUse* topic;
    const ClientUse* client;
    std::uint64_t records;
  };
  std::string name;           ///< As it was typed, but without a URL's credentials.
  std::uint64_t checked = 0;  ///< Records, counting each copy.
  /// By Copy. Each topic adds only its first kind of copy, so that a record does not count on every hop.
  std::array<std::uint64_t, 3> first_copies = {};
  std::vector<Lack> lacks = {};
  /// Other records without the header: exempt ones, and fetched ones of a topic whose producer is in `lacks`.
  std::vector<Lack> unreported = {};
  std::string doubt = {};  ///< Why no lack would prove nothing, or "".
};
/// Control records are not checked. If a captured producer of a topic lacks the header, its consumers are not named.
[[nodiscard]] RequiredHeader check_required(const Report& report, const std::string& form);
[[nodiscard]] std::vector<RequiredHeader> check_required(const Report& report, const std::vector<std::string>& forms);
/// It has no result if no header is required.
[[nodiscard]] CheckResult check_of(const Report& report, const std::vector<RequiredHeader>& required);

[[nodiscard]] std::string_view name_of(Copy copy) noexcept;
[[nodiscard]] std::string sentence_of(const Report& report, const HeaderNote& note);
[[nodiscard]] std::string sentence_of(const RequiredHeader& required, const RequiredHeader::Lack& lack);

/// The members "topicClients", "clientHeaders" and "headerNotes".
void describe_header_use(Fields& f, const Report& report);
/// The document of `kparse headers`.
void describe_header_view(Fields& f, const Report& report, const std::vector<std::string>& required);
/// For CSV. The first object only names the columns.
void describe_header_lines(Fields& f, const Report& report);
void compose_header_view(Page& page, const Report& report, const RenderOptions& options);
void compose_header_notes(Page& page, const Report& report, std::size_t most);
/// For the report: a table of each client's headers, and one of each topic's producers.
void compose_client_headers(Page& page, const Report& report);
void compose_producers(Page& page, const Report& report);
/// "app (12 records, 1.00 KiB, lz4, acks=all)" for each client id, the most records first.
[[nodiscard]] std::vector<std::string> producer_phrases(const TopicUse& topic);

}  // namespace kparse::analysis::report
