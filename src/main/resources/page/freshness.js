// Marks each part of the page that could not be refreshed, so that no old fact passes for a present one.
import { el, text } from "./dom.js";
import { clock } from "./times.js";

const readAt = new Map();
const noteOf = (part) => part.querySelector(":scope > .outdated");

/** Records that these parts show what the sidecar has just said. */
export function current(parts) {
  for (const part of parts) {
    readAt.set(part, Date.now());
    noteOf(part)?.remove();
  }
}

/** Greys these parts, and says in each when it was last read. */
export function outdated(parts) {
  for (const part of parts) {
    const note = noteOf(part) ?? el("p", { class: "outdated" });
    const heading = part.querySelector(":scope > :is(h2, .tools, .top)");
    if (!note.isConnected) part.insertBefore(note, heading ? heading.nextSibling : part.firstChild);
    text(note, readAt.has(part) ? `? Not current: last read at ${clock(readAt.get(part))}` : "? Could not be read");
  }
}

/**
 * Returns a function that fetches and shows the data of these parts, and marks them by the outcome. A response that a later one has
 * overtaken is dropped.
 */
export function refresher(parts, fetch, show) {
  let started = 0;
  let settled = 0;
  return async (...given) => {
    const turn = ++started;
    const outcome = await fetch(...given).then((data) => ({ data }), () => null);
    if (turn < settled) return;
    settled = turn;
    if (outcome === null) return outdated(parts);
    current(parts);
    show(outcome.data);
  };
}
