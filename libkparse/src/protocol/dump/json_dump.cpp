// SPDX-License-Identifier: MIT
#include <algorithm>
#include <new>

#include "protocol/decode/misread.h"
#include "protocol/dump/json_sink.h"
#include "protocol/dump/records_json.h"

namespace kparse {
namespace {

/// If the body ends in a records field, writes it again with that field. Only the end of a walk shows whether it does.
[[gnu::cold, gnu::noinline]] void add_cut_records(const PayloadOut& to, const JsonSink::Setup& setup,
                                                  const Layout& layout, const Error& error) {
  JsonDump::Impl& shared = to.shared;
  const CutRecords cut = cut_records(setup.body, error, shared.missing);
  if (!cut || shared.options.records == RecordsAs::base64 || !to.json.ok()) return;
  to.json.truncate(shared.begun_at);
  shared.note_count = 0;
  JsonSink sink(to, setup);
  sink.expect(error.node, cut);
  (void)walk(shared.programs, layout, setup.body, sink);
}

}  // namespace

JsonDump::JsonDump(const JsonOptions& o) : impl_(std::make_unique<Impl>(o)) {}
JsonDump::~JsonDump() = default;
JsonDump::JsonDump(JsonDump&&) noexcept = default;

const JsonOptions& JsonDump::options() const noexcept { return impl_->options; }

std::span<const Note> JsonDump::notes() const noexcept {
  return {impl_->notes.data(), static_cast<std::size_t>(std::min<std::uint64_t>(impl_->note_count, max_notes))};
}

BodyFacts JsonDump::facts() const noexcept { return impl_->facts; }

Error JsonDump::body(JsonWriter& out, const Message& m, int version, Bytes body, const BodyContext& context) noexcept try {
  Impl& shared = *impl_;
  shared.note_count = 0;
  shared.facts = {};
  shared.broken_batch = shared.partial_batch = false;
  shared.begun_at = out.size();
  shared.tags.clear();
  if (shared.options.record_limits.draft) version = draft_body_version(m, version, body);
  const Layout layout = layout_for(m, version, body);
  const Program& program = shared.programs.require(layout);
  if (program.error()) {
    out.begin_object();
    out.end_object();
    return program.error();
  }
  const PayloadOut to{shared, out, shared.options.decoded, 0};
  JsonSink sink(to, {.message = m, .version = layout.version, .body = body, .context = context, .top = true});
  const Error error = walk(shared.programs, layout, body, sink);
  sink.finish();
  if (error) [[unlikely]]
    add_cut_records(to, {.message = m, .version = layout.version, .body = body, .context = context, .top = true},
                    layout, error);
  if (!out.ok() || !shared.tags.ok()) throw_no_memory();
  return error;
} catch (const std::bad_alloc&) {
  out.fail();
  return {.code = Code::noMemory};
}

Error JsonDump::records(JsonWriter& out, Bytes record_set, std::string_view topic) noexcept try {
  impl_->begun_at = out.size();
  out.begin_object();
  const Error first = write_record_set(*impl_, out, record_set, topic, UINT64_MAX);
  out.end_object();
  if (!out.ok()) throw_no_memory();
  return first;
} catch (const std::bad_alloc&) {
  out.fail();
  return {.code = Code::noMemory};
}

PayloadResult message_payload(const PayloadOut& to, const Message& m, int version, Bytes b,
                              std::string_view protocol_name) {
  const Layout layout = layout_for(m, version, b);
  if (to.shared.programs.require(layout).error()) return {.error = to.shared.programs.require(layout).error()};
  JsonSink sink(to, {.message = m, .version = layout.version, .body = b, .context = {.protocol_name = protocol_name}});
  const std::size_t before = to.json.size();
  const Error error = walk(to.shared.programs, layout, b, sink, Limit::payload);
  if (!to.shared.options.show_secrets && may_misplace_secret(to.shared.programs, m, version, b)) {
    to.json.truncate(before);
    to.json.raw("{}");
    return {.any = true, .secret = true, .rest = sink.surplus(), .error = error};
  }
  const bool unread_secret = sink.surplus() > 0 && !to.shared.options.show_secrets && may_hold_secrets(m);
  return {.any = !error || sink.leaves() > 0, .secret = sink.secret() || unread_secret, .rest = sink.surplus(), .error = error};
}

}  // namespace kparse
