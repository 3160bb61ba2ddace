// The sheet that explains a backend, a service, a node or an incident: why, since when, what its checks saw, and what can be done.
import { askedSheet, enterSheet, leaveSheet, onTravel } from "./address.js";
import { condition, CONDITIONS, fault, markUnseen } from "./condition.js";
import { containers } from "./containers.js";
import { el, facts, keepingFocus, morph } from "./dom.js";
import { offer } from "./drains.js";
import { line } from "./events.js";
import * as incidents from "./incidents.js";
import { labelled, serverName, short } from "./names.js";
import * as nodes from "./nodes.js";
import { history } from "./past.js";
import { plot } from "./plot.js";
import { standing } from "./primaries.js";
import { ask } from "./sidecar.js";
import { draw, sparkline } from "./sparkline.js";
import { fetchSteps, steps } from "./steps.js";
import { local, milliseconds, time } from "./times.js";

const EVENTS = 12;

const dialog = document.getElementById("details");
const body = dialog.querySelector(".body");
const acts = dialog.querySelector(".acts");
let subject = null;
let started = 0;
let settled = 0;
let done = () => {};

/** Sets up the dialog. @param onDone called after the user has begun or ended a drain */
export function begin(known, onDone) {
  done = onDone;
  onTravel(() => resume(known));
  dialog.querySelector(".close").addEventListener("click", () => dialog.close());
  // A click beside the sheet hits the dialog itself.
  dialog.addEventListener("click", (event) => event.target === dialog && dialog.close());
  dialog.addEventListener("close", () => {
    // The event comes a moment later, when another sheet may be open.
    if (dialog.open) return;
    subject = null;
    leaveSheet();
  });
}

/** Opens the sheet that the URL names, or closes the sheet if it names none. */
export function resume(known) {
  const named = askedSheet();
  if (named && known.page) open(known, named);
  else dialog.close();
}

/** Opens the sheet of the incident or the backend if one is given, else of the service, else of the node. */
export function open(known, { service, backend, node, incident }) {
  subject = incident ? { incident } : { service, backend, node: service ? null : node };
  enterSheet(subject);
  dialog.querySelector("h2").textContent = incident ? "Incident" : labelled(backend ? `${service}: ${serverName(service, backend)}` : service ?? node);
  body.replaceChildren(el("p", {}, "Loading"));
  acts.replaceChildren();
  if (!dialog.open) dialog.showModal();
  refresh(known);
}

/** Fetches and shows the open sheet. If that fails, the sheet has the reason in place of its facts. */
export async function refresh(known) {
  const about = subject;
  if (!about) return;
  const turn = ++started;
  const { parts, drainable } = await content(known, about).catch((failed) => failure(failed.status ? failed.message : "The sidecar does not answer."));
  if (subject !== about || turn < settled) return;
  settled = turn;
  morph(body, parts);
  if (drainable.length > 0) keepingFocus(acts, () => offer(known, drainable, acts, done));
}

const failure = (why) => ({ parts: [el("p", { "data-kind": "bad", role: "alert" }, why)], drainable: [] });

async function content(known, about) {
  if (known.away) return failure(`${known.away}, so these details are unknown.`);
  if (about.incident) return { parts: await incidents.sheet(about.incident), drainable: [] };
  return (about.node ? nodeSheet : serviceSheet)(known, about);
}

async function past(name, among) {
  const about = `about=${encodeURIComponent(name)}`;
  const [uptime, latest] = await Promise.all([ask(`api/v1/uptime?${about}`), ask(`api/v1/incidents?${about}&limit=${EVENTS + 1}`)]);
  return [
    ...history(uptime[among][name], latest.slice(0, EVENTS)),
    latest.length > EVENTS && el("a", { href: `?${new URLSearchParams({ filter: name })}#incidents` }, "All its incidents"),
  ];
}

async function nodeSheet(known, { node }) {
  const earlier = await past(node, "nodes");
  const hasBackends = known.peers.length > 0 || known.page.services.some(({ backends }) => backends.some((cell) => cell.node === node));
  return { parts: [...nodes.sheet(known, node), ...earlier], drainable: !hasBackends ? [] : [{ kind: "node", target: node, label: `everything on ${node}` }] };
}

async function serviceSheet(known, about) {
  // A name whose router Traefik refuses has no row.
  const alone = !known.page.services.some((one) => one.name === about.service) && await fetchSteps(about.service);
  if (alone && !alone.service) return { parts: steps(alone), drainable: [] };
  const service = await ask(`api/v1/services/${encodeURIComponent(about.service)}`);
  const [page, recent, earlier, visit, series] = await Promise.all([
    ask(`api/v1/page?latency=true&service=${encodeURIComponent(service.name)}`), ask("api/v1/events?limit=1000"), about.backend ? [] : past(service.name, "services"),
    alone || (about.backend || (service.section !== "http" && !service.backends.some(isPassed)) ? null : fetchSteps(service.name)),
    about.backend ? null : ask(`api/v1/series?service=${encodeURIComponent(service.name)}`),
  ]);
  const [row] = markUnseen(page).services;
  const backend = service.backends.find((one) => one.backend === about.backend);
  const own = recent.filter((event) => event.service === service.name && (!about.backend || event.backend === about.backend));
  const now = !row ? [] : about.backend ? ofBackend(known, row, backend) : ofService(known, row, service, series);
  return { parts: [...now, ...steps(visit), ...earlier, ...happened(own)], drainable: targets(service, backend) };
}

function targets(service, backend) {
  return [
    backend && { kind: "backend", target: `${service.name}/${backend.backend}`, label: serverName(service.name, backend.backend) },
    { kind: "service", target: service.name, label: `all of ${service.name}` },
    backend && { kind: "node", target: backend.node, label: `everything on ${backend.node}` },
  ].filter(Boolean);
}

// A copy behind TLS passthrough has no checks, and no server in HAProxy.
const isPassed = (backend) => backend.rule === "owner";

const cellOf = (row, backend) => row.backends.find((one) => one.backend === backend.backend) ?? backend;

function ofBackend(known, row, backend) {
  if (!backend) return [el("p", {}, "This backend no longer exists.")];
  const cell = cellOf(row, backend);
  const now = condition(cell);
  return [
    el("p", { class: "state", "data-kind": now.kind }, `${now.sign} ${now.word}`, isPassed(backend) ? "" : backend.state === "ready" ? `, weight ${backend.weight}` : `, ${backend.state} in HAProxy`),
    facts(
      cell.serves_its_node && ["In the fleet", `It serves the clients that arrive at ${short(backend.node)}, and stands by for those at ${short(known.page.node)}.`],
      !backend.local && known.peers.length > 0 && ["Seen from", `${short(known.page.node)}, whose weight, checks and latency these are`],
      backend.out && ["The proxy", backend.out.reason],
      backend.failing && ["Requests", local(backend.failing)],
      backend.response_ms && ["Latency", `${milliseconds(backend.response_ms)} for the latest requests through this node`],
      ["Why", local(backend.plan_reason)],
      ["Health", `${backend.status.replace("held", "flapping")}: ${local(backend.reason)}`],
      backend.since && ["Since", time(backend.since, true)],
      !backend.server && ["Node", backend.local ? `${backend.node} (this node)` : backend.node],
      ["Reached at", backend.url ?? (serverName(row.name, backend.backend) === backend.backend ? backend.address : backend.backend)],
      backend.muted && ["Events muted", local(backend.muted)]),
    ...containers([backend]),
    ...(isPassed(backend) ? [] : [el("h3", {}, "Checks"), course(cell), checks(backend), evidence(backend.evidence, backend.flap_penalty)]),
  ];
}

function course(cell) {
  const passed = (cell.latency ?? []).filter((micros) => micros >= 0).sort((a, b) => a - b);
  if (passed.length === 0) return el("p", { class: "quiet" }, "None of the last 30 checks passed.");
  const svg = sparkline();
  draw(svg, cell.latency);
  const failed = cell.latency.length - passed.length;
  const middle = passed[Math.floor(passed.length / 2)];
  return el("div", { class: "course" }, svg, el("p", { class: "quiet" },
    `last ${cell.latency.length}: ${milliseconds(passed[0] / 1000)} to ${milliseconds(passed.at(-1) / 1000)}, median ${milliseconds(middle / 1000)}, ${failed} failed`));
}

function checks({ last_check: last }) {
  if (!last) return el("p", { class: "quiet" }, "No check has finished yet.");
  const steps = [["name", last.dns_ms], ["connect", last.connect_ms], ["TLS", last.tls_ms], ["first byte", last.first_byte_ms], ["in all", last.total_ms]];
  return facts(
    ["Last check", time(last.at, true), ` ${last.type}`],
    ["Result", last.passed ? "passed" : `failed: ${fault(last.reason)}`],
    last.said && ["It said", last.said],
    ["Took", steps.filter(([, took]) => took > 0).map(([step, took]) => `${step} ${milliseconds(took)}`).join(", ")]);
}

function evidence(found, penalty) {
  return facts(
    found.checks > 0 && ["Decided by", `${found.checks} ${found.checks === 1 ? "check" : "checks in a row"}`],
    found.last_failure && ["Last failure", fault(found.last_failure)],
    penalty > 0 && ["Flapping", `penalty ${penalty}`],
    found.held_down_since && ["Flapping since", time(found.held_down_since, true)]);
}

function ofService(known, row, service, series) {
  const serving = service.serving.length > 0 ? service.serving.map((one) => serverName(service.name, one)).join(", ") : "no backend";
  const { primary, discovered, traffic } = service;
  const is = CONDITIONS[row.condition];
  return [
    el("p", { class: "state", "data-kind": is.kind }, `${is.sign} ${is.word}`),
    facts(
      row.url && ["Site", el("a", { href: row.url, target: "_blank", rel: "noreferrer" }, row.url)],
      traffic && ["Last minute", `${traffic.requests} requests, ${traffic.errors} failed; ${traffic.sessions} sessions open (counted at this node)`],
      ["Serves now", known.peers.length > 0 ? `${serving}, for the clients that arrive at ${short(known.page.node)}` : serving],
      ...Object.entries(row.crashed ?? {}).map(([node, why]) => [`On ${short(node)}`, el("span", { "data-kind": "bad" }, `✕ ${why}`)]),
      ["Up", `${service.healthy} of ${service.total}`],
      ["Reached by", service.port ? `port ${service.port}` : [labelled(service.name), ...service.aliases].join(", ")],
      service.actions && ["Allowed actions", service.actions.summary],
      ["Balance", service.balance],
      discovered && ["Found by labels", `${discovered.rule} on ${discovered.nodes.join(", ")}, since `, time(discovered.since, true)],
      discovered?.apart.length > 0 && ["Another application", `on ${discovered.apart.join(", ")}, under the same rule`],
      service.panic && ["Panic", service.panic],
      service.muted && ["Events muted", local(service.muted)],
      primary && ["Primary", `${standing(service, known.page.haproxy.observed).words}: ${local(primary.proof)}`]),
    ...fromContainers(service.from_containers),
    el("h3", {}, "Backends"),
    el("ul", { class: "plain" }, service.backends.map((backend) => {
      const now = condition(cellOf(row, backend));
      const name = serverName(service.name, backend.backend);
      return el("li", {}, el("span", { "data-kind": now.kind }, `${now.sign} ${now.word} `),
        el("button", { type: "button", class: "link", onclick: () => open(known, { service: service.name, backend: backend.backend }) }, name),
        ` ${name === backend.backend ? `on ${backend.node}` : `at ${backend.backend}`}: ${local(backend.out?.reason ?? (backend.withheld ? null : backend.failing) ?? backend.plan_reason)}`);
    })),
    ...plot(series, known.page.haproxy.observed, (backend) => serverName(service.name, backend)),
    ...containers(service.backends),
  ];
}

function fromContainers(access) {
  if (!access) return [];
  return [
    el("h3", {}, "From a container on any node"),
    facts(["Connect to", el("code", {}, access.address)], ["In Compose", el("code", {}, access.compose)], ["docker run", el("code", {}, access.docker_run)]),
    ...access.faults.flatMap(({ why, next }) => [el("p", { "data-kind": "bad" }, `✕ ${why}`), el("p", {}, `→ ${next}`)]),
  ];
}

function happened(events) {
  if (events.length === 0) return [];
  const newest = events.slice(-EVENTS).reverse();
  return [el("h3", {}, "What happened"), el("ol", { class: "plain" }, newest.map((event) => line(event, false)))];
}
