// The certificates of the fleet, and those that this node's edge shows.
import { el, morph } from "./dom.js";
import { refresher } from "./freshness.js";
import { ask } from "./sidecar.js";
import { local, time } from "./times.js";

const section = document.getElementById("certificates");
let shown = "";

export const refresh = refresher([section], () => ask("api/v1/certificates"), render);

/** Renders the certificates if they have changed. */
function render({ certificates, edge, problems }) {
  const key = JSON.stringify([certificates, edge, problems]);
  if (key === shown) return;
  shown = key;
  const ofFleet = new Set(certificates.map((set) => `${set.names} ${set.certificate?.not_after}`));
  const own = edge.filter((one) => !ofFleet.has(`${one.names} ${one.not_after}`));
  section.hidden = certificates.length + own.length === 0;
  const named = (names) => problems.some(({ title, why }) => names.some((name) => `${title} ${why}`.includes(name)));
  const all = [
    ...certificates.map((set) => ({
      item: ofSet(set), end: set.certificate?.not_after,
      healthy: set.certificate?.valid && !set.failure && set.missing_at.length === 0 && !named(set.names),
    })),
    ...own.map((one) => ({
      item: item(one.names, one, ["shown by this node's proxy"]), end: one.not_after, healthy: one.valid && !named([...one.names, ...one.hosts]),
    })),
  ];
  morph(section.querySelector("ol"), all.filter((one) => !one.healthy).map((one) => one.item));
  fold(all.filter((one) => one.healthy));
}

function fold(healthy) {
  const details = section.querySelector("details");
  details.hidden = healthy.length === 0;
  if (details.hidden) return;
  morph(details.firstChild, `${healthy.length} valid, next expiry `, time(healthy.map((one) => one.end).sort()[0]));
  morph(details.lastChild, healthy.map((one) => one.item));
}

function ofSet(set) {
  return item(set.names, set.certificate, [
    set.certificate && `${set.certificate.origin} by ${set.certificate.by}, stored on ${set.held_by.join(", ")}`,
    set.missing_at.length > 0 && bad(`missing at ${set.missing_at.join(", ")}`),
    local(set.state),
    set.due && ["next request at ", time(set.due)],
    set.failure && bad(`the certificate request by ${set.failure.node} failed: ${set.failure.reason}`),
    set.failure?.remedy,
  ]);
}

const bad = (...words) => el("span", { "data-kind": "bad" }, "! ", words);

function item(names, certificate, notes) {
  return el("li", {}, el("strong", {}, names.join(", ")), [validity(certificate), ...notes].filter(Boolean).map((line) => el("div", {}, line)));
}

function validity(certificate) {
  if (!certificate) return bad("no certificate yet");
  return certificate.valid ? ["valid until ", time(certificate.not_after)] : bad("not valid; its end is ", time(certificate.not_after));
}
