// SPDX-License-Identifier: MIT
// Reads a message by the schema's tables, so every API and version gets the same diagnosis.
#include <algorithm>
#include <charconv>
#include <utility>

#include "base/wire/batch_header.h"
#include "checks/diagnose/layout.h"
#include "checks/diagnose/verify.h"
#include "kparse/node.h"
#include "kparse/walker.h"
#include "protocol/decode/fixed_size.h"
#include "protocol/schema/defaults.h"

namespace kparse::diagnose {
namespace {

/// A broker may cut the last batch anywhere, but an end within a few bytes of a batch's end suggests a wrong length.
/// A wrong length of the records can be confused with a wrong tag buffer if the partition has 16 or more batches, the
/// broker truncated the last batch, or an unknown tagged field follows.
bool are_plausible_records(Bytes records, bool may_be_cut) noexcept {
  constexpr std::size_t near_miss = 4;
  constexpr int max_batches = 16;  // This runs for every mistake that is tried.
  for (int batch = 0; batch < max_batches && !records.empty(); ++batch) {
    const std::size_t size = declared_batch_size(records);
    if (size == 0) return may_be_cut && batch > 0 && records.size() > near_miss;
    if (size > records.size()) return may_be_cut && size - records.size() > near_miss;
    records = records.subspan(size);
  }
  return true;
}

constexpr Encoding plain_varint{Encoding::Format::unsigned_varint};
constexpr std::uint32_t size_id = no_node;
/// socket.request.max.bytes
constexpr std::int64_t largest_message = 104'857'600;

NodeId next_sibling(NodeId node) noexcept { return static_cast<NodeId>(node + field(node).below + 1); }

bool is_inline(const Field& f, int version) noexcept { return f.versions.has(version) && !f.tagged.has(version); }

std::int64_t default_number(const Field& f) noexcept {
  if (f.type == Type::float64) return 0;
  return default_boolean(f) ? 1 : default_integer(f);
}

/// The shortest encoding of a struct, with the default values of its numbers.
std::string default_struct(NodeId node, int version, bool flexible) {
  std::string bytes;
  for (NodeId child = node + 1; child <= node + field(node).below; child = next_sibling(child)) {
    const Field& f = field(child);
    if (!is_inline(f, version)) continue;
    if (f.array || f.type == Type::string || f.type == Type::bytes || f.type == Type::records) {
      bytes += flexible ? "\1" : std::string(f.type == Type::string && !f.array ? 2 : 4, '\0');
    } else if (f.type == Type::structure) {
      bytes += f.nullable.has(version) ? "\xff" : default_struct(child, version, flexible);
    } else {
      bytes += encoded(default_number(f), {.width = static_cast<std::uint8_t>(fixed_size(f.type))});
    }
  }
  return bytes.append(flexible ? 1 : 0, '\0');
}

/// The fields of a body or a header.
class StructReader {
 public:
  /// `written` is the version that the encoder is assumed to have written in place of `version`.
  StructReader(Probe& probe, const Message& message, int version, int written) noexcept
      : probe_(probe),
        root_(message.root),
        version_(version),
        written_(written),
        flexible_(message.flexible.has(version)),
        header_(message.kind == Kind::header),
        response_(message.kind == Kind::response) {}

  void structure(NodeId node) { rest_of(node, node + 1); }

  /// The fields of a struct from `child` on, and its tag buffer.
  void rest_of(NodeId node, NodeId child) {
    const int last = node + field(node).below;
    for (; child <= last && probe_.ok(); child = next_sibling(child)) {
      const NodeId neighbour = probe_.swaps(child) ? successor(child, last) : no_node;
      if (neighbour == no_node) {
        member(child);
        continue;
      }
      const std::size_t start = probe_.position();
      member(neighbour);
      const std::size_t middle = probe_.position();
      member(child);
      probe_.edit_order(field(child).name, field(neighbour).name, start, middle);
      child = neighbour;
    }
    tag_buffer(node);
  }

  void member(NodeId node) {
    const Field& f = field(node);
    const Probe::Step step(probe_, f.name);
    if (is_inline(f, version_)) return any_field(node, is_inline(f, written_));
    const Site site{.id = node, .role = Role::absent, .in_other_version = is_inline(f, written_)};
    if (probe_.enter(site) != Form::extra_field) return;
    const std::size_t start = probe_.position();
    // Its own fields exist only in its own versions.
    StructReader own = *this;
    own.version_ = own.written_ = f.versions.has(written_) ? written_ : f.versions.lo;
    own.any_field(node, true);
    probe_.edit(site, Form::extra_field, start);
  }

  std::int64_t scalar(NodeId node, Role role, bool written) {
    const Field& f = field(node);
    const bool integer = f.type != Type::boolean && f.type != Type::float64 && f.type != Type::uuid;
    const std::int64_t value = probe_.number({.id = node,
                                              .role = role,
                                              .group = header_ ? group::header : group::values,
                                              .encoding = {.width = static_cast<std::uint8_t>(fixed_size(f.type))},
                                              .mark = f.type == Type::uint16 ? Mark::none : f.mark,
                                              .integer = integer,
                                              .in_other_version = written,
                                              .default_value = default_number(f)});
    if (f.type == Type::boolean) probe_.expect(value == 0 || value == 1);
    return value;
  }

  void tag_buffer(NodeId node) {
    const Groups tags = header_ ? group::header_tags : node == root_ ? group::top_tags : group::nested_tags;
    if (flexible_) {
      return tagged_fields(
          node, probe_.number({.id = node, .role = Role::tag_count, .group = tags, .encoding = plain_varint}));
    }
    const Site end{.id = node, .role = Role::end, .group = tags};
    if (probe_.enter(end) != Form::extra_tags) return;
    const std::size_t start = probe_.position();
    const std::int64_t count = probe_.plain_varint();
    // Only another version can have tagged fields to write.
    if (probe_.require(count == 0 || (written_ != version_ && count < 0x80))) tagged_fields(node, count);
    probe_.edit(end, Form::extra_tags, start);
  }

 private:
  [[nodiscard]] NodeId successor(NodeId node, int last) const noexcept {
    if (!is_inline(field(node), version_)) return no_node;
    for (NodeId next = next_sibling(node); std::cmp_less_equal(next, last); next = next_sibling(next))
      if (is_inline(field(next), version_)) return next;
    return no_node;
  }

  [[nodiscard]] Site length_site(NodeId node, Role role, bool written) const noexcept {
    const Field& f = field(node);
    const bool is_element = f.array && role != Role::count;
    // Brokers send null records with some errors, whatever the schema says.
    const bool nullable = !is_element && (f.nullable.has(written_) || f.type == Type::records);
    return {.id = node,
            .role = role,
            .group = header_                       ? group::header
                     : role == Role::string_length ? group::strings
                     : role == Role::count         ? group::counts
                                                   : group::bytes,
            .encoding = flexible_ && !f.fixed
                            ? Encoding{Encoding::Format::unsigned_varint, 4, 1}
                            : Encoding{.width = static_cast<std::uint8_t>(role == Role::string_length ? 2 : 4)},
            .nullable = nullable || !written,
            .in_other_version = written,
            .default_value = f.default_value == "null" && f.nullable.has(version_) && !is_element ? -1 : 0,
            .null_is_foreign = nullable && !f.nullable.has(version_) && f.type != Type::records,
            .holds_batches = f.type == Type::records};
  }

  void any_field(NodeId node, bool written) {
    const Field& f = field(node);
    if (f.array) return array(node, written);
    if (f.type != Type::structure) return value(node, Role::value, written);
    const bool nullable = f.nullable.has(version_);
    const Site whole{.id = node, .role = Role::structure, .in_other_version = written};
    if (probe_.enter(whole) == Form::missing)
      return probe_.edit(whole, Form::missing, probe_.position(),
                         nullable ? "\xff" : default_struct(node, version_, flexible_));
    if (nullable) {
      const std::int8_t null = f.tagged.has(written_) ? 0 : -1;
      const std::int64_t marker = probe_.number({.id = node,
                                                 .role = Role::null_marker,
                                                 .group = group::values,
                                                 .encoding = {.width = 1},
                                                 .default_value = 1,
                                                 .null_value = null});
      if (!probe_.expect(marker == 1 || marker == null) || marker <= null) return;
    }
    structure(node);
  }

  void value(NodeId node, Role role, bool written) {
    const Type type = field(node).type;
    if (type != Type::string && type != Type::bytes && type != Type::records) {
      scalar(node, role, written);
      return;
    }
    const auto content =
        probe_.counted(length_site(node, type == Type::string ? Role::string_length : Role::bytes_length, written));
    if (type == Type::records && content) probe_.doubt(!are_plausible_records(*content, response_));
  }

  void array(NodeId node, bool written) {
    const Site site = length_site(node, Role::count, written);
    const std::int64_t count = probe_.number(site);
    probe_.expect(count >= (site.nullable ? -1 : 0));
    if (!probe_.has_room_for(count)) probe_.take(static_cast<std::uint64_t>(count));
    for (std::int64_t index = 0; index < count && probe_.ok(); ++index) {
      const Probe::Step step(probe_, {}, index);
      probe_.begin_element(node);
      field(node).type == Type::structure ? structure(node) : value(node, Role::element, true);
    }
  }

  void tagged_fields(NodeId node, std::int64_t count) {
    probe_.require(count >= 0 && count <= max_tags);
    for (std::int64_t previous = -1; count > 0 && probe_.ok(); --count) {
      Site site{.id = node, .role = Role::tag_number, .group = group::tag_parts, .encoding = plain_varint};
      const std::int64_t tag = probe_.number(site);
      probe_.expect(tag > std::exchange(previous, tag));
      const NodeId known = find_tag(node, tag);
      if (known == no_node) {
        site.role = Role::bytes_length;
        probe_.doubt(true);
        (void)probe_.counted(site);
        continue;
      }
      const Probe::Step step(probe_, field(known).name);
      Probe::Region region =
          probe_.begin_region({.id = known, .role = Role::size, .group = group::tag_parts, .encoding = plain_varint});
      StructReader own = *this;
      own.version_ = written_;
      own.any_field(known, true);
      probe_.end_region(region);
    }
  }

  [[nodiscard]] NodeId find_tag(NodeId node, std::int64_t tag) const noexcept {
    for (NodeId child = node + 1; child <= node + field(node).below; child = next_sibling(child))
      if (field(child).tag == tag && field(child).tagged.has(written_)) return child;
    return no_node;
  }

  Probe& probe_;
  NodeId root_;
  int version_, written_;
  bool flexible_, header_, response_;
};

Probe::Shift shift_between(bool declared_flexible, bool written_flexible) noexcept {
  if (declared_flexible == written_flexible) return Probe::Shift::none;
  return written_flexible ? Probe::Shift::to_flexible : Probe::Shift::to_classic;
}

int header_version_of(const Message& message, int version) noexcept {
  const Api& api = *find_api(message.api_key);
  return message.kind == Kind::request ? request_header_version(api, version) : response_header_version(api, version);
}

const Message& header_message(bool request) noexcept {
  static const Message& of_requests = *find_message("RequestHeader");
  static const Message& of_responses = *find_message("ResponseHeader");
  return request ? of_requests : of_responses;
}

const Message* request_named(std::int64_t key, std::int64_t version) noexcept {
  const Api* const api = find_api(static_cast<int>(key));
  return api != nullptr && api->request->versions.has(static_cast<int>(version)) ? api->request : nullptr;
}

}  // namespace

void MessageSubject::read_header(Probe& probe) {
  const Probe::Step step(probe, "header");
  const bool request = message_ == nullptr || message_->kind == Kind::request;
  const Message& header = header_message(request);
  NodeId next = header.root + 1;
  if (request) {
    StructReader start(probe, header, 0, 0);
    std::int64_t values[2] = {};
    for (std::int64_t& value : values) {
      const Probe::Step name(probe, field(next).name);
      const std::size_t before = probe.position();
      value = start.scalar(next++, Role::value, true);
      probe.require(probe.position() > before);
    }
    if (message_ == nullptr) {
      // Any run of zeros is a Produce v0 request.
      if (!probe.require(input_.extent == Extent::whole || values[0] != 0 || values[1] != 0)) return;
      message_ = request_named(values[0], values[1]);
      version_ = static_cast<int>(values[1]);
    }
    if (!probe.require(message_ != nullptr && values[0] == message_->api_key && values[1] == version_)) return;
  }
  const Assumption& assumed = probe.assumption();
  const int declared = header_version_of(*message_, version_);
  int written = declared;
  if (assumed.other_header)
    written = assumed.form == Form::other_version ? header_version_of(*message_, assumed.parameter)
              : header.flexible.has(declared)     ? declared - 1
                                                  : declared + 1;
  probe.set_shift(shift_between(header.flexible.has(declared), header.flexible.has(written)));
  StructReader rest(probe, header, declared, written);
  if (!request) {
    const Probe::Step name(probe, field(next).name);
    const std::size_t before = probe.position();
    const std::int64_t id = rest.scalar(next++, Role::value, true);
    probe.require(!input_.correlation_id || (*input_.correlation_id == id && probe.position() > before));
  }
  rest.rest_of(header.root, next);
}

bool MessageSubject::ends_well(const Probe& probe, bool sized) const noexcept {
  const Bytes rest = probe.rest();
  if (rest.empty()) return true;
  // A size that is too large by its own four bytes takes in that of the next message.
  if (input_.extent == Extent::whole)
    return input_.followed && probe.assumption().form == Form::counts_itself &&
           probe.assumption().scope == Assumption::Scope::field && probe.assumption().where >> 4 == size_id &&
           rest.size() == 4 && load_be<std::int32_t>(rest.data()) >= 8 &&
           load_be<std::int32_t>(rest.data()) <= largest_message;
  return sized || (probe.assumption().form == Form::missing && rest.size() >= 8 &&
                   request_named(load_be<std::int16_t>(rest.data()), load_be<std::int16_t>(&rest[2])) != nullptr);
}

void MessageSubject::read_body(Probe& probe) {
  const Assumption& assumed = probe.assumption();
  const int written = assumed.form == Form::other_version ? assumed.parameter : version_;
  const bool flexible = message_->flexible.has(version_);
  probe.set_shift(
      shift_between(flexible, assumed.form == Form::other_flexibility ? !flexible : message_->flexible.has(written)));
  StructReader(probe, *message_, version_, written).structure(message_->root);
  if (flexible) probe.enter({.id = message_->root, .role = Role::end});
}

// The start of a long message is evidence for a mistake before the body, and for no other.
void MessageSubject::judge_start(Reading& reading, const Probe::Region& frame, std::size_t position) const {
  if (frame.edit.form == Form::missing) reading.first = frame.edit, reading.edits = 1;
  const bool in_header = reading.first.offset < body_at_ || reading.first.site.group == group::header_tags;
  reading.fits = reading.edits > 0 && in_header && reading.oddities == 0 && body_at_ > 0 && position >= body_at_ + 8;
  reading.end = input_.bytes.size();
}

void MessageSubject::read(Probe& probe) {
  message_ = input_.message;
  version_ = input_.version;
  if (input_.extent != Extent::whole) probe.set_open_ended();
  Probe::Region frame;
  if (input_.start == Start::size) {
    const Probe::Step step(probe, "size");
    frame = probe.begin_region({.id = size_id, .role = Role::size, .group = group::size});
  }
  if (input_.start != Start::body) read_header(probe);
  body_at_ = probe.ok() ? probe.position() : 0;
  if (probe.ok()) read_body(probe);
  if (input_.start == Start::size) probe.end_region(frame);

  Reading& reading = probe.reading();
  const Form form = probe.assumption().form;
  if (probe.ok()) {
    const bool only_size = valid_so_far_ || input_.extent == Extent::cut;
    reading.end = probe.position();
    reading.fits = ends_well(probe, frame.size.has_value()) && (!only_size || reading.first.site.group == group::size);
    // A few known clients add up to four bytes to their requests, and the capture may end among them.
    if (input_.extent == Extent::cut && form == Form::any_size &&
        (message_ == nullptr || message_->kind == Kind::request))
      reading.fits = reading.fits && reading.first.written > reading.first.value + 4;
    return;
  }
  const auto size = static_cast<std::size_t>(frame.size.value_or(form == Form::missing ? largest_message : 0));
  const bool ran_out =
      input_.extent != Extent::whole && reading.ran_out && reading.end <= frame.start + size && size <= largest_message;
  if (form == Form::none) valid_so_far_ = ran_out;
  // A message that is shorter than any TCP segment would be there whole.
  constexpr std::size_t smallest_segment = 536;
  const bool may_go_on = reading.first.site.group != group::size || size >= smallest_segment;
  if (ran_out && may_go_on && input_.extent == Extent::start && !valid_so_far_)
    judge_start(reading, frame, probe.position());
}

bool MessageSubject::is_corrected_by(std::string& corrected, const Reading& reading) {
  MessageBytes original = input_;
  original.message = message_;
  original.version = version_;
  return corrects_message(programs_, original, bytes_of(corrected), reading.ran_out);
}

bool MessageSubject::is_only_trimmed(std::string_view corrected) const noexcept {
  const std::size_t size_bytes = input_.start == Start::size ? 4 : 0;
  return corrected.size() < input_.bytes.size() &&
         text(input_.bytes).substr(size_bytes).starts_with(corrected.substr(size_bytes));
}

std::vector<Assumption> MessageSubject::other_layouts() const {
  std::vector<Assumption> all;
  if (message_ == nullptr) return all;
  const bool has_header = input_.start != Start::body;
  const Versions& versions = message_->versions;
  // The nearest first, and an older one before a newer one.
  for (int distance = 1; distance <= versions.hi - versions.lo; ++distance) {
    for (const int other : {version_ - distance, version_ + distance}) {
      if (!versions.has(other)) continue;
      all.push_back({.form = Form::other_version, .parameter = other});
      if (has_header && header_version_of(*message_, other) != header_version_of(*message_, version_))
        all.emplace_back(all.back()).other_header = true;
    }
  }
  all.push_back({.form = Form::other_flexibility});
  if (has_header) all.push_back({.form = Form::other_flexibility, .other_header = true});
  return all;
}

}  // namespace kparse::diagnose
