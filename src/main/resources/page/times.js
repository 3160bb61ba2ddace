// Formats times. The sidecar's clock and the browser's may differ, so "ago" is measured by the sidecar's.
import { el } from "./dom.js";

let ahead = 0;

/** Records how far the sidecar's clock is ahead of the browser's. */
export function sidecarTime(now) {
  ahead = Date.parse(now) - Date.now();
}

/** A clock's time, with the date when it is not today's. */
export function clock(when) {
  const date = new Date(when);
  const today = date.toDateString() === new Date().toDateString();
  const time = date.toLocaleTimeString([], { hour: "2-digit", minute: "2-digit", second: "2-digit", hourCycle: "h23" });
  return today ? time : `${date.toLocaleDateString([], { day: "numeric", month: "short" })} ${time}`;
}

/** Formats a duration in a single unit, such as "5 min". */
export function lasting(millis) {
  const seconds = Math.max(0, Math.round(millis / 1000));
  if (seconds < 90) return `${seconds} s`;
  if (seconds < 5400) return `${Math.round(seconds / 60)} min`;
  if (seconds < 129600) return `${Math.round(seconds / 3600)} h`;
  return `${Math.round(seconds / 86400)} days`;
}

export const ago = (when) => `${lasting(Date.now() + ahead - new Date(when))} ago`;

/** Replaces the UTC timestamps in a text from the sidecar with local times, as on the rest of the page. */
export const local = (words) => words?.replace(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, (when) => (Date.parse(when) ? clock(when) : when));

export function time(when, withAgo = false) {
  const date = new Date(when);
  return el("time", { datetime: date.toISOString(), title: date.toLocaleString() },
    withAgo ? `${clock(when)} (${ago(when)})` : clock(when));
}

/** Formats milliseconds, with fewer decimals for larger values. */
export function milliseconds(value) {
  return `${Math.max(0.1, value).toFixed(value >= 10 ? 0 : 1)} ms`;
}
