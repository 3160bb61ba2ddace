// The certificates of the fleet, and those that this node's edge shows.
import { el } from "./dom.js";
import { local, time } from "./times.js";

const section = document.getElementById("certificates");
let shown = "";

/** Renders the certificates if they have changed. */
export function render({ certificates, edge }) {
  const key = JSON.stringify([certificates, edge]);
  if (key === shown) return;
  shown = key;
  const ofFleet = new Set(certificates.map((set) => `${set.names} ${set.certificate?.not_after}`));
  const own = edge.filter((one) => !ofFleet.has(`${one.names} ${one.not_after}`));
  section.hidden = certificates.length + own.length === 0;
  section.querySelector("ol").replaceChildren(
    ...certificates.map((set) => item(set.names, set.certificate, [
      set.certificate && `${set.certificate.origin} by ${set.certificate.by}, stored on ${set.held_by.join(", ")}`,
      set.missing_at.length > 0 && bad(`missing at ${set.missing_at.join(", ")}`),
      local(set.state),
      set.due && ["next request at ", time(set.due)],
      set.failure && bad(`the request of ${set.failure.node} failed: ${set.failure.reason}`),
      set.failure?.remedy,
    ])),
    ...own.map((one) => item(one.names, one, ["shown by this node's proxy"])));
}

const bad = (...words) => el("span", { "data-kind": "bad" }, "! ", words);

function item(names, certificate, notes) {
  return el("li", {}, el("strong", {}, names.join(", ")), [validity(certificate), ...notes].filter(Boolean).map((line) => el("div", {}, line)));
}

function validity(certificate) {
  if (!certificate) return bad("no certificate yet");
  return certificate.valid ? ["valid until ", time(certificate.not_after)] : bad("not valid; its end is ", time(certificate.not_after));
}
