// The list of events, newest first, with the routine ones folded away. New events are also announced to screen readers.
import { el, morph, text } from "./dom.js";
import * as filter from "./filter.js";
import { refresher } from "./freshness.js";
import { labelled, serverName } from "./names.js";
import { ask } from "./sidecar.js";
import { local, time } from "./times.js";

// As many as the API keeps.
const REMEMBERED = 1000;
const AT_FIRST = 15;
const GROWTH = 3;
const SAID_TOGETHER_MS = 800;
const SAID_AT_ONCE = 3;

const SIGNS = { warn: "!", error: "✕" };
const KINDS = { warn: "warn", error: "bad" };

// An event that ends a fault is not routine: without it the fault would seem to last.
const ROUTINE = /^(weight|hop|reload)_|_(reloaded|worker_changed|loaded|fetched|found|shared|absent|updated|adopted|taken|ordered|renewed)$|^output_written/;
const FIRST_STATES = ["unverified", "unknown", "absent"];
const isFirstUp = ({ event, ts }) => /^(peer|haproxy|traefik)_up/.test(event) && !recent.some((one) => one.ts < ts && one.event === event.replace("_up", "_down"));
const isRoutine = (event) => event.level === "info" && (ROUTINE.test(event.event) || FIRST_STATES.includes(event.from) || isFirstUp(event));
const PLAINER = {
  backend_held: "backend flapping", registry_held: "services.yaml needs confirmation",
  router_held: "router not written", route_pooled: "load-balanced", edge_unhealthy: "proxies down", edge_healthy: "proxies up",
};
let source = "services.yaml";
/** A followed HAProxy's services come from no file of Outrider's. */
export const nameSource = (followed) => (source = followed ? "services" : "services.yaml");
const title = ({ event }) => PLAINER[event] ?? event.replace("registry", source).replace("front_door", "self-check").replaceAll("_", " ");

const section = document.getElementById("events");
const lists = section.querySelectorAll("ol");
const fold = section.querySelector("details");
const more = document.getElementById("more");
const end = document.getElementById("events-end");
const news = document.getElementById("news");
let recent = [];
let complete = false;
let visible = AT_FIRST;
let unsaid = [];

fold.addEventListener("toggle", render);
filter.onChange(render);
more.addEventListener("click", () => {
  visible *= GROWTH;
  render();
});

/** Returns the known events, oldest first. */
export const remembered = () => recent;

const isAmong = (events, event) => events.some((one) => one.ts === event.ts && JSON.stringify(one) === JSON.stringify(event));

/**
 * Fetches and shows the events, unless the newest is known. A stream can break without an error, so this is also called at intervals.
 *
 * @param missed true if the stream was away, so that there may be a gap before the newest event
 */
export const refresh = refresher([section], async (missed) => {
  if (!missed && complete && (await ask("api/v1/events?limit=1")).every((newest) => isAmong(recent, newest))) return null;
  complete = false;
  const before = new Set(recent);
  const fetched = await ask(`api/v1/events?limit=${REMEMBERED}`);
  return [...fetched, ...recent.filter((streamed) => !before.has(streamed) && !isAmong(fetched, streamed))];
}, (events) => {
  if (events === null) return;
  recent = events;
  complete = true;
  render();
});

/** Adds an event, and schedules its rendering and announcement. */
export function add(event) {
  if (!isAmong(recent, event)) recent.push(event);
  if (recent.length > REMEMBERED) recent.shift();
  if (unsaid.length === 0) setTimeout(say, SAID_TOGETHER_MS);
  unsaid.push(event);
}

export function line(event, withService = true) {
  const subject = labelled([withService && event.service, serverName(event.service, event.backend)].filter(Boolean).join(" "));
  const edge = event.from !== undefined && event.to !== undefined ? `${event.from} → ${event.to}` : "";
  return el("li", { "data-level": event.level },
    time(event.ts), " ", el("span", { "data-kind": KINDS[event.level] ?? null }, `${SIGNS[event.level] ?? ""} ${title(event)}`.trim()), " ",
    subject && el("strong", {}, `${subject} `), el("span", { class: "quiet" }, [edge, local(event.reason)].filter(Boolean).join(", ")));
}

const matches = (event) =>
  filter.matches(title(event), event.event, event.service, event.backend, serverName(event.service, event.backend), event.from, event.to, event.reason);

function render() {
  const found = recent.filter(matches);
  const notable = found.filter((event) => !isRoutine(event));
  const routine = found.filter(isRoutine);
  [notable, routine].forEach((events, at) => morph(lists[at], events.slice(-visible).reverse().map((event) => line(event))));
  text(fold.firstChild, `Routine events (${routine.length})`);
  more.hidden = Math.max(notable.length, fold.open ? routine.length : 0) <= visible;
  text(end, [
    found.length === 0 && recent.length > 0 && "No event matches the filter.",
    more.hidden && recent.length >= REMEMBERED && `The page has the last ${REMEMBERED} events. Earlier ones are in Outrider's log.`,
  ].filter(Boolean).join(" "));
}

// A mass failure causes a thousand events, so a batch is rendered once and announced in one sentence.
function say() {
  const words = unsaid.slice(0, SAID_AT_ONCE).map((event) =>
    [title(event), event.service, serverName(event.service, event.backend)].filter(Boolean).join(" "));
  if (unsaid.length > SAID_AT_ONCE) words.push(`and ${unsaid.length - SAID_AT_ONCE} more`);
  unsaid = [];
  news.textContent = words.join("; ");
  render();
}
