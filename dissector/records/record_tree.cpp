// SPDX-License-Identifier: GPL-2.0-or-later
#include "record_tree.h"

#include "batch_items.h"
#include "broken_items.h"
#include "compression_items.h"
#include "decompressed_bytes.h"
#include "draft_items.h"
#include "experts.h"
#include "fields.h"
#include "hidden_credentials.h"
#include "item_writer.h"
#include "protocol/dump/payload.h"
#include "kparse/record_walk.h"
#include "link_items.h"
#include "listeners.h"
#include "message_items.h"
#include "mistake_items.h"
#include "notices.h"
#include "preferences.h"
#include "record_filter.h"
#include "record_items.h"
#include "record_list.h"
#include "record_names.h"
#include "record_set.h"
#include "protocol/records/first_batch.h"
#include "protocol/schema/secrets.h"
#include "tree_plan.h"

namespace kparse::dissector {
namespace {

// Upper bounds for the items in full detail, with their hidden twins.
constexpr std::int64_t full_batch_cost = 100, full_record_cost = 120, full_header_cost = 14;

struct SetItems {
  tvbuff_t* tvb;
  int at;
  const RecordSet& set;
  packet_info* pinfo;
  proto_tree* tree;
  RecordWants wants;
};

bool is_message(const Batch& b) noexcept { return b.magic < 2 || b.draft; }
bool is_plain_message(const Batch& b) noexcept { return is_message(b) && b.codec == Codec::none; }

/// Returns how many records found a place in the tree.
std::size_t add_rows(const OpenedBatch& o, Bytes entry, const RecordPlace& place, proto_tree* tree) {
  std::size_t added = 0;
  for (const RecordRow& row : o.records) {
    if (budget.room(tree) <= 0) break;
    if (displayed(tree)) {
      budget.choose_detail(tree, record_cost(row.record), full_record_cost + full_header_cost * row.record.header_count);
      if (!visible(tree)) ++budget.omitted.abridged_records;
    }
    const RecordWants wants = RecordWants::of(tree);
    if (is_plain_message(o.batch))
      add_plain_message(wants, o.batch, row.record, entry, place, tree);
    else if (is_message(o.batch))
      add_inner_message(wants, o.batch, row, place, tree);
    else
      add_record(wants, o.batch, row, place, tree);
    ++added;
  }
  return added;
}

/// The records of a readable batch, the fields of a broken one, and one item for the bytes after them.
void add_opened(const SetItems& s, const OpenedBatch& o, Bytes entry, const BrokenRecord* broken, RecordPlace place, proto_tree* tree) {
  const Batch& b = o.batch;
  const Bytes bytes = is_plain_message(b) ? entry : b.codec == Codec::none ? b.payload : b.opened;
  if (b.codec == Codec::none) {
    place.at += static_cast<int>(bytes.data() - entry.data());
  } else {
    if (bytes.empty() || (o.records.empty() && !broken)) return;
    const KeptBatch kept = keep_decompressed(bytes, s.tvb, s.pinfo);
    budget.omitted.oversized_records += kept.tvb ? 0 : o.records.size();
    if (!kept.tvb) return;
    place.tvb = kept.tvb;
    place.at = kept.at;
  }
  const Detail batch_detail = budget.detail;
  const std::size_t added = add_rows(o, entry, place, tree);
  budget.detail = batch_detail;
  budget.omitted.missing_records += o.records.size() - added;
  (o.records.size() == preferences.max_records ? budget.omitted.surplus_records : budget.omitted.missing_records) += o.left_out;

  const ItemWriter out = place.writer(tree, RecordWants::of(tree));
  std::size_t end = !is_plain_message(b) ? o.intact_end : o.intact > 0 ? entry.size() : message_format::attributes.end;
  if (added > 0 && added < o.records.size() + o.left_out) {
    const std::size_t shown_end = o.records[added - 1].at + o.records[added - 1].size;
    out.undecoded(place.at + static_cast<int>(shown_end), static_cast<int>(end - shown_end));
  }
  if (broken) {
    RecordPlace of_broken = place;
    of_broken.has_credential = may_hold_credential(bytes.subspan(broken->begin));
    add_broken_record(of_broken.writer(tree, RecordWants::of(tree)), *broken, bytes, place);
    end = broken->end;
  }
  out.undecoded(place.at + static_cast<int>(end), static_cast<int>(bytes.size() - end));
}

/// Whether any item may have or cover a batch's raw bytes.
bool shows_raw_bytes(const SetItems& s) { return !preferences.show_secrets && (displayed(s.tree) || compression_fields_asked_for()); }

bool batch_may_hold_credential(const OpenedBatch& o, Bytes entry, bool cut) noexcept {
  if (o.has_credential || !(o.error || cut)) return o.has_credential;
  const bool is_decompressed = o.batch.codec != Codec::none && o.batch.opened.data() && !cut;
  return is_decompressed ? may_hold_credential(o.batch.opened) : batches_may_hold_credential(entry);
}

OpenedBatch open_batch(const SetItems& s, Bytes entry, bool cut) {
  const bool search = shows_raw_bytes(s);
  RecordOptions options = record_options();
  options.open = s.wants.records || s.wants.sizes || records_are_filtered() || cut || search;
  // A record adds no item unless it has a field that is asked for, so only memory limits the rows.
  const unsigned most = s.wants.records ? std::max(prefs.gui_max_tree_items, 1'000'000U) : 1;
  const unsigned rows = preferences.max_records > 0 ? std::min(preferences.max_records, most) : most;
  return cut ? read_cut_batch(s.set, CutBatch(entry, entry.size()), options, rows, search) : read_batch(s.set, entry, options, rows, search);
}

void mark_unverified(const SetItems& s, const OpenedBatch& o, Bytes entry, proto_tree* tree) {
  const std::string_view remark = CutBatch(entry, entry.size()).remark(static_cast<std::uint64_t>(o.intact));
  if (remark.empty())
    expert_add_info_format(s.pinfo, tree, &experts.partial_batch,
                           "The capture has cut this batch: no CRC verifies its whole records (%d of %d)", o.intact, o.batch.count);
  else
    expert_add_info_format(s.pinfo, tree, &experts.partial_batch, "The capture has cut this batch: %s", text_for_item(remark, s.pinfo));
}

/// `cut`: it is a CutBatch that is readable.
void add_batch(const SetItems& s, const BatchPlace& where, unsigned index, bool cut = false) {
  const Bytes entry = s.set.bytes.subspan(where.at, where.size);
  const OpenedBatch o = open_batch(s, entry, cut);
  const Batch& b = o.batch;
  const bool faulty = o.error || model::has_wrong_crc(b);
  const bool has_credential = shows_raw_bytes(s) && batch_may_hold_credential(o, entry, cut);
  if (has_credential) uncover(s.tree);
  list_batch(o);
  if (o.error) report_loss(Loss::unreadable_batch, s.pinfo->num);
  budget.omitted.filtered_records += o.filtered;
  if (s.set.id && s.set.name.empty() && *preferences.only_topic) budget.omitted.nameless_records += o.filtered;
  if (!faulty && o.records.empty() && records_are_filtered()) return;
  if (faulty ? !budget.has_room_for_error(s.tree) : budget.room(s.tree) <= 0) {
    budget.omitted.missing_records += o.records.size() + o.left_out;
    if (o.records.empty()) budget.omitted.fields = true;
    return;
  }

  const int at = s.at + static_cast<int>(where.at);
  proto_tree* tree = s.tree;
  if (displayed(tree)) {
    budget.choose_detail(tree, batch_cost(faulty), full_batch_cost);
    if (!visible(tree)) ++budget.omitted.abridged_batches;
  }
  if (displayed(tree) || asked_for(fields.batch.row)) {
    const char* label = batch_label(b, index, s.pinfo);
    if (is_aborted(s.set, b, where.at)) label = wmem_strdup_printf(s.pinfo->pool, "%s, aborted", label);
    if (cut) label = wmem_strdup_printf(s.pinfo->pool, "%s, cut, unverified", label);
    tree = add_branch(tree, fields.batch.row, subtrees.batch, s.tvb, at, has_credential ? 0 : static_cast<int>(where.size), label);
  }
  if (cut) mark_unverified(s, o, entry, tree);
  const RecordWants wants = RecordWants::of(tree);
  std::optional<BatchFate> fate;
  if (wants.fate || s.wants.fate) fate.emplace(s.set, b, where.at, preferences.verify_crc != 0, s.pinfo);
  const RecordPlace place{s.tvb, at, s.pinfo, s.set, wants.links && !cut ? linked_batch(s.set, entry.data()) : nullptr,
                          fate ? &*fate : nullptr, has_credential};
  const ItemWriter out = place.writer(tree, wants);
  add_batch_header(out, b, entry, at);
  if (b.readable && b.codec != Codec::none) {
    if (is_message(b))
      add_wrapper_message(wants, b, entry, place, tree);
    else if (wants.compression && !cut)
      add_compression(out, b.codec, b.payload, at + static_cast<int>(entry.size() - b.payload.size()));
  }
  if (b.inner_crc_bad > 0 && !wants.records)  // Otherwise each of these messages says so.
    expert_add_info_format(s.pinfo, tree, &experts.bad_crc, "A compressed message's CRC is wrong");
  if ((wants.records || wants.sizes) && !o.error && !cut) add_sizes(out, b, at);
  const BrokenRecord* const broken = o.error && !cut ? find_broken_record(o, entry) : nullptr;
  if (o.error) {
    const bool here = o.error.offset < where.size;
    add_error(o.error, s.pinfo, tree, s.tvb, here ? at + static_cast<int>(o.error.offset) : at, 0,
              broken ? text_for_item(broken->description, s.pinfo) : nullptr);
  }
  if (b.draft && o.error && !fits_profile(entry)) suggest_draft_profile(entry, s.pinfo, tree, "A message of a KIP-82 draft. To read it");
  if (wants.records && b.readable) add_opened(s, o, entry, whole_set_selected(s.set) ? broken : nullptr, place, tree);
}

bool hides_partial_batch(const RecordSet& set) noexcept { return set.name == metadata_log_name && !preferences.show_secrets; }

/// Null where a set may end inside a batch.
const char* fault_of_partial(const RecordSet& set, const BatchPlaces& places) noexcept {
  if (set.cut) return nullptr;
  if (set.produced()) return "The request's last batch is incomplete";
  const bool must_be_whole = set.first && sends_first_batch_whole(set.message->api_key, set.message->version);
  if (!must_be_whole || !places.batches.empty() || is_conversion_padding(set.bytes)) return nullptr;
  return "The first batch is incomplete, so the consumer cannot make progress. Since Fetch v3 it must be whole";
}

/// `shown`: add_batch() has had it.
void add_partial(const SetItems& s, const BatchPlaces& p, const CutBatch& cut, bool shown) {
  if (p.partial == 0) return;
  const ItemWriter out{s.tree, s.tvb, s.pinfo, s.wants.all};
  const int at = s.at + static_cast<int>(p.partial_at), size = static_cast<int>(p.partial);
  const bool has_bytes = displayed(s.tree) || out.wants_twin(old_record_names().truncated_content);
  const bool hides = hides_partial_batch(s.set) || (has_bytes && batches_may_hold_credential(s.set.bytes.subspan(p.partial_at)));
  if (hides) uncover(s.tree);
  proto_item* const item = out.number(fields.batch.partial, at, hides ? 0 : size, size);
  if (item && p.need > 0) proto_item_append_text(item, " of %" G_GUINT64_FORMAT " bytes", static_cast<guint64>(p.need));
  ItemWriter inside = out;
  if (item && out.all) inside.tree = proto_item_add_subtree(item, subtrees.batch);
  if (p.need > 0) (void)inside.made_up(fields.batch.partial_need, at, 0, static_cast<std::int64_t>(p.need));
  if (!hides) out.twin_bytes(old_record_names().truncated_content, at, size, s.set.bytes.subspan(p.partial_at));
  if (const char* const fault = fault_of_partial(s.set, p)) {
    list_incomplete_batch();
    if (!hide_if_explained(Trouble::batch, &experts.records, item ? item : s.tree))
      expert_add_info_format(s.pinfo, item ? item : s.tree, &experts.records, "%s", fault);
    return add_hidden_expert(&experts.partial_batch, s.tvb, item ? item : s.tree);
  }
  if (cut.is_old_wrapper())
    expert_add_info_format(s.pinfo, item ? item : s.tree, &experts.partial_batch, "The capture has cut this batch: %s",
                           text_for_item(cut.remark(0), s.pinfo));
  else if (!shown)
    expert_add_info(s.pinfo, item ? item : s.tree, &experts.partial_batch);
}

}  // namespace

void add_records(tvbuff_t* tvb, int at, const RecordSet& set, packet_info* pinfo, proto_tree* tree) {
  const SetItems s{tvb, at, set, pinfo, tree, RecordWants::of(tree)};
  const BatchPlaces places = find_batches(set.bytes);
  unsigned index = 0;
  if (s.wants.list) list_record_set();
  budget.begin_records(tree);
  for (const BatchPlace& where : places.batches) add_batch(s, where, index++);
  const CutBatch cut(set.bytes, set.cut ? places.partial : 0, set.size);
  const bool shown = cut.readable() && !hides_partial_batch(set);
  if (shown) add_batch(s, {places.partial_at, places.partial}, index, true);
  if (s.wants.links) report_link_limit(set, pinfo, tree);
  budget.end_records(tree);
  add_partial(s, places, cut, shown);
}

}  // namespace kparse::dissector
