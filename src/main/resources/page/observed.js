// The report of a trial with --observe.
import { el } from "./dom.js";
import { ask } from "./sidecar.js";
import { local, time } from "./times.js";

const LISTED = 5;

const section = document.getElementById("observed");
const period = section.querySelector("select");
period.addEventListener("change", () => refresh().catch(() => {}));

export async function refresh() {
  const since = new Date(period.value ? Date.now() - period.value * 3_600_000 : 0).toISOString();
  const { outages, slow, unconfirmed } = await ask(`api/v1/observations?limit=${LISTED}&since=${since}`);
  section.lastElementChild.replaceChildren(group(outages), group(slow), group(unconfirmed, "warn"));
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
