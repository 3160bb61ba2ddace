// The conditions of backends and services, as the page words them.

/** Each condition has a sign, a word and a kind, which the style sheet colours. Colour alone never carries the meaning. */
export const CONDITIONS = {
  down: { sign: "✕", word: "down", kind: "bad", trouble: 3 },
  trouble: { sign: "!", word: "trouble", kind: "warn", trouble: 2 },
  unknown: { sign: "?", word: "unknown", kind: "idle", trouble: 1 },
  planned: { sign: "▽", word: "planned", kind: "info", trouble: 1 },
  well: { sign: "✓", word: "up", kind: "good", trouble: 0 },
};

const OF_BACKEND = {
  stopped: { sign: "▽", word: "stopped", kind: "info", trouble: 1 },
  serves: { sign: "●", word: "serves", kind: "good", trouble: 0 },
  servesItsNode: { sign: "●", word: "serves its node", kind: "good", trouble: 0 },
  slow: { sign: "◐", word: "slow", kind: "warn", trouble: 2 },
  reduced: { sign: "◐", word: "low weight", kind: "warn", trouble: 2 },
  standby: { sign: "○", word: "standby", kind: "idle", trouble: 0 },
  unused: { sign: "–", word: "not used", kind: "idle", trouble: 0 },
  checking: { sign: "◐", word: "checking", kind: "warn", trouble: 1 },
  absent: { sign: "–", word: "absent", kind: "idle", trouble: 0 },
  held: { sign: "◐", word: "flapping", kind: "warn", trouble: 1 },
  heldServes: { sign: "◐", word: "flapping, serves", kind: "warn", trouble: 1 },
  drained: { sign: "▽", word: "drained", kind: "info", trouble: 1 },
  failing: { sign: "✕", word: "fails requests", kind: "bad", trouble: 2 },
  unreached: { sign: "○", word: "not reached", kind: "idle", trouble: 0 },
  crashed: { sign: "✕", word: "crashed", kind: "bad", trouble: 2 },
  out: { sign: "✕", word: "out", kind: "bad", trouble: 2 },
  down: { sign: "✕", word: "down", kind: "bad", trouble: 2 },
  downServes: { sign: "!", word: "down, serves", kind: "bad", trouble: 2 },
};

// A crashed copy is no backend any more, but must not vanish from its node's column.
function addCrashed({ backends, crashed = {} }) {
  for (const [node, why] of Object.entries(crashed)) {
    const cell = backends.find((one) => one.node === node && !one.serving);
    if (cell) cell.crashed = why;
    else if (!backends.some((one) => one.node === node)) backends.push({ backend: node, node, status: "down", crashed: why, gone: true });
  }
}

/** Marks the backends on nodes of unknown condition, as when this node is cut off, and those of services that are down. Returns the page. */
export function markUnseen(page) {
  for (const service of page.services) {
    addCrashed(service);
    for (const cell of service.backends) {
      cell.unseen = page.node_conditions[cell.node] === "unknown";
      cell.unreached = service.condition === "down";
    }
  }
  return page;
}

/** Turns every condition on the page to unknown, because the sidecar does not answer. Each backend remembers its last one. */
export function markAllUnseen(page) {
  for (const node of page.nodes) page.node_conditions[node] = "unknown";
  for (const service of page.services) {
    service.condition = "unknown";
    for (const cell of service.backends) {
      if (!cell.unseen) cell.was = condition(cell).word;
      cell.unseen = true;
    }
  }
}

// A backend with less than this percentage of its usual share has lost most of its weight.
const LOW_SHARE = 50;

function ofServing({ unreached, share, withheld }) {
  if (unreached) return OF_BACKEND.unreached;
  return share < LOW_SHARE && !withheld ? OF_BACKEND.reduced : OF_BACKEND.serves;
}

export function condition(cell) {
  if (cell.unseen) return CONDITIONS.unknown;
  if (cell.crashed) return OF_BACKEND.crashed;
  if (cell.planned && cell.status === "down") return OF_BACKEND.stopped;
  if (cell.failing && cell.status === "up" && !cell.planned) return OF_BACKEND.failing;
  if (cell.slow && cell.serving && !cell.unreached && cell.status === "up") return OF_BACKEND.slow;
  if (cell.state === "drain") return OF_BACKEND.drained;
  if (cell.out && cell.status === "up") return OF_BACKEND.out;
  switch (cell.status) {
    case "down":
      return cell.serving ? OF_BACKEND.downServes : OF_BACKEND.down;
    case "held":
      return cell.serving ? OF_BACKEND.heldServes : OF_BACKEND.held;
    case "absent":
      return cell.serving ? OF_BACKEND.serves : OF_BACKEND.absent;
    case "unverified":
      return OF_BACKEND.checking;
    default:
      if (cell.serving) return ofServing(cell);
      if (cell.serves_its_node) return OF_BACKEND.servesItsNode;
      return cell.state === "ready" && cell.fallback ? OF_BACKEND.standby : OF_BACKEND.unused;
  }
}

/** Returns a service's severity: 3 the service is down, 2 a backend is down or slow, 1 something is unusual, 0 all is well. */
export function trouble(service) {
  // A service that is merely not verified is no trouble. If more is unknown, its backends show that.
  const own = service.condition === "unknown" ? 0 : CONDITIONS[service.condition].trouble;
  return Math.max(own, ...service.backends.map((cell) => condition(cell).trouble));
}

const FAULTS = { connect_timeout: "no connection", response_timeout: "no answer", body_mismatch: "unexpected body" };

/** Turns a failed check's reason into words. An unknown reason is returned unchanged. */
export const fault = (reason) => FAULTS[reason] ?? reason.replace(/^status:/, "answered ");

/** Returns true if Outrider's checks see the backend up, and neither the proxy nor its requests say otherwise. */
export const isUp = (cell) => cell.status === "up" && !cell.out && !cell.failing;
