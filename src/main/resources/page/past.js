// The history: the bar of the last day, uptime and response times.
import { el, facts } from "./dom.js";
import { item } from "./incidents.js";
import { draw, sparkline } from "./sparkline.js";
import { milliseconds } from "./times.js";

/** Colours a bar from a string with one letter an hour. A gradient keeps the bar to one element, since every service has a bar. */
export function paint(bar, hours) {
  if (bar.hours === hours) return;
  bar.hours = hours;
  const at = (hour) => `${(100 * hour) / hours.length}%`;
  const stops = [...hours.matchAll(/(.)\1*/g)].map((run) => `var(--h${run[1]}) ${at(run.index)} ${at(run.index + run[0].length)}`);
  bar.style.background = `linear-gradient(to right, ${stops.join()})`;
}

/** Formats a percentage, rounded down to two decimals. Returns "" if it is unknown. */
export const percent = (share) => (share === undefined ? "" : `${Math.floor(share * 100 + 1e-6) / 100} %`);

/** Builds the uptime and incidents part of a sheet. */
export function history(uptime, incidents) {
  if (!uptime) return [];
  const bar = el("span", { class: "hours" });
  paint(bar, uptime.hours);
  const took = uptime.response_micros.filter((micros) => micros > 0);
  const line = sparkline();
  draw(line, uptime.response_micros, uptime.hours.length);
  return [
    el("h3", {}, "Uptime"), bar,
    facts(["24 hours", percent(uptime.day)], ["30 days", percent(uptime.month)], ["A year", percent(uptime.year)]),
    took.length > 0 && el("div", { class: "course" }, line,
      el("p", { class: "quiet" }, `Response time by the hour: ${milliseconds(Math.min(...took) / 1000)} to ${milliseconds(Math.max(...took) / 1000)}`)),
    incidents.length > 0 && el("h3", {}, "Incidents"),
    incidents.length > 0 && el("ol", { class: "plain" }, incidents.map(item)),
  ].filter(Boolean);
}
