// SPDX-License-Identifier: MIT
#include "model/cluster_id.h"

#include <algorithm>
#include <optional>

#include "kparse/api_key.h"
#include "kparse/node.h"
#include "kparse/walker.h"

namespace kparse::model {
namespace {

struct ClusterIdSink : Sink {
  std::optional<std::string_view> id;
  void null(NodeId /*node*/, Bytes /*bytes*/) noexcept { id = ""; }
  void string(NodeId /*node*/, std::string_view value, Bytes /*bytes*/) noexcept { id = value; }
};

Interest cluster_id_interest() {
  Interest interest = Interest::nothing();
  interest.add(node::metadata_response::cluster_id);
  interest.add(node::describe_cluster_response::cluster_id);
  return interest;
}

}  // namespace

ClusterIdReader::ClusterIdReader() : programs_(cluster_id_interest()) {}

std::string_view ClusterIdReader::read(const Response& response) {
  const bool has_id =
      (response.api_key == api_key::metadata && response.version >= 2) || response.api_key == api_key::describe_cluster;
  if (!has_id || !response.matched || !response.known || !response.header_whole || response.api == nullptr) return {};
  // The topics that follow the id can take megabytes, so the walk gets only the beginning.
  ClusterIdSink sink;
  for (std::size_t size = 0; !sink.id && size < response.body.size();) {
    size = std::min(4 * size + 256, response.body.size());
    (void)walk(programs_.require(*response.api->response, response.version), response.body.first(size), sink);
  }
  const std::string_view id = sink.id.value_or("");
  const bool plausible = id.size() <= 255 && std::ranges::all_of(id, [](char c) { return c >= ' ' && c <= '~'; });
  return plausible ? id : std::string_view();
}

}  // namespace kparse::model
