// SPDX-License-Identifier: MIT
#include "model/network/time_split.h"

namespace kparse::model {
namespace {

/// Compares the rate with one window for each round trip, since a capture at the receiver shows no bytes in flight.
bool fills_window(const Transfer& transfer, std::uint32_t bytes, bool scale_known) noexcept {
  constexpr double least_use = 0.6, most_use = 1.5;  // The window varies as the receiver reads.
  constexpr std::uint32_t full_field = 60'000;       // A scaled window rarely comes close to the field's limit.
  if (transfer.window == 0 || bytes / 2 < transfer.window || (!scale_known && transfer.window < full_field))
    return false;
  const double round_trips = static_cast<double>(bytes - transfer.window) / transfer.window;
  const double use = round_trips * static_cast<double>(transfer.round_trip_ns) / static_cast<double>(transfer.time_ns);
  return use >= least_use && use <= most_use;
}

Transfer transfer_of(const Connection& on, Side from, std::uint32_t bytes, std::int64_t first_ns,
                     std::int64_t last_ns) noexcept {
  if (last_ns <= first_ns) return {};
  const Flow &sender = on.flow(from), &receiver = on.flows[1 - on.direction_of(from)];
  Transfer transfer{.time_ns = last_ns - first_ns, .window = receiver.window};
  // The newest round trip would not do: the queue of a slow link grows until it holds a whole window.
  for (const Flow& flow : on.flows)
    if (flow.least_round_trip_ns != INT64_MAX)
      transfer.round_trip_ns = saturated_sum(transfer.round_trip_ns, flow.least_round_trip_ns);
  const auto time_in = [&](const Flow& flow, Intervals Troubles::* kind) {
    return flow.troubles ? (*flow.troubles.*kind).within(first_ns, last_ns) : 0;
  };
  const std::int64_t recovery_ns = time_in(sender, &Troubles::recovering);
  // Behind the place of a loss, a retransmission timeout looks like a pause.
  const std::int64_t stopped_ns = saturated_sum(recovery_ns, time_in(sender, &Troubles::paused));
  if (time_in(receiver, &Troubles::window_full) > transfer.time_ns / 3) {
    transfer.limit = Transfer::Limit::receiver;
  } else if (stopped_ns <= transfer.time_ns / 4 && fills_window(transfer, bytes, on.from_syn)) {
    transfer.limit = Transfer::Limit::window;
  } else if (recovery_ns > 0 && stopped_ns > transfer.time_ns / 4) {  // A sender also stays slow after a loss.
    transfer.limit = Transfer::Limit::loss;
  } else if (stopped_ns > transfer.time_ns / 2) {
    transfer.limit = Transfer::Limit::sender;
  }
  return transfer;
}

Bottleneck bottleneck_of(const Transfer& transfer, Side from) noexcept {
  const bool request = from == Side::client;
  switch (transfer.limit) {
    case Transfer::Limit::receiver:
      return request ? Bottleneck::broker : Bottleneck::client_not_reading;
    case Transfer::Limit::window:
      return request ? Bottleneck::broker_window : Bottleneck::client_window;
    case Transfer::Limit::sender:
      return request ? Bottleneck::client_paused : Bottleneck::broker;
    case Transfer::Limit::loss:
      return Bottleneck::loss;
    default:
      return Bottleneck::transfer;
  }
}

std::string time_text(std::int64_t ns) {
  const std::int64_t ms = (ns / 500'000 + 1) / 2, tenths = (ms + 50) / 100;
  if (ms < 1'000) return std::to_string(ms) + " ms";
  return std::to_string(tenths / 10) + '.' + std::to_string(tenths % 10) + " s";
}

std::string limit_text(const Transfer& transfer, const std::string& sender, const std::string& receiver) {
  switch (transfer.limit) {
    case Transfer::Limit::receiver:
      return " (the " + receiver + " did not read it in time)";
    case Transfer::Limit::window:
      return " (the " + receiver + "'s TCP window allows " + std::to_string((transfer.window + 512) / 1'024) +
             " KiB for each round trip of " + time_text(transfer.round_trip_ns) + ')';
    case Transfer::Limit::sender:
      return " (the " + sender + " paused within it)";
    case Transfer::Limit::loss:
      return " (slowed by packet loss)";
    default:
      return {};
  }
}

/// A broker cannot begin a response while the client's window is full.
void charge_full_window(const Connection& on, std::int64_t until_ns, TimeSplit& split) noexcept {
  const Flow& client = on.flow(Side::client);
  if (!client.troubles) return;
  const std::int64_t from_ns = until_ns - split.broker_ns;
  std::int64_t full_ns = client.troubles->window_full.within(from_ns, until_ns);
  if (client.window_full) full_ns = std::max(full_ns, until_ns - std::max(from_ns, client.troubles->window_full_ns));
  full_ns = std::min(full_ns, split.broker_ns);
  if (full_ns > split.response.time_ns) split.response.limit = Transfer::Limit::receiver;
  split.response.time_ns += full_ns;
  split.broker_ns -= full_ns;
}

}  // namespace

std::int64_t TimeSplit::total_ns() const noexcept {
  return saturated_sum(saturated_sum(request.time_ns, way_ns), saturated_sum(broker_ns, response.time_ns));
}

Bottleneck TimeSplit::bottleneck() const noexcept {
  const std::int64_t most_ns = std::max({request.time_ns, way_ns, broker_ns, response.time_ns});
  if (most_ns == broker_ns) return Bottleneck::broker;
  if (most_ns == way_ns) return Bottleneck::way;
  return most_ns == request.time_ns ? bottleneck_of(request, Side::client) : bottleneck_of(response, Side::server);
}

std::string TimeSplit::text() const {
  const std::int64_t least_ns = std::max<std::int64_t>(total_ns() / 50, 1'000'000);
  std::string out;
  if (request.time_ns >= least_ns)
    out += time_text(request.time_ns) + " to send the request" + limit_text(request, "client", "broker") + ", ";
  if (way_ns >= least_ns) out += time_text(way_ns) + " on the way, ";
  out += time_text(broker_ns) + (may_wait ? " at the broker beyond the allowed wait" : " at the broker");
  if (response.time_ns >= least_ns)
    out += ", " + time_text(response.time_ns) + " to transfer the response" + limit_text(response, "broker", "client");
  return out;
}

TimeSplit split_time(const Connection& on, const Exchange& request, const Arrival& response) noexcept {
  // A broker reads no request while it works on the one before.
  const std::int64_t readable_ns = std::max(request.first.time_ns, on.was_free_ns);
  TimeSplit split{.request = transfer_of(on, Side::client, request.size, readable_ns, request.completed.time_ns),
                  .way_ns = way_time_ns(on, request, response.first_ns),
                  .broker_ns = broker_time_ns(on, request, response),
                  .response = transfer_of(on, Side::server, on.response_size, response.first_ns, response.last_ns),
                  .may_wait = on.allowed_wait_ms(request) > 0};
  charge_full_window(on, response.first_ns, split);
  return split;
}

}  // namespace kparse::model
