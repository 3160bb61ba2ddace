// Shortens node names by their common suffix: node1.example.org and node2.example.org become node1 and node2.

let ending = "";

/** Finds and remembers the common suffix of these names. */
export function learn(nodes) {
  const parts = nodes.map((node) => node.split("."));
  const named = parts.filter((labels) => !/^\d+$/.test(labels.at(-1)) && !labels[0].includes(":"));
  let common = 0;
  // Each name keeps at least one label. Nothing is shortened if any node is named by an IP address.
  while (nodes.length > 1 && named.length === nodes.length && named.every((labels) => labels.length > common + 1 && labels.at(-1 - common) === named[0].at(-1 - common))) common++;
  ending = common === 0 ? "" : `.${named[0].slice(-common).join(".")}`;
}

export const short = (node) => (ending && node.endsWith(ending) ? node.slice(0, -ending.length) : node);

const labels = new Map();

/**
 * Remembers the wildcard hosts, whose services are called wildcard.DOMAIN in commands and the API, and the names of the backends. A
 * backend that has gone keeps its name, because events and incidents still mention it.
 */
export function learnLabels(services) {
  for (const { name, label, backends } of services) {
    if (label) labels.set(name, label);
    for (const cell of backends.filter((one) => !one.gone)) labels.set(`${name}/${cell.backend}`, `${name}/${cell.server ?? byNode(cell, backends)}`);
  }
}

const ADDRESS = /^([\d.]+|\[?[\da-f]*:[\da-f:.]*]?)$/;
const hostOf = ({ backend }) => backend.slice(0, backend.lastIndexOf(":"));
const portOf = ({ backend }) => backend.slice(backend.lastIndexOf(":") + 1);

// A backend at an address gets its node's name, with its port if the node has several. One that this cannot tell apart keeps its address.
function byNode(cell, backends) {
  if (!ADDRESS.test(hostOf(cell)) || ADDRESS.test(cell.node)) return cell.backend;
  const others = backends.filter((one) => one !== cell && one.node === cell.node);
  if (others.length === 0) return short(cell.node);
  return others.some((one) => portOf(one) === portOf(cell)) ? cell.backend : `${short(cell.node)}:${portOf(cell)}`;
}

/** Returns the name that a backend has in a followed HAProxy, or that of its node, or else its address. */
export const serverName = (service, backend) => labels.get(`${service}/${backend}`)?.slice(service.length + 1) ?? backend;

/** Names the service's backends in a text of the form "BACKEND: reason; BACKEND: reason". */
export const withNames = (service, words) => words.replace(/(?<=^|; )\S+(?=: )/g, (backend) => serverName(service, backend));

/** Returns the nodes without the hosts that only have servers of a followed HAProxy. */
export function realNodes({ page, peers }) {
  const real = new Set([page.nodes[0], ...peers.map((peer) => peer.node)]);
  for (const { backends } of page.services) for (const cell of backends) if (!cell.server) real.add(cell.node);
  return page.haproxy.followed ? page.nodes.filter((node) => real.has(node)) : page.nodes;
}

/** Writes each wildcard host in the text as *.DOMAIN, and each SERVICE/BACKEND by its name. */
export const labelled = (words) => words.replace(/[^\s,;]*[^\s,;:]/g, (word) => labels.get(word) ?? word);
