// SPDX-License-Identifier: MIT
#include <algorithm>
#include <array>
#include <cstdlib>

#include "stream/frame/fit.h"
#include "stream/frame/guess.h"
#include "stream/frame/seek.h"
#include "base/wire/batch_header.h"

namespace kparse::frame {

namespace {

constexpr std::uint32_t largest = 256u << 20;
constexpr std::size_t least_response = 8;  // size and correlation id
constexpr std::size_t window_limit = 256u << 10;
constexpr std::size_t far = 64u << 10, far_behind_gap = 16u << 20;  // bytes that an answer lacks
constexpr std::int64_t largest_step = 32;

bool begins_response(const std::uint8_t* p) noexcept {
  const auto size = load_be<std::uint32_t>(p);
  return size >= 4 && size <= largest;
}

std::int32_t id_of(Bytes from) noexcept { return load_be<std::int32_t>(from.data() + 4); }

/// What ends a Fetch answer leads to the next one, too: the size of the records before the upper half of their first offset,
/// which reads as id 0; and the size of the last batch before its leader epoch. Source: DefaultRecordBatch of Kafka.
bool is_record_data(Bytes from) noexcept {
  using namespace batch_format;
  const std::uint64_t size = load_be<std::uint32_t>(from.data());
  const std::size_t declared = id_of(from) == 0 ? declared_batch_size(from.subspan(4)) : 0;
  if (declared > 0 && declared <= size) return true;
  constexpr std::size_t before = batch_length.at;  // `from` starts at the batch's length.
  if (from.size() < header_size - before || size < smallest_length(2) || from[magic.at - before] != 2 ||
      from[attributes.at - before] != 0)
    return false;
  const std::int64_t last = load_be<std::int32_t>(&from[last_offset_delta.at - before]);
  const std::int64_t count = load_be<std::int32_t>(&from[records_count.at - before]);
  return last >= 0 && count > 0 && count <= last + 1;
}

/// Does a whole answer to an awaited request begin anywhere in `b`?
bool holds_response(Bytes b, RequestMatcher& matcher, Budget& budget) {
  for (std::size_t at = 0; at + least_response <= b.size(); ++at) {
    const Bytes from = b.subspan(at);
    if (!begins_response(from.data()) || !matcher.awaits(id_of(from))) continue;
    const auto size = load_be<std::uint32_t>(from.data());
    if (size > from.size() - 4 || size < 32 || !budget.spend(size)) continue;
    if (matcher.fits(id_of(from), from.subspan(least_response, size - 4), size - 4) == RequestMatcher::Fits::exactly)
      return true;
  }
  return false;
}

}  // namespace

bool plausible_neighbour(Bytes from, std::int32_t id) noexcept {
  if (from.size() < least_response || !begins_response(from.data())) return false;
  const std::int32_t other = id_of(from);
  if (other < -1) return false;
  return std::abs(static_cast<std::int64_t>(other) - id) <= 256 || other >= sasl_ids ||
         (id >= sasl_ids && other < 65536);
}

bool response_header(Bytes from) noexcept {
  return from.size() >= least_response && begins_response(from.data()) && id_of(from) >= -1;
}

namespace {

/// The same of a header of which only the first bytes are there, or none.
bool plausible_beginning(Bytes rest, std::int32_t id) noexcept {
  const auto bits = static_cast<std::uint32_t>(id);
  std::array<std::uint8_t, least_response> header{0, 0, 0, least_response};
  for (std::size_t n = 0; n < 4; ++n) header[4 + n] = static_cast<std::uint8_t>(bits >> (24 - 8 * n));
  std::copy_n(rest.begin(), std::min(rest.size(), least_response), header.begin());
  return plausible_neighbour(header, id);
}

}  // namespace

Verdict ResponseSeeker::judge(Bytes b, bool last, RequestMatcher& matcher, Edge edge) {
  const auto size = load_be<std::uint32_t>(b.data());
  const std::size_t full = 4 + static_cast<std::size_t>(size);
  const std::int32_t id = id_of(b);
  const Bytes after_id = b.subspan(least_response, std::min<std::size_t>(b.size(), full) - least_response);
  if (!budget_.spend(64 + after_id.size())) return Verdict::no;
  std::size_t sound = 0;
  const RequestMatcher::Fits fits = matcher.fits(id, after_id, size - 4, &sound);
  if (b.size() < full) {
    if (fits == RequestMatcher::Fits::no) return Verdict::no;
    if (last) {
      // Numbers inside a lost answer look like this, zeros above all: a size that leads far would swallow what comes after.
      const std::size_t missing = full - b.size();
      const bool near = missing <= (edge == Edge::gap ? far_behind_gap : far) || sound >= sound_enough;
      const bool vouched = fits == RequestMatcher::Fits::so_far && near &&
                           (edge == Edge::gap ? sound >= 8 && after_id.size() >= 16 : sound >= 24 && after_id.size() >= 64);
      return vouched && !holds_response(after_id, matcher, budget_) ? Verdict::yes : Verdict::no;
    }
    need_ = next_look(b.size(), full);
    return Verdict::wait;
  }
  if (fits == RequestMatcher::Fits::exactly && size >= 32) return Verdict::yes;
  const Bytes rest = b.subspan(full);
  // A response with the awaited id that fills everything from the edge on is one, whatever is wrong inside it. Zeros are
  // too common in record data to count as an id.
  const bool fills_window = rest.empty() && (id != 0 || fits != RequestMatcher::Fits::no);
  if (fills_window && edge != Edge::none) return Verdict::yes;
  if (fills_window && last && id != 0 && fits == RequestMatcher::Fits::roughly) return Verdict::yes;
  const bool sure = fits == RequestMatcher::Fits::exactly && edge != Edge::none;  // needn't wait for the next one
  if (rest.size() < least_response && !last && !sure) {
    need_ = full + least_response;
    return Verdict::wait;
  }
  const bool followed = rest.size() >= least_response && begins_response(rest.data());
  if (fits == RequestMatcher::Fits::exactly)
    return plausible_beginning(rest, id) || (followed && matcher.awaits(id_of(rest))) ? Verdict::yes : Verdict::no;
  // A rough fit counts if another fit follows.
  if (fits == RequestMatcher::Fits::no || !followed || id_of(rest) == id || !matcher.awaits(id_of(rest))) return Verdict::no;
  const std::size_t next = 4 + static_cast<std::size_t>(load_be<std::uint32_t>(rest.data()));
  if (rest.size() < next) {
    if (last || full + next > window_limit / 2) return Verdict::no;
    need_ = full + next;
    return Verdict::wait;
  }
  return matcher.fits(id_of(rest), rest.subspan(least_response, next - least_response), next - least_response) >=
                 RequestMatcher::Fits::roughly
             ? Verdict::yes
             : Verdict::no;
}

bool ResponseSeeker::holds_answer(Bytes frame, RequestMatcher& matcher) {
  budget_.earn(frame.size());
  return holds_response(frame, matcher, budget_);
}

Verdict ResponseSeeker::chain(Bytes b, bool last) noexcept {
  std::size_t at = 0;
  std::int32_t id = 0;
  std::int64_t step = 1;
  for (int n = 0; n < 3; ++n) {
    if (b.size() - at < least_response) {
      if (last) return n >= 2 && at == b.size() ? Verdict::yes : Verdict::no;
      need_ = at + least_response;
      return Verdict::wait;
    }
    const Bytes from = b.subspan(at);
    if (!begins_response(from.data()) || id_of(from) < 0 || (n == 0 && is_record_data(from))) return Verdict::no;
    // Numbers that happen to lie there go any way. Answers come in the order of their requests, which clients count by
    // one, or those to all brokers together.
    const std::int64_t step_before = step;
    if (n > 0) {
      if (!plausible_neighbour(from, id)) return Verdict::no;
      step = static_cast<std::int64_t>(id_of(from)) - id;
      if ((step < 1 || step > largest_step) && id < sasl_ids) return Verdict::no;
      // What comes before two answers that were counted by one, and wasn't, is the end of a lost one.
      if (n == 2 && step == 1 && step_before > 1) return Verdict::no;
    }
    id = id_of(from);
    const std::size_t full = 4 + static_cast<std::size_t>(load_be<std::uint32_t>(from.data()));
    // Without anything that vouches for it a large size isn't waited for.
    if (from.size() < full && (last || at + full > window_limit / 2)) return n >= 2 ? Verdict::yes : Verdict::no;
    if (from.size() < full) {
      if (n >= 2) return Verdict::yes;
      need_ = at + full + least_response;
      return Verdict::wait;
    }
    at += full;
  }
  return Verdict::yes;
}

/// Do answers fill what is there between two gaps, to the byte? Their requests may be known later.
bool ResponseSeeker::tiled(Bytes window, std::int32_t id) const noexcept {
  while (!window.empty()) {
    if (!plausible_neighbour(window, id) || is_record_data(window)) return false;
    id = id_of(window);
    const std::size_t full = 4 + static_cast<std::size_t>(load_be<std::uint32_t>(window.data()));
    if (full > window.size()) return false;
    window = window.subspan(full);
  }
  return true;
}

/// Is all that was seen of the direction responses to requests from before the capture?
bool ResponseSeeker::unrequested_responses(Bytes window) const {
  if (!response_header(window) || !tiled(window, id_of(window))) return false;
  return fits_some_response(window.subspan(least_response, load_be<std::uint32_t>(window.data()) - 4));
}

Sought ResponseSeeker::found(Bytes window, std::size_t at) noexcept {
  // Answers to requests that nobody has seen may stand before it: sizes that lead here exactly are hardly chance.
  std::size_t from = 0;
  const std::int32_t id = id_of(window.subspan(at));
  while (from < at && at - from >= least_response && plausible_neighbour(window.subspan(from), id))
    from += 4 + static_cast<std::size_t>(load_be<std::uint32_t>(window.data() + from));
  const std::size_t begin = from == at ? 0 : at;
  scanned_ = need_ = seen_ = 0;
  return {begin, true};
}

Sought ResponseSeeker::seek(Bytes window, bool last, RequestMatcher& matcher, bool alone, Edge edge) {
  budget_.earn(window.size() > seen_ ? window.size() - seen_ : 0);
  seen_ = window.size();
  if (requests_ != matcher.requests()) {
    requests_ = matcher.requests();
    if (scanned_ > 0 && budget_.spend(scanned_)) {
      scanned_ = 0;
      need_ = 0;
    }
  }
  if (need_ > window.size() && !last) return {};
  need_ = 0;
  if (last && edge == Edge::gap && matcher.requests() > 0 && tiled(window, matcher.newest_id())) return found(window, 0);
  if (last && edge == Edge::first && unrequested_responses(window)) return found(window, 0);
  // No later message can confirm a first response that is about to be dropped.
  if ((last || window.size() > window_limit) && edge == Edge::first && begins_fetch_response(window))
    return found(window, 0);
  for (; scanned_ + least_response <= window.size(); ++scanned_) {
    const std::uint8_t* p = window.data() + scanned_;
    if (!begins_response(p)) continue;
    const Bytes from = window.subspan(scanned_);
    Verdict v = matcher.awaits(id_of(from)) ? judge(from, last, matcher, scanned_ == 0 ? edge : Edge::none) : Verdict::no;
    if (v == Verdict::no && alone) v = budget_.spend(32) ? chain(from, last) : Verdict::no;
    if (v == Verdict::yes) return found(window, scanned_);
    if (v == Verdict::wait) {
      need_ += scanned_;
      return {};
    }
  }
  std::size_t drop = last ? window.size() : 0;
  if (!last && window.size() > window_limit) drop = std::min(scanned_, window.size() - window_limit / 2);
  scanned_ -= std::min(scanned_, drop);
  seen_ -= std::min(seen_, drop);
  if (last) scanned_ = seen_ = 0;
  return {drop, false};
}

}  // namespace kparse::frame
