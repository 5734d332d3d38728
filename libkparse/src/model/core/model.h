// SPDX-License-Identifier: MIT
// One picture of the traffic, which rules, detectors and reports share.
//
// The model holds the present, and its listeners hold history. It consists of parts, such as Connections and Groups,
// and builds only those that something asks for.
//
// Parts emit records, such as Rebalanced, to which Model::listen() subscribes. A listener keeps its state for an entity
// in a Slot (entity.h). With live traffic, idle entities expire unless a Ref holds them. `merge` replays saved events
// into a model.
//
// What the capture lacks is a fact too: Connection has it for one connection, and Connections::defects for the whole
// capture. Each topic, group and producer belongs to a cluster.
#pragma once

#include <functional>
#include <memory>
#include <string_view>
#include <typeinfo>
#include <vector>

#include "base/support/quota.h"
#include "kparse/cluster.h"
#include "model/core/budget.h"
#include "model/core/observer_set.h"

namespace kparse::model {

/// Keeps one kind of entity up to date. A part is a final class that is constructed from the Model, asks for the parts
/// that it builds on in its constructor, and derives from a Channel for each of its records.
class Part : public Observer {
 public:
  /// Removes the entities that have not been seen since this time.
  virtual void expire(std::int64_t /*before_ns*/) {}
};

/// A member function of an object. It is no std::function, which is slower to call and to compile.
struct Subscription {
  void* listener;
  void (*call)(void* listener, const void* record);

  void add_to(std::vector<Subscription>& list) const;
};

/// The record that a listener's member function takes.
template <class Listener, class Record>
Record* record_taken_by(void (Listener::*function)(const Record&));
template <auto function>
using RecordOf = std::remove_pointer_t<decltype(record_taken_by(function))>;

/// Passes one kind of record to its listeners. A record is valid during the call, and names its part as `Source`.
template <class Record>
class Channel {
 public:
  template <auto function, class Listener>
  void connect(Listener* listener) {
    const auto call = [](void* object, const void* record) {
      (static_cast<Listener*>(object)->*function)(*static_cast<const Record*>(record));
    };
    Subscription{listener, call}.add_to(listeners_);
  }

 protected:
  [[nodiscard]] bool has_listeners() const noexcept { return !listeners_.empty(); }
  void emit(const Record& record) const {
    for (const Subscription& one : listeners_) one.call(one.listener, &record);
  }

 private:
  std::vector<Subscription> listeners_;
};

template <class... Records>
class Channels : public Channel<Records>... {
 protected:
  using Channel<Records>::emit...;
};

/// Ask for parts and add listeners before the first event. The model must outlive its listeners.
class Model {
 public:
  struct Limit {
    std::string_view name;
    const Quota* quota;
  };

  explicit Model(const Cluster& cluster, const Budget& budget = {}) noexcept;
  Model(const Model&) = delete;
  Model& operator=(const Model&) = delete;
  ~Model();

  /// Builds the part if there is none yet.
  template <class P>
  P& part() {
    static_assert(std::is_final_v<P>);
    if (Part* const found = find_part(typeid(P))) return static_cast<P&>(*found);
    // std::make_unique<P> would compile P's destructor, with all its containers, in every unit that asks for it.
    P* const added = new P(*this);
    keep(std::unique_ptr<Part>(added));
    events_.add(*added, Stage::update);
    return *added;
  }

  /// Calls each of these member functions with the records that it takes, after their part has been updated.
  template <auto... functions, class Listener>
  void listen(Listener* listener) {
    (connect<functions>(listener), ...);
  }

  /// For code that needs the messages themselves.
  [[nodiscard]] ObserverSet& events() noexcept { return events_; }
  [[nodiscard]] const Cluster& cluster() const noexcept { return cluster_; }
  [[nodiscard]] const Budget& budget() const noexcept { return budget_; }

  /// For parts. `name` says what the table holds, and both arguments must live as long as the model.
  void add_limit(std::string_view name, const Quota& quota);
  [[nodiscard]] const std::vector<Limit>& limits() const noexcept { return limits_; }

  /// For live traffic, between two packets. See Part::expire().
  void expire(std::int64_t before_ns);
  /// Whether any table is filling up, or has been full. Entities hold each other, so all kinds expire together.
  [[nodiscard]] bool is_filling() const noexcept;
  [[nodiscard]] Expiry& expiry() noexcept { return expiry_; }

 private:
  [[nodiscard]] std::size_t free_rows() const noexcept;
  void keep(std::unique_ptr<Part> part);
  [[nodiscard]] Part* find_part(const std::type_info& type) const noexcept;
  template <auto function, class Listener>
  void connect(Listener* listener) {
    Channel<RecordOf<function>>& channel = part<typename RecordOf<function>::Source>();
    channel.template connect<function>(listener);
  }

  const Cluster& cluster_;
  Budget budget_;
  Expiry expiry_;
  ObserverSet events_;
  std::vector<Limit> limits_;
  std::vector<std::unique_ptr<Part>> parts_;
};

}  // namespace kparse::model
