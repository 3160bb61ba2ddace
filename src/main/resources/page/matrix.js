// The matrix: services by nodes, a line each. Where the nodes do not fit side by side, a service in trouble has its backends below it.
import { asked, remember } from "./address.js";
import { condition, CONDITIONS, fault as inWords, trouble } from "./condition.js";
import { images, inFull } from "./containers.js";
import { attribute, el, patch, text } from "./dom.js";
import * as filter from "./filter.js";
import { grid } from "./keys.js";
import { realNodes, serverName, short } from "./names.js";
import * as nodes from "./nodes.js";
import { paint, percent } from "./past.js";
import { milliseconds } from "./times.js";

// Minimum widths in pixels: COLUMN for a node's column, REST for the other columns.
const COLUMN = 96;
const REST = 470;
// The servers of a followed HAProxy share one column, unless there are too many to draw.
const SERVERS = "Servers ";
const MAX_SERVERS = 500;
const placeOf = (cell) => (cell.server ? SERVERS : cell.node);

const table = document.getElementById("matrix");
const only = document.getElementById("only");
const settled = grid(table);
let shown = null;
let width = 0;
let open = () => {};

/** Sets up the filter and the reaction to resizing. @param onOpen called with the subject of the sheet to open */
export function begin(onOpen) {
  open = onOpen;
  only.checked = asked("troubles") !== null;
  only.addEventListener("input", () => {
    sift();
    remember({ troubles: only.checked && "only" });
  });
  filter.onChange(sift);
  // The height changes with every row that scrolls into view; what fits side by side depends on the width alone.
  new ResizeObserver(() => {
    if (shown && table.parentElement.clientWidth !== width) render(shown);
  }).observe(table.parentElement);
}

/** Renders the matrix, with the most troubled services first. */
export function render(known) {
  const { page } = (shown = known);
  const cells = page.services.flatMap((service) => service.backends);
  const servers = cells.filter((cell) => cell.server).length;
  const places = servers === 0 ? page.nodes : [...realNodes(known).filter((node) => cells.some((cell) => placeOf(cell) === node)), SERVERS];
  table.parentElement.style.setProperty("--nodes", places.length);
  width = table.parentElement.clientWidth;
  const columns = places.length * COLUMN + REST <= width && servers <= MAX_SERVERS ? places : null;
  attribute(table, "data-layout", columns ? "columns" : "stacked");
  table.hidden = page.services.length === 0;
  document.getElementById("none").hidden = !table.hidden;
  text(document.getElementById("view"), known.peers.length > 0
    ? `This is the view of ${short(page.node)}: weights, latency and requests are those of the clients that arrive there.` : "");
  head(known, columns ?? []);
  const order = page.services.map((service) => ({ service, level: trouble(service) })).sort((a, b) => b.level - a.level);
  patch(table.tBodies[0], order, (item) => item.service.name, makeRow, (row, item) => updateRow(row, item, columns));
  sift();
}

// The keys of the fixed columns begin with a blank, so that they cannot collide with a node's name.
function head(known, columns) {
  patch(table.tHead.rows[0], [" Service", " Requests", ...columns, " Last 24 hours"], (name) => name, (name) => {
    const made = el("th", { role: "columnheader", scope: "col" }, name.includes(" ") ? name : nodes.button(name, open));
    made.firstElementChild?.setAttribute("tabindex", "-1");
    return made;
  }, (made, name) => made.firstElementChild && nodes.update(made.firstElementChild, known, name));
}

function makeRow({ service }) {
  const name = el("button", { type: "button", class: "name", tabindex: "-1", "aria-haspopup": "dialog", onclick: () => open({ service: service.name }) }, service.label ?? service.name);
  const row = el("tr", { role: "row" },
    el("th", { role: "rowheader", scope: "row" }, el("span", { role: "img" }), name, el("small", {})),
    el("td", { role: "gridcell", class: "rate" }, el("span"), el("small", { "data-kind": "bad" }), el("small")),
    el("td", { role: "gridcell", class: "past" }, el("span", { class: "hours" }), el("small", {}),
      el("a", { tabindex: "-1", target: "_blank", rel: "noreferrer", "aria-label": `Open ${service.name}` }, "↗")));
  row.byKey = new Map([[" name", row.firstChild], [" rate", row.children[1]], [" past", row.lastChild]]);
  return row;
}

function updateRow(row, { service, level }, columns) {
  row.shown = service;
  row.trouble = level;
  attribute(row, "data-trouble", `${level}`);
  const [sign, , about] = row.firstChild.children;
  const [bar, share, link] = row.lastChild.children;
  const now = CONDITIONS[service.condition];
  text(sign, now.sign);
  attribute(sign, "aria-label", now.word);
  attribute(sign, "data-kind", now.kind);
  text(about, remarks(service));
  paint(bar, service.hours);
  text(share, percent(service.uptime));
  attribute(link, "href", service.url ?? null);
  const places = columns ?? (level < 2 ? [] : [...new Set(service.backends.map(placeOf))]);
  updateRate(row.byKey.get(" rate"), service, columns, places);
  patch(row, [" name", " rate", ...places, " past"], (node) => node, (node) => el("td", { role: "gridcell", class: node === SERVERS && "servers" }), (place, node) => {
    if (node.startsWith(" ")) return;
    const cells = service.backends.filter((cell) => placeOf(cell) === node);
    const where = (cell) => cell.server ?? (cells.length > 1 ? serverName(service.name, cell.backend) : columns ? "" : short(node));
    patch(place, cells, (cell) => cell.backend, (cell) => makeCell(service.name, cell), (button, cell) => updateCell(button, service, cell, where(cell)));
  });
}

// A row without cells for its nodes says here which of them serve. Equal weights are left out, to fit a phone.
function updateRate(place, service, columns, places) {
  const { traffic, backends } = service;
  const [rate, failed, where] = place.children;
  const serving = places.length > 0 ? [] : backends.filter((cell) => cell.serving && !cell.unseen);
  text(rate, traffic ? `${traffic.requests}/min` : columns ? "–" : "");
  text(failed, traffic?.errors > 0 ? `${traffic.errors} failed` : "");
  const even = serving.length > 1 && serving.every((cell) => cell.weight === serving[0].weight);
  const elsewhere = places.length > 0 ? [] : backends.filter((cell) => cell.serves_its_node && !cell.unseen);
  text(where, [
    ...serving.map((cell) => [cell.server ?? short(cell.node), figures(service, cell, !even)].filter(Boolean).join(": ")),
    ...elsewhere.map((cell) => `${short(cell.node)}: serves its node`),
  ].join(", "));
}

function figures(service, cell, withWeight) {
  return cell.unseen ? "" : [cell.status === "up" && latency(service, cell), withWeight && `weight\u00a0${cell.weight}`].filter(Boolean).join(" · ");
}

// The check of a container behind Traefik mostly asks only a port or its node, so its time is left out.
function latency({ discovered }, { response_micros: response, median_micros: check }) {
  return response ? milliseconds(response / 1000) : !discovered && check > 0 && `check ${milliseconds(check / 1000)}`;
}

function remarks({ port, condition: is, panic, muted, primary }) {
  return [
    port && `:${port}`, is === "down" && "service down", panic && "panic", muted && "muted",
    primary && primary !== "offered" && `primary ${primary}`,
  ].filter(Boolean).join(" · ");
}

const makeCell = (service, { backend, gone }) =>
  el("button", { type: "button", class: "cell", tabindex: "-1", "aria-haspopup": "dialog", onclick: () => open(gone ? { service } : { service, backend }) },
    el("small", {}), el("span", {}), el("small", {}), el("small", { class: "image" }));

function updateCell(button, service, cell, place) {
  const now = condition(cell);
  const fault = (now.kind === "bad" || now.kind === "warn") && (cell.crashed ?? cell.out ?? (cell.fault && inWords(cell.fault)));
  const [where, what, why, image] = button.children;
  text(where, place);
  text(what, `${now.sign} ${now.word}`);
  const detail = cell.was ? `last seen: ${cell.was}` : cell.withheld || fault || figures(service, cell, cell.serving);
  text(why, detail);
  text(image, images(cell));
  attribute(button, "title", inFull(cell) || cell.withheld || null);
  const changed = button.dataset.condition !== undefined && button.dataset.condition !== now.word;
  attribute(button, "data-kind", now.kind);
  attribute(button, "data-condition", now.word);
  attribute(button, "aria-label", `${service.name} on ${cell.server ?? cell.node}, ${cell.backend}: ${now.word}${detail && `: ${detail}`}`);
  if (changed) flash(button);
}

function flash(button) {
  button.classList.add("changed");
  setTimeout(() => button.classList.remove("changed"), 1500);
}

/** Hides the rows that the filter excludes. A row stays if the service and one of its backends together contain every word. */
function sift() {
  const all = filter.words().length === 0;
  let visible = 0;
  const rows = table.tBodies[0].rows;
  for (const row of rows) {
    const hidden = (only.checked && row.trouble === 0) || !(all || matches(row));
    if (row.hidden !== hidden) row.hidden = hidden;
    if (!hidden) visible++;
  }
  text(document.getElementById("count"), visible === rows.length ? `(${rows.length})` : `(${visible} of ${rows.length})`);
  settled();
}

function matches(row) {
  const { name, label, section, port, backends, condition: is, actions } = row.shown;
  const causes = shown.page.overview.causes.filter(({ about, down }) => about.service === name || down.includes(name));
  const about = [name, label, section, port, CONDITIONS[is].word, actions, row.firstChild.textContent, ...causes.flatMap(({ title, effect, why }) => [title, effect, why])];
  const ofCell = (cell) => [cell.node, cell.server, cell.backend, cell.status, cell.state, condition(cell).word, inFull(cell), cell.crashed, cell.out, cell.withheld, cell.fault && inWords(cell.fault)];
  return backends.length === 0 ? filter.matches(...about) : backends.some((cell) => filter.matches(...about, ...ofCell(cell)));
}
