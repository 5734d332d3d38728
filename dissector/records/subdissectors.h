// SPDX-License-Identifier: GPL-2.0-or-later
// Passes record values and header values to other dissectors: Wireshark's JSON, XML and Protobuf, and those that
// registered in the tables kparse.topic, kparse.content_type and kparse.header, or in the heuristic list kparse.
#pragma once

#include <string_view>

#include "item_writer.h"
#include "kparse/records.h"

namespace kparse::dissector {

void register_subdissector_tables(int proto);
/// Looks at what is registered. Call it before each capture.
void find_subdissectors();

/// A filter or a column may look at something that they add, so that what is wanted can differ between packets.
[[nodiscard]] bool subdissectors_filtered();
/// They have to be called even if the tree is not visible.
[[nodiscard]] bool subdissectors_wanted();
/// One of them is running. The plugin is not reentrant.
[[nodiscard]] bool inside_subdissector() noexcept;

/// The value stands at `at`. What is found goes below `item`, which may be null.
///
/// The first of these that applies gets the value:
/// 1. The format in the first matching row of the table kparse_topic_formats.
/// 2. A dissector in the table kparse.topic, registered for the topic's name.
/// 3. A dissector in kparse.content_type, for the header content-type or contentType in lower case and without
///    parameters.
/// 4. Wireshark's JSON, XML or Protobuf dissector, if the content type names that format. Its parameter messageType or
///    proto selects the Protobuf message.
/// 5. A heuristic dissector in the list kparse.
/// 6. Wireshark's JSON dissector, if there is no content type and the value is a JSON object or array.
///
/// Steps 1 and 2 need the topic's name. Steps 1, 4 and 6 skip a Confluent or Glue schema prefix.
///
/// Wireshark takes up to six rows for a member of JSON. If that is well-formed, they are hidden, and the result is the
/// end of the value that the caller has to show in their place. Otherwise it is empty.
[[nodiscard]] Bytes dissect_value(const ItemWriter&, proto_item* item, const Record&, std::string_view topic, int at);
void dissect_header_value(const ItemWriter&, proto_item* item, const RecordHeader&, int at);

}  // namespace kparse::dissector
