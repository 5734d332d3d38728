// SPDX-License-Identifier: MIT
#include "proxy/refusal.h"

#include <algorithm>
#include <charconv>
#include <iterator>
#include <new>
#include <string>
#include <utility>

#include "kparse/api_key.h"
#include "kparse/builder.h"
#include "kparse/encode.h"
#include "proxy/patch.h"

namespace kparse::proxy {
namespace {

bool names_an_item(Mark mark) noexcept {
  return mark == Mark::topic || mark == Mark::topic_id || mark == Mark::partition || mark == Mark::group ||
         mark == Mark::transactional_id || mark == Mark::member;
}

/// Whether a response's field repeats this field of the request.
bool repeats(const Field& response, const Field& request) noexcept {
  if (response.type != request.type || response.array) return false;
  if (names_an_item(response.mark)) return response.mark == request.mark && response.name != "leader";
  // Wider numbers of the same name are results, such as the timestamp of ListOffsets.
  return response.name == request.name && (response.type == Type::string || response.type == Type::uuid ||
                                           response.type == Type::int8 || response.map_key);
}

/// Follows the response's schema. Each struct has a row of the request as its source: a struct, or a single value.
class RefusalWriter {
 public:
  RefusalWriter(const Message& response, int version, const Body& request, std::int16_t error_code, Writer& out)
      : response_(response),
        version_(version),
        flexible_(response.flexible.has(version)),
        request_(request),
        error_code_(error_code),
        out_(out) {}

  void write_struct(NodeId node, Body::Row source) {
    const std::vector<NodeId> members = members_of(node);
    std::int16_t error_code = error_code_;
    if (node == response_.root && belongs_below_top_level(response_, error_code) &&
        std::ranges::any_of(members, [&](NodeId member) { return !elements_for(member, source).empty(); }))
      error_code = 0;
    for (const NodeId member : members) {
      const Field& f = field(member);
      if (f.array) {
        const std::vector<Body::Row> elements = elements_for(member, source);
        write_length(f, static_cast<std::int32_t>(elements.size()));
        for (const Body::Row element : elements) write_struct(member, element);
      } else if (f.type == Type::structure) {
        f.nullable.has(version_) ? out_.be<std::int8_t>(-1) : write_struct(member, source);
      } else if (f.mark == Mark::error) {
        out_.be(std::exchange(error_code, 0));  // A second error field is about something else.
      } else {
        write_value(f, source_of(f, source, member == first_string(members)));
      }
    }
    if (flexible_) out_.uvarint(0);
  }

 private:
  [[nodiscard]] std::vector<NodeId> members_of(NodeId node) const {
    std::vector<NodeId> members;
    for (unsigned n = node + 1U; n <= node + unsigned{field(node).below}; n += fields()[n].below + 1U)
      if (fields()[n].versions.has(version_) && !fields()[n].tagged.has(version_))
        members.push_back(static_cast<NodeId>(n));
    return members;
  }

  [[nodiscard]] static NodeId first_string(const std::vector<NodeId>& members) {
    for (const NodeId member : members)
      if (field(member).type == Type::string && !field(member).name.ends_with("Message")) return member;
    return no_node;
  }

  [[nodiscard]] bool has_error_field(NodeId node) const {
    return any_field_below(node, [this](const Field& f) { return f.mark == Mark::error && f.versions.has(version_); });
  }

  /// Whether the elements of a response's array repeat those of this array of the request.
  [[nodiscard]] bool corresponds(NodeId array, NodeId request_array) const {
    std::vector<NodeId> sources = members_of(request_array);
    sources.push_back(request_array);
    for (const NodeId member : members_of(array))
      for (const NodeId source : sources)
        if ((source == request_array || !field(source).array) && repeats(field(member), field(source))) return true;
    return false;
  }

  [[nodiscard]] std::vector<Body::Row> elements_for(NodeId array, Body::Row source) const {
    const Field& f = field(array);
    if (!f.array || f.type != Type::structure) return {};
    const bool has_errors = has_error_field(array);
    std::vector<Body::Row> related, all;
    for (const Body::Row row : request_.children(source)) {
      if (request_[row].what != TreeNode::What::array) continue;
      const std::string_view name = field(request_[row].node).name;
      if (name == "forgottenTopicsData") continue;
      const std::vector<Body::Row> elements = request_.children(row);
      all.insert(all.end(), elements.begin(), elements.end());
      if (has_errors ? name == f.name || corresponds(array, request_[row].node) : name == f.name && name == "entity")
        related.insert(related.end(), elements.begin(), elements.end());
    }
    if (!related.empty() || !has_errors || source != 0) return related;
    // Some results share no field with the request and are matched by position, as in CreateAcls.
    if (!any_field_below(array, [](const Field& below) { return below.mark == Mark::topic; })) return all;
    // AlterReplicaLogDirs has its topics one level deeper in the request than in the response.
    for (const Body::Row element : all) std::ranges::copy(elements_for(array, element), std::back_inserter(related));
    return related;
  }

  [[nodiscard]] std::optional<Body::Row> source_of(const Field& f, Body::Row source, bool is_first_string) const {
    const std::vector<Body::Row> rows = request_[source].leaf() ? std::vector{source} : request_.children(source);
    for (const Body::Row row : rows)
      if (request_[row].leaf() && repeats(f, field(request_[row].node))) return row;
    // The key of a result that has another name than in the request, as in FindCoordinator.
    if (is_first_string && f.mark == Mark::none && f.parent != response_.root)
      for (const Body::Row row : rows)
        if (request_[row].what == TreeNode::What::string) return row;
    return std::nullopt;
  }

  void write_length(const Field& f, std::int32_t length) {
    if (flexible_) return out_.uvarint(static_cast<std::uint32_t>(length + 1));
    f.type == Type::string && !f.array ? out_.be(static_cast<std::int16_t>(length)) : out_.be(length);
  }

  /// Brokers give -1 for the offsets, ids and ports of a failed request.
  [[nodiscard]] static std::int64_t unknown_number(const Field& f) {
    std::int64_t number = f.default_value == "true" ? 1 : 0;
    if ((f.type == Type::int64 && !f.name.ends_with("Ms")) || f.mark == Mark::broker_id || f.mark == Mark::port ||
        f.mark == Mark::producer_epoch)
      number = -1;
    if (!f.default_value.empty())
      (void)std::from_chars(f.default_value.data(), f.default_value.data() + f.default_value.size(), number);
    return number;
  }

  void write_value(const Field& f, std::optional<Body::Row> source) {
    if (source && request_[*source].what == TreeNode::What::null) source.reset();
    const std::int64_t number = source ? request_[*source].integer : unknown_number(f);
    const std::string_view bytes = source ? request_.text(*source) : std::string_view();
    switch (f.type) {
      case Type::boolean:
      case Type::int8:
        return out_.be(static_cast<std::int8_t>(number));
      case Type::int16:
      case Type::uint16:
        return out_.be(static_cast<std::int16_t>(number));
      case Type::int32:
      case Type::uint32:
        return out_.be(static_cast<std::int32_t>(number));
      case Type::int64:
        return out_.be(number);
      case Type::float64:
        return out_.be<std::int64_t>(0);
      case Type::uuid:
        return source ? out_.text(bytes) : out_.text(std::string(16, '\0'));
      default:
        write_length(f, !source && f.type == Type::string && f.nullable.has(version_)
                            ? -1
                            : static_cast<std::int32_t>(bytes.size()));
        return out_.text(bytes);
    }
  }

  const Message& response_;
  const int version_;
  const bool flexible_;
  const Body& request_;
  const std::int16_t error_code_;
  Writer& out_;
};

/// KIP-511: this response has version 0 whatever the request's, and names the versions to retry with.
void write_unsupported_api_versions(int version, std::int16_t error_code, Writer& out) {
  out.be(error_code);
  out.be<std::int32_t>(1);
  out.be<std::int16_t>(api_key::api_versions);
  out.be<std::int16_t>(0);
  out.be(static_cast<std::int16_t>(std::max(version - 1, 0)));
}

/// The bytes of a Metadata response frame from its brokers up to its topics. Empty if it cannot be decoded.
Bytes broker_list_in(Bytes frame, int version, Body& scratch) {
  const Api& api = *find_api(api_key::metadata);
  const ResponseHeader header = decode_response_header(frame.subspan(4), response_header_version(api, version));
  if (header.error) return {};
  const Bytes body = frame.subspan(4 + header.size);
  if (!scratch.decode(*api.response, version, body)) return {};
  std::size_t begin = 0, end = 0;
  for (const Body::Row row : scratch.children(0)) {
    if (field(scratch[row].node).name == "brokers") begin = scratch[row].offset;
    if (field(scratch[row].node).name == "topics") end = scratch[row].offset;
  }
  return body.subspan(begin, end - begin);
}

}  // namespace

std::vector<std::uint8_t> build_refusal(const RequestHeader& header, const Body& request, std::int16_t error_code) {
  const Message& response = *header.api->response;
  Writer out;
  const std::size_t begun = begin_frame(out);
  write_response_header(*header.api, header.version, header.correlation_id, out);
  if (header.api_key == api_key::api_versions && error_name(error_code) == "UNSUPPORTED_VERSION") {
    write_unsupported_api_versions(header.version, error_code, out);
  } else {
    RefusalWriter(response, header.version, request, error_code, out).write_struct(response.root, 0);
  }
  if (!end_frame(out, begun) || !out.ok()) throw std::bad_alloc();
  return {out.view().begin(), out.view().end()};
}

std::vector<std::uint8_t> build_broker_list_request(const RequestHeader& refused) {
  MessageBuilder request("MetadataRequest", refused.version);
  request.clear("topics");
  Writer out;
  const auto client_id = refused.client_id_null ? std::nullopt : std::optional(refused.client_id);
  if (request.write_frame(out, refused.correlation_id, client_id)) throw std::bad_alloc();
  return {out.view().begin(), out.view().end()};
}

void add_broker_list(std::vector<std::uint8_t>& refusal, int version, Bytes response, Body& scratch) {
  const Bytes brokers = broker_list_in(response, version, scratch);
  const Bytes replaced = broker_list_in(refusal, version, scratch);
  if (brokers.empty() || replaced.empty()) return;
  const std::uint8_t* const content = refusal.data() + 4;
  const std::uint8_t* const end = refusal.data() + refusal.size();
  Writer out;
  const std::size_t begun = begin_frame(out);
  out.bytes({content, replaced.data()});
  out.bytes(brokers);
  out.bytes({replaced.data() + replaced.size(), end});
  if (!end_frame(out, begun) || !out.ok()) throw std::bad_alloc();
  refusal.assign(out.view().begin(), out.view().end());
}

}  // namespace kparse::proxy
