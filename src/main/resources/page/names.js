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

let labels = new Map();

/** Remembers the wildcard hosts, whose services are called wildcard.DOMAIN in commands and the API, and the servers of a followed HAProxy. */
export function learnLabels(services) {
  labels = new Map(services.filter((one) => one.label).map((one) => [one.name, one.label]));
  for (const { name, backends } of services) {
    for (const { backend, server } of backends) if (server) labels.set(`${name}/${backend}`, `${name}/${server}`);
  }
}

/** Returns the name that a backend has in a followed HAProxy, or else its address. */
export const serverName = (service, backend) => labels.get(`${service}/${backend}`)?.slice(service.length + 1) ?? backend;

/** Returns the nodes without the hosts that only have servers of a followed HAProxy. */
export function realNodes({ page, peers }) {
  const real = new Set([page.nodes[0], ...peers.map((peer) => peer.node)]);
  for (const { backends } of page.services) for (const cell of backends) if (!cell.server) real.add(cell.node);
  return page.haproxy.followed ? page.nodes.filter((node) => real.has(node)) : page.nodes;
}

/** Writes each wildcard host in the text as *.DOMAIN, and each followed server by its name. */
export const labelled = (words) => words.replace(/[^\s,;]*[^\s,;:]/g, (word) => labels.get(word) ?? word);
