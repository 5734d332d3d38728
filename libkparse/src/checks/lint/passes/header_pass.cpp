// SPDX-License-Identifier: MIT
#include "checks/lint/passes/header_pass.h"

#include <algorithm>
#include <bit>
#include <span>

namespace kparse::lint {

template <class F>
[[gnu::always_inline]] inline void HeaderPass::each(Hook hook, std::uint64_t places, F f) const {
  Rule* const* const rules = rules_.of(hook).data();
  for (; places != 0; places &= places - 1) f(*rules[std::countr_zero(places)]);
}

bool HeaderPass::read_usual(const Record& r) noexcept {
  if (r.header_count != usual_) return false;
  const std::uint8_t *at = r.headers.data(), *const end = at + r.headers.size();
  for (Slot& s : std::span(slots_).first(usual_)) {
    Bytes key, value;
    if (!(at = detail::read_nullable(at, end, key)) || !same_text(text(key), s.header.name) ||
        !(at = detail::read_nullable(at, end, value)) || !value.data())
      return false;
    s.header.value = value;
  }
  return true;
}

void HeaderPass::show_usual(const RecordsSeen& field, const Batch& b, const Record& r) {
  if (wanted_.by == 0) return;
  shown_ |= wanted_.rules;
  for (std::uint64_t left = wanted_slots_; left != 0; left &= left - 1) {
    const Slot& s = slots_[std::countr_zero(left)];
    const HeaderSeen seen{.header = s.header, .record = r};
    each(Hook::on_header, s.name->wanted.by, [&](Rule& rule) { rule.on_header(field, b, seen); });
  }
  each(Hook::end_record, wanted_.ends, [&](Rule& rule) { rule.end_record(field, b, r); });
}

void HeaderPass::show_any(const RecordsSeen& field, const Batch& b, const Record& r) {
  const std::uint64_t serial = ++records_;
  bool usual = true;
  wanted_ = {};
  wanted_slots_ = 0;
  traceparent_ = nullptr;
  HeaderReader reader(r);
  RecordHeader h;
  const HeaderSeen seen{.header = h, .record = r};
  std::size_t place = 0;
  for (; reader.next(h); ++place) {
    if (!h.value.data()) [[unlikely]]
      for (Rule* rule : rules_.of(Hook::on_null_header)) rule->on_null_header(field, b, seen);
    Name* const n = name(place, h.name);
    usual = usual && n && n->seen_in != serial && place < max_places;
    if (!n) continue;
    if (n->seen_in == serial) [[unlikely]] {
      ++n->times;
      for (Rule* rule : rules_.of(Hook::on_repeated_header)) rule->on_repeated_header(field, b, seen, n->times);
    } else {
      n->seen_in = serial;
      n->times = 1;
    }
    if (n->wanted.by == 0) continue;
    if (usual) wanted_slots_ |= std::uint64_t{1} << place;
    if (usual && n->traceparent) traceparent_ = &slots_[place];
    wanted_ = {wanted_.by | n->wanted.by, wanted_.ends | n->wanted.ends, wanted_.rules | n->wanted.rules};
    each(Hook::on_header, n->wanted.by, [&](Rule& rule) { rule.on_header(field, b, seen); });
  }
  usual_ = usual ? static_cast<std::int32_t>(place) : -1;
  shown_ |= wanted_.rules;
  each(Hook::end_record, wanted_.ends, [&](Rule& rule) { rule.end_record(field, b, r); });
}

bool HeaderPass::counts_alike(const RecordsSeen& field) const noexcept {
  bool all = true;
  each(Hook::on_header, wanted_.by, [&](const Rule& rule) { all = all && rule.counts_alike(field); });
  return all;
}

void HeaderPass::on_alike(const RecordsSeen& field, std::uint64_t records) {
  each(Hook::on_header, wanted_.by, [&](Rule& rule) { rule.on_alike(field, records); });
}

inline HeaderPass::Name* HeaderPass::name(std::size_t place, std::string_view key) {
  if (place >= max_places) return look_up(key);
  Slot& s = slots_[place];
  if (s.name && same_text(s.header.name, key)) return s.name;
  s.name = look_up(key);
  if (s.name) s.header.name = s.name->text;
  return s.name;
}

HeaderPass::Name* HeaderPass::look_up(std::string_view key) {
  if (const auto at = names_.find(key); at != names_.end()) return at->second.get();
  if (!room_.beside(names_.size())) return nullptr;
  auto made = std::make_unique<Name>();
  Name& n = *made;
  n.text = key;
  n.traceparent = key == "traceparent";
  const std::vector<Rule*>&all = rules_.of(Hook::on_header), &ends = rules_.of(Hook::end_record);
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (!all[i]->wants_header(key)) continue;
    n.wanted.by |= std::uint64_t{1} << i;
    n.wanted.rules |= all[i]->bit();
    if (const auto end = std::ranges::find(ends, all[i]); end != ends.end())
      n.wanted.ends |= std::uint64_t{1} << (end - ends.begin());
  }
  names_.emplace(n.text, std::move(made));
  return &n;
}

}  // namespace kparse::lint
