// SPDX-License-Identifier: GPL-2.0-or-later
// Records and their headers as items.
#pragma once

#include <string_view>

#include "batch_links.h"
#include "item_writer.h"
#include "record_fate.h"
#include "record_set.h"
#include "record_text.h"

namespace kparse::dissector {

/// What of records is to be made. Found once for a record set.
struct RecordWants {
  bool all = false;      ///< the tree is visible
  bool records = false;  ///< anything of records
  bool content = false;  ///< keys and values, or what is in them
  bool headers = false;  ///< of records
  bool sizes = false;    ///< what only an opened batch tells of itself, or expert items
  bool layout = false;       ///< lengths, counts and deltas
  bool compression = false;  ///< the framing of compressed records
  bool conventions = false;  ///< trace ids, schema ids and the like
  bool subdissect = false;   ///< what other dissectors find in values
  bool schemas = false;      ///< keys and values decoded by their schemas
  bool links = false;        ///< assigned offsets, and links between Produce and Fetch
  bool list = false;         ///< the fields kparse.list.* and the short names
  bool fate = false;
  int record_fields = 0, header_fields = 0, batch_fields = 0;  ///< how many are asked for

  [[nodiscard]] static RecordWants of(proto_tree*);
};

/// `tvb` holds what was opened of the batch, from `at` on.
struct RecordPlace {
  tvbuff_t* tvb;
  int at;
  packet_info* pinfo;
  const RecordSet& set;
  const LinkedBatch* linked;  ///< may be null
  const BatchFate* fate = nullptr;  ///< null unless it is wanted
  bool has_credential = false;  ///< somewhere in the batch

  /// Hides the undecoded bytes of such a batch, and of Kafka's own topics, whose records may hold secrets.
  [[nodiscard]] ItemWriter writer(proto_tree*, const RecordWants&) const;
};

/// Adds the items of a whole header that covers `size` bytes, and returns the writer for its parts. See
/// add_header_row(), which is called if `has_row`.
[[nodiscard]] ItemWriter open_header(const ItemWriter&, const RecordHeader&, std::string_view label, Bytes readable, int at,
                                     int size, bool has_row = true);

/// A record's key or value.
struct RecordContent {
  RecordPart part;
  Bytes bytes;
  int at;
  int length_size = 0;           ///< The built-in dissector's item also covers so many bytes before it.
  std::string_view json = {};    ///< Of Kafka's own records.
  DecodedValue by_schema = {};
  bool secret = false;
};
/// Returns its row, or null. A null key has none.
proto_item* add_content(const ItemWriter&, const RecordContent&, bool has_row = true);

/// The items that a header's value has in all formats. Returns the item of its bytes, if there is one.
proto_item* add_header_value(const ItemWriter&, const RecordHeader&, int at);
/// Call it when that item has all items below it.
void show_header_value_as_text(const ItemWriter&, proto_item* bytes);

/// The items that records of all formats have. Use one at a time: they share the memory of `decoded`.
struct RecordItems {
  const RecordWants& wants;
  const Batch& batch;
  const Record& record;  ///< Without its credentials.
  const RecordPlace& place;
  Decoded decoded;
  ItemWriter out;
  proto_tree* batch_tree;
  bool is_masked;                    ///< `record` is a copy.
  tvbuff_t* masked_key = nullptr;    ///< If that has another key, which is in no tab of the byte view.
  tvbuff_t* masked_value = nullptr;  ///< The same for its value.

  RecordItems(const RecordWants&, const Batch&, const Record&, const RecordPlace&, proto_tree*);
  /// Adds a row for the record, with its place, fate, links and JSON. Later items go below it.
  void open_row(const RecordRow&);
  void add_key(int at) const;
  void add_value(int at) const;
  void add_conventions() const;
};

/// A record of magic 2.
void add_record(const RecordWants&, const Batch&, const RecordRow&, const RecordPlace&, proto_tree*);

}  // namespace kparse::dissector
