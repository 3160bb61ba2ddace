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

/** Remembers the wildcard hosts, whose services are called wildcard.DOMAIN in commands and the API. */
export function learnLabels(services) {
  labels = new Map(services.filter((one) => one.label).map((one) => [one.name, one.label]));
}

/** Writes each wildcard host in the text as *.DOMAIN. */
export const labelled = (words) => words.replace(/[^\s,;]*[^\s,;:]/g, (word) => labels.get(word) ?? word);
