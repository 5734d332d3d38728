// SPDX-License-Identifier: MIT
#include "rewrite/extract/copier.h"

#include <algorithm>

#include "protocol/schema/secrets.h"

namespace kparse::cli {
namespace {

constexpr std::size_t first_part = 1448;

}  // namespace

Copier::Talk& Copier::talk(const ConversationInfo& c, const Stamp& at) {
  const auto [entry, fresh] = talks_.try_emplace(c.number);
  Talk& t = entry->second;
  if (!fresh) return t;
  ++conversations_;
  t.connection.number = c.number;
  t.connection.client = capture::parse_endpoint(c.client).value_or(capture::Endpoint{});
  t.connection.server = capture::parse_endpoint(c.server).value_or(capture::Endpoint{});
  if (redactor_ != nullptr) {
    t.connection.client = redactor_->address(t.connection.client);
    t.connection.server = redactor_->address(t.connection.server);
  }
  packets_.begin(t.connection, at);
  return t;
}

void Copier::write(const ConversationInfo& c, const auto& message) {
  const Frame& f = message.frame;
  const auto not_back = [this](Stamp s) {
    last_time_ = s.time_ns = std::max(s.time_ns, last_time_);
    return s;
  };
  Talk& t = talk(c, not_back(f.first));
  const bool up = f.from == Side::client;
  Bytes all = frame_.view();
  messages_.add(c, message, all.subspan(std::min<std::size_t>(4, all.size())));
  if (f.first.packet != f.last.packet && all.size() > 8) {
    const std::size_t n = std::min(first_part, all.size() / 2);
    packets_.data(t.connection, up, 0, all.first(n), not_back(f.first));
    all = all.subspan(n);
  }
  packets_.data(t.connection, up, 0, all, not_back(f.timed() ? f.completed : f.last));
  const std::uint64_t missing = f.size > f.data.size() ? f.size - f.data.size() : 0;
  if (missing > 0) packets_.missing(t.connection, up, {.bytes = missing, .wire = missing, .shown = f.last}, f.last);
}

void Copier::end_request(const ConversationInfo& c, const Request& r, const Error&) {
  if (!wanted(c, r.frame)) return;
  frame_.clear();
  if (redactor_ != nullptr) {
    redactor_->request(c.number, r, frame_);
  } else {
    if (r.api != nullptr && may_hold_secrets(*r.api->request, r.body)) copied_secrets_ = true;
    frame_.be(static_cast<std::int32_t>(r.frame.size));
    frame_.bytes(r.frame.data);
  }
  write(c, r);
}

void Copier::end_response(const ConversationInfo& c, const Response& r, const Error&) {
  if (!wanted(c, r.frame)) return;
  frame_.clear();
  if (redactor_ != nullptr) {
    redactor_->response(c.number, r, frame_);
  } else {
    if (r.api != nullptr && may_hold_secrets(*r.api->response, r.body)) copied_secrets_ = true;
    frame_.be(static_cast<std::int32_t>(r.frame.size));
    frame_.bytes(r.frame.data);
  }
  write(c, r);
}

void Copier::on_sasl(const ConversationInfo& c, const SaslToken& t) {
  if (!wanted(c, t.frame)) return;
  frame_.clear();
  if (redactor_ != nullptr) {
    redactor_->token(t, frame_);
  } else {
    copied_secrets_ = true;
    frame_.be(static_cast<std::int32_t>(t.frame.size));
    frame_.bytes(t.frame.data);
  }
  write(c, t);
}

void Copier::on_close(const ConversationInfo& c, Stamp at) {
  if (redactor_ != nullptr) redactor_->forget(c.number);
  const auto t = talks_.find(c.number);
  if (t == talks_.end()) return;
  at.time_ns = std::max(at.time_ns, last_time_);
  packets_.close(t->second.connection, at);
  talks_.erase(t);
}

}  // namespace kparse::cli
