// SPDX-License-Identifier: MIT
// Chooses the schema for a key or value, and puts problems into words.

#include <algorithm>
#include <utility>

#include "base/wire/text.h"
#include "kparse/convert.h"
#include "platform/files.h"
#include "platform/wildcards.h"
#include "serde/decoder_impl.h"

namespace kparse::serde {
namespace {

constexpr std::size_t most_warnings = 100, most_unknown_ids = 10'000, most_cached_ids = 200'000;

std::string schema_label(const std::string& type, const std::string& name) {
  const std::string title = type == "AVRO" ? "Avro " : type == "PROTOBUF" ? "Protobuf " : type == "JSON" ? "JSON " : "";
  return title + "schema " + name;
}

std::string problem_text(const Outcome& outcome, bool decoded, const std::string& label) {
  const char* const start = outcome.problem == ValueProblem::mismatch                     ? "does not match "
                            : outcome.problem == ValueProblem::unknown_framing && decoded ? "is read by "
                            : decoded                                                     ? "is only partly decoded by "
                                                                                          : "cannot be decoded by ";
  return start + label + ": " + outcome.detail;
}

bool is_clean(const DecodedValue& value) noexcept { return value.decoded() && value.problem != ValueProblem::mismatch; }

/// As its bytes stand in the record.
std::string fingerprint_text(std::uint64_t fingerprint) {
  std::array<std::uint8_t, 8> bytes{};
  for (std::uint8_t& byte : bytes) byte = static_cast<std::uint8_t>(std::exchange(fingerprint, fingerprint >> 8));
  return to_hex(bytes);
}

template <class Action>
std::string failure_of(const Action& action) {
  try {
    action();
    return "";
  } catch (Failure& failure) {
    return std::move(failure.detail);
  }
}

}  // namespace

void SchemaDecoder::Impl::warn(const std::string& cause, const std::string& message) {
  if (!on_warning || warned_.size() > most_warnings || !warned_.insert(cause).second) return;
  on_warning(warned_.size() <= most_warnings ? message
                                             : "problems with schemas have more than " + std::to_string(most_warnings) +
                                                   " causes; the rest are shown only with their records");
}

void SchemaDecoder::Impl::forget_lookups() noexcept {
  for (Part& part : parts_) {
    part.topic.reset();
    part.by_id.clear();
  }
  cached_ids_ = unknown_ids_ = 0;
}

std::vector<std::string> SchemaDecoder::Impl::unused_formats() const {
  std::vector<std::string> unused;
  for (const Part& part : parts_)
    for (const TopicFormat& format : part.formats)
      if (!format.used) unused.push_back(format.topics);
  return unused;
}

void SchemaDecoder::Impl::set_format(std::string topics, RecordPart part, const std::string& format) {
  Resolved resolved;
  if (std::unique_ptr<CompiledSchema> primitive = make_primitive(format)) {
    resolved.label = "the format " + format;
    resolved.primitive = primitive->type() != "PROTOBUF";
    resolved.schemas.push_back(primitives_.emplace_back(std::move(primitive)).get());
  } else {
    const std::size_t colon = format.rfind(':');
    const bool has_message =
        colon != std::string::npos && colon >= platform::root_of(format).size() && !platform::exists(format);
    const std::string file = has_message ? format.substr(0, colon) : format;
    if (!platform::looks_like_path(file) && !platform::exists(file))
      fail(ValueProblem::bad_schema, "'" + format + "' is neither a file nor " + std::string(primitive_names));
    const std::string wrong = failure_of([&] {
      const SchemaText& schema = sources.files.read(file);
      if (has_message && schema.type != "PROTOBUF") fail(ValueProblem::bad_schema, "only Protobuf has messages");
      resolved.label = schema_label(schema.type, std::string(platform::file_name(file)));
      resolved.encrypts = schema.encrypts;
      resolved.schemas.push_back(&sources.compile(schema, has_message ? format.substr(colon + 1) : ""));
    });
    if (!wrong.empty()) fail(ValueProblem::bad_schema, file + ": " + wrong);
  }
  parts_[static_cast<std::size_t>(part)].formats.push_back({std::move(topics), std::move(resolved)});
  forget_lookups();
}

void SchemaDecoder::Impl::enter_topic(std::string_view topic, Part& part) {
  if (part.topic == topic) return;
  part.topic.reset();
  part.format = format_of(std::string(topic), part);
  part.streams = streams_topic(topic);
  part.ids = nullptr;
  part.topic = topic;
}

const SchemaDecoder::Impl::Resolved* SchemaDecoder::Impl::format_of(const std::string& name, Part& part) {
  for (TopicFormat& format : part.formats) {
    if (!platform::matches_wildcards(format.topics, name, platform::Brackets::sets)) continue;
    format.used = true;
    return &format.resolved;
  }
  const auto file = sources.files.topics().find({name, part.which});
  if (file == sources.files.topics().end()) return nullptr;
  const auto [entry, added] = part.named_files.try_emplace(name);
  Resolved& resolved = entry->second;
  if (added) {
    resolved.label = schema_label(file->second->type, std::string(platform::file_name(file->second->file)));
    const std::string wrong = failure_of([&] { resolved.schemas.push_back(&sources.compile(*file->second)); });
    resolved.failure = {ValueProblem::bad_schema, "has " + resolved.label + ", which cannot be used: " + wrong};
    resolved.cause = resolved.label;
  }
  return &resolved;
}

void SchemaDecoder::Impl::look_up(const Framed& framed, const Part& part, Resolved& resolved) {
  const bool by_fingerprint = framed.lookup == Framed::Lookup::fingerprint;
  const std::string id = by_fingerprint ? fingerprint_text(framed.fingerprint) : framed.id.text();
  const std::string& topic = part.topic.value();
  const std::string subject = topic.empty() ? "" : clipped(topic, 250) + '-' + std::string(name_of(part.which));
  resolved = {};
  resolved.likely = framed.likely;
  resolved.label = "schema " + id;
  resolved.cause = resolved.label;
  resolved.failure = {ValueProblem::unknown_schema,
                      (by_fingerprint ? "has the Avro fingerprint " : "has the schema id ") + id + ", " +
                          sources.not_found(framed.lookup)};
  try {
    for (const SchemaText* schema : sources.find(framed, subject)) {
      resolved.label = schema_label(schema->type, id);
      resolved.encrypts = resolved.encrypts || schema->encrypts;
      resolved.schemas.push_back(&sources.compile(*schema));
    }
  } catch (const Failure& failure) {
    // Without one of several schemas, another might be taken for the only one.
    resolved.schemas.clear();
    const bool unavailable = failure.problem == ValueProblem::unavailable;
    if (unavailable) resolved.cause = failure.detail;
    resolved.failure = {failure.problem,
                        unavailable ? "needs " + resolved.label + ", but the registry failed: " + failure.detail
                                    : "has " + resolved.label + ", which cannot be used: " + failure.detail};
  }
  resolved.store_changes = sources.store.changes();
  resolved.at = std::chrono::steady_clock::now();
}

const SchemaDecoder::Impl::Resolved& SchemaDecoder::Impl::resolve_embedded(std::string_view avro_schema) {
  if (const auto found = embedded_.find(avro_schema); found != embedded_.end()) return found->second;
  Resolved resolved;
  resolved.label = "the schema in its Avro container";
  const std::string wrong = failure_of(
      [&] { resolved.schemas.push_back(&sources.compile(sources.store.keep({"AVRO", std::string(avro_schema)}))); });
  if (!wrong.empty()) fail(ValueProblem::bad_schema, "has " + resolved.label + ", which cannot be used: " + wrong);
  return embedded_[std::string(avro_schema)] = std::move(resolved);
}

const SchemaDecoder::Impl::Resolved& SchemaDecoder::Impl::resolve(const Framed& framed, Part& part) {
  if (framed.lookup == Framed::Lookup::embedded) return resolve_embedded(framed.avro_schema);
  if (framed.lookup == Framed::Lookup::connect_json) {
    uncached_ = {};
    uncached_.schemas = {connect_json_.get()};
    uncached_.label = "its Connect schema";
    return uncached_;
  }
  // What was found stays in the sources, so this only costs time.
  if (cached_ids_ >= most_cached_ids) {
    for (Part& any : parts_) {
      any.by_id.clear();
      any.ids = nullptr;
    }
    cached_ids_ = unknown_ids_ = 0;
  }
  if (part.ids == nullptr) {
    const auto [entry, added] = part.by_id.try_emplace(part.topic.value());
    part.ids = &entry->second;
    cached_ids_ += added ? 1 : 0;
  }
  const IdKey key(framed.id.number, framed.id.form, framed.lookup, framed.fingerprint, framed.id.guid);
  if (const auto found = part.ids->find(key); found != part.ids->end()) {
    Resolved& known = found->second;
    const bool may_be_found_now =
        known.schemas.empty() && (known.store_changes != sources.store.changes() || (framed.likely && !known.likely) ||
                                  (known.failure.problem == ValueProblem::unavailable &&
                                   std::chrono::steady_clock::now() - known.at >= SchemaSources::retry_after));
    if (may_be_found_now) look_up(framed, part, known);
    return known;
  }
  look_up(framed, part, uncached_);
  const bool unknown = uncached_.schemas.empty() && uncached_.failure.problem != ValueProblem::bad_schema;
  if (unknown && ++unknown_ids_ > most_unknown_ids) return uncached_;
  ++cached_ids_;
  return (*part.ids)[key] = std::move(uncached_);
}

DecodedValue SchemaDecoder::Impl::attempt(CompiledSchema& schema, const std::string& label, const Payload& payload,
                                          Part& part) {
  constexpr std::size_t kept_buffer = 1 << 20;
  part.json.clear();
  part.json.shrink(kept_buffer);
  Outcome outcome;
  try {
    if (payload.bytes.size() <= limits::value_bytes) schema.decode(payload, part.json, outcome);
    if (std::max(payload.bytes.size(), part.json.size()) > limits::value_bytes)
      fail(ValueProblem::limit, "it or its JSON is larger than " + std::to_string(limits::value_bytes >> 20) + " MiB");
  } catch (Failure& failure) {
    part.json.truncate(0);
    outcome.problem = failure.problem;
    outcome.detail = std::move(failure.detail);
  }
  if (!part.json.ok()) throw_no_memory();
  DecodedValue value{.json = part.json.view(), .type = schema.type(), .name = outcome.name, .problem = outcome.problem};
  if (value.problem != ValueProblem::none) value.message = part.message = problem_text(outcome, value.decoded(), label);
  if (!outcome.has_readable || !value.decoded()) return value;
  Payload again = payload;
  again.readable = true;
  part.readable.clear();
  part.readable.shrink(kept_buffer);
  // Past a limit, the plain JSON has to do.
  const bool written = failure_of([&] { schema.decode(again, part.readable, outcome = {}); }).empty();
  if (!part.readable.ok()) throw_no_memory();
  if (written && part.readable.view() != value.json) value.readable = part.readable.view();
  return value;
}

DecodedValue SchemaDecoder::Impl::decode_with(const Resolved& resolved, const Payload& payload, Part& part) {
  cause_.clear();
  if (resolved.schemas.empty()) {
    cause_ = resolved.cause;
    return {.problem = resolved.failure.problem, .message = part.message = resolved.failure.detail};
  }
  if (resolved.encrypts)
    return {.problem = ValueProblem::encrypted,
            .message = part.message = "is encrypted, by a rule of " + resolved.label};
  // If registries disagree about an id, only the bytes can tell which one the producer used.
  CompiledSchema* fitting = nullptr;
  std::string json;
  for (std::size_t i = 0; i < resolved.schemas.size() && resolved.schemas.size() > 1; ++i) {
    const DecodedValue value = attempt(*resolved.schemas[i], resolved.label, payload, part);
    if (value.problem != ValueProblem::none) continue;
    if (fitting != nullptr && json != value.json) {
      part.message = "is ambiguous: two sources have a different " + resolved.cause + ", and it fits both";
      return {.problem = ValueProblem::unknown_schema, .message = part.message};
    }
    fitting = resolved.schemas[i];
    json = value.json;
  }
  return attempt(fitting != nullptr ? *fitting : *resolved.schemas.back(), resolved.label, payload, part);
}

DecodedValue SchemaDecoder::Impl::decode_framed(const Resolved& resolved, const Framed& framed, Part& part) {
  DecodedValue value;
  if (framed.avro_as_json && !resolved.schemas.empty()) {
    cause_.clear();
    value = attempt(*plain_json_, resolved.label, framed.payload, part);
    value.type = resolved.schemas.front()->type();
  } else {
    value = decode_with(resolved, framed.payload, part);
  }
  value.id = framed.id;
  value.framing = framed.framing;
  return value;
}

DecodedValue SchemaDecoder::Impl::decode_by_id(const Framed& framed, Part& part) {
  const Resolved& resolved = resolve(framed, part);
  if (resolved.schemas.empty() && !framed.likely && resolved.failure.problem != ValueProblem::bad_schema) {
    if (resolved.failure.problem == ValueProblem::unavailable)
      warn(resolved.cause,
           "a " + std::string(name_of(part.which)) + " that may have a prefix " + resolved.failure.detail);
    return {};
  }
  const DecodedValue value = decode_framed(resolved, framed, part);
  return framed.must_fit && value.problem == ValueProblem::mismatch ? DecodedValue() : value;
}

// People also name a schema file for a topic that has a framing, because they have the file but not its id.
DecodedValue SchemaDecoder::Impl::decode_framed_by_format(const Resolved& format, Bytes bytes, const Framed& framed,
                                                          Part& part) {
  const auto whole = [&] { return decode_with(format, {bytes}, part); };
  if (framed.lookup == Framed::Lookup::connect_json) return whole();
  const bool by_fingerprint = framed.lookup == Framed::Lookup::fingerprint;
  const bool is_its_schema =
      by_fingerprint && !format.schemas.empty() && format.schemas.front()->fingerprint() == framed.fingerprint;
  if (!is_its_schema && (!resolve(framed, part).schemas.empty() || (by_fingerprint && !format.primitive))) {
    const DecodedValue value = decode_by_id(framed, part);
    return value.decoded() || value.failed() ? value : whole();
  }
  DecodedValue value = decode_framed(format, framed, part);
  if (is_clean(value)) return value;
  if (!framed.likely || format.primitive) return whole();
  // The producer wrote with the schema of its id, which may be another than the file.
  if (value.problem == ValueProblem::mismatch && !is_its_schema) value.problem = ValueProblem::unknown_framing;
  return value;
}

// A schema that a header names comes first. Then the topic's format is tried on the whole value. If that fails and the
// value starts with a schema id, that id's schema is used, or, if the id is unknown, the format on the bytes after it.
DecodedValue SchemaDecoder::Impl::decode_bytes(const Record& record, Bytes bytes, Part& part) {
  const auto by_framing = [&](const Framed& framed) {
    return part.format != nullptr ? decode_framed_by_format(*part.format, bytes, framed, part)
                                  : decode_by_id(framed, part);
  };
  const std::optional<Framed> header = find_header_framing(record, part.which, bytes, part.buffer);
  DecodedValue value = header ? by_framing(*header) : DecodedValue();
  if (is_clean(value)) return value;
  // Streams and Connect pass headers on, also when they write the value in another way.
  value = part.format != nullptr ? decode_with(*part.format, {bytes}, part) : DecodedValue();
  if (is_clean(value)) return value;
  if (const std::optional<Framed> prefix = find_prefix_framing(record, part.which, bytes, part.buffer))
    value = by_framing(*prefix);
  if (!header || is_clean(value)) return value;
  value = by_framing(*header);
  if (value.problem == ValueProblem::mismatch && value.type != "JSON" && !bytes.empty() &&
      printable_utf8(text(bytes))) {
    value = {.type = value.type, .id = value.id, .problem = ValueProblem::unknown_framing};
    value.message = part.message += "; it is text, so the header may be left from an earlier topic";
  }
  return value;
}

DecodedValue SchemaDecoder::Impl::decode_in_topic(const Record& record, Bytes bytes, Part& part) {
  if (part.streams == StreamsTopic::no && part.which == RecordPart::value) return decode_bytes(record, bytes, part);
  const auto decode_inner = [&](const StreamsLayout& layout) {
    DecodedValue value = layout.inner.data() != nullptr ? decode_bytes(record, layout.inner, part) : DecodedValue();
    if (!value.decoded() || value.problem != ValueProblem::none) return value;
    value.framing = "streams";
    value.problem = ValueProblem::incomplete;
    value.message = part.message = layout.note;
    return value;
  };
  const std::vector<StreamsLayout> layouts = streams_layouts(part.streams, part.which, bytes);
  const bool certain = !layouts.empty() && layouts.front().certain;
  DecodedValue value = certain ? decode_inner(layouts.front()) : decode_bytes(record, bytes, part);
  if (!certain && !layouts.empty() && !is_clean(value)) {
    for (const StreamsLayout& layout : layouts)
      if (const DecodedValue inner = decode_inner(layout); inner.framing == "streams") return inner;
    value = decode_bytes(record, bytes, part);
  }
  // Streams has further layouts, and gets more with each release.
  const bool windowed = part.which == RecordPart::key && !layouts.empty();
  if ((part.streams >= StreamsTopic::changelog || windowed) && value.problem == ValueProblem::mismatch) {
    value.problem = ValueProblem::unknown_framing;
    value.message = part.message += "; Kafka Streams may have wrapped it";
  }
  return value;
}

DecodedValue SchemaDecoder::Impl::decode(std::string_view topic, const Record& record, RecordPart which) {
  const Bytes bytes = which == RecordPart::key ? record.key : record.value;
  if (bytes.data() == nullptr) return {};
  Part& part = parts_[static_cast<std::size_t>(which)];
  part.which = which;
  DecodedValue value;
  try {
    enter_topic(topic, part);
    value = decode_in_topic(record, bytes, part);
  } catch (const Failure& failure) {
    cause_.clear();
    value = {.problem = failure.problem, .message = part.message = failure.detail};
  }
  if (value.problem == ValueProblem::none || !on_warning || warned_.size() > most_warnings) return value;
  const std::string what =
      (topic.empty() ? "a " : "topic " + clipped(topic, 250) + ": a ") + std::string(name_of(which));
  warn(!cause_.empty() ? cause_ : what + value.id.text() + " " + std::to_string(static_cast<int>(value.problem)),
       what + " " + part.message);
  return value;
}

SchemaDecoder::SchemaDecoder() : impl_(std::make_unique<Impl>()) {}
SchemaDecoder::~SchemaDecoder() = default;

std::string SchemaDecoder::add_folder(const std::string& path) {
  impl_->sources.has_folders = true;
  impl_->forget_lookups();
  return failure_of([&] {
    impl_->sources.files.add_folder(path, [this](const std::string& message) { impl_->warn(message, message); });
  });
}

std::string SchemaDecoder::add_response(const SchemaId& id, std::string_view json) {
  return failure_of([&] {
    for (RegisteredSchema& registered : parse_responses(json)) {
      if (id.form != SchemaId::Form::none) (id.form == SchemaId::Form::guid ? registered.guid : registered.id) = id;
      (void)impl_->sources.store.add(std::move(registered), SchemaStore::Rank::by_id);
    }
  });
}

void SchemaDecoder::set_registry(std::unique_ptr<Registry> registry) {
  impl_->sources.registry = std::move(registry);
  impl_->forget_lookups();
}

std::string SchemaDecoder::set_format(std::string topics, RecordPart part, const std::string& format) {
  return failure_of([&] { impl_->set_format(std::move(topics), part, format); });
}

std::vector<std::string> SchemaDecoder::unused_formats() const { return impl_->unused_formats(); }

void SchemaDecoder::set_warning_handler(std::function<void(std::string_view)> handler) {
  impl_->on_warning = std::move(handler);
}

DecodedValue SchemaDecoder::decode(std::string_view topic, const Record& record, RecordPart part) {
  return impl_->decode(topic, record, part);
}

}  // namespace kparse::serde
