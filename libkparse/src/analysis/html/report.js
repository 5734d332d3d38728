// SPDX-License-Identifier: MIT
// Makes the tables sortable. The page is complete without it.
"use strict";

const UNITS = {
  "": 1, "%": 1, ns: 1e-9, "µs": 1e-6, ms: 1e-3, s: 1, min: 60, h: 3600, d: 86400,
  B: 1, KiB: 2 ** 10, MiB: 2 ** 20, GiB: 2 ** 30, TiB: 2 ** 40,
};
const names = new Intl.Collator("en", { numeric: true });

// "1,200", "41.7ms*", ">6.1s" and "1 min 8 s" are numbers. A cell without one sorts lowest.
function numberIn(cell) {
  const parts = [...cell.textContent.replaceAll(",", "").matchAll(/(\d+(?:\.\d+)?) ?([A-Za-zµ%]*)/g)];
  return parts.length ? parts.reduce((sum, [, digits, unit]) => sum + digits * (UNITS[unit] ?? 1), 0) : -1;
}

function compare(a, b) {
  if ("sort" in a.dataset) return a.dataset.sort - b.dataset.sort;
  return a.classList.contains("n") ? numberIn(a) - numberIn(b) : names.compare(a.textContent, b.textContent);
}

function sortBy(heading) {
  const before = heading.getAttribute("aria-sort");
  const descending = before ? before === "ascending" : heading.classList.contains("n");
  for (const other of heading.parentNode.cells) other.removeAttribute("aria-sort");
  heading.setAttribute("aria-sort", descending ? "descending" : "ascending");
  const body = heading.closest("table").tBodies[0];
  const column = heading.cellIndex;
  body.append(...[...body.rows].sort((a, b) => (descending ? -1 : 1) * compare(a.cells[column], b.cells[column])));
}

for (const heading of document.querySelectorAll("th")) {
  if (!heading.textContent || heading.closest("table").tBodies[0].rows.length < 2) continue;
  const button = document.createElement("button");
  button.append(...heading.childNodes);
  button.addEventListener("click", () => sortBy(heading));
  heading.append(button);
}

// A bar of a chart leads to its capture's row.
addEventListener("hashchange", () => document.querySelector("tr:target details")?.setAttribute("open", ""));

addEventListener("beforeprint", () => {
  for (const details of document.querySelectorAll("td > details")) details.open = true;
});
