// Holds the state fetched from the sidecar, and has the parts of the page render it.
//
// An event does not carry the current state, so it triggers a fetch of its service. Events that come close together share one fetch. The
// fetch is repeated a moment later, because a plan follows its verdict by some milliseconds. Reports from other nodes cause no event, so
// everything is also fetched every ten seconds, and the overall verdict every two.
import * as certificates from "./certificates.js";
import { markAllUnseen, markUnseen } from "./condition.js";
import { attribute, keepingFocus, text } from "./dom.js";
import * as details from "./details.js";
import * as drains from "./drains.js";
import * as events from "./events.js";
import * as files from "./files.js";
import { current, outdated, refresher } from "./freshness.js";
import * as incidents from "./incidents.js";
import * as matrix from "./matrix.js";
import { learn, learnLabels, short } from "./names.js";
import * as nodes from "./nodes.js";
import * as observed from "./observed.js";
import * as primaries from "./primaries.js";
import { ask, follow, Refusal } from "./sidecar.js";
import * as summary from "./summary.js";
import { clock, sidecarTime } from "./times.js";

const SOON_MS = 60;
const AGAIN_MS = 700;
const REFRESH_MS = 10_000;
const RETRY_MS = 2_000;
// The HTTP statuses for a missing or wrong login.
const LOGIN = new Set([401, 429]);
// If more services than this are wanted, all services are fetched.
const NAMED = 20;

const parts = (selector) => [...document.querySelectorAll(selector)];
// The parts that api/v1/page fills, and those that also have drains and peers.
const OF_PAGE = parts("#services, #files");
const OF_FLEET = parts("#nodes, #drains, .sheet");
const ALL_PARTS = [...OF_PAGE, ...OF_FLEET, ...parts("#observed, #incidents, #primaries, #certificates, #events")];

// "away" is the headline while the sidecar cannot be read.
const known = { page: null, drains: [], peers: [], lastSeen: null, away: null };
const open = (about) => details.open(known, about);
let wanted = new Set();
let all = false;
let timer = 0;
let due = Infinity;
let fetching = false;
let watching = false;

/** Schedules a fetch of one service, or of everything if the service is null. */
function want(service, delay = SOON_MS) {
  if (service === null) all = true;
  else wanted.add(service);
  fetchIn(delay);
}

function fetchIn(delay) {
  if (performance.now() + delay >= due) return;
  due = performance.now() + delay;
  clearTimeout(timer);
  timer = setTimeout(fetchWanted, delay);
}

async function fetchWanted() {
  due = Infinity;
  if (fetching) {
    fetchIn(SOON_MS);
    return;
  }
  fetching = true;
  const names = all || known.away || wanted.size > NAMED ? [] : [...wanted];
  wanted = new Set();
  all = false;
  try {
    const query = names.map((name) => `service=${encodeURIComponent(name)}`).join("&");
    take(await ask(query ? `api/v1/page?${query}` : "api/v1/page"), names);
  } catch (failed) {
    away(failed);
  } finally {
    fetching = false;
  }
}

/** Stores and renders a response. If names are given, the other services keep their known state. */
function take(page, names) {
  if (known.page && known.page.version !== page.version) {
    // The sidecar now runs another version, which may have other scripts.
    location.reload();
    return;
  }
  sidecarTime(page.now);
  const first = known.page === null;
  if (names.length > 0) {
    const came = new Map(page.services.map((service) => [service.name, service]));
    const gone = new Set(names.filter((name) => !came.has(name)));
    page.services = known.page.services.filter((service) => !gone.has(service.name)).map((service) => came.get(service.name) ?? service);
  }
  known.page = markUnseen(page);
  learn(page.nodes);
  learnLabels(page.services);
  events.nameSource(page.haproxy.followed);
  const back = known.away !== null;
  here();
  summary.render(page);
  show();
  primaries.refresh(page, back ? [] : names);
  if (first) details.resume(known);
  if (back) fetchFurther(true);
}

function show() {
  const { page } = known;
  // The columns start hidden, because the verdict alone is painted sooner.
  document.querySelector(".columns").hidden = false;
  document.getElementById("observed").hidden = !page.haproxy.observed;
  document.getElementById("of-containers").hidden = !page.services.some((service) => service.discovered);
  if (page.haproxy.followed) text(document.getElementById("none"), "No backend of HAProxy is known yet.");
  nodes.render(known, open);
  matrix.render(known);
  files.render(page, events.remembered());
  keepingFocus(document.getElementById("drains"), () => drains.render(known, changed));
  details.refresh(known);
  text(document.getElementById("node"), page.node);
}

/** Fetches everything without waiting for an event: after the user made a change, or when the verdict differs. */
function changed() {
  want(null);
  fetchFurther();
}

const refreshFleet = refresher(OF_FLEET, () => Promise.all([ask("api/v1/drains"), ask("api/v1/peers")]), (fetched) => {
  [known.drains, known.peers] = fetched;
  show();
});

/** Fetches all that api/v1/page lacks. The first paint does not wait for it. @param missed true if events may have been missed */
function fetchFurther(missed = false) {
  if (!known.page || known.away) return;
  refreshFleet();
  incidents.refresh();
  certificates.refresh();
  refreshEvents(missed);
  if (known.page.haproxy.observed) observed.refresh();
}

async function refreshEvents(missed) {
  await events.refresh(missed);
  if (known.page) files.render(known.page, events.remembered());
}

async function watchVerdict() {
  if (!known.page || known.away || document.hidden || watching) return;
  const said = ({ headline, causes }) => [headline, ...causes.map((cause) => cause.title)].join();
  const seen = known.lastSeen;
  watching = true;
  try {
    if (said(await ask("api/v1/overview")) !== said(known.page.overview)) changed();
    else if (known.drains.length > 0) refreshFleet();
  } catch (failed) {
    if (known.lastSeen === seen) away(failed);
  } finally {
    watching = false;
  }
}

function live(words, kind) {
  text(document.getElementById("live"), words);
  attribute(document.getElementById("live"), "data-kind", kind);
  document.getElementById("away").hidden = known.away === null;
}

function here() {
  known.lastSeen = Date.now();
  known.away = null;
  live("Live", "good");
  current(OF_PAGE);
}

/** Shows that the sidecar cannot be read, and schedules a retry. */
function away(failed) {
  const refused = failed instanceof Refusal;
  const login = refused && LOGIN.has(failed.status);
  const node = short(known.page?.node ?? location.hostname);
  const since = known.lastSeen === null ? "" : ` Last seen at ${clock(known.lastSeen)}; what is grey is from then.`;
  known.away = login ? "A login is needed" : `${node} does not answer`;
  text(document.getElementById("away"), login
    ? `The sidecar needs a login.${since} Reload this page, and enter any user name, and the token in api.read_token_file as the password.`
    : `The sidecar does not answer${refused ? ` with its state: ${failed.message}` : ""}.${since} If Outrider alone has stopped, the proxies go on; if its host is down, so are they.${known.peers.length > 0 ? " The page of another node tells which." : ""}`);
  summary.verdict("unknown", known.away, node);
  live(login ? "No login" : "No answer", "bad");
  want(null, RETRY_MS);
  outdated(ALL_PARTS);
  if (!known.page) return;
  markAllUnseen(known.page);
  show();
}

function happened(event) {
  events.add(event);
  // An event without a service (a registry change, a node's drain) may concern all services.
  const service = event.service ?? null;
  want(service);
  setTimeout(() => want(service), AGAIN_MS);
  if (/^(drain|peer_(up|down))/.test(event.event) && known.page) refreshFleet();
  if (/^certificate/.test(event.event)) certificates.refresh();
}

summary.begin(open);
matrix.begin(open);
incidents.begin(open);
details.begin(known, changed);
all = true;
await fetchWanted();
fetchFurther();
follow(happened, () => {
  want(null);
  fetchFurther(true);
}, () => want(null));
setInterval(watchVerdict, RETRY_MS);
setInterval(changed, REFRESH_MS);
// A browser stops the timers of a tab that is out of sight, and of a phone that sleeps.
document.addEventListener("visibilitychange", () => {
  if (document.hidden) return;
  if (Date.now() - known.lastSeen > 2 * REFRESH_MS) outdated(ALL_PARTS);
  changed();
});
