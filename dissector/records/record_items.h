// SPDX-License-Identifier: GPL-2.0-or-later
// Records and their headers as items.
#pragma once

#include <string_view>
#include <utility>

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
  bool list = false;         ///< the list at the top of the message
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
  bool is_masked;                    ///< `record` is a copy.
  tvbuff_t* masked_value = nullptr;  ///< If that has another value, which is in no tab of the byte view.

  RecordItems(const RecordWants&, const Batch&, const Record&, const RecordPlace&, proto_tree*);
  /// Adds a row for the record, with its links and its JSON. Later items go below it.
  void open_row(const RecordRow&);
  void add_key(int at) const;
  void add_value(int at) const;
  /// The writer for the items of the value, and where they begin. `at` is its place in the batch.
  [[nodiscard]] std::pair<ItemWriter, int> value_writer(int at) const;
  void add_conventions() const;
};

/// A record of magic 2.
void add_record(const RecordWants&, const Batch&, const RecordRow&, const RecordPlace&, proto_tree*);

}  // namespace kparse::dissector
