// SPDX-License-Identifier: MIT
#include "model/cluster/cluster_id.h"

#include <algorithm>
#include <optional>

#include "kparse/api_key.h"
#include "kparse/node.h"
#include "kparse/walker.h"
#include "protocol/decode/read_fields.h"
#include "protocol/decode/reliable_part.h"

namespace kparse::model {

ClusterIdReader::ClusterIdReader()
    : programs_(interest_in({node::metadata_response::cluster_id, node::describe_cluster_response::cluster_id})) {}

std::string_view ClusterIdReader::read(const Response& response) {
  const bool has_id =
      (response.api_key == api_key::metadata && response.version >= 2) || response.api_key == api_key::describe_cluster;
  if (!has_id || !response.matched || !response.known || !response.header_whole || response.api == nullptr) return {};
  // The topics that follow the id can take megabytes, so the walk gets only the beginning.
  FieldValue found;
  for (std::size_t size = 0; found.node == no_node && size < response.body.size();) {
    size = std::min(4 * size + 256, response.body.size());
    found = read_field(programs_.require(*response.api->response, response.version), response.body.first(size));
  }
  const std::string_view id = text(found.bytes);
  const bool plausible = id.size() <= 255 && std::ranges::all_of(id, [](char c) { return c >= ' ' && c <= '~'; });
  if (!plausible) return {};
  // A misread id would seem to be a second cluster. Checking each new one is enough.
  if (id != checked_ && response.frame.whole()) {
    const Layout layout = layout_for(*response.api->response, response.version, response.body);
    if (reliable_part(programs_.require(layout), Kind::response, response.body).error) return {};
    checked_ = id;
  }
  return id;
}

}  // namespace kparse::model
