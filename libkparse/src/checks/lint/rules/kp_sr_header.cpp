// SPDX-License-Identifier: MIT
#include <algorithm>
#include <array>
#include <span>

#include "kparse/convert.h"
#include "checks/lint/records/batch_rule.h"
#include "checks/lint/headers/schema_headers.h"

namespace kparse::lint::kp_sr_header {
namespace {

class SrHeader final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  bool wants_header(std::string_view name) override { return is_schema_header(name); }
  void on_header(const RecordsSeen& r, const Batch&, const HeaderSeen& h) override {
    const Bytes v = schema_id_of(h.header.value);
    if (v.empty()) return;
    Topic* const t = topics_.of_topic(r);
    if (!t) return;
    t->headers.add(frame().first);
    t->add(v);
  }
  void on_finish(const Stamp&) override {
    topics_.each([&](const Usage& n, const Topic& it) {
      if (it.headers.count == 0) return;
      found_in_topic(
          n,
          [&](Text& t, const Quoted& topic) {
            t << topic << ": schema ids in headers (";
            for (std::size_t i = 0; i < it.used; ++i) {
              t << (i > 0 ? ", " : "");
              it.ids[i].write(t);
            }
            t << (it.used == it.ids.size() ? ", ..." : "") << ").";
          },
          it.headers.count);
    });
  }

 private:
  struct Id {
    std::size_t size = 0;
    std::array<std::uint8_t, 17> bytes{};
    void write(Text& t) const {
      if (size == 5) {
        t << load_be<std::int32_t>(bytes.data() + 1);
        return;
      }
      char id[dashed_uuid_size];
      t << std::string_view(id, write_dashed_uuid(bytes.data() + 1, id));
    }
  };
  struct Topic {
    Tally headers;
    std::size_t used = 0;
    std::array<Id, 8> ids;
    void add(Bytes v) {
      const auto same = [v](const Id& id) { return std::ranges::equal(v, std::span(id.bytes).first(id.size)); };
      if (used == ids.size() || std::ranges::any_of(std::span(ids).first(used), same)) return;
      ids[used].size = v.size();
      std::ranges::copy(v, ids[used++].bytes.begin());
    }
    void merge(const Topic& other) {
      headers.merge(other.headers);
      for (std::size_t i = 0; i < other.used; ++i) add({other.ids[i].bytes.data(), other.ids[i].size});
    }
  };
  Tallies<Topic> topics_{*this};
};

}  // namespace

KPARSE_RULE(SrHeader, WithContent{Needs::message},
            .id = "KP-SR-HEADER", .severity = Severity::info, .scope = RuleScope::topic,
            .condition =
                "Records have a __value_schema_id or __key_schema_id header that holds a 0 byte and an int32, or a 1 "
                "byte and a GUID, followed by message indexes for Protobuf. Counted by topic.",
            .why = "Such records have no schema id prefix in the value.",
            .fix = "Nothing.",
            .example = "orders: schema ids in headers (17).",
            .sources = "confluent-kafka-python#1978", .healthy = true);

}  // namespace kparse::lint::kp_sr_header
