// SPDX-License-Identifier: MIT
// Maps the named members of a signal to the released Episode, which is also what is saved.
//
// A signal's type lists its members in map(), with each method of Adapter at most once. The method decides how the
// member is combined when two episodes are joined. That choice is part of the saved format, and must not change.
// A gap between capture files cuts an episode: its sum() shrinks in proportion, and then limits its maximum().
#pragma once

#include <algorithm>
#include <string_view>
#include <utility>

#include "base/support/saturate.h"
#include "kparse/analysis/incidents.h"

namespace kparse::analysis::incidents {

/// The largest amount so far, and its packet.
struct Peak {
  std::int64_t amount = 0;
  Stamp at = {};

  void raise(std::int64_t to, const Stamp& packet) noexcept {
    if (to > amount || at.packet == 0) *this = {to, packet};
  }
  operator std::int64_t() const noexcept { return amount; }
};

/// A bounded set of client ids, hosts or other names.
struct Names : SmallSet<std::string> {
  Names() noexcept : SmallSet(Episode::max_clients) {}
  explicit Names(std::size_t limit) : SmallSet(limit) {}
};

/// The newest of several texts, such as the names of APIs, and the set of all of them.
struct Labels {
  std::string newest;
  Names all;

  void add(std::string_view text) {
    if (newest != text) all.add(newest = text);
  }
};

enum class Direction : std::uint8_t { load, store };

/// Moves members to or from an Episode. It copies from a const one.
template <Direction direction, class Saved = Episode>
struct Adapter {
  /// A number that is added up.
  Adapter& counter(auto& number) { return move(number, episode.count); }
  /// A second such number. It also ranks the episodes of a full track: see SignalType::notable.
  Adapter& sum(std::int64_t& number) { return move(number, episode.total); }
  /// In place of sum(): a time within the episode. Episodes that overlap, as from two hosts, do not add up.
  Adapter& length(std::int64_t& ns) {
    sum(ns);
    if constexpr (direction == Direction::load)
      ns = std::min(ns, saturated_difference(episode.last.time_ns, episode.first.time_ns));
    return *this;
  }
  /// In place of both: a counter that ranks the episodes itself.
  Adapter& ranked_counter(std::uint64_t& number) {
    if constexpr (direction == Direction::store) move(number, episode.total);
    return counter(number);
  }
  /// The largest number is kept, with the packet() of its episode. A number without a packet cannot be joined.
  Adapter& maximum(std::int64_t& number) { return move(number, episode.peak); }
  Adapter& packet(Stamp& at) { return move(at, episode.peak_at); }
  Adapter& maximum(Peak& peak) { return maximum(peak.amount).packet(peak.at); }
  /// The newest number or enumerator is kept. An Edit of a new episode has -1 or false, whatever the initialiser.
  Adapter& newest(auto& number) { return move(number, episode.value); }
  /// The newest text that is not empty is kept.
  Adapter& label(std::string& text) { return move(text, episode.note); }
  /// The same for an enumeration or a bool, which is saved as `words[choice]`. An unknown word loads as the first.
  template <class Choice>
  Adapter& label(Choice& choice, std::initializer_list<std::string_view> words) {
    if constexpr (direction == Direction::load) {
      const auto* const word = std::ranges::find(words, episode.note);
      choice = static_cast<Choice>(word != words.end() ? word - words.begin() : 0);
    } else if (const std::string_view word = words.begin()[static_cast<std::size_t>(choice)]; episode.note != word) {
      episode.note = word;
    }
    return *this;
  }
  /// The sets are united.
  Adapter& names(SmallSet<std::string>& set) { return move(set, episode.clients); }
  /// In place of label() and names().
  Adapter& labels(Labels& texts) { return label(texts.newest).names(texts.all); }

  Saved& episode;

 private:
  template <class Member, class Field>
  Adapter& move(Member& member, Field& field) {
    if constexpr (direction == Direction::store) {
      field = static_cast<Field>(std::move(member));
    } else if constexpr (std::is_same_v<Member, bool>) {
      member = field == 1;
    } else {
      member = static_cast<Member>(std::move(field));
    }
    return *this;
  }
};

template <class T, class Saved>
[[nodiscard]] T load(Saved& episode) {
  T members;
  members.map(Adapter<Direction::load, Saved>{episode});
  return members;
}

/// An episode of a Log while a tracker changes it. The destructor stores the members, and must run before the same
/// track is used again.
template <class T>
class Edit : public T {
 public:
  explicit Edit(Episode& saved) : first(saved.first), last(saved.last), open(saved.open), saved_(saved) {
    this->map(Adapter<Direction::load>{saved_});
  }
  Edit(const Edit&) = delete;
  ~Edit() { this->map(Adapter<Direction::store>{saved_}); }
  /// For a single change, as in `++log.extend(track, at, at)->requests`.
  T* operator->() noexcept { return this; }

  Stamp &first, &last;
  bool& open;

 private:
  Episode& saved_;
};

}  // namespace kparse::analysis::incidents
