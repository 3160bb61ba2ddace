// The history: the bar of the last day, uptime, response times and incidents.
import { CONDITIONS } from "./condition.js";
import { el, facts } from "./dom.js";
import { labelled } from "./names.js";
import { draw, sparkline } from "./sparkline.js";
import { lasting, milliseconds, time } from "./times.js";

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

const PAST = { is: "was", are: "were", has: "had", does: "did", fails: "failed" };
const inThePast = (text) => text.replace(/(?<= )(is|are|has|does|fails)(?= )/g, (word) => PAST[word]);

/** An incident as an item of a list. */
function incident(one) {
  const { sign, kind } = CONDITIONS[one.condition];
  const said = one.ended
    ? [el("span", { class: "quiet" }, `Ended after ${lasting(new Date(one.ended) - new Date(one.began))}: ${inThePast(labelled(one.text))}`)]
    : [el("span", { "data-kind": kind }, `${sign} ${labelled(one.text)}`), " ", el("span", { class: "quiet" }, "ongoing")];
  return el("li", { title: one.why }, time(one.began), " ", ...said);
}

/** Shows the last incidents. */
export function render(incidents) {
  document.querySelector("#incidents ol").replaceChildren(...(incidents.length > 0 ? incidents.map(incident) : [el("li", { class: "quiet" }, "None so far.")]));
}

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
    incidents.length > 0 && el("ol", { class: "plain" }, incidents.map(incident)),
  ].filter(Boolean);
}
