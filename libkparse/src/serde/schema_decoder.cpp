// SPDX-License-Identifier: MIT
// Chooses the schema for a key or value, and puts problems into words.
#include <fnmatch.h>

#include <algorithm>

#include "lint/schema_prefix.h"
#include "serde/decoder_impl.h"

namespace kparse::serde {
namespace {

constexpr std::size_t most_warnings = 100, most_unknown_ids = 10'000;

std::string schema_label(const std::string& type, const std::string& name) {
  const std::string title = type == "AVRO" ? "Avro " : type == "PROTOBUF" ? "Protobuf " : type == "JSON" ? "JSON " : "";
  return title + "schema " + name;
}

std::string problem_text(const Outcome& outcome, bool decoded, const std::string& label) {
  const char* const start = outcome.problem == ValueProblem::mismatch ? "does not match "
                            : decoded                                 ? "is only partly decoded by "
                                                                      : "cannot be decoded by ";
  return start + label + ": " + outcome.detail;
}

bool is_clean(const DecodedValue& value) noexcept { return value.decoded() && value.problem != ValueProblem::mismatch; }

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
  for (Part& part : parts_) part.topic.reset();
  std::erase_if(by_id_, [](const auto& entry) { return entry.second.schemas.empty(); });
  unknown_ids_ = 0;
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
    resolved.primitive = true;
    resolved.schemas.push_back(std::move(primitive));
  } else {
    std::error_code ignored;
    const std::size_t colon = format.rfind(':');
    const bool has_message = colon != std::string::npos && !std::filesystem::exists(format, ignored);
    const std::string file = has_message ? format.substr(0, colon) : format;
    if (file.find_first_of("./") == std::string::npos && !std::filesystem::exists(file, ignored))
      fail(ValueProblem::bad_schema, "'" + format + "' is neither a file nor " + std::string(primitive_names));
    const std::string wrong = failure_of([&] {
      const SchemaText& schema = sources.files.read(file);
      if (has_message && schema.type != "PROTOBUF") fail(ValueProblem::bad_schema, "only Protobuf has messages");
      resolved.label = schema_label(schema.type, std::filesystem::path(file).filename().string());
      resolved.schemas.push_back(sources.compile(schema, has_message ? format.substr(colon + 1) : ""));
    });
    if (!wrong.empty()) fail(ValueProblem::bad_schema, file + ": " + wrong);
  }
  parts_[static_cast<std::size_t>(part)].formats.push_back({std::move(topics), std::move(resolved)});
  forget_lookups();
}

const SchemaDecoder::Impl::Resolved* SchemaDecoder::Impl::format_of(std::string_view topic, RecordPart which) {
  Part& part = parts_[static_cast<std::size_t>(which)];
  if (part.topic == topic) return part.format;
  part.format = nullptr;
  const std::string& name = part.topic.emplace(topic);
  for (TopicFormat& format : part.formats) {
    if (fnmatch(format.topics.c_str(), name.c_str(), 0) != 0) continue;
    format.used = true;
    return part.format = &format.resolved;
  }
  const auto file = sources.files.topics().find({name, which});
  if (file == sources.files.topics().end()) return nullptr;
  const auto [entry, added] = part.named_files.try_emplace(name);
  Resolved& resolved = entry->second;
  if (added) {
    resolved.label = schema_label(file->second->type, std::filesystem::path(file->second->file).filename().string());
    const std::string wrong = failure_of([&] { resolved.schemas.push_back(sources.compile(*file->second)); });
    resolved.failure = {ValueProblem::bad_schema, "has " + resolved.label + ", which cannot be used: " + wrong};
    resolved.cause = resolved.label;
  }
  return part.format = &resolved;
}

void SchemaDecoder::Impl::look_up(const Framed& framed, Resolved& resolved) {
  const std::string id = framed.id.text();
  resolved = {};
  resolved.likely = framed.likely;
  resolved.label = "schema " + id;
  resolved.cause = resolved.label;
  resolved.failure = {ValueProblem::unknown_schema, "has the schema id " + id + ", " + sources.not_found()};
  try {
    for (const SchemaText* schema : sources.find(framed.id, framed.likely)) {
      resolved.label = schema_label(schema->type, id);
      resolved.schemas.push_back(sources.compile(*schema));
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

const SchemaDecoder::Impl::Resolved& SchemaDecoder::Impl::resolve(const Framed& framed) {
  const auto key = std::tuple(framed.id.form, framed.id.number, framed.id.guid);
  if (const auto found = by_id_.find(key); found != by_id_.end()) {
    Resolved& known = found->second;
    const bool may_be_found_now =
        known.schemas.empty() && (known.store_changes != sources.store.changes() || (framed.likely && !known.likely) ||
                                  (known.failure.problem == ValueProblem::unavailable &&
                                   std::chrono::steady_clock::now() - known.at >= SchemaSources::retry_after));
    if (may_be_found_now) look_up(framed, known);
    return known;
  }
  look_up(framed, uncached_);
  const bool unknown = uncached_.schemas.empty() && uncached_.failure.problem != ValueProblem::bad_schema;
  if (unknown && ++unknown_ids_ > most_unknown_ids) return uncached_;
  return by_id_[key] = std::move(uncached_);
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
  return value;
}

DecodedValue SchemaDecoder::Impl::decode_with(const Resolved& resolved, const Payload& payload, Part& part) {
  cause_.clear();
  if (resolved.schemas.empty()) {
    cause_ = resolved.cause;
    return {.problem = resolved.failure.problem, .message = part.message = resolved.failure.detail};
  }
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
    fitting = resolved.schemas[i].get();
    json = value.json;
  }
  return attempt(fitting != nullptr ? *fitting : *resolved.schemas.back(), resolved.label, payload, part);
}

DecodedValue SchemaDecoder::Impl::decode_by_id(const Framed& framed, Part& part) {
  const Resolved& resolved = resolve(framed);
  if (resolved.schemas.empty() && !framed.likely && resolved.failure.problem != ValueProblem::bad_schema) return {};
  DecodedValue value = decode_with(resolved, framed.payload, part);
  value.id = framed.id;
  return value;
}

// Kafka Streams appends a window's start to its key, and then perhaps a sequence number or a second time.
DecodedValue SchemaDecoder::Impl::decode_window_key(const Framed& framed, Part& part) {
  const Bytes bytes = framed.payload.bytes;
  for (const std::size_t size : {16U, 12U, 8U}) {
    if (bytes.size() < size || !lint::is_time(bytes.last(size).data())) continue;
    Framed inner = framed;
    inner.payload.bytes = bytes.first(bytes.size() - size);
    DecodedValue value = decode_by_id(inner, part);
    if (value.problem != ValueProblem::none) continue;
    value.problem = ValueProblem::incomplete;
    value.message = part.message = "ends in the window of Kafka Streams at " +
                                   std::to_string(load_be<std::int64_t>(bytes.last(size).data())) +
                                   " ms, which is left out";
    return value;
  }
  return decode_by_id(framed, part);
}

// People also name a schema file for a topic that has prefixes, because they have the file but not its id.
DecodedValue SchemaDecoder::Impl::decode_by_format(const Resolved& format, Bytes bytes,
                                                   const std::optional<Framed>& framed, Part& part) {
  const bool in_header = framed && framed->payload.header_indexes;
  if (!in_header) {
    const DecodedValue whole = decode_with(format, {bytes}, part);
    if (is_clean(whole) || !framed) return whole;
  }
  if (!resolve(*framed).schemas.empty()) return decode_by_id(*framed, part);
  DecodedValue value = decode_with(format, framed->payload, part);
  value.id = framed->id;
  return is_clean(value) || (framed->likely && !format.primitive) ? value : decode_with(format, {bytes}, part);
}

DecodedValue SchemaDecoder::Impl::decode(std::string_view topic, const Record& record, RecordPart which) {
  const Bytes bytes = which == RecordPart::key ? record.key : record.value;
  if (bytes.data() == nullptr) return {};
  Part& part = parts_[static_cast<std::size_t>(which)];
  DecodedValue value;
  try {
    const std::optional<Framed> framed = find_schema_id(record, which);
    if (const Resolved* const format = format_of(topic, which)) {
      value = decode_by_format(*format, bytes, framed, part);
    } else if (framed) {
      value = decode_by_id(*framed, part);
      if (which == RecordPart::key && value.problem == ValueProblem::mismatch) value = decode_window_key(*framed, part);
    }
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
