// SPDX-License-Identifier: MIT
#include "kparse/header_writer.h"

#include <bit>
#include <cstring>

#include "dump/easy_run.h"

namespace kparse {

inline bool HeaderWriter::fill(JsonWriter& out, Bytes headers) const noexcept {
  char* const to = out.reserve(text_.size());
  if (!to) return false;
  std::memcpy(to, text_.data(), text_.size());
  for (const Value& v : values_)
    if (!copy_plain(text(headers).data() + v.from, v.size, to + v.to)) return false;
  out.commit(to + text_.size());
  return true;
}

void HeaderWriter::learn(const Record& r, std::string_view written) {
  layout_.forget();
  values_.clear();
  text_.assign(1, '[');
  HeaderReader reader(r);
  for (RecordHeader h; reader.next(h);) {
    if (!h.value.data()) return;
    text_.append(R"([")").append(h.name).append(R"(",")");
    values_.push_back({static_cast<std::size_t>(h.value.data() - r.headers.data()), text_.size(), h.value.size()});
    text_.append(text(h.value)).append(R"("],)");
  }
  text_.back() = ']';
  if (text_ == written) layout_.learn(r.headers, HeaderReader(r));  // nothing in it needs an escape
}

void HeaderWriter::write(JsonWriter& out, const Batch& b, const Record& r) {
  if (r.header_count <= 0 || b.draft || as_ != BytesAs::text || r.headers.size() > HeaderLayout::max_size)
    return write_headers(out, b, r, as_, draft_);
  if (layout_.fits(r.headers) && fill(out, r.headers)) {
    misses_ = 0;
    return;
  }
  const std::size_t from = out.size();
  write_headers(out, b, r, as_, draft_);
  // Learning costs as much as a few records do: ever more seldom where layouts don't last.
  if (++misses_ >= 16 && std::has_single_bit(misses_)) learn(r, out.view().substr(from));
}

}  // namespace kparse
