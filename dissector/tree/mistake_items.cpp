// SPDX-License-Identifier: GPL-2.0-or-later
#include "mistake_items.h"

#include <algorithm>
#include <new>
#include <utility>
#include <vector>

#include "experts.h"
#include "fields.h"
#include "items.h"
#include "kept_diagnoses.h"
#include "listeners.h"
#include "no_memory.h"
#include "wanted.h"

namespace kparse::dissector {
namespace {

using diagnose::Diagnosis;

expert_field mistake_expert = EI_INIT;

struct MistakeFields {
  int kind = -1, field = -1, offset = -1, expected = -1;
} mistake_fields;

/// What the diagnoses of a message mean for its other expert items.
struct Verdict {
  bool explains_fields = false, explains_batches = false, explains_checksums = false;
  std::uint64_t misread_from = UINT64_MAX;
};

struct CurrentMessage {
  const Pdu* pending = nullptr;  ///< Null once it is diagnosed, or if it cannot be.
  tvbuff_t* tvb = nullptr;
  packet_info* pinfo = nullptr;
  proto_tree* tree = nullptr;
  Verdict verdict = {};
} current_message;

Verdict verdict_of(const std::vector<Diagnosis>& diagnoses) noexcept {
  if (diagnoses.empty()) return {};
  const Diagnosis& first = diagnoses.front();
  if (first.message == nullptr) {  // They are of batches.
    const bool explained = std::ranges::all_of(diagnoses, &Diagnosis::is_explained);
    const auto is_checksum = [](const Diagnosis& d) { return d.mistakes.front().kind == "crc"; };
    // A checksum's diagnosis does not explain why another batch is unreadable.
    return {.explains_batches = explained && !std::ranges::all_of(diagnoses, is_checksum),
            .explains_checksums = explained && std::ranges::none_of(diagnoses, is_checksum)};
  }
  // Without an explanation, the mistake may be anywhere before the place where decoding stopped.
  if (!first.is_explained()) return {.misread_from = first.error && !first.only_surplus ? 0 : UINT64_MAX};
  Verdict verdict{.explains_fields = true};
  // The decoder itself reads some responses in the layout of an older version.
  if (!first.error && first.other_version >= 0) return verdict;
  verdict.explains_batches = verdict.explains_checksums = !first.only_surplus;
  verdict.misread_from = std::ranges::min_element(first.mistakes, {}, &Mistake::offset)->offset;
  return verdict;
}

/// Wireshark's errors are longjmp, so results must not live on the stack while the tree is filled.
std::vector<Diagnosis>& current_diagnoses() {
  static auto& diagnoses = *new std::vector<Diagnosis>;
  return diagnoses;
}

Bytes captured_bytes(tvbuff_t* tvb) {
  const unsigned size = tvb_captured_length(tvb);
  return size == 0 ? Bytes() : Bytes(tvb_get_ptr(tvb, 0, static_cast<int>(size)), size);
}

/// Spares the segments of a long message the search.
bool may_have_wrong_size(Bytes bytes) noexcept {
  if (bytes.size() < 4) return false;
  const auto size = load_be<std::uint32_t>(bytes.data());
  return size == bytes.size() || GUINT32_SWAP_LE_BE(size) == bytes.size() - 4;
}

PacketPlace place_of(packet_info* pinfo) {
  const conversation_t* const connection = find_conversation_pinfo(pinfo, 0);
  return {pinfo->num, connection == nullptr ? 0 : connection->conv_index, !PINFO_FD_VISITED(pinfo)};
}

/// `pdu` is null if the bytes are no frame.
void diagnose_bytes(const Pdu* pdu, Bytes bytes, packet_info* pinfo) {
  find_diagnoses(pdu, bytes, place_of(pinfo), current_diagnoses());
}

bool can_be_diagnosed(const Pdu& pdu) {
  const bool named = pdu.known && pdu.api() != nullptr && (pdu.kind == Pdu::Kind::request || pdu.matched);
  // A draft's Produce v3 is read as v2.
  return named && pdu.error != Code::lost && (pdu.version == pdu.request_version || record_options().draft == nullptr);
}

const char* sentence_of(const Diagnosis& diagnosis) noexcept try {
  static auto& sentence = *new std::string;
  return (sentence = diagnosis.sentence()).c_str();
} catch (const std::bad_alloc&) {
  note_no_memory();
  return "";
}

void add_mistake(const Mistake& m, tvbuff_t* tvb, proto_tree* tree) {
  const std::uint64_t size = tvb_captured_length(tvb), from = m.decompressed ? 0 : std::min(m.offset, size);
  // Some outputs print the bytes that an item covers.
  const bool no_bytes = m.decompressed || m.excerpt.find('*') != std::string::npos;
  const auto at = static_cast<int>(from), length = static_cast<int>(no_bytes ? 0 : std::min(m.length, size - from));
  const MistakeFields& f = mistake_fields;
  proto_item* const item = generated(
      proto_tree_add_string_format(tree, f.kind, tvb, at, length, m.kind.c_str(), "Mistake: %s", m.message.c_str()));
  proto_tree* const sub = proto_item_add_subtree(item, subtrees.frame);
  generated(proto_tree_add_string(sub, f.field, tvb, at, length, m.field.c_str()));
  proto_item* const offset = generated(proto_tree_add_uint64(sub, f.offset, tvb, at, length, m.offset));
  if (m.decompressed) proto_item_append_text(offset, " of the decompressed records");
  if (!m.expected.empty()) generated(proto_tree_add_string(sub, f.expected, tvb, at, length, m.expected.c_str()));
}

void add_diagnoses(tvbuff_t* tvb, packet_info* pinfo, proto_tree* tree) {
  for (const Diagnosis& diagnosis : current_diagnoses()) {
    if (!diagnosis.is_explained()) continue;  // Another item says where decoding stopped.
    for (const Mistake& mistake : diagnosis.mistakes) add_mistake(mistake, tvb, tree);
    expert_add_info_format(pinfo, tree, &mistake_expert, "%s", sentence_of(diagnosis));
  }
}

}  // namespace

void register_mistake_items(int proto) {
  MistakeFields& f = mistake_fields;
  static hf_register_info rows[] = {
      {&f.kind,
       {"Mistake", "kparse.mistake.kind", FT_STRING, BASE_NONE, nullptr, 0, "A mistake with which the bytes decode",
        HFILL}},
      {&f.field, {"Field", "kparse.mistake.field", FT_STRING, BASE_NONE, nullptr, 0, "Where it occurs first", HFILL}},
      {&f.offset,
       {"Offset", "kparse.mistake.offset", FT_UINT64, BASE_DEC, nullptr, 0, "From the start of the size field", HFILL}},
      {&f.expected,
       {"Right Bytes", "kparse.mistake.expected", FT_STRING, BASE_NONE, nullptr, 0, "As hex digits", HFILL}}};
  proto_register_field_array(proto, rows, array_length(rows));
  static ei_register_info expert_rows[] = {
      {&mistake_expert,
       {"kparse.mistake", PI_PROTOCOL, PI_ERROR, "The sender's encoder made a known mistake", EXPFILL}}};
  expert_register_field_array(expert_register_protocol(proto), expert_rows, array_length(expert_rows));
}

/// A filter on these fields alone does not make the rest of the plugin decode the body.
static bool mistakes_asked_for() {
  const MistakeFields& f = mistake_fields;
  return asked_for(mistake_expert.hf) || asked_for(f.kind) || asked_for(f.field) || asked_for(f.offset) ||
         asked_for(f.expected);
}

bool is_mistake_sample(const Pdu& pdu, const packet_info* pinfo) {
  return !PINFO_FD_VISITED(pinfo) && pdu.whole() && is_next_sample() && can_be_diagnosed(pdu);
}

void learn_mistakes(const Pdu& pdu, tvbuff_t* tvb, packet_info* pinfo) {
  diagnose_bytes(&pdu, captured_bytes(tvb), pinfo);
}

void begin_mistakes(const Pdu& pdu, tvbuff_t* tvb, packet_info* pinfo, proto_tree* tree) {
  current_message = {.pending = can_be_diagnosed(pdu) ? &pdu : nullptr, .tvb = tvb, .pinfo = pinfo, .tree = tree};
  if (!pdu.header_whole || !pdu.whole()) add_mistakes();
}

void add_mistakes() {
  const Pdu* const pdu = std::exchange(current_message.pending, nullptr);
  if (pdu == nullptr) return;
  diagnose_bytes(pdu, captured_bytes(current_message.tvb), current_message.pinfo);
  current_message.verdict = verdict_of(current_diagnoses());
  add_diagnoses(current_message.tvb, current_message.pinfo, current_message.tree);
}

void end_mistakes() {
  if (mistakes_asked_for()) add_mistakes();
  current_message = {};
}

void add_hidden_expert(expert_field* expert, tvbuff_t* tvb, proto_item* item) {
  if (item == nullptr) return;
  if (proto_item_get_subtree(item) == nullptr) item = proto_item_add_subtree(item, subtrees.frame);
  hidden(proto_tree_add_item(item, expert->hf, tvb, 0, 0, ENC_NA));
  // Wireshark adds this field to each expert item of the group Malformed.
  if (expert == &experts.malformed || expert == &experts.records || expert == &experts.unknown_magic)
    hidden(proto_tree_add_item(item, proto_get_id_by_filter_name("_ws.malformed"), tvb, 0, 0, ENC_NA));
}

bool hide_if_explained(Trouble trouble, expert_field* expert, proto_item* item) {
  add_mistakes();
  const Verdict& verdict = current_message.verdict;
  const bool explained = trouble == Trouble::field   ? verdict.explains_fields
                         : trouble == Trouble::batch ? verdict.explains_batches
                                                     : verdict.explains_checksums;
  if (explained) add_hidden_expert(expert, current_message.tvb, item);
  return explained;
}

bool is_misread(int end) { return static_cast<std::uint64_t>(end) > current_message.verdict.misread_from; }

bool add_mistakes_of_packet(tvbuff_t* tvb, packet_info* pinfo, proto_item* item) {
  diagnose_bytes(nullptr, captured_bytes(tvb), pinfo);
  add_diagnoses(tvb, pinfo, proto_item_add_subtree(item, subtrees.frame));
  return std::ranges::any_of(current_diagnoses(), &Diagnosis::is_explained);
}

void add_mistake_in_size(bool begins_stream, tvbuff_t* tvb, packet_info* pinfo, proto_item* item) {
  const Bytes bytes = captured_bytes(tvb);
  if (!begins_stream && !may_have_wrong_size(bytes)) return;
  diagnose_bytes(nullptr, bytes, pinfo);
  std::erase_if(current_diagnoses(), [&](const Diagnosis& diagnosis) {
    return diagnosis.size != bytes.size() || diagnosis.mistakes.front().field != "size" ||
           (!begins_stream && diagnosis.mistakes.front().kind == "missing-size");
  });
  add_diagnoses(tvb, pinfo, proto_item_add_subtree(item, subtrees.frame));
}

}  // namespace kparse::dissector
