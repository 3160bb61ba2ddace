// Plots the latency and weight of a service's servers on one time axis.
import { el } from "./dom.js";
import { sparkline } from "./sparkline.js";
import { clock, milliseconds } from "./times.js";

// A longer time without a measurement leaves a gap.
const GAP_MS = 90_000;
const COLOURS = ["var(--info)", "#d9730d", "var(--good)", "#b45fd1", "#1a9ea8", "var(--bad)", "var(--text)"];
const DASHES = ["none", "7 4", "1 4"];

export function plot({ from, until, servers }, observed, nameOf) {
  if (servers.every(({ points }) => points.length === 0)) return [];
  const start = Date.parse(from);
  const span = Date.parse(until) - start;
  const x = (at) => Math.max(0, (100 * (at - start)) / span);
  const top = Math.max(0, ...servers.flatMap(({ points }) => points.map((point) => point.micros ?? 0)));
  const latency = ({ points }) => points.filter((point) => point.micros).map(({ at, micros }, i, all) =>
    `${at - all[i - 1]?.at < GAP_MS ? "L" : "M"}${x(at)} ${100 - (100 * micros) / top}h0`).join("");
  const weight = ({ points }) => `M${x(points[0]?.at ?? start)} ${100 - (points[0]?.weight ?? 100)}${points.map((point) => `H${x(point.at)}V${100 - point.weight}`).join("")}H100`;
  return [el("h3", {}, "Latency and weight"), el("div", { class: "plot" },
    top > 0 ? chart(`Latency, 0 to ${milliseconds(top / 1000)}`, servers.map(latency)) : el("small", {}, "No latency was measured here."),
    chart(`${observed ? "The weight that Outrider would set" : "Planned weight"}, 0 to 100 %`, servers.map(weight)),
    el("p", { class: "axis quiet" }, [0, 0.5, 1].map((part) => el("span", {}, clock(start + part * span)))),
    el("ul", {}, servers.map(({ backend, points }, index) => legend(nameOf(backend), points, index))))];
}

const chart = (title, paths) => [el("div", { class: "quiet" }, title), el("div", { class: "chart" }, paths.map(line))];

function line(path, index) {
  const svg = sparkline();
  svg.setAttribute("viewBox", "0 0 100 100");
  svg.firstChild.setAttribute("d", path);
  Object.assign(svg.firstChild.style, { stroke: COLOURS[index % COLOURS.length], strokeDasharray: DASHES[index % DASHES.length] });
  return svg;
}

function legend(backend, points, index) {
  const micros = points.findLast((point) => point.micros)?.micros;
  return el("li", {}, line("M0 50H100", index), `${backend}: ${micros ? `${milliseconds(micros / 1000)}, ` : ""}${points.at(-1)?.weight ?? 100} %`);
}
