// SPDX-License-Identifier: MIT
#include "analysis/diff/diff_out.h"

#include <fmt/format.h>

namespace kparse::analysis::diff {
namespace {

void describe_value(Fields& f, std::string_view name, const Value& v) {
  if (v.list) return f.texts(name, v.items);
  if (v.items.empty()) return f.text_or_null(name, {});
  f.add(name, v.number ? FieldType::json : FieldType::text, std::string_view(v.items[0]));
}

/// `what` is the kind of difference, which implies the unit.
std::string with_unit(std::string_view what, const std::string& item) {
  if (what == "version") return "v" + item;
  if (what == "api") return item + (item == "1" ? " request" : " requests");
  if (what == "latency") return item + " ms";
  if (what == "size") return item + " B";
  return what == "header" ? "present" : item;
}

std::string shown(std::string_view what, const Value& v) {
  if (v.items.empty()) return v.list ? "none" : "–";
  std::string text;
  constexpr std::size_t most = 6;
  for (std::size_t i = 0; i < v.items.size() && i < most; ++i) text += (i ? " | " : "") + with_unit(what, printable(v.items[i]));
  if (v.items.size() > most) text += fmt::format(" and {} more", v.items.size() - most);
  return text;
}

Style style(Significance s) noexcept {
  return s == Significance::high ? Style::red : s == Significance::medium ? Style::yellow : Style::dim;
}

}  // namespace

void describe(Fields& f, const std::vector<Difference>& all) {
  f.rows("diff", all, [&](const Difference& d) {
    f.text("what", d.what);
    f.text("path", d.path);
    describe_value(f, "old", d.before);
    describe_value(f, "new", d.after);
    f.text("significance", name_of(d.significance));
  });
}

void compose(Page& page, const std::vector<Difference>& all, bool profiles) {
  page.section("diff");
  if (all.empty()) page.line(0, "No significant differences.");
  for (const Difference& d : all) {
    page.heading(fmt::format("{} {:<8} {}", styled(style(d.significance), fmt::format("{:<6}", name_of(d.significance))),
                             d.what, styled(Style::bold, d.what == "connect" ? "first requests of a connection" : printable(d.path))));
    page.line(7, "old  {}", shown(d.what, d.before));
    page.line(7, "new  {}", shown(d.what, d.after));
  }
  if (profiles) return;
  page.blank();
  page.line(0, Style::dim, "Request fields and the order of requests are compared only if both inputs are captures.");
}

}  // namespace kparse::analysis::diff
