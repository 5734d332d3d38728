// SPDX-License-Identifier: MIT
// The five bytes in front of what serializers of a schema registry write: 0 and the schema's id.
// Source: Confluent's AbstractKafkaSchemaSerDe.
#pragma once

#include <array>
#include <cstdint>

#include "base/wire/schema_id.h"

namespace kparse::lint {

/// How often which id was seen: the first few of them.
class SchemaIds {
 public:
  struct Id {
    std::int32_t id = 0;
    std::uint64_t times = 0;
  };
  static constexpr std::size_t max_ids = 8;

  void add(std::int32_t id, std::uint64_t times = 1) noexcept {
    found_ += times;
    for (std::size_t i = 0; i < used_; ++i) {
      if (ids_[i].id == id) {
        ids_[i].times += times;
        return;
      }
    }
    if (used_ < max_ids) {
      ids_[used_++] = {id, times};
    } else {
      others_ += times;
    }
  }
  /// `b` begins with a zero byte.
  void add(Bytes b, std::int64_t timestamp) noexcept {
    const SchemaIdIs id = judge_schema_id(b, timestamp);
    if (id == SchemaIdIs::likely) return add(load_be<std::int32_t>(b.data() + 1));
    doubtful_ += id != SchemaIdIs::absent;
  }
  void add(const SchemaIds& more) noexcept {
    for (std::size_t i = 0; i < more.used_; ++i) add(more.ids_[i].id, more.ids_[i].times);
    found_ += more.others_;
    others_ += more.others_;
  }
  void clear() noexcept { found_ = others_ = doubtful_ = used_ = 0; }

  [[nodiscard]] std::uint64_t found() const noexcept { return found_; }    ///< with a prefix
  [[nodiscard]] std::uint64_t others() const noexcept { return others_; }  ///< of these: with ids that found no place
  /// Those that may be a number or a length as well as a prefix. They count neither way.
  [[nodiscard]] std::uint64_t doubtful() const noexcept { return doubtful_; }
  [[nodiscard]] std::size_t size() const noexcept { return used_; }
  [[nodiscard]] const Id& operator[](std::size_t n) const noexcept { return ids_[n]; }

 private:
  std::array<Id, max_ids> ids_{};
  std::size_t used_ = 0;
  std::uint64_t found_ = 0, others_ = 0, doubtful_ = 0;
};

}  // namespace kparse::lint
