// SPDX-License-Identifier: MIT
#include "checks/diagnose/search.h"

#include <algorithm>
#include <set>
#include <tuple>

#include "checks/diagnose/integer_search.h"

namespace kparse::diagnose {
namespace {

using Scope = Assumption::Scope;

constexpr std::size_t max_candidates = 3, max_fits = 256;
/// A mistake seldom goes unnoticed for long, so single occurrences are tried only this far back from the failure.
constexpr std::size_t max_occurrences = 512;

struct Variant {  // NOLINT(clang-analyzer-optin.performance.Padding): the rows begin with their key
  Form form;
  std::int16_t parameter = 0;
  bool throughout = true;  ///< An encoder may make it in a function that writes many fields.
};

constexpr Variant variants[] = {{Form::missing_tags},
                                {Form::extra_tags},
                                {Form::characters, 0},
                                {Form::characters, 1},
                                {Form::counts_itself, 0},
                                {Form::counts_itself, 8, false},
                                {Form::no_plus_one},
                                {Form::plus_one},
                                {Form::zigzag, 1},
                                {Form::zigzag, 0},
                                {Form::unsigned_varint, 0},
                                {Form::unsigned_varint, 1},
                                {Form::classic},
                                {Form::compact, 1},
                                {Form::compact, 0},
                                {Form::little_endian},
                                {Form::utf16},
                                {Form::extra_field, 0, false},
                                {Form::null_marker, null_as_zero},
                                {Form::null_marker, null_as_int8},
                                {Form::null_marker, null_as_int16},
                                {Form::null_marker, null_as_int32},
                                {Form::null_marker, null_as_varint},
                                {Form::null_marker, null_as_varlong},
                                {Form::null_marker, null_before_struct, false},
                                {Form::negative_length, 0, false},
                                {Form::missing, 0, false},
                                {Form::width, 4},
                                {Form::width, 2},
                                {Form::width, 8},
                                {Form::width, 1},
                                {Form::extra_bytes, 1, false},
                                {Form::extra_bytes, 2, false},
                                {Form::extra_bytes, 4, false},
                                {Form::extra_bytes, 8, false},
                                {Form::extra_bytes, 16, false},
                                {Form::extra_bytes, 0, false},
                                {Form::any_size},
                                {Form::any_size, 1, false}};

constexpr Groups lengths = group::strings | group::bytes | group::counts;
constexpr Groups group_sets[] = {group::all,
                                 group::all & ~group::size,
                                 group::all & ~(group::size | group::header | group::header_tags),
                                 lengths | group::values,
                                 lengths,
                                 group::strings | group::bytes,
                                 group::strings | group::header,
                                 group::strings,
                                 group::bytes,
                                 group::counts,
                                 group::header | group::size,
                                 group::nested_tags,
                                 group::tag_parts};

/// Whether the mistake prescribes both the place and the bytes, so that it seldom fits by chance.
bool is_exact(const Fit& fit) noexcept { return fit.assumption.form < Form::extra_field; }

/// A single count that is about twice too large may be a zigzag varint, or just wrong.
bool rules_out_count(const Fit& fit) noexcept {
  // The same holds for half the number of headers, since the varints before it are right.
  if (is_header_count(fit.reading.first.site) && fit.assumption.form == Form::unsigned_varint) return false;
  const bool one_count = fit.reading.edits == 1 && fit.reading.first.site.role == Role::count;
  return is_exact(fit) && !(one_count && fit.assumption.form == Form::zigzag);
}

class Search {
 public:
  Search(Subject& subject, std::uint64_t& steps) : subject_(subject), steps_(steps) {}

  // Up to the first mistake, every assumption reads the same as none. So only the sites before the failure matter.
  std::vector<Fit> run() && {
    const Reading as_is = read_with(subject_, {}, steps_, {.sites = &sites_});
    if (as_is.fits || as_is.decodes) return {};
    for (const Assumption& layout : subject_.other_layouts()) attempt(layout);
    std::set<std::uint32_t> keys;
    std::vector<Site> fields;
    for (const Site& site : sites_)
      if (keys.insert(field_key(site)).second) fields.push_back(site);
    try_throughout(fields);
    for (const Site& site : fields) try_at(site, Scope::field, field_key(site));
    // Several places with the same mistake are no coincidence.
    if (std::ranges::none_of(fits_, [](const Fit& f) { return f.reading.edits > 2 && f.reading.oddities == 0; }))
      for (std::size_t n = sites_.size(); n-- > 0 && sites_.size() - n <= max_occurrences;)
        try_at(sites_[n], Scope::occurrence, static_cast<std::uint32_t>(n));
    try_swaps(fields);
    // The counts come last, because they take the most steps.
    if (std::ranges::none_of(fits_, [](const Fit& f) { return rules_out_count(f) && f.reading.oddities == 0; }))
      try_counts(fields);
    return std::move(fits_);
  }

 private:
  void try_throughout(const std::vector<Site>& fields) {
    for (const Variant& variant : variants) {
      Groups reached = 0;
      for (const Site& site : fields)
        if (variant.throughout && can_occur(variant.form, variant.parameter, site)) reached |= site.group;
      for (const Groups groups : group_sets)
        if ((groups & reached) != 0) attempt({variant.form, variant.parameter, Scope::groups, groups});
    }
  }

  void try_at(const Site& site, Scope scope, std::uint32_t where) {
    for (const Variant& variant : variants)
      if (can_occur(variant.form, variant.parameter, site)) attempt({variant.form, variant.parameter, scope, where});
  }

  void try_swaps(const std::vector<Site>& fields) {
    std::set<std::uint32_t> ids;
    for (const Site& site : fields)
      if (site.role != Role::absent && ids.insert(site.id).second) attempt({Form::swapped, 0, Scope::field, site.id});
    // If only a value is wrong, such as a null, then a swap that makes the numbers larger fits by chance.
    if (const Reading lenient = read_with(subject_, {}, steps_, {.lenient = true}); lenient.fits)
      std::erase_if(fits_, [&](const Fit& fit) {
        return fit.assumption.form == Form::swapped && fit.reading.magnitude > lenient.magnitude;
      });
  }

  void try_counts(const std::vector<Site>& fields) {
    for (const Site& site : fields)
      for (const int added : {1, -1})
        if (can_occur(Form::wrong_count, 0, site)) attempt({Form::wrong_count, added, Scope::field, field_key(site)});
    for (const Site& site : fields)
      if (is_header_count(site)) attempt({Form::wrong_count, open_count, Scope::field, field_key(site)});
    // The count of a long array may lie far before the failure, so the last one of each field is always tried.
    std::set<std::uint32_t> keys;
    for (std::size_t n = sites_.size(); n-- > 0;)
      if (can_occur(Form::wrong_count, 0, sites_[n]) &&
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
  std::ranges::stable_sort(fits, {}, rank_of);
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

void add_integers(Subject& subject, std::vector<Fit>& fits, std::uint64_t& steps) {
  std::optional<Fit> fit = search_integers(subject, steps);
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

std::vector<Candidate> search(Subject& subject, std::uint64_t& steps) {
  std::vector<Fit> all = Search(subject, steps).run();
  keep_verified(subject, all, steps);
  if (std::ranges::none_of(all, is_convincing)) add_integers(subject, all, steps);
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
