// SPDX-License-Identifier: MIT
#include "checks/diagnose/search.h"

#include <algorithm>
#include <functional>
#include <set>
#include <tuple>

#include "base/support/sort_rows.h"
#include "checks/diagnose/integer_search.h"
#include "checks/diagnose/variants.h"

namespace kparse::diagnose {
namespace {

using Scope = Assumption::Scope;

constexpr std::size_t max_candidates = 3, max_fits = 256;
/// A mistake seldom goes unnoticed for long, so single occurrences are tried only this far back from the failure.
constexpr std::size_t max_occurrences = 512;

/// Whether the mistake prescribes both the place and the bytes, so that it seldom fits by chance.
bool is_exact(const Fit& fit) noexcept { return fit.assumption.form < Form::extra_field; }

/// A single count that is about twice too large may be a zigzag varint, or just wrong.
bool rules_out_count(const Fit& fit) noexcept {
  // The same holds for half the number of headers, since the varints before it are right.
  if (is_header_count(fit.reading.first.site) && fit.assumption.form == Form::unsigned_varint) return false;
  const bool one_count = fit.reading.edits == 1 && fit.reading.first.site.role == Role::count;
  return is_exact(fit) && !(one_count && fit.assumption.form == Form::zigzag);
}

/// Several places with the same mistake are no coincidence.
bool is_repeated(const Fit& fit) noexcept { return fit.reading.edits > 2 && fit.reading.oddities == 0; }

class Search {
 public:
  Search(Subject& subject, std::uint64_t& steps) : subject_(subject), steps_(steps) {}

  std::vector<Fit> run() && {
    std::vector<Site> fields;
    if (!try_habits(fields)) return {};
    const bool is_complete = has_repeated_mistake() || try_occurrences();
    try_swaps(fields);
    // The counts come last, because they take the most steps.
    if (!counts_are_ruled_out()) try_counts(fields);
    if (!is_complete && fits_.empty()) steps_ = 0;
    return std::move(fits_);
  }

  [[nodiscard]] bool finds_habit() && {
    std::vector<Site> fields;
    return read_with(subject_, {}, steps_).records <= 1 && try_habits(fields) && !fits_.empty();
  }

  /// The attempts of run() that the leads name. A mistake at one occurrence may now be at another of its field.
  std::vector<Fit> follow(const std::vector<Lead>& leads) && {
    const auto is_at_one_place = [](const Lead& lead) { return lead.assumption.scope == Scope::occurrence; };
    for (const Lead& lead : leads)
      if (!is_at_one_place(lead) && lead.assumption.form != Form::integers) attempt(lead.assumption);
    drop_chance_swaps();
    if (std::ranges::none_of(leads, is_at_one_place)) return std::move(fits_);
    (void)read_with(subject_, {}, steps_, {.sites = &sites_});
    const bool is_everywhere = has_repeated_mistake();
    for (std::size_t n = sites_.size(); n-- > 0;) {
      const auto occurrence = static_cast<std::uint32_t>(n);
      for (const Lead& lead : leads) {
        if (!is_at_one_place(lead) || lead.field != field_key(sites_[n]) || sites_.size() - n > max_occurrences)
          continue;
        if (lead.assumption.form != Form::wrong_count) {
          if (!is_everywhere) attempt({lead.assumption.form, lead.assumption.parameter, Scope::occurrence, occurrence});
        } else if (!counts_are_ruled_out()) {
          try_count(occurrence);
        }
      }
    }
    return std::move(fits_);
  }

 private:
  /// Tries the mistakes that are made at every occurrence of a field. Returns false if the subject decodes as it is.
  // Up to the first mistake, every assumption reads the same as none. So only the sites before the failure matter.
  bool try_habits(std::vector<Site>& fields) {
    const Reading as_is = read_with(subject_, {}, steps_, {.sites = &sites_});
    if (as_is.fits || as_is.decodes) return false;
    for (const Assumption& layout : subject_.other_layouts()) attempt(layout);
    std::set<std::uint32_t> keys;
    for (const Site& site : sites_)
      if (keys.insert(field_key(site)).second) fields.push_back(site);
    try_throughout(fields);
    for (const Site& site : fields) try_at(site, Scope::field, field_key(site));
    return true;
  }

  [[nodiscard]] bool has_repeated_mistake() const noexcept { return std::ranges::any_of(fits_, is_repeated); }
  [[nodiscard]] bool counts_are_ruled_out() const noexcept {
    return std::ranges::any_of(fits_, [](const Fit& f) { return rules_out_count(f) && f.reading.oddities == 0; });
  }
  [[nodiscard]] bool is_possible(Form form, int parameter, const Site& site) const noexcept {
    return can_occur(form, parameter, site) && subject_.may_begin_at(form, site);
  }

  void try_throughout(const std::vector<Site>& fields) {
    for (const Variant& variant : variants) {
      Groups reached = 0;
      for (const Site& site : fields)
        if (variant.throughout && is_possible(variant.form, variant.parameter, site)) reached |= site.group;
      for (const Groups groups : group_sets)
        if ((groups & reached) != 0) attempt({variant.form, variant.parameter, Scope::groups, groups});
    }
  }

  void try_at(const Site& site, Scope scope, std::uint32_t where) {
    for (const Variant& variant : variants)
      if (is_possible(variant.form, variant.parameter, site)) attempt({variant.form, variant.parameter, scope, where});
  }

  /// Returns false if it has stopped early, to leave steps for the other mistakes.
  bool try_occurrences() {
    const std::uint64_t reserve = steps_ / 4;
    for (std::size_t n = sites_.size(); n-- > 0 && sites_.size() - n <= max_occurrences;) {
      if (steps_ < reserve) return false;
      try_at(sites_[n], Scope::occurrence, static_cast<std::uint32_t>(n));
    }
    return true;
  }

  void try_swaps(const std::vector<Site>& fields) {
    std::set<std::uint32_t> ids;
    for (const Site& site : fields)
      if (site.role != Role::absent && subject_.may_begin_at(Form::swapped, site) && ids.insert(site.id).second)
        attempt({Form::swapped, 0, Scope::field, site.id});
    drop_chance_swaps();
  }

  /// If only a value is wrong, such as a null, then a swap that makes the numbers larger fits by chance.
  void drop_chance_swaps() {
    if (std::ranges::none_of(fits_, [](const Fit& fit) { return fit.assumption.form == Form::swapped; })) return;
    if (const Reading lenient = read_with(subject_, {}, steps_, {.lenient = true}); lenient.fits)
      std::erase_if(fits_, [&](const Fit& fit) {
        return fit.assumption.form == Form::swapped && fit.reading.magnitude > lenient.magnitude;
      });
  }

  void try_counts(const std::vector<Site>& fields) {
    for (const Site& site : fields)
      for (const int added : {1, -1})
        if (is_possible(Form::wrong_count, 0, site)) attempt({Form::wrong_count, added, Scope::field, field_key(site)});
    for (const Site& site : fields)
      if (is_header_count(site) && is_possible(Form::wrong_count, 0, site))
        attempt({Form::wrong_count, open_count, Scope::field, field_key(site)});
    // The count of a long array may lie far before the failure, so the last one of each field is always tried.
    std::set<std::uint32_t> keys;
    for (std::size_t n = sites_.size(); n-- > 0;)
      if (is_possible(Form::wrong_count, 0, sites_[n]) &&
          (keys.insert(field_key(sites_[n])).second || sites_.size() - n <= max_occurrences))
        try_count(static_cast<std::uint32_t>(n));
  }

  /// The true count is small, near the written one, or near the number of elements that can be read.
  void try_count(std::uint32_t occurrence) {
    constexpr std::int64_t reach = 8;
    const Reading open = read_with(subject_, {Form::wrong_count, open_count, Scope::occurrence, occurrence}, steps_);
    const std::int64_t most = open.elements;
    std::set<std::int64_t> counts;
    for (const std::int64_t centre : {reach, open.first.written, most - reach})
      for (auto count = std::max<std::int64_t>(centre - reach, 0); count <= std::min(centre + reach, most); ++count)
        if (count != open.first.written) counts.insert(count);
    for (const std::int64_t count : counts)
      attempt({Form::wrong_count, static_cast<std::int32_t>(count), Scope::occurrence, occurrence});
  }

  void attempt(const Assumption& assumption) {
    if (steps_ == 0 || fits_.size() == max_fits) return;
    Reading reading = read_with(subject_, assumption, steps_);
    if (reading.fits && reading.edits > 0) fits_.push_back({assumption, std::move(reading)});
  }

  Subject& subject_;
  std::uint64_t& steps_;
  std::vector<Site> sites_;
  std::vector<Fit> fits_;
};

bool has_same_edits(const Fit& a, const Fit& b) noexcept {
  const auto key = [](const Reading& r) { return std::tie(r.edits, r.first.offset, r.first.length); };
  return key(a.reading) == key(b.reading);
}

/// Few encoders write a single byte for a wider number, or a wide tag buffer, but those often fit by chance.
bool is_far_fetched(const Fit& fit) noexcept {
  return fit.assumption.form == Form::width &&
         (fit.assumption.parameter == 1 || fit.reading.first.site.role == Role::tag_count);
}

/// Whether it gives a message's records the length of their batches.
bool follows_batches(const Fit& fit) noexcept {
  const Form form = fit.assumption.form;
  const Edit& edit = fit.reading.first;
  return edit.site.holds_batches && (form == Form::any_size || (form == Form::missing && edit.value > 0));
}

/// Whether `fit` says no more than `other` does.
bool restates(const Fit& fit, const Fit& other) noexcept {
  const Form form = fit.assumption.form, other_form = other.assumption.form;
  if (form == other_form) return false;
  if (follows_batches(fit))
    return is_exact(other) && other.reading.oddities <= fit.reading.oddities &&
           other.reading.first.offset == fit.reading.first.offset;
  // Any particular mistake in a size, or a length within it, also makes it a wrong size.
  if (form == Form::any_size) return other.reading.first.site.role == Role::size || other_form == Form::characters;
  if (!has_same_edits(fit, other)) return false;
  // The byte 01 is a null key much more often than a compact length of an empty one.
  if (form == Form::unsigned_varint && other_form == Form::negative_length)
    return fit.assumption.parameter == 1 && other.reading.first.value == 0;
  if (form == Form::extra_bytes) return other_form < Form::missing;
  if (form == Form::wrong_count) return rules_out_count(other);
  if (form == Form::null_marker) return is_exact(other) || (other_form == Form::width && !is_far_fetched(other));
  if (field_key(fit.reading.first.site) != field_key(other.reading.first.site)) return false;
  const bool same_form = fit.reading.first.form == other.reading.first.form;
  if (form == Form::other_version || form == Form::other_flexibility) return same_form && other_form < form;
  return same_form && other_form == Form::other_version && form > other_form;
}

/// Any run of numbers fits one of these somewhere.
bool is_vague(const Fit& fit) noexcept { return fit.assumption.form >= Form::missing && !follows_batches(fit); }

/// Whether implausible values rule out `fit`, given the best one.
bool is_accident(const Fit& fit, const Fit& best) noexcept {
  if (best.reading.oddities > 0) return false;
  // Shifting fields about gives larger numbers than the real ones.
  if (fit.reading.oddities == 0)
    return best.assumption.form < Form::extra_field && best.assumption.form != Form::counts_itself &&
           fit.assumption.form >= Form::extra_field && fit.reading.magnitude > best.reading.magnitude;
  return !is_vague(best) || (is_vague(fit) && (fit.reading.oddities > 1 || is_far_fetched(fit)));
}

/// Lower is likelier.
auto rank_of(const Fit& fit) noexcept {
  const Assumption& a = fit.assumption;
  const bool elsewhere_than_header_tags = fit.reading.first.site.group != group::header_tags;
  return std::tuple(fit.reading.oddities, is_far_fetched(fit), !is_exact(fit) && !follows_batches(fit), a.form,
                    a.form <= Form::extra_tags && elsewhere_than_header_tags,
                    a.form == Form::other_version ? 0 : fit.reading.magnitude,
                    a.form == Form::extra_bytes ? SIZE_MAX - fit.reading.first.offset : 0);
}

/// Drops the fits whose correction fails, and sorts the others by rank.
void keep_verified(Subject& subject, std::vector<Fit>& fits, std::uint64_t& steps) {
  sort_rows(fits, {}, rank_of);
  // What was found before the steps ran out must still be verified.
  std::uint64_t own_steps = 2 * Diagnoser::steps_of_message;
  std::vector<Fit> verified;
  for (Fit& fit : fits) {
    const auto corrected = corrected_by(subject, fit.assumption, own_steps);
    if (!corrected) continue;
    fit.only_trims = subject.is_only_trimmed(*corrected);
    verified.push_back(std::move(fit));
  }
  steps -= std::min(steps, 2 * Diagnoser::steps_of_message - own_steps);
  fits = std::move(verified);
}

/// Whether one mistake explains the bytes so well that several need not be tried.
bool is_convincing(const Fit& fit) noexcept {
  // These two take as many bytes as they need.
  const Form form = fit.assumption.form;
  const bool is_loose = form == Form::extra_bytes || (form == Form::negative_length && fit.reading.first.value > 0);
  return fit.reading.oddities == 0 && !is_loose && !is_far_fetched(fit);
}

/// Whether the encodings of the integers need not be tried. One field that seems to be missing or of another width in
/// just one record is more likely a number that only there is too large for its encoding.
bool settles_search(const Fit& fit) noexcept {
  // What is left of a padded varint is a varint too, so a length that is slightly wrong can look like many mistakes.
  if (fit.reading.padded > 0 && !(is_exact(fit) && is_repeated(fit))) return false;
  return is_convincing(fit) && !(is_vague(fit) && fit.assumption.scope == Scope::occurrence);
}

/// Misread bytes often look like a padded varint, so a mistake that needs none is likelier, unless its numbers are
/// larger.
void drop_padded_rivals(std::vector<Fit>& fits) {
  std::uint64_t smallest = UINT64_MAX;
  for (const Fit& fit : fits)
    if (fit.reading.padded == 0 && is_convincing(fit)) smallest = std::min(smallest, fit.reading.magnitude);
  std::erase_if(fits, [&](const Fit& fit) { return fit.reading.padded > 0 && fit.reading.magnitude >= smallest; });
}

void add_integers(Subject& subject, std::optional<Fit> fit, std::vector<Fit>& fits, std::uint64_t& steps) {
  if (!fit) return;
  const auto says_the_same = [&](const Fit& other) { return has_same_edits(*fit, other); };
  if (std::ranges::any_of(fits, says_the_same)) return;
  // An extra field that reads as plausibly is the simpler mistake.
  const auto plausibility = [](const Fit& of) { return std::pair(of.reading.oddities, of.reading.magnitude); };
  const auto own = plausibility(*fit);
  const bool has_rival = std::ranges::any_of(fits, [&](const Fit& other) { return plausibility(other) <= own; });
  std::vector<Fit> found{std::move(*fit)};
  keep_verified(subject, found, steps);
  if (!found.empty()) fits.insert(has_rival ? fits.end() : fits.begin(), std::move(found.front()));
}

std::vector<Candidate> candidates_of(std::vector<Fit> all) {
  drop_padded_rivals(all);
  std::vector<const Fit*> fits;
  for (const Fit& fit : all)
    if (std::ranges::none_of(all, [&](const Fit& other) { return restates(fit, other); })) fits.push_back(&fit);
  std::vector<Candidate> candidates;
  for (const Fit* fit : fits) {
    if (is_accident(*fit, *fits.front())) continue;
    const auto same_kind = [&](const Candidate& c) { return kind_of(c.front()) == kind_of(*fit); };
    if (const auto known = std::ranges::find_if(candidates, same_kind); known != candidates.end()) {
      known->push_back(*fit);
    } else if (candidates.size() < max_candidates) {
      candidates.push_back({*fit});
    }
  }
  return candidates;
}

Lead lead_of(const Fit& fit) noexcept { return {fit.assumption, field_key(fit.reading.first.site)}; }

bool is_same_mistake(const Lead& a, const Lead& b) noexcept {
  // The true count differs from message to message.
  return a.assumption.form == b.assumption.form && a.field == b.field &&
         (a.assumption.parameter == b.assumption.parameter || a.assumption.form == Form::wrong_count);
}

std::uint64_t contents_of(const Subject& subject, const Fit& fit) {
  const Edit& edit = fit.reading.first;
  const std::uint64_t sizes = std::hash<decltype(fit.reading.sizes)>()(fit.reading.sizes);
  // These two say nothing about the wrong bytes, but a more particular mistake would.
  if (edit.form == Form::wrong_count)
    return sizes + static_cast<std::uint64_t>(edit.written) * 0x10001 + static_cast<std::uint64_t>(edit.value);
  if (edit.form != Form::extra_bytes || edit.decompressed) return sizes;
  return sizes + std::hash<std::string_view>()(text(subject.bytes().subspan(edit.offset, edit.length)));
}

/// Many sets of groups give the same reading, and one of them is enough.
std::vector<Lead> leads_of(const std::vector<Fit>& fits) {
  std::vector<Lead> leads;
  for (auto fit = fits.begin(); fit != fits.end(); ++fit) {
    const auto covers_it = [&](const Fit& earlier) {
      const bool both_at_one_place =
          earlier.assumption.scope == Scope::occurrence && fit->assumption.scope == Scope::occurrence;
      return is_same_mistake(lead_of(earlier), lead_of(*fit)) && (both_at_one_place || has_same_edits(earlier, *fit));
    };
    if (std::none_of(fits.begin(), fit, covers_it)) leads.push_back(lead_of(*fit));
  }
  return leads;
}

}  // namespace

Reading read_with(Subject& subject, const Assumption& assumption, std::uint64_t& steps, const Probe::Options& options) {
  Probe probe(subject.bytes(), assumption, steps, options);
  probe.spend(4);
  subject.read(probe);
  probe.reading().position = probe.position();
  return std::move(probe.reading());
}

std::optional<std::string> corrected_by(Subject& subject, const Assumption& assumption, std::uint64_t& steps) {
  Splices splices;
  const Reading reading = read_with(subject, assumption, steps, {.splices = &splices});
  if (!reading.fits) return std::nullopt;
  std::string corrected = splices.applied_to(subject.bytes().first(reading.position));
  steps -= std::min<std::uint64_t>(steps, corrected.size() / 64);
  if (!subject.is_corrected_by(corrected, reading)) return std::nullopt;
  return corrected;
}

Found search(Subject& subject, std::uint64_t& steps) {
  std::vector<Fit> all = Search(subject, steps).run();
  keep_verified(subject, all, steps);
  if (std::ranges::none_of(all, settles_search)) add_integers(subject, search_integers(subject, steps), all, steps);
  Found found;
  found.explanation.leads = leads_of(all);
  found.candidates = candidates_of(std::move(all));
  if (found.candidates.empty()) return found;
  found.explanation.best = lead_of(found.candidates.front().front());
  found.explanation.oddities = found.candidates.front().front().reading.oddities;
  found.explanation.contents = {contents_of(subject, found.candidates.front().front())};
  return found;
}

bool may_have_habit(Subject& subject, std::uint64_t& steps) { return Search(subject, steps).finds_habit(); }

bool Explanation::merge(const Explanation& other) {
  constexpr std::size_t max_contents = 256;
  const auto is_same_lead = [](const Lead& a, const Lead& b) {
    const Assumption &x = a.assumption, &y = b.assumption;
    return is_same_mistake(a, b) && x.scope == y.scope && x.other_header == y.other_header &&
           x.integers == y.integers &&
           (x.scope == Scope::occurrence || (x.where == y.where && x.parameter == y.parameter));
  };
  const bool is_same = oddities == other.oddities && is_same_lead(best, other.best) &&
                       std::ranges::equal(leads, other.leads, is_same_lead);
  if (is_same && contents.size() < max_contents)
    contents.insert(contents.end(), other.contents.begin(), other.contents.end());
  return is_same;
}

std::vector<Candidate> recall(Subject& subject, const Explanation& earlier, bool is_strict, std::uint64_t& steps) {
  std::vector<Fit> all = Search(subject, steps).follow(earlier.leads);
  keep_verified(subject, all, steps);
  for (const Lead& lead : earlier.leads)
    if (lead.assumption.form == Form::integers && std::ranges::none_of(all, settles_search))
      add_integers(subject, fit_of_integers(subject, lead.assumption.integers, steps), all, steps);
  const bool all_fit_again = std::ranges::all_of(earlier.leads, [&](const Lead& lead) {
    return std::ranges::any_of(all, [&](const Fit& fit) { return is_same_mistake(lead_of(fit), lead); });
  });
  std::vector<Candidate> candidates = candidates_of(std::move(all));
  if (candidates.empty() || steps == 0) return {};
  const Fit& best = candidates.front().front();
  const bool is_as_good = is_same_mistake(lead_of(best), earlier.best) && best.reading.oddities <= earlier.oddities;
  const bool is_familiar = !is_strict || std::ranges::count(earlier.contents, contents_of(subject, best)) > 0;
  if (!is_as_good || !(is_repeated(best) || (all_fit_again && is_familiar))) return {};
  return candidates;
}

std::string_view kind_of(const Fit& fit) noexcept {
  const Site& site = fit.reading.first.site;
  switch (fit.assumption.form) {
    case Form::missing_tags:
      return "missing-tag-buffer";
    case Form::extra_tags:
      return "extra-tag-buffer";
    case Form::other_version:
      return "other-version";
    case Form::other_flexibility: {
      const Form form = fit.reading.first.form;
      return form == Form::classic || form == Form::missing_tags ? "classic-length" : "compact-length";
    }
    case Form::characters:
    case Form::utf16:
      return "characters";
    case Form::integers:
      return fit.assumption.integers[static_cast<std::size_t>(site.record_integer)]->kind;
    case Form::counts_itself:
      return "counts-itself";
    case Form::no_plus_one:
    case Form::plus_one:
      return "off-by-one";
    case Form::zigzag:
      return "zigzag";
    case Form::unsigned_varint:
      return "not-zigzag";
    case Form::classic:
      return "classic-length";
    case Form::compact:
      return "compact-length";
    case Form::little_endian:
      return "byte-order";
    case Form::null_marker:
      return "null-marker";
    case Form::negative_length:
      return "negative-length";
    case Form::swapped:
      return "swapped-fields";
    case Form::wrong_count:
      return "wrong-count";
    case Form::missing:
      return site.role == Role::size || follows_batches(fit) ? "missing-size" : "missing-field";
    case Form::width:
      return "width";
    case Form::extra_field:
    case Form::extra_bytes:
      return "extra-field";
    case Form::any_size:
      return "wrong-size";
    case Form::none:
      break;
  }
  return "unexplained";
}

}  // namespace kparse::diagnose
