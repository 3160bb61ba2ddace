// The configuration section: services.yaml, its last changes, and the state of the rendered files and of HAProxy.
import { el, morph } from "./dom.js";
import { line } from "./events.js";
import { local, time } from "./times.js";

const CHANGES = 4;

const place = document.querySelector("#files div");
let shown = "";

export function render(page, events) {
  const changes = events.filter((event) => /^registry_/.test(event.event)).slice(-CHANGES).reverse();
  const key = JSON.stringify([page.registry, page.haproxy, page.outputs, page.version, changes]);
  if (key === shown) return;
  shown = key;
  morph(place,
    el("dl", {},
      el("dt", {}, page.haproxy.followed ? "Services" : "services.yaml"), el("dd", {}, `${page.registry.version}, since `, time(page.registry.loaded),
        page.registry.error && el("p", { "data-kind": "bad" }, `! an earlier one, because the files cannot be used: ${local(page.registry.error)}`)),
      el("dt", {}, "HAProxy"), el("dd", { "data-kind": !page.haproxy.configured || page.haproxy.up ? null : "bad" }, haproxy(page.haproxy)),
      page.outputs.flatMap((output) => [el("dt", {}, output.output.split("/").at(-1)), el("dd", { title: output.output }, file(output))]),
      el("dt", {}, "Outrider"), el("dd", {}, `${page.version}, since `, time(page.started))),
    changes.length > 0 ? el("h3", {}, "What changed") : "",
    changes.length > 0 ? el("ol", { class: "plain" }, changes.map((event) => line(event, false))) : "");
}

function haproxy({ configured, up, pid, version }) {
  if (!configured) return "not configured";
  return up ? `${version}, worker ${pid}` : "! does not answer";
}

function file(output) {
  if (output.state === "live") return ["live since ", time(output.since)];
  return el("span", { "data-kind": output.state === "checking" ? "idle" : "warn" }, `${output.state.replace("held", "not written")}: ${output.reason ?? ""}`);
}
