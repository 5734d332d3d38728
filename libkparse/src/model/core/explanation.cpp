// SPDX-License-Identifier: MIT
#include "model/core/explanation.h"

#include <algorithm>
#include <cmath>

#include "base/support/sort_rows.h"
#include "kparse/api_key.h"
#include "model/error_code.h"

namespace kparse::model {
namespace explanations {
namespace {

using Sample = std::vector<Failure>;

constexpr std::int64_t usual_limit = 524'288;  ///< Few servers refuse a request of fewer bytes.
constexpr std::size_t least_pattern = 3;       ///< Two failures may be alike by chance.
constexpr std::int64_t least_timer_ms = 900;   ///< A close within a shorter time is a reaction, and no timeout.

std::string number(std::int64_t value) { return std::to_string(value); }

std::string size(std::int64_t bytes) {
  const std::string digits = number(bytes);
  std::string text;
  for (std::size_t i = 0; i < digits.size(); ++i) {
    if (i > 0 && (digits.size() - i) % 3 == 0) text += ',';
    text += digits[i];
  }
  return text + " bytes";
}

std::string duration(std::int64_t ms) {
  if (ms < 1'000) return number(ms) + " ms";
  const std::int64_t tenths = (ms / 50 + 1) / 2;
  return number(tenths / 10) + (tenths % 10 != 0 ? '.' + number(tenths % 10) : "") + " s";
}

std::int64_t least(const Sample& s, Fact fact) {
  return std::ranges::min(s, {}, [fact](const Failure& f) { return f[fact]; })[fact];
}
std::int64_t most(const Sample& s, Fact fact) {
  return std::ranges::max(s, {}, [fact](const Failure& f) { return f[fact]; })[fact];
}

/// The fact's value or range between two texts. Empty unless every failure has it.
std::string phrase(const Sample& s, const char* before, Fact fact, std::string (*format)(std::int64_t) = number,
                   const char* after = "") {
  if (!std::ranges::all_of(s, [fact](const Failure& f) { return f.has(fact); })) return {};
  const std::string low = format(least(s, fact)), high = format(most(s, fact));
  return before + (low == high ? low : low + " to " + high) + after;
}

bool is_any(const Failure& f, Fact fact, std::initializer_list<std::int64_t> values) {
  return std::ranges::count(values, f[fact]) > 0;
}
bool by_server(const Failure& f) { return !f.has(Fact::error) && !f.has(Fact::by_client); }
bool is_prompt_close(const Failure& f) { return by_server(f) && f[Fact::silence_ms] < 2 * least_timer_ms; }
bool outlasts_limit(const Failure& f) { return f.has(Fact::limit_ms) && f[Fact::used_ms] >= f[Fact::limit_ms]; }
bool may_still_wait(const Failure& f) { return f[Fact::wait_ms] > f[Fact::elapsed_ms]; }
bool is_timeout(const Failure& f) { return f[Fact::error] == error_code::request_timed_out && f[Fact::elapsed_ms] > 0; }
bool is_about_producer(const Failure& f) { return f[Fact::producer_id] >= 0 && is_producer_error(f[Fact::error]); }

/// A broker closes as soon as it has read a size above its limit. A small request fails for other reasons.
bool is_oversize(const Failure& f) {
  constexpr std::int64_t least_limit = 16'384;
  return is_prompt_close(f) && f.has(Fact::accepted_bytes) && f[Fact::bytes] > f[Fact::accepted_bytes] &&
         f[Fact::bytes] > (f.has(Fact::unfinished) || f.has(Fact::admitted) ? least_limit : usual_limit);
}

/// A broker that stops closes many connections, but all at once.
bool recurs(const Sample& s) {
  std::size_t moments = 1;
  std::int64_t last_s = s.front()[Fact::time_ms] / 1'000;
  for (const Failure& f : s) {
    if (f[Fact::time_ms] / 1'000 != last_s) ++moments;
    last_s = f[Fact::time_ms] / 1'000;
  }
  return moments >= least_pattern;
}

/// A job that exits during a long poll also closes, but its next run starts its correlation ids anew.
bool recurs_in_one_process(const Sample& s) {
  for (std::size_t i = 1; i < s.size(); ++i) {
    const double step =
        static_cast<double>(s[i][Fact::correlation_id]) - static_cast<double>(s[i - 1][Fact::correlation_id]);
    // Up to this many requests of a login have ids of their own.
    constexpr double login_requests = 5;
    if (step < std::max(2.0, static_cast<double>(s[i][Fact::requests]) - login_requests)) return false;
  }
  return recurs(s);
}

std::string producer_text(const Sample& s) {
  return phrase(s, "the request had producer id ", Fact::producer_id) + phrase(s, " and epoch ", Fact::producer_epoch) +
         phrase(s, ", and the client had last been given id ", Fact::granted_id) +
         phrase(s, " and epoch ", Fact::granted_epoch);
}

std::string silence_text(const Sample& s) {
  return phrase(s, "the close came ", Fact::silence_ms, duration, " after the last byte") +
         (std::ranges::all_of(s, may_still_wait)
              ? phrase(s, ", while the request allowed the broker to wait for ", Fact::wait_ms, duration)
              : "");
}

std::string timeout_text(const Sample& s) {
  return phrase(s, "the request failed after ", Fact::elapsed_ms, duration) +
         phrase(s, ", with a timeout of ", Fact::timeout_ms, duration) + phrase(s, " and acks=", Fact::acks);
}

std::string offset_text(const Sample& s) {
  return phrase(s, "the request asked for an offset of ", Fact::offset) +
         phrase(s, ", and the start of the log was last given as ", Fact::log_start) +
         phrase(s, "; the high watermark was ", Fact::log_end);
}

struct Pattern {
  std::string_view cause = {};
  bool (*fits)(const Failure&);
  Fact timer = Fact::count_;               ///< A time that must be the same in all of them.
  bool (*holds)(const Sample&) = nullptr;  ///< For what one failure cannot show.
  std::string (*text)(const Sample&);
  std::string_view next = {};
};

/// The first one that fits most of the failures explains them. Those without a cause only state the facts.
constexpr Pattern patterns[] = {
    {.cause = "session-expired",
     .fits = [](const Failure& f) { return is_prompt_close(f) && outlasts_limit(f); },
     .text =
         [](const Sample& s) {
           return phrase(s, "the SASL session had expired: the server had given it a lifetime of ", Fact::limit_ms,
                         duration) +
                  phrase(s, ", and the client still used it after ", Fact::used_ms, duration);
         },
     .next = "Use a client release that re-authenticates in time (KIP-368). The broker's connections.max.reauth.ms and "
             "the expiry of a token limit the session."},
    {.cause = "request-size",
     .fits = is_oversize,
     .holds =
         [](const Sample& s) {
           return s.size() >= least_pattern && least(s, Fact::bytes) > most(s, Fact::accepted_bytes) &&
                  (recurs(s) || least(s, Fact::bytes) > usual_limit);
         },
     .text =
         [](const Sample& s) {
           const std::int64_t accepted = most(s, Fact::accepted_bytes);
           return phrase(s, "the request had ", Fact::bytes, size) +
                  (least(s, Fact::unfinished) > 0 ? " and was cut off before its end" : "") +
                  (accepted > 0 ? ", while the client's requests of up to " + size(accepted) + " got a response there"
                                : "");
         },
     .next = "Check whether that is too large for the broker's socket.request.max.bytes, or for a proxy. If so, raise "
             "that limit, or send less at once. For a producer, lower max.request.size."},
    {.cause = "idle-timeout",
     .fits =
         [](const Failure& f) {
           return by_server(f) && may_still_wait(f) && is_any(f, Fact::api, {api_key::fetch, api_key::share_fetch});
         },
     .timer = Fact::silence_ms,
     .holds = recurs,
     .text = silence_text,
     .next = "Look for an idle timeout of that length in a load balancer, proxy or firewall, or in the broker itself. "
             "Raise it above that wait, or lower fetch.max.wait.ms."},
    {.cause = "idle-timeout",
     .fits = by_server,
     .timer = Fact::silence_ms,
     .holds = recurs,
     .text = silence_text,
     .next = "Look for an idle timeout of that length in a load balancer, a proxy or the broker, and for the reason "
             "why the response takes longer."},
    {.cause = "session-age",
     .fits = [](const Failure& f) { return is_prompt_close(f) && f.has(Fact::used_ms) && !f.has(Fact::limit_ms); },
     .timer = Fact::used_ms,
     .holds = recurs,
     .text =
         [](const Sample& s) {
           return phrase(s, "the connection used SASL and had been open for ", Fact::used_ms, duration);
         },
     .next = "Compare that with the broker's connections.max.reauth.ms, which also ends the sessions of clients that "
             "are too old to re-authenticate. Otherwise, look for a proxy that limits the age of connections."},
    {.cause = "connection-age",
     .fits = [](const Failure& f) { return by_server(f) && f.has(Fact::admitted); },
     .timer = Fact::age_ms,
     .holds = recurs,
     .text = [](const Sample& s) { return phrase(s, "the connection had been open for ", Fact::age_ms, duration); },
     .next = "Look for a proxy or firewall that limits the age of connections or resets them regularly, and see the "
             "broker's log for a request that the client sends at that interval."},
    {.fits = [](const Failure& f) { return f.has(Fact::after_acks_0); },
     .text = [](const Sample& /*s*/) { return std::string("the close followed a write with acks=0"); },
     .next = "A broker can refuse such a write only by closing. See its log, or set acks=1 to get any error code."},
    {.cause = "idle-timeout",
     .fits = [](const Failure& f) { return f.has(Fact::by_client) && may_still_wait(f); },
     .timer = Fact::silence_ms,
     .holds = recurs_in_one_process,
     .text = silence_text,
     .next = "Raise the idle timeout of any load balancer or proxy in between, and the client's own timeout for "
             "requests, above that wait. For a Fetch, you can lower fetch.max.wait.ms instead."},
    {.cause = "client-timeout",
     .fits = [](const Failure& f) { return f.has(Fact::by_client); },
     .timer = Fact::elapsed_ms,
     .holds =
         [](const Sample& s) { return std::ranges::any_of(s, may_still_wait) ? recurs_in_one_process(s) : recurs(s); },
     .text =
         [](const Sample& s) { return phrase(s, "the close came ", Fact::elapsed_ms, duration, " after the request"); },
     .next = "Look for a timeout of that length in the client or a proxy. Find out why the response takes longer, or "
             "raise that timeout."},
    {.cause = "transaction-timeout",
     .fits = [](const Failure& f) { return is_about_producer(f) && outlasts_limit(f); },
     .text =
         [](const Sample& s) {
           return phrase(s, "the transaction had been open for ", Fact::used_ms, duration) +
                  phrase(s, ", but its timeout is ", Fact::limit_ms, duration);
         },
     .next = "The coordinator aborts a transaction that outlasts its timeout. Commit sooner, or raise "
             "transaction.timeout.ms."},
    {.cause = "resumed-producer",
     .fits =
         [](const Failure& f) {
           return is_about_producer(f) && f[Fact::api] == api_key::init_producer_id && f[Fact::producer_id] >= 0 &&
                  (f.has(Fact::granted_id) ? f[Fact::producer_id] != f[Fact::granted_id] : f[Fact::producer_id] == 0);
         },
     .text = producer_text,
     .next = "A new producer must send -1 for both. Other values resume an earlier producer, which fails if the "
             "transactional id has a different id or a newer epoch."},
    {.cause = "superseded-producer",
     .fits =
         [](const Failure& f) {
           // The transaction may have begun a little earlier than the capture shows.
           return is_any(f, Fact::error, {error_code::invalid_producer_epoch, error_code::producer_fenced}) &&
                  f.has(Fact::used_ms) && f[Fact::used_ms] < f[Fact::limit_ms] / 2;
         },
     .text =
         [](const Sample& s) {
           return producer_text(s) +
                  phrase(s, ". The capture shows the transaction open for ", Fact::used_ms, duration) +
                  phrase(s, ", with a timeout of ", Fact::limit_ms, duration);
         },
     .next = "A common reason is another producer, or an admin tool, that takes over the transactional id. Check that "
             "each instance has its own transactional.id."},
    {.fits = is_about_producer, .text = producer_text},
    {.fits =
         [](const Failure& f) { return f[Fact::error] == error_code::unknown_member_id && f.has(Fact::former_member); },
     .text =
         [](const Sample& /*s*/) {
           return std::string(
               "the commit had no member id and generation -1, although a client with that id and host had been a "
               "member");
         },
     .next = "Its records may be processed again. A common reason is a member that has left the group after a late "
             "poll, so compare the time between its polls with max.poll.interval.ms."},
    {.cause = "commit-from-outside",
     .fits =
         [](const Failure& f) { return f[Fact::error] == error_code::unknown_member_id && f[Fact::generation] == -1; },
     .text = [](const Sample& /*s*/) { return std::string("the commit had no member id and generation -1"); },
     .next = "A group that has members accepts commits only from them. Give a consumer that assigns its own partitions "
             "another group.id, or stop the members before you reset offsets."},
    {.cause = "member-timeout",
     .fits = [](const Failure& f) { return f[Fact::error] == error_code::unknown_member_id && outlasts_limit(f); },
     .text =
         [](const Sample& s) {
           return phrase(s, "no heartbeat from the member had been captured for ", Fact::used_ms, duration) +
                  phrase(s, ", but its session timeout is ", Fact::limit_ms, duration);
         },
     .next = "Find out what delays the heartbeats, or raise session.timeout.ms. Common reasons are a paused process, a "
             "blocked event loop and a fault of the network."},
    {.fits =
         [](const Failure& f) { return f[Fact::error] == error_code::illegal_generation && f.has(Fact::generation); },
     .text =
         [](const Sample& s) {
           return phrase(s, "the request had generation ", Fact::generation) +
                  phrase(s, ", and the member had last been given ", Fact::granted_generation);
         }},
    {.fits =
         [](const Failure& f) {
           return is_any(f, Fact::error, {error_code::fenced_member_epoch, error_code::stale_member_epoch}) &&
                  f.has(Fact::generation);
         },
     .text =
         [](const Sample& s) {
           return phrase(s, "the request had member epoch ", Fact::generation) +
                  phrase(s, ", and the member had last been given ", Fact::granted_generation);
         }},
    {.fits =
         [](const Failure& f) {
           return is_any(f, Fact::error,
                         {error_code::invalid_session_timeout, error_code::invalid_transaction_timeout});
         },
     .text =
         [](const Sample& s) {
           return phrase(s, "the request asked for a timeout of ", Fact::limit_ms, number, " ms");
         }},
    {.fits = [](const Failure& f) { return f.has(Fact::offset); }, .text = offset_text},
    {.cause = "early-timeout",
     .fits = [](const Failure& f) { return is_timeout(f) && f[Fact::elapsed_ms] < f[Fact::timeout_ms] / 2; },
     .text = timeout_text,
     .next = "That timeout had not passed, so look for a shorter one in the server or a proxy. The batch may have been "
             "stored."},
    {.cause = "leader-timeout",
     .fits = [](const Failure& f) { return is_timeout(f) && f[Fact::acks] == 1; },
     .text = timeout_text,
     .next = "With acks=1 the leader waits for no follower, so look at the leader or a proxy. The batch may have been "
             "stored."},
    {.fits = is_timeout, .text = timeout_text},
    {.fits =
         [](const Failure& f) {
           return is_any(f, Fact::error, {error_code::message_too_large, error_code::record_list_too_large});
         },
     .text = [](const Sample& s) { return phrase(s, "the request had ", Fact::bytes, size); }},
    {.fits = [](const Failure& f) { return f[Fact::error] == error_code::invalid_required_acks; },
     .text = [](const Sample& s) { return phrase(s, "the request had acks=", Fact::acks); }},
};

/// Keeps the failures whose time is near the median. Timers fire a little late.
void keep_same_time(Sample& s, Fact timer) {
  constexpr double jitter_ms = 100, jitter_share = 0.02;
  std::erase_if(s, [timer](const Failure& f) { return f[timer] < least_timer_ms; });
  if (s.empty()) return;
  std::vector<double> times;
  for (const Failure& f : s) times.push_back(static_cast<double>(f[timer]));
  sort_rows(times);
  const double median = times[times.size() / 2];
  std::erase_if(s, [&](const Failure& f) {
    return std::abs(static_cast<double>(f[timer]) - median) > jitter_ms + jitter_share * median;
  });
}

std::string sentence(std::string clause, std::size_t fitting, std::size_t examined, std::uint64_t total) {
  if (total <= 1) {
    clause.front() = static_cast<char>(clause.front() - 'a' + 'A');
    return clause + '.';
  }
  if (fitting == total) return "Each time, " + clause + '.';
  if (fitting == examined) return "In each case examined, " + clause + '.';
  return "In " + std::to_string(fitting) + " of " + std::to_string(examined) +
         (examined < total ? " cases examined, " : " cases, ") + clause + '.';
}

}  // namespace
}  // namespace explanations

Explanation explain(std::vector<Failure> failures, std::uint64_t total) {
  sort_rows(failures);
  total = std::max<std::uint64_t>(total, failures.size());
  for (const explanations::Pattern& pattern : explanations::patterns) {
    std::vector<Failure> fitting;
    std::ranges::copy_if(failures, std::back_inserter(fitting), pattern.fits);
    if (pattern.timer != Fact::count_) explanations::keep_same_time(fitting, pattern.timer);
    if (2 * fitting.size() <= failures.size() || (pattern.holds != nullptr && !pattern.holds(fitting))) continue;
    if (std::string clause = pattern.text(fitting); !clause.empty())
      return {explanations::sentence(std::move(clause), fitting.size(), failures.size(), total), pattern.cause,
              pattern.next, fitting.size()};
  }
  return {};
}

}  // namespace kparse::model
