// SPDX-License-Identifier: MIT
#include "bindings/c/arrow_column.h"

#include <algorithm>
#include <array>
#include <limits>
#include <memory>
#include <stdexcept>

#include "base/wire/text.h"

namespace kparse::c {
namespace {

/// What an ArrowSchema or ArrowArray points to. A consumer may move a child out, so each child owns its own.
template <class Node>
struct Owned {
  explicit Owned(std::size_t count) : children(count) {
    for (Node& child : children) pointers.push_back(&child);
  }
  Owned(const Owned&) = delete;
  Owned& operator=(const Owned&) = delete;
  ~Owned() {
    for (Node& child : children)
      if (child.release != nullptr) child.release(&child);
  }

  std::vector<Node> children;
  std::vector<Node*> pointers;
};

struct SchemaData : Owned<ArrowSchema> {
  using Owned::Owned;
  std::string name;
};

struct ArrayData : Owned<ArrowArray> {
  using Owned::Owned;
  std::vector<std::uint8_t> validity, bits;
  std::vector<std::int64_t> numbers;
  std::vector<std::int32_t> offsets;
  std::string bytes;
  std::array<const void*, 3> buffers{};
};

template <class Data, class Node>
void hand_out(std::unique_ptr<Data> data, Node& node) noexcept {
  node.n_children = std::ssize(data->pointers);
  node.children = data->pointers.data();
  node.private_data = data.release();
  node.release = [](Node* self) {
    delete static_cast<Data*>(self->private_data);
    self->release = nullptr;
  };
}

/// Unlike clean_utf8(), this keeps zero bytes, which are valid.
void append_repaired(std::string& to, std::string_view text) {
  for (;;) {
    const std::string_view piece = text.substr(0, text.find('\0'));
    const std::size_t before = to.size();
    to.resize(before + clean_utf8_size(piece.size()));
    to.resize(before + clean_utf8(piece, to.data() + before));
    if (piece.size() == text.size()) return;
    to += '\0';
    text.remove_prefix(piece.size() + 1);
  }
}

/// The next batch is likely to be as large, and growing a buffer would copy it.
template <class Buffer>
Buffer take_and_reserve(Buffer& buffer) {
  constexpr std::size_t most = std::size_t{16} << 20;
  Buffer next;
  next.reserve(std::min(buffer.size() + buffer.size() / 8, most));
  return std::exchange(buffer, std::move(next));
}

}  // namespace

void Column::fill_nulls() {
  const std::size_t filled = has_offsets() ? offsets_.size() - 1 : numbers_.size();
  if (filled == length_) return;
  null_runs_.emplace_back(filled, length_);
  has_offsets() ? offsets_.resize(length_ + 1, offsets_.back()) : numbers_.resize(length_);
}

void Column::add_end(std::size_t offset) {
  if (offsets_.size() != length_ + 1) [[unlikely]]
    fill_nulls();
  if (offset > std::numeric_limits<std::int32_t>::max()) [[unlikely]]
    throw std::length_error("the column " + name + " has a value of 2 GiB or more");
  offsets_.push_back(static_cast<std::int32_t>(offset));
  ++length_;
}

void Column::add_bytes(std::string_view value) {
  if (type == Type::binary || plain_utf8(value)) {
    bytes_ += value;
  } else {
    append_repaired(bytes_, value);
  }
  add_end(bytes_.size());
}

void Column::add_nested() {
  if (type == Type::list) return add_end(children.front().length());
  ++length_;
}

void Column::export_schema(ArrowSchema& to) const {
  constexpr const char* formats[] = {"b", "l", "g", "tsu:UTC", "u", "z", "+l", "+s"};
  auto data = std::make_unique<SchemaData>(children.size());
  data->name = name;
  for (std::size_t i = 0; i < children.size(); ++i) children[i].export_schema(data->children[i]);
  to = {};
  to.format = formats[static_cast<std::size_t>(type)];
  to.name = data->name.c_str();
  to.flags = name.empty() ? 0 : ARROW_FLAG_NULLABLE;
  hand_out(std::move(data), to);
}

void Column::export_array(ArrowArray& to) {
  auto data = std::make_unique<ArrayData>(children.size());
  for (std::size_t i = 0; i < children.size(); ++i) children[i].export_array(data->children[i]);
  if (type != Type::structure) fill_nulls();
  ArrowArray array{};
  array.length = static_cast<std::int64_t>(length_);
  if (!null_runs_.empty()) data->validity.assign(length_ / 8 + 1, 0xff);
  for (const auto& [from, end] : std::exchange(null_runs_, {})) {
    array.null_count += static_cast<std::int64_t>(end - from);
    for (std::size_t i = from; i < end; ++i) data->validity[i / 8] &= static_cast<std::uint8_t>(~(1U << i % 8));
  }
  data->buffers[0] = data->validity.data();
  array.n_buffers = type == Type::structure ? 1 : type == Type::text || type == Type::binary ? 3 : 2;
  if (has_offsets()) {
    data->offsets = take_and_reserve(offsets_);
    offsets_.push_back(0);
    data->bytes = take_and_reserve(bytes_);
    data->buffers[1] = data->offsets.data();
    data->buffers[2] = data->bytes.data();
  } else if (type == Type::boolean) {
    data->bits.resize(length_ / 8 + 1);
    for (std::size_t i = 0; i < length_; ++i) data->bits[i / 8] |= static_cast<std::uint8_t>(numbers_[i] << i % 8);
    numbers_.clear();
    data->buffers[1] = data->bits.data();
  } else {
    numbers_.reserve(1);  // Not every consumer accepts a null buffer.
    data->numbers = take_and_reserve(numbers_);
    data->buffers[1] = data->numbers.data();
  }
  length_ = 0;
  array.buffers = data->buffers.data();
  hand_out(std::move(data), array);
  to = array;
}

}  // namespace kparse::c
