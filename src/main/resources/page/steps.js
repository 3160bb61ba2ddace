// The steps that a visitor of a name takes at this node, each with its result.
import { el } from "./dom.js";
import { ask, Refusal } from "./sidecar.js";

const STEPS = { dns: "DNS", certificate: "Certificate", router: "Router here", hop: "Hop", owner_router: "Router there", container: "Container" };
const RESULTS = {
  passed: { sign: "✓", kind: "good" },
  failed: { sign: "✕", kind: "bad" },
  unknown: { sign: "?", kind: "idle" },
  not_needed: { sign: "–", kind: "idle" },
};

/** Fetches the steps of a service or host. Returns null if it has none, as a TCP service has. */
export async function fetchSteps(name) {
  try {
    return await ask(`api/v1/names/${encodeURIComponent(name)}`);
  } catch (refused) {
    if (refused instanceof Refusal && refused.status === 404) return null;
    throw refused;
  }
}

/** Builds the part of a sheet that lists the steps. */
export function steps(visit) {
  if (!visit) return [];
  return [
    el("h3", {}, `A request for ${visit.name} at this node`),
    el("ol", { class: "plain steps" }, visit.steps.map(({ step, result, text, next }) =>
      el("li", {}, el("span", { "data-kind": RESULTS[result].kind }, `${RESULTS[result].sign} ${STEPS[step]}`), `: ${text}`, next && el("p", {}, `→ ${next}`)))),
  ];
}
