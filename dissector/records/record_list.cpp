// SPDX-License-Identifier: GPL-2.0-or-later
#include "record_list.h"

#include <cinttypes>
#include <utility>

#include "fields.h"
#include "preferences.h"
#include "record_filter.h"

namespace kparse::dissector {
namespace {

/// Of the current message. Wireshark's errors skip destructors, so only begin_record_list() resets it.
struct RecordList {
  proto_tree* message = nullptr;
  tvbuff_t* tvb = nullptr;
  bool begun = false;
  proto_tree* rows = nullptr;  ///< Null unless the list is displayed.
  std::uint64_t records = 0, listed = 0, filtered = 0, unreadable_batches = 0;
} record_list;

void say_omitted(std::uint64_t count, const char* what, const char* why, const char* more = "") {
  if (count == 0) return;
  generated(proto_tree_add_uint64_format(record_list.rows, fields.list.omitted, record_list.tvb, 0, 0, count,
                                         "%s: %" PRIu64 ". %s%s", what, count, why, more));
}

}  // namespace

void begin_record_list(proto_tree* message, tvbuff_t* tvb) { record_list = {.message = message, .tvb = tvb}; }

void list_record_set() {
  RecordList& list = record_list;
  if (std::exchange(list.begun, true) || !list.message) return;
  if (!displayed(list.message) || preferences.max_listed_records == 0) {
    if (asked_for(fields.list.root))
      hidden(proto_tree_add_item(list.message, fields.list.root, list.tvb, 0, 0, ENC_NA));
    return;
  }
  proto_item* const first = list.message->first_child;
  proto_item* const root = generated(proto_tree_add_item(list.message, fields.list.root, list.tvb, 0, 0, ENC_NA));
  list.rows = proto_item_add_subtree(root, subtrees.list);
  if (!first) return;
  // An item can only be moved behind another.
  if (first->next != root) proto_tree_move_item(list.message, first, root);
  proto_tree_move_item(list.message, root, first);
}

void list_batch(const OpenedBatch& batch) {
  record_list.records += batch.records.size() + batch.left_out;
  record_list.filtered += batch.filtered;
  if (batch.error) ++record_list.unreadable_batches;
}

void list_incomplete_batch() noexcept { ++record_list.unreadable_batches; }

void list_broken_record() noexcept { ++record_list.records; }

proto_tree* add_record_row(const ItemWriter& batch, int at, int size, const char* label) {
  RecordList& list = record_list;
  proto_tree* tree = batch.tree;
  if (list.rows && list.listed < preferences.max_listed_records) {
    tree = list.rows;
    ++list.listed;
  }
  if (displayed(tree) || asked_for(fields.record.row))
    tree = add_branch(tree, fields.record.row, subtrees.record, batch.tvb, at, size, label);
  if (asked_for(fields.list.record)) hidden(proto_tree_add_item(tree, fields.list.record, batch.tvb, at, size, ENC_NA));
  return tree;
}

void end_record_list(bool is_whole) {
  const RecordList& list = record_list;
  if (!list.rows) return;
  if (list.listed == list.records + list.filtered)
    proto_item_set_text(list.rows, "Records: %" PRIu64, list.listed);
  else
    proto_item_set_text(list.rows, "Records: %" PRIu64 " of %" PRIu64, list.listed, list.records + list.filtered);
  if (list.unreadable_batches > 0 || !is_whole) proto_item_append_text(list.rows, ", and perhaps more");
  say_omitted(list.records - list.listed, "Records not listed",
              list.listed < preferences.max_listed_records
                  ? "Raise the limit that the message names, or select records with kparse.only_key and its like"
                  : "They are in the message's body; or raise kparse.max_listed_records");
  say_omitted(list.filtered, "Records not listed", "They do not match ", list.filtered > 0 ? record_filter_text() : "");
  say_omitted(list.unreadable_batches, "Batches that cannot be read to their end", "The message's body says why");
  if (!is_whole)
    generated(proto_tree_add_uint64_format(list.rows, fields.list.omitted, list.tvb, 0, 0, 1,
                                           "The rest of the message is malformed or was not captured"));
}

}  // namespace kparse::dissector
