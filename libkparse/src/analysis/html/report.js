// SPDX-License-Identifier: MIT
// Makes the tables sortable, and opens what a link leads to. The page is complete without it.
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
  return a.classList.contains("n") ? numberIn(a) - numberIn(b) : names.compare(textIn(a), textIn(b));
}

// Without its separators, "18,975 – 20,705" sorts after "950 – 961".
function textIn(cell) {
  return cell.textContent.replace(/(\d),(?=\d{3})/g, "$1");
}

// A capture has a <tbody> of its own, so that its details move with it.
function itemsOf(table) {
  return [...(table.classList.contains("captures") ? table.tBodies : table.tBodies[0].rows)];
}

function sortBy(heading) {
  const before = heading.getAttribute("aria-sort");
  const descending = before ? before === "ascending" : heading.classList.contains("n");
  for (const other of heading.parentNode.cells) other.removeAttribute("aria-sort");
  heading.setAttribute("aria-sort", descending ? "descending" : "ascending");
  const items = itemsOf(heading.closest("table"));
  const cellOf = (item) => (item.rows?.[0] ?? item).cells[heading.cellIndex];
  items.sort((a, b) => (descending ? -1 : 1) * compare(cellOf(a), cellOf(b)));
  items[0].parentNode.append(...items);
}

for (const heading of document.querySelectorAll("th")) {
  if (!heading.textContent || itemsOf(heading.closest("table")).length < 2) continue;
  const button = document.createElement("button");
  button.append(...heading.childNodes);
  button.addEventListener("click", () => sortBy(heading));
  heading.append(button);
}

function reveal(hash) {
  const details = /^#(capture|event)-\d+$/.test(hash) && document.querySelector(`${hash} details`);
  if (!details) return;
  details.open = true;
  details.firstChild.focus({ preventScroll: true });
}

addEventListener("load", () => reveal(location.hash));
addEventListener("hashchange", () => reveal(location.hash));
// A second click on the same link does not change the address.
addEventListener("click", (click) => reveal(click.target.closest("a")?.getAttribute("href")));

// Browsers leave a heading half hidden in a table that scrolls sideways.
addEventListener("focusin", ({ target }) => {
  if (target.matches("th :focus-visible")) target.scrollIntoView({ block: "nearest", inline: "nearest" });
});

addEventListener("beforeprint", () => {
  for (const details of document.querySelectorAll("td > details")) details.open = true;
});
