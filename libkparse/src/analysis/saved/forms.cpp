// SPDX-License-Identifier: MIT
#include <algorithm>

#include "analysis/saved/stored.h"

namespace kparse::analysis {

/// Leaves room for merging. No capture comes near it, but the merged sums of two edited files can pass it.
constexpr std::int64_t max_sum_high = std::int64_t{1} << 48;

HistogramForm Stored<Histogram>::form_of(const Histogram& histogram) {
  const Histogram::Sum sum = histogram.sum_ + histogram.usual_sum_;
  Form form{.min = histogram.min_,
            .max = histogram.max_,
            .sum_high = std::clamp(static_cast<std::int64_t>(sum >> 64), -max_sum_high, max_sum_high),
            .sum_low = static_cast<std::uint64_t>(sum),
            .exact = histogram.exact_,
            .buckets = {},
            .negative = histogram.negative_};
  for (std::uint32_t i = 0; i < histogram.buckets_.size(); ++i)
    if (histogram.buckets_[i] > 0) form.buckets[i] = histogram.buckets_[i];
  return form;
}

bool Stored<Histogram>::restore(const Form& form, Histogram& histogram) {
  const bool bucketed = !form.buckets.empty() || form.negative > 0;
  if (form.min > form.max || form.exact.size() > (bucketed ? 0 : Histogram::exact_limit) ||
      form.sum_high > max_sum_high || form.sum_high < -max_sum_high)
    return false;
  if (!std::ranges::all_of(form.exact, [&](std::int64_t value) { return form.min <= value && value <= form.max; }))
    return false;
  histogram = Histogram();
  histogram.min_ = form.min;
  histogram.max_ = form.max;
  histogram.sum_ = Histogram::Sum{form.sum_high} * (Histogram::Sum{1} << 64) + form.sum_low;
  histogram.exact_ = form.exact;
  histogram.negative_ = form.negative;
  histogram.count_ = form.exact.size() + form.negative;
  if (!bucketed) return true;
  histogram.buckets_.resize(Histogram::bucket_of(static_cast<std::uint64_t>(std::max<std::int64_t>(form.max, 0))) + 1);
  for (const auto& [bucket, count] : form.buckets) {
    if (bucket >= histogram.buckets_.size()) return false;
    histogram.buckets_[bucket] = count;
    histogram.count_ += count;
  }
  return true;
}

CarrierTallyForm Stored<report::CarrierTally>::form_of(const report::CarrierTally& tally) {
  Form form;
  for (std::size_t i = 0; i < carrier_count; ++i)
    if (tally.count_of(i) > 0) form.counts[static_cast<Carrier>(i)] = tally.count_of(i);
  for (const auto& id : tally.ids_) form.ids[{id.carrier, id.id}] = id.count;
  form.too_many = tally.too_many_;
  return form;
}

bool Stored<report::CarrierTally>::restore(const Form& form, report::CarrierTally& tally) {
  tally = report::CarrierTally();
  tally.too_many_ = form.too_many;
  for (const auto& [carrier, count] : form.counts) tally.counts_.at(static_cast<std::size_t>(carrier)) = count;
  for (const auto& [id, count] : form.ids) tally.add_id(id.first, id.second, count);
  return true;
}

}  // namespace kparse::analysis
