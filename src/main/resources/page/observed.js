// The report of a trial with --observe.
import { el, facts, morph } from "./dom.js";
import { refresher } from "./freshness.js";
import { ask } from "./sidecar.js";
import { local, time } from "./times.js";

const LISTED = 5;

const section = document.getElementById("observed");
const period = section.querySelector("select");
export const refresh = refresher([section], fetchReport, render);
period.addEventListener("change", refresh);

function fetchReport() {
  const since = new Date(period.value ? Date.now() - period.value * 3_600_000 : 0).toISOString();
  return ask(`api/v1/observations?limit=${LISTED}&since=${since}`);
}

function render({ backends, outages, slow, unconfirmed, unread }) {
  const changed = backends.filter(({ changes }) => changes.length > 0);
  const rest = backends.slice(changed.length);
  const fold = section.querySelector("#unchanged");
  morph(fold.previousElementSibling, changed.map(backend));
  if (!fold.firstChild) fold.open = rest.length <= LISTED;
  fold.hidden = rest.length === 0;
  morph(fold, el("summary", {}, `Backends in which Outrider would have changed nothing: ${rest.length}`), el("ul", { class: "plain" }, rest.map(backend)));
  morph(section.querySelector(".side"), unread.map(gap), group(outages), group(slow), group(unconfirmed, "warn"));
}

function gap({ began, seconds, why }) {
  return el("p", { "data-kind": "warn" }, time(began), ` HAProxy's socket could not be read for ${seconds.toFixed(0)} s: ${why}`);
}

function backend({ backend: name, actions, changes }) {
  return el("li", {}, el("strong", {}, name), actions && el("span", { class: "quiet" }, `: ${actions}`),
    changes.map(({ change, why, gain, risk }) => el("div", {}, `${change}.`, facts(["Why", local(why)], ["Gain", gain], ["Risk", risk]))));
}

function group({ title, summary, count, entries }, kind) {
  return el("div", {}, el("h3", { "data-kind": count > 0 && kind }, `${title}: ${count}`), el("p", {}, summary),
    el("ol", { class: "plain" }, entries.map(entry)),
    count > LISTED && el("p", { class: "quiet" }, `${count - LISTED} more: 'outrider observed' lists them`));
}

function entry(one) {
  return el("li", {}, time(one.began), " ", el("strong", {}, one.server),
    ` ${one.seconds.toFixed(1)} s${one.kind === "outage" ? " ahead" : ""}${one.state === "ended" ? "" : ` (${one.state})`}`,
    el("div", {}, `Requests: ${one.requests}, failed: ${one.failed}, retries: ${one.retries}`), el("div", { class: "quiet" }, local(one.why)));
}
