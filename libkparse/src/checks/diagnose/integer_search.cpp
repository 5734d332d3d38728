// SPDX-License-Identifier: MIT
// Up to the first integer that it misreads, a guess reads the same as the true encodings. So the deviations can be
// added in the order in which they first show, and only for integers that the guess has reached.
#include "checks/diagnose/integer_search.h"

#include <algorithm>
#include <tuple>
#include <utility>
#include <vector>

namespace kparse::diagnose {
namespace {

/// More integers than this may be wrong only in two ways, as when two functions write them all.
constexpr std::size_t max_deviations = 3, max_shared_encodings = 2;
/// This bounds the memory. Real mistakes need a few hundred guesses.
constexpr std::size_t max_guesses = 8192;

struct Guess {
  IntegerEncodings encodings = {};
  std::uint32_t last_deviation = 0;  ///< The site at which its newest deviation first shows.
  IntegerSites reached = {};
};

std::size_t deviations_in(const IntegerEncodings& encodings) noexcept {
  return encodings.size() - static_cast<std::size_t>(std::ranges::count(encodings, nullptr));
}

std::size_t distinct_in(const IntegerEncodings& encodings) noexcept {
  std::size_t count = 0;
  for (const IntegerEncoding* const& encoding : encodings)
    count += encoding != nullptr && std::ranges::find(encodings, encoding) == &encoding ? 1 : 0;
  return count;
}

/// Lower is likelier. Of fixed widths, the integer's own type is the likeliest.
std::ptrdiff_t rarity_of(const IntegerEncodings& encodings) noexcept {
  std::ptrdiff_t sum = 0;
  for (std::size_t i = 0; i < encodings.size(); ++i) {
    const bool is_long = static_cast<RecordInteger>(i) == RecordInteger::timestamp_delta;
    if (encodings[i] != nullptr && !(is_long && encodings[i]->width == 8 && encodings[i]->zigzags == 0 &&
                                     encodings[i]->layout == IntegerEncoding::Layout::big_endian))
      sum += encodings[i] - wrong_integer_encodings().data();
  }
  return sum;
}

/// Leaving out a delta of 0 fits many other mistakes, so it must be seen in more than one record.
bool has_evidence(const IntegerEncodings& encodings, const Reading& reading) noexcept {
  const bool lacks_integer = std::ranges::any_of(encodings, [](const IntegerEncoding* encoding) {
    return encoding != nullptr && encoding->layout == IntegerEncoding::Layout::absent;
  });
  return !lacks_integer || reading.edits >= 2 * deviations_in(encodings);
}

Assumption assuming(const IntegerEncodings& encodings) noexcept {
  return {.form = Form::integers, .integers = encodings};
}

class IntegerSearch {
 public:
  IntegerSearch(Subject& subject, std::uint64_t& steps) noexcept : subject_(subject), steps_(steps) {}

  std::optional<Fit> run() && {
    next_.push_back({.reached = read_with(subject_, assuming({}), steps_).reached});
    while (!next_.empty() && !best_ && steps_ > 0)
      for (const Guess& guess : std::exchange(next_, {})) extend(guess);
    // A search that was cut short may have missed a rival.
    return steps_ > 0 && !has_rival_ ? std::move(best_) : std::nullopt;
  }

 private:
  void extend(const Guess& guess) {
    for (std::size_t i = 0; i < record_integer_count; ++i) {
      if (guess.encodings[i] != nullptr || guess.reached[i] <= guess.last_deviation) continue;
      for (const IntegerEncoding& encoding : wrong_integer_encodings())
        if (can_encode(encoding, static_cast<RecordInteger>(i))) attempt(guess, i, encoding);
    }
  }

  void attempt(const Guess& before, std::size_t integer, const IntegerEncoding& encoding) {
    IntegerEncodings encodings = before.encodings;
    encodings[integer] = &encoding;
    const bool is_too_varied =
        deviations_in(encodings) > max_deviations && distinct_in(encodings) > max_shared_encodings;
    if (is_too_varied || steps_ == 0) return;
    Reading reading = read_with(subject_, assuming(encodings), steps_);
    const std::uint32_t deviation = reading.deviates[integer];
    if (deviation <= before.last_deviation) return;
    if (reading.fits) {
      if (has_evidence(encodings, reading)) keep({assuming(encodings), std::move(reading)});
    } else if (next_.size() < max_guesses && std::ranges::max(reading.reached) > deviation) {
      next_.push_back({encodings, deviation, reading.reached});
    }
  }

  /// Several encodings write small numbers alike. Such fits are no rivals, since they give the same records.
  void keep(Fit fit) {
    const auto plausibility = [](const Fit& of) {
      // Padding is rare, but an encoder that pads some integers probably pads the others too.
      return std::tuple(of.reading.oddities, of.reading.padded > 0, of.reading.magnitude, ~of.reading.padded);
    };
    const auto rarity = [](const Fit& of) {
      return std::pair(distinct_in(of.assumption.integers), rarity_of(of.assumption.integers));
    };
    if (!best_ || plausibility(fit) < plausibility(*best_)) {
      has_rival_ = false;
      best_ = std::move(fit);
    } else if (plausibility(fit) == plausibility(*best_)) {
      has_rival_ = has_rival_ || fit.reading.lengths != best_->reading.lengths;
      if (rarity(fit) < rarity(*best_)) best_ = std::move(fit);
    }
  }

  Subject& subject_;
  std::uint64_t& steps_;
  std::vector<Guess> next_;
  std::optional<Fit> best_;
  bool has_rival_ = false;
};

}  // namespace

std::optional<Fit> search_integers(Subject& subject, std::uint64_t& steps) {
  if (!subject.may_begin_at(Form::integers, {.id = UINT32_MAX})) return std::nullopt;
  // Records that decode can often be read in other ways too, as when only their compression is at fault.
  if (const Reading as_is = read_with(subject, {}, steps); as_is.fits || as_is.decodes) return std::nullopt;
  return IntegerSearch(subject, steps).run();
}

std::optional<Fit> fit_of_integers(Subject& subject, const IntegerEncodings& encodings, std::uint64_t& steps) {
  Reading reading = read_with(subject, assuming(encodings), steps);
  for (std::size_t i = 0; i < encodings.size(); ++i)
    if (encodings[i] != nullptr && reading.deviates[i] == 0) return std::nullopt;
  if (!reading.fits || !has_evidence(encodings, reading)) return std::nullopt;
  return Fit{assuming(encodings), std::move(reading)};
}

}  // namespace kparse::diagnose
