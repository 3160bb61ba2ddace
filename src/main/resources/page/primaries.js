// Services with one primary: which backend is the primary, and the steps of the last failovers.
import { attribute, el, morph, patch, text } from "./dom.js";
import { refresher } from "./freshness.js";
import { serverName } from "./names.js";
import { ask } from "./sidecar.js";
import { clock, local, time } from "./times.js";

const KINDS = { offered: ["●", "good"], withheld: ["✕", "bad"], unknown: ["◐", "warn"] };
const SHOWN = 5;

const section = document.getElementById("primaries");
const list = section.querySelector("div");

const fetchAndShow = refresher([section], async (names, dryRun) => ({
  services: await Promise.all(names.map((name) => ask(`api/v1/services/${encodeURIComponent(name)}`))), dryRun,
}), ({ services, dryRun }) => patch(list, services.filter((service) => service.primary), (service) => service.name, make, (article, service) => update(article, service, dryRun)));

/** Fetches and shows the primaries, unless the page's news is only of other services. @param changed their names; empty for all */
export function refresh(page, changed) {
  const names = page.services.filter((service) => service.primary).map((service) => service.name);
  section.hidden = names.length === 0;
  document.querySelector('nav a[href="#primaries"]').hidden = names.length === 0;
  if (changed.length === 0 || changed.some((name) => names.includes(name))) fetchAndShow(names, page.haproxy.observed);
}

/** Returns the sign, the kind and the words for a service's primary. A dead primary stays offered until another is proven. */
export function standing({ name, primary, backends }, dryRun) {
  const [sign, kind] = KINDS[primary.state];
  if (!primary.backend) return { sign, kind, words: `no primary: ${primary.state}` };
  const is = ({ backend }) => backend === primary.backend;
  const who = serverName(name, primary.backend);
  if (backends.find(is)?.status === "down") return { sign: "✕", kind: "bad", words: `${who} is down, and no other primary is confirmed` };
  if (primary.servers.find(is)?.up === false) return { sign: "✕", kind: "bad", words: `${who} does not answer, and no other primary is confirmed` };
  return { sign, kind, words: `${who} ${dryRun ? "would be " : ""}${primary.state}${primary.since ? ` since ${clock(primary.since)}` : ""}` };
}

function make(service) {
  return el("article", {}, el("h3", {}, service.name), el("p", {}), el("p", { class: "quiet" }), el("div", {}));
}

function update(article, service, dryRun) {
  const { primary, failovers } = service;
  const [, state, proof, timelines] = article.children;
  const { sign, kind, words } = standing(service, dryRun);
  text(state, `${sign} ${words}`);
  attribute(state, "data-kind", kind);
  const heard = primary.sentinels.length > 0 ? `, ${primary.sentinels.filter((one) => one.up).length} of ${primary.sentinels.length} sentinels heard` : "";
  text(proof, local(primary.proof) + heard);
  const newest = (failovers ?? []).slice(-SHOWN).reverse();
  patch(timelines, newest, (one) => one.steps[0]?.at ?? "", (one) => el("details", { open: one === newest[0] }, el("summary", {}), el("ol", { class: "timeline" })),
    (element, one) => timeline(element, service, one));
}

// A failover has the addresses by which the Sentinels know the servers.
function nameAt({ name, backends }, endpoint) {
  const found = backends.find(({ backend, address }) => endpoint === backend.replace(/.*(?=:)/, address));
  return serverName(name, found?.backend ?? endpoint);
}

function timeline(element, service, failover) {
  const { steps } = failover;
  const [head, list] = element.children;
  const abandoned = steps.some(({ step }) => step === "abandoned");
  morph(head, steps.length > 0 && time(steps[0].at),
    ` ${nameAt(service, failover.from) ?? "none"} → ${abandoned ? "abandoned" : nameAt(service, failover.to) ?? "not decided"}`);
  const last = Math.max(1, ...steps.map((step) => step.after_ms));
  patch(list, steps, (step) => step.step, (step) =>
    el("li", { title: step.detail }, el("span", { class: "step" }, step.step.replaceAll("_", " ")), el("span", { class: "bar", "aria-hidden": "true" }), el("span", { class: "after" })),
  (item, step) => {
    const [, bar, after] = item.children;
    bar.style.setProperty("--at", `${(step.after_ms / last) * 100}%`);
    text(after, `+${step.after_ms} ms`);
  });
}
