// SPDX-License-Identifier: MIT
// How the model stores its entities, and how listeners attach their own state to them.
#pragma once

#include <algorithm>
#include <array>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "model/core/model.h"

namespace kparse::model {

/// Each kind of entity has `static Registry& registry(Model&)`, which Slot uses.
struct Entity {
  /// Such entities come with every request, so their slots keep the memory for the next one.
  static constexpr bool short_lived = false;

  std::uint32_t index = 0;            ///< Dense. It is reused after the entity has been removed.
  mutable std::uint32_t holders = 0;  ///< See Ref.
  mutable std::uint64_t slots = 0;    ///< The bits of the Slots that may have a value for it.
  mutable std::int64_t seen_ns = 0;   ///< When the traffic last referred to it.
};

/// A pointer that keeps its entity from expiring. Use it for every entity that you keep beyond one event, except for
/// connections and exchanges, which end with the traffic whatever refers to them.
template <class E>
class Ref {
 public:
  Ref(const E* entity = nullptr) noexcept : entity_(entity) {  // NOLINT(google-explicit-constructor)
    if (entity_ != nullptr) ++entity_->holders;
  }
  Ref(const Ref& other) noexcept : Ref(other.entity_) {}
  Ref& operator=(Ref other) noexcept {
    std::swap(entity_, other.entity_);
    return *this;
  }
  ~Ref() {
    if (entity_ != nullptr) --entity_->holders;
  }
  operator const E*() const noexcept { return entity_; }  // NOLINT(google-explicit-constructor)
  const E* operator->() const noexcept { return entity_; }

 private:
  const E* entity_;
};

class SlotBase;

/// The slots of one kind of entity.
class Registry {
 public:
  Registry() = default;
  Registry(const Registry&) = delete;
  Registry& operator=(const Registry&) = delete;

 protected:
  void clear_slots(const Entity& entity) const noexcept;

 private:
  friend class SlotBase;
  static constexpr std::size_t bits = 64;
  std::array<SlotBase*, bits> slots_{};  ///< For each bit of Entity::slots, a list of the slots that have it.
  std::size_t count_ = 0;
};

class SlotBase {
 public:
  SlotBase& operator=(const SlotBase&) = delete;

 protected:
  explicit SlotBase(Registry& registry);
  SlotBase(const SlotBase& other);
  virtual ~SlotBase();
  void mark(const Entity& entity) const noexcept { entity.slots |= bit_; }
  /// Makes `pages_` long enough for this number.
  void add_page_numbers(std::size_t number);

  /// Slot owns them. They have no type here, since a vector for each of several hundred types is slow to compile.
  std::vector<void*> pages_;
  std::uint32_t page_count_ = 0;  ///< The size of `pages_`, which takes half of a lookup's time to compute.

 private:
  friend class Registry;
  virtual void clear(std::uint32_t index) noexcept = 0;

  [[nodiscard]] SlotBase*& link_to(const SlotBase* slot) const noexcept;

  Registry& registry_;
  std::uint64_t bit_;  ///< Several slots may share one.
  SlotBase* next_ = nullptr;
};

/// A listener's own value for each entity of type E. It is freed with the entity, and keeps its address until then.
template <class E, class T>
class Slot final : SlotBase {
 public:
  explicit Slot(Model& model) : SlotBase(E::registry(model)) {}
  explicit Slot(Registry& registry) : SlotBase(registry) {}
  Slot(const Slot& other) : Slot(static_cast<const SlotBase&>(other)) {
    for (std::size_t n = 0; n < page_count_; ++n)
      if (const Page* const page = other.page_at(n)) pages_[n] = new Page(*page);
  }
  ~Slot() override {
    for (std::size_t n = 0; n < page_count_; ++n) free_page(n);
  }

  /// Adds a default value if the entity has none.
  T& operator[](const E& entity) {
    T* const value = find(entity);
    return value != nullptr ? *value : add(entity);
  }
  [[nodiscard]] T* find(const E& entity) noexcept {
    Cell* const cell = cell_at(entity.index);
    return cell != nullptr && cell->entity != nullptr ? &cell->value : nullptr;
  }
  [[nodiscard]] const T* find(const E& entity) const noexcept { return const_cast<Slot*>(this)->find(entity); }
  void erase(const E& entity) noexcept { clear(entity.index); }

  /// Calls f(entity, value) for each value, by index. `f` must not add one.
  template <class F>
  void each(const F& f) {
    for (std::size_t n = 0; n < page_count_; ++n) {
      for (std::size_t i = 0; i < per_page && page_at(n) != nullptr; ++i)
        if (Cell& cell = page_at(n)->cells[i]; cell.entity != nullptr) f(*cell.entity, cell.value);
    }
  }
  template <class F>
  void each(const F& f) const {
    const_cast<Slot*>(this)->each([&f](const E& entity, const T& value) { f(entity, value); });
  }

 private:
  struct Cell {
    const E* entity = nullptr;
    T value{};

    void recycle() noexcept {
      static_assert(E::short_lived || per_page == 1 || noexcept(T{}));
      entity = nullptr;
      if constexpr (E::short_lived && requires {
                      value.clear();
                      value.capacity();
                    }) {
        if (value.capacity() <= 16) return value.clear();
      }
      std::destroy_at(&value);
      ::new (static_cast<void*>(&value)) T{};
    }
  };
  /// An allocation of its own would cost a small value more than its size.
  static constexpr std::size_t per_page = sizeof(Cell) <= 80 ? 8 : 1;
  struct Page {
    Cell cells[per_page];
  };

  /// The copy constructor delegates to this, so that the destructor frees the pages if copying fails.
  explicit Slot(const SlotBase& other) : SlotBase(other) {}

  [[nodiscard]] Page* page_at(std::size_t number) const noexcept { return static_cast<Page*>(pages_[number]); }
  [[gnu::noinline]] void free_page(std::size_t number) noexcept {
    delete static_cast<Page*>(std::exchange(pages_[number], nullptr));
  }
  [[nodiscard]] Cell* cell_at(std::uint32_t index) noexcept {
    Page* const page = index / per_page < page_count_ ? page_at(index / per_page) : nullptr;
    return page != nullptr ? &page->cells[index % per_page] : nullptr;
  }
  [[gnu::noinline]] T& add(const E& entity) {
    const std::size_t number = entity.index / per_page;
    if (number >= page_count_) add_page_numbers(number);
    if (pages_[number] == nullptr) pages_[number] = new Page();
    Cell& cell = page_at(number)->cells[entity.index % per_page];
    cell.entity = &entity;
    mark(entity);
    return cell.value;
  }
  void clear(std::uint32_t index) noexcept override {
    constexpr std::uint32_t max_kept = 4'096;
    Cell* const cell = cell_at(index);
    if (cell == nullptr || cell->entity == nullptr) return;
    if (E::short_lived && index < max_kept) return cell->recycle();
    for (const Cell& other : page_at(index / per_page)->cells)
      if (&other != cell && other.entity != nullptr) return cell->recycle();
    free_page(index / per_page);
  }
};

/// Owns the entities of one kind. They keep their addresses.
template <class E>
class Pool : public Registry {
 public:
  /// Without a limit, for entities that the source of events bounds.
  Pool() noexcept : quota_(UINT32_MAX) {}
  /// `rows` is the limit under the default budget.
  Pool(Model& model, std::string_view name, std::size_t rows) : quota_(model.budget().rows(rows)) {
    model.add_limit(name, quota_);
  }

  /// Null if the pool is full.
  E* add() {
    if (!quota_.take()) return nullptr;
    if (free_.empty()) grow();
    const std::uint32_t index = free_.back();
    E& entity = place(index).emplace();
    entity.index = index;
    free_.pop_back();
    return &entity;
  }
  void remove(const E& entity) noexcept {
    if (entity.slots != 0) clear_slots(entity);
    free_.push_back(entity.index);
    quota_.give_back();
    place(entity.index).reset();
  }
  /// Removes the entities that nothing holds and that were last seen before this time, each after `unlink(entity)`.
  template <class F>
  void expire(std::int64_t before_ns, const F& unlink) {
    for (const auto& page : pages_) {
      for (std::optional<E>& entity : *page) {
        if (!entity || entity->holders > 0 || entity->seen_ns >= before_ns) continue;
        unlink(*entity);
        remove(*entity);
      }
    }
  }
  template <class F>
  void each(const F& f) const {
    for (const auto& page : pages_)
      for (const std::optional<E>& entity : *page)
        if (entity) f(*entity);
  }
  /// Listeners only get constant entities, and the part that owns the pool changes them through this.
  [[nodiscard]] E& edit(const E& entity) noexcept { return const_cast<E&>(entity); }

 private:
  static constexpr std::uint32_t per_page = 16;
  using Page = std::array<std::optional<E>, per_page>;

  [[nodiscard]] std::optional<E>& place(std::uint32_t index) noexcept {
    return (*pages_[index / per_page])[index % per_page];
  }
  [[gnu::noinline]] void grow() {
    const auto first = static_cast<std::uint32_t>(pages_.size() * per_page);
    if (free_.capacity() < first + per_page)
      free_.reserve(std::size_t{2} * first + per_page);  // So that remove() cannot fail.
    pages_.push_back(std::make_unique<Page>());
    for (std::uint32_t index = first + per_page; index > first; --index) free_.push_back(index - 1);
  }

  std::vector<std::unique_ptr<Page>> pages_;
  std::vector<std::uint32_t> free_;
  Quota quota_;
};

/// A pool whose entities are found by their member `std::string key`.
template <class E>
class Table : public Pool<E> {
 public:
  using Pool<E>::Pool;

  [[nodiscard]] E* find(std::string_view key) const {
    const auto found = by_key_.find(key);
    return found != by_key_.end() ? found->second : nullptr;
  }
  /// Finds the entity, or adds it and calls `describe(entity)`. Null if the table is full.
  template <class F>
  E* get(std::string_view key, std::int64_t now_ns, const F& describe) {
    E* entity = find(key);
    if (entity == nullptr) {
      entity = this->add();
      if (entity == nullptr) return nullptr;
      entity->key = key;
      by_key_.emplace(entity->key, entity);
      describe(*entity);
    }
    entity->seen_ns = now_ns;
    return entity;
  }
  void expire(std::int64_t before_ns) {
    Pool<E>::expire(before_ns, [this](const E& entity) { by_key_.erase(entity.key); });
  }

 private:
  std::unordered_map<std::string_view, E*> by_key_;
};

}  // namespace kparse::model
