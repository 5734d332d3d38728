// SPDX-License-Identifier: MIT
// One stream of events for several observers. Each event goes only to those that override it.
#pragma once

#include <algorithm>
#include <type_traits>
#include <vector>

#include "kparse/events.h"

namespace kparse::model {

/// Observers get each event in this order, and within one stage in the order in which they were added.
enum class Stage : std::uint8_t {
  caller,  ///< Observers that do not read the model.
  update,  ///< The parts of the model.
  read,
  release,  ///< Frees what has ended.
};

class ObserverSet final : public Observer {
 public:
  ObserverSet() noexcept;
  ObserverSet(const ObserverSet&) = delete;
  ObserverSet& operator=(const ObserverSet&) = delete;
  ~ObserverSet() override;

  /// An observer whose type is not final gets every event, since a derived class may override any of them.
  template <class T>
  void add(T& observer, Stage stage = Stage::read) {
    insert(all_, {&observer, stage});
    if constexpr (!std::is_final_v<T> || !std::is_same_v<decltype(&T::prefetch), decltype(&Observer::prefetch)>)
      insert(prefetching_, {&observer, stage});
#define KPARSE_EVENT(name, parameters, arguments)                                                      \
  if constexpr (!std::is_final_v<T> || !std::is_same_v<decltype(&T::name), decltype(&Observer::name)>) \
    insert(name##_, {&observer, stage});
#include "kparse/events.def"
  }

  /// What the source of events should call. A lone observer is called directly, and so keeps its fast paths.
  [[nodiscard]] Observer& entry() noexcept { return all_.size() == 1 ? *all_.front().observer : *this; }

  /// After memory has run out, the model may be half updated. Only Stage::caller gets further events.
  void stop() noexcept;

  [[nodiscard]] Wants wants() const noexcept override;
  void prefetch(const ConversationInfo& connection, int step) const noexcept override;
#define KPARSE_EVENT(name, parameters, arguments) void name parameters override;
#include "kparse/events.def"

 private:
  struct Entry {
    Observer* observer;
    Stage stage;
  };
  static void insert(std::vector<Entry>& list, const Entry& entry);

  std::vector<Entry> all_, prefetching_;
#define KPARSE_EVENT(name, parameters, arguments) std::vector<Entry> name##_;
#include "kparse/events.def"
};

}  // namespace kparse::model
