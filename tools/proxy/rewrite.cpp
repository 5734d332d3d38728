// SPDX-License-Identifier: MIT
#include "proxy/rewrite.h"

#include <algorithm>
#include <new>
#include <utility>
#include <vector>

#include "kparse/writer.h"

namespace kparse::proxy {
namespace {

Interest address_fields() {
  Interest interest = Interest::nothing();
  interest.add(Mark::host);
  interest.add(Mark::port);
  // The sizes of tagged fields are reported only for structs that are wanted themselves.
  for (const Field& f : fields())
    for (NodeId around = f.parent; f.mark == Mark::host && around != no_node; around = field(around).parent)
      interest.add(around);
  return interest;
}

/// In every response, a port directly follows its host.
struct AddressSink : Sink {
  struct Found {
    Address address;
    Bytes host, port;  ///< Their encodings.
  };
  struct Tag {
    Bytes size, value;
  };

  std::vector<Found> found;
  std::vector<Tag> tags;  ///< Those around addresses, inner ones first.

  void string(NodeId, std::string_view value, Bytes span) noexcept {
    host_ = value;
    host_span_ = span;
  }
  void integer(NodeId, std::int64_t port, Bytes span) {
    // An empty host and port -1 mean that there is no such broker.
    const std::string_view host = std::exchange(host_, {});
    if (!host.empty() && port > 0 && port <= 65535)
      found.push_back({{std::string(host), static_cast<std::uint16_t>(port)}, host_span_, span});
  }
  void framing(NodeId, Bytes span) noexcept { last_framing_ = span; }
  void begin_tag(NodeId, Bytes value) {
    // The framing before a value holds two varints: the tag's number and its size.
    const auto number_end = std::ranges::find_if(last_framing_, [](std::uint8_t byte) { return byte < 0x80; });
    open_tags_.push_back({Bytes(number_end + 1, last_framing_.end()), value});
  }
  void end_tag(NodeId) {
    tags.push_back(open_tags_.back());
    open_tags_.pop_back();
  }

 private:
  std::string_view host_;
  Bytes host_span_, last_framing_;
  std::vector<Tag> open_tags_;
};

struct Edit {
  Bytes replaced;
  Writer replacement = {};
};

/// The size of `range` after the edits.
std::size_t edited_size(Bytes range, const std::vector<Edit>& edits) noexcept {
  std::size_t size = range.size();
  for (const Edit& edit : edits)
    if (edit.replaced.data() >= range.data() && edit.replaced.data() < range.data() + range.size())
      size = size + edit.replacement.size() - edit.replaced.size();
  return size;
}

Writer& add_edit(std::vector<Edit>& edits, Bytes replaced) { return edits.emplace_back(Edit{replaced}).replacement; }

}  // namespace

AddressRewriter::AddressRewriter() : programs_(address_fields()) {}

AddressRewriter::Result AddressRewriter::rewrite(const Message& response, int version, Bytes frame,
                                                 std::size_t body_offset, const Router& router, Buffer& out) {
  if (!response.versions.has(version)) return Result::undecodable;
  const Bytes body = frame.subspan(body_offset);
  const Layout layout = layout_for(response, version, body);
  AddressSink sink;
  if (walk(programs_.require(layout), body, sink)) return Result::undecodable;
  if (sink.found.empty()) {
    out.append(frame);
    return Result::done;
  }

  const bool compact = layout.alt != nullptr ? layout.alt->flexible : response.flexible.has(layout.version);
  std::vector<Edit> edits;
  for (const AddressSink::Found& found : sink.found) {
    const std::optional<Address> listener = router(found.address);
    if (!listener) return Result::no_listener;
    Writer& host = add_edit(edits, found.host);
    const auto length = static_cast<std::uint16_t>(listener->host.size());
    compact ? host.uvarint(length + 1U) : host.be(length);
    host.text(listener->host);
    Writer& port = add_edit(edits, found.port);
    found.port.size() == 2 ? port.be(listener->port) : port.be<std::int32_t>(listener->port);
  }
  for (const AddressSink::Tag& tag : sink.tags)
    if (const std::size_t size = edited_size(tag.value, edits); size != tag.value.size())
      add_edit(edits, tag.size).uvarint(static_cast<std::uint32_t>(size));
  const std::size_t size = edited_size(frame.subspan(4), edits);
  add_edit(edits, frame.first(4)).be(static_cast<std::uint32_t>(size));

  std::ranges::sort(edits, {}, [](const Edit& edit) { return edit.replaced.data(); });
  const std::uint8_t* copied = frame.data();
  for (const Edit& edit : edits) {
    if (!edit.replacement.ok()) throw std::bad_alloc();
    out.append({copied, edit.replaced.data()});
    out.append(edit.replacement.view());
    copied = edit.replaced.data() + edit.replaced.size();
  }
  out.append({copied, frame.data() + frame.size()});
  return Result::done;
}

}  // namespace kparse::proxy
