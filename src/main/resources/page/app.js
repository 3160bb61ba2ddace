// Holds the state fetched from the sidecar, and has the parts of the page render it.
//
// An event does not carry the current state, so it triggers a fetch of its service. Events that come close together share one fetch. The
// fetch is repeated a moment later, because a plan follows its verdict by some milliseconds. Reports from other nodes cause no event, so
// everything is also fetched every ten seconds, and the overall verdict every two.
import * as certificates from "./certificates.js";
import { markUnseen } from "./condition.js";
import { attribute, text } from "./dom.js";
import * as details from "./details.js";
import * as drains from "./drains.js";
import * as events from "./events.js";
import * as files from "./files.js";
import * as matrix from "./matrix.js";
import { learn, learnLabels, short } from "./names.js";
import * as nodes from "./nodes.js";
import * as observed from "./observed.js";
import * as past from "./past.js";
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

const known = { page: null, drains: [], peers: [], lastSeen: null };
const open = (about) => details.open(known, about);
let wanted = new Set();
let all = false;
let timer = 0;
let due = Infinity;
let fetching = false;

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
  const names = all || wanted.size > NAMED ? [] : [...wanted];
  wanted = new Set();
  all = false;
  try {
    const query = names.map((name) => `service=${encodeURIComponent(name)}`).join("&");
    take(await ask(query ? `api/v1/page?${query}` : "api/v1/page"), names);
    here();
  } catch (failed) {
    away(failed instanceof Refusal && LOGIN.has(failed.status));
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
  show();
  if (first) details.resume(known);
}

function show() {
  const { page } = known;
  // The columns start hidden, because the verdict alone is painted sooner.
  document.querySelector(".columns").hidden = false;
  document.getElementById("observed").hidden = !page.haproxy.observed;
  document.getElementById("of-containers").hidden = !page.services.some((service) => service.discovered);
  if (page.haproxy.followed) text(document.getElementById("none"), "No backend of HAProxy is known yet.");
  summary.render(page);
  nodes.render(known, open);
  matrix.render(known);
  files.render(page, events.remembered());
  primaries.render(page);
  drains.render(known, changed);
  details.refresh(known);
  text(document.getElementById("node"), page.node);
}

/** Fetches everything without waiting for an event: after the user made a change, or when the verdict differs. */
function changed() {
  want(null);
  fetchFurther();
}

/** Fetches drains, peers, incidents and certificates. The first paint does not wait for them. */
async function fetchFurther() {
  if (!known.page) return;
  try {
    let incidents;
    [known.drains, known.peers, incidents] = await Promise.all(["drains", "peers", "incidents?limit=8"].map((path) => ask(`api/v1/${path}`)));
    past.render(incidents);
    show();
    certificates.render(await ask("api/v1/certificates"));
    if (known.page.haproxy.observed) await observed.refresh();
  } catch {
    // fetchWanted reports an unreachable sidecar. The next refresh tries again.
  }
}

async function watchVerdict() {
  if (!known.page || document.hidden) return;
  const said = (overview) => overview && [overview.headline, ...overview.causes.map((cause) => cause.title)].join();
  if (said(await ask("api/v1/overview").catch(() => null)) !== said(known.page.overview)) changed();
  else if (known.drains.length > 0) fetchFurther();
}

function here() {
  known.lastSeen = Date.now();
  const live = document.getElementById("live");
  text(live, "Live");
  attribute(live, "data-kind", "good");
  document.getElementById("away").hidden = true;
  document.body.classList.remove("stale");
}

/** Shows that a fetch failed, and schedules a retry. @param login true if the sidecar demands a login */
function away(login) {
  const banner = document.getElementById("away");
  const since = known.lastSeen === null ? "" : ` Last seen at ${clock(known.lastSeen)}; the page shows that state.`;
  text(banner, login
    ? `The sidecar needs a login.${since} Reload this page, and enter any user name, and the token in api.read_token_file as the password.`
    : `The sidecar does not answer.${since} If Outrider alone has stopped, the proxies go on; if its host is down, so are they. The page of another node tells which.`);
  const node = short(known.page?.node ?? location.hostname);
  summary.verdict("unknown", login ? "A login is needed" : `${node} does not answer`, node);
  banner.hidden = false;
  document.body.classList.toggle("stale", known.lastSeen !== null);
  const live = document.getElementById("live");
  text(live, login ? "No login" : "No answer");
  attribute(live, "data-kind", "bad");
  want(null, RETRY_MS);
}

function happened(event) {
  events.add(event);
  // An event without a service (a registry change, a node's drain) may concern all services.
  const service = event.service ?? null;
  want(service);
  setTimeout(() => want(service), AGAIN_MS);
  if (/^(drain|certificate)/.test(event.event)) fetchFurther();
  primaries.happened(event);
}

async function rememberEvents() {
  try {
    events.replace(await ask("api/v1/events?limit=200"));
    if (known.page) files.render(known.page, events.remembered());
  } catch {
    // fetchWanted reports an unreachable sidecar.
  }
}

summary.begin(open);
matrix.begin(open);
details.begin(changed);
all = true;
await fetchWanted();
follow(happened, () => {
  want(null);
  rememberEvents();
}, () => want(null));
await rememberEvents();
await fetchFurther();
setInterval(watchVerdict, RETRY_MS);
setInterval(() => {
  want(null);
  fetchFurther();
}, REFRESH_MS);
