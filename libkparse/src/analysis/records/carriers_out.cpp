// SPDX-License-Identifier: MIT
#include "analysis/records/carriers_out.h"

#include <utility>
#include <vector>

#include "analysis/render/short_escapes.h"
#include "base/support/format.h"
#include "base/support/hash_table.h"
#include "protocol/schema/credentials.h"

namespace kparse::analysis {
namespace {

/// Passes fields on, with "(redacted)" for those that would be secret as a header.
class RedactedFields final : public CarrierFields {
 public:
  explicit RedactedFields(CarrierFields& next) noexcept : next_(next) {}

  void text(std::string_view name, std::string_view v) noexcept override {
    next_.text(name, is_secret_header(name, v) ? redacted_text : v);
  }
  void integer(std::string_view name, std::int64_t v) noexcept override { next_.integer(name, v); }
  void bytes(std::string_view name, Bytes v) noexcept override {
    if (is_secret_header(name, kparse::text(v))) return next_.text(name, redacted_text);
    next_.bytes(name, v);
  }
  void no_memory() noexcept override { next_.no_memory(); }

 private:
  CarrierFields& next_;
};

/// The functions of CarrierFields cannot throw, so running out of memory is reported after them.
class AllocatingFields : public CarrierFields {
 public:
  void collect(const CarrierSeen& found, const Record& r, bool show_secrets) {
    RedactedFields redacted(*this);
    describe(found, r, show_secrets ? static_cast<CarrierFields&>(*this) : redacted);
    if (out_of_memory_) throw_no_memory();
  }
  void no_memory() noexcept override { out_of_memory_ = true; }

 protected:
  void attempt(const auto& work) noexcept {
    try {
      work();
    } catch (const std::bad_alloc&) {
      out_of_memory_ = true;
    }
  }

 private:
  bool out_of_memory_ = false;
};

struct NamedField {
  std::string name, text = {};
  std::size_t count = 0;
};

/// Fields in the order in which their names came first.
class NamedFields {
 public:
  NamedField& operator[](std::string_view name) {
    // Most carriers have a few fields, for which an index costs more than it saves.
    constexpr std::size_t few = 8;
    for (std::size_t i = 0; i < std::min(all_.size(), few); ++i)
      if (all_[i].name == name) return all_[i];
    if (all_.empty()) all_.reserve(few);
    std::size_t at = all_.size();
    if (at >= few) at = later_.insert({std::string(name), at}).first->second;
    if (at == all_.size()) all_.push_back({std::string(name)});
    return all_[at];
  }
  [[nodiscard]] const std::vector<NamedField>& all() const noexcept { return all_; }

 private:
  std::vector<NamedField> all_;
  capture::HashMap<std::string, std::size_t> later_;
};

/// Keeps fields as JSON, those of one name together.
class JsonFields final : public AllocatingFields {
 public:
  explicit JsonFields(BytesAs bytes) : bytes_(bytes == BytesAs::nothing ? BytesAs::text : bytes) {}

  void text(std::string_view name, std::string_view v) noexcept override {
    value_.clear();
    (void)value_.string(v);
    add(name);
  }
  void integer(std::string_view name, std::int64_t v) noexcept override {
    value_.clear();
    value_.integer(v);
    add(name);
  }
  void bytes(std::string_view name, Bytes v) noexcept override {
    value_.clear();
    write_bytes(value_, v, bytes_);
    add(name);
  }

  /// A header without a `value` is not of its type, and becomes null.
  void add_typed(std::string_view name, const std::optional<HeaderValue>& value) {
    const HeaderValue shown = value.value_or(HeaderValue::null());
    value_.clear();
    if (shown.has_integer()) {
      value_.integer(shown.integer());
    } else if (shown.kind() == HeaderValue::Kind::text) {
      write_bytes(value_, shown.bytes(), BytesAs::lines);
    } else if (shown.kind() == HeaderValue::Kind::bytes) {
      write_bytes(value_, shown.bytes(), bytes_);
    } else {
      value_.raw(shown.text());
    }
    keep(name);
  }

  [[nodiscard]] bool empty() const noexcept { return fields_.all().empty(); }
  void write(JsonWriter& w) const {
    w.begin_object();
    for (const NamedField& field : fields_.all()) {
      w.escaped_key(field.name);
      if (field.count > 1) w.begin_array();
      w.raw(field.text);
      if (field.count > 1) w.end_array();
    }
    w.end_object();
  }

 private:
  void add(std::string_view name) noexcept {
    attempt([&] { keep(name); });
  }
  void keep(std::string_view name) {
    if (!value_.ok()) throw_no_memory();
    NamedField& field = fields_[name];
    if (field.count++ > 0) field.text += ',';
    field.text += value_.view();
  }

  BytesAs bytes_;
  JsonWriter value_;
  NamedFields fields_;
};

/// The last value of each name, for people.
class TextFields final : public AllocatingFields {
 public:
  explicit TextFields(std::size_t width) : width_(width) {}
  void text(std::string_view name, std::string_view v) noexcept override {
    attempt([&] { fields_[name].text = cut_text(v, width_); });
  }
  void integer(std::string_view name, std::int64_t v) noexcept override {
    attempt([&] { fields_[name].text = std::to_string(v); });
  }
  void bytes(std::string_view name, Bytes v) noexcept override {
    attempt([&] { fields_[name].text = format_text("{} bytes", v.size()); });
  }

  void append_to(std::string& out) const {
    for (const NamedField& field : fields_.all()) {
      append_printable(out += ' ', field.name);
      (out += '=') += field.text;
    }
  }

 private:
  std::size_t width_;
  NamedFields fields_;
};

// JSON (records, carrier): These are the header conventions that `--recognise` found. Typed headers have the `kind`
// `"amqp"` or `"typed"`. The `confidence` is `"certain"`, `"likely"` or `"weak"`.
void write_carrier(JsonWriter& w, std::string_view kind, bool in_value, Confidence confidence, const JsonFields& fields) {
  w.begin_object();
  w.key("kind");
  (void)w.string(kind);
  w.key("where");
  (void)w.string(in_value ? "value" : "headers");
  w.key("confidence");
  (void)w.string(name_of(confidence));
  w.key("fields");
  fields.write(w);
  w.end_object();
}

}  // namespace

void write_carriers(JsonWriter& w, const Record& r, BytesAs bytes, const RecordExtras& extras) {
  JsonFields amqp(bytes), by_user(bytes);
  TypedHeaders typed(r, extras.header_types);
  HeaderReader headers(r);
  for (RecordHeader h; headers.next(h);) {
    const TypedHeader header = typed.read(h);
    if (header.source == TypedHeader::Source::amqp) amqp.add_typed(h.name, header.value);
    if (header.source == TypedHeader::Source::user) by_user.add_typed(h.name, header.value);
  }
  const CarriersSeen found = recognise(r);
  if (found.size == 0 && amqp.empty() && by_user.empty()) {
    w.null();
    return;
  }
  w.begin_array();
  for (const CarrierSeen& f : found) {
    JsonFields fields(bytes);
    fields.collect(f, r, extras.show_secrets);
    write_carrier(w, name_of(f.carrier), info_of(f.carrier).in_value && f.header.empty(), f.confidence, fields);
  }
  if (!amqp.empty()) write_carrier(w, "amqp", false, Confidence::likely, amqp);
  if (!by_user.empty()) write_carrier(w, "typed", false, Confidence::certain, by_user);
  w.end_array();
}

std::string carriers_text(const Record& r, std::size_t width, const RecordExtras& extras) {
  std::string out;
  for (const CarrierSeen& f : recognise(r)) {
    if (!out.empty()) out += ", ";
    out.reserve(200);
    out += name_of(f.carrier);
    TextFields fields(width);
    fields.collect(f, r, extras.show_secrets);
    fields.append_to(out);
  }
  return out;
}

std::string cut_text(std::string_view text, std::size_t width) {
  if (text.size() <= width) return with_short_escapes(text);
  while (width > 0 && (static_cast<unsigned char>(text[width]) & 0xc0) == 0x80) --width;
  return with_short_escapes(text.substr(0, width)) + "…";
}

}  // namespace kparse::analysis
