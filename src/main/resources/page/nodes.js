// The nodes: the condition of each, what runs on it, and how this node and its peers see each other.
import { CONDITIONS, isUp } from "./condition.js";
import { attribute, el, facts, patch, text } from "./dom.js";
import { progress } from "./drains.js";
import { realNodes, short, withNames } from "./names.js";
import { ago, local } from "./times.js";

const LISTED = 40;
const STATES = { up: "its sidecar answers", down: "its sidecar does not answer", unknown: "its sidecar has not answered yet" };

const list = document.querySelector("#nodes ul");

/** Renders the nodes. If there are too many to list, those in trouble come first. @param open called with a sheet's subject */
export function render(known, open) {
  const nodes = realNodes(known);
  const well = (node) => known.page.node_conditions[node] === "well";
  const listed = nodes.length > LISTED ? nodes.toSorted((a, b) => well(a) - well(b)).slice(0, LISTED) : nodes;
  patch(list, listed, (node) => node, (node) => el("li", { title: node }, button(node, open)), (item, node) =>
    update(item.firstChild, known, node, node === nodes[0] ? " (this node)" : ""));
}

/** The button that stands for a node. */
export const button = (node, open) =>
  el("button", { type: "button", "aria-haspopup": "dialog", onclick: () => open({ node }) }, el("strong", {}), " ", el("span", {}));

/** Updates a node's button with the node's condition. */
export function update(made, known, node, remark = "") {
  const { sign, kind } = look(known, node);
  text(made.firstChild, `${sign} ${short(node)}${remark}`);
  text(made.lastChild, state(known, node));
  attribute(made, "data-kind", kind);
}

// The overview has no cause for a node that is silent by plan, so the node's own line must tell.
const isSilentByPlan = ({ page, peers }, node) =>
  page.node_conditions[node] === "planned" && peers.some((peer) => peer.node === node && peer.state === "down");

const look = (known, node) => (isSilentByPlan(known, node) ? { sign: "■", kind: "idle" } : CONDITIONS[known.page.node_conditions[node]]);

function state(known, node) {
  const drain = !known.away && known.drains.find((one) => one.kind === "node" && one.target === node);
  const silent = isSilentByPlan(known, node) ? ", not answering" : "";
  return drain ? `${drain.dry_run ? "would be " : ""}drained${silent}${progress(drain)}` : CONDITIONS[known.page.node_conditions[node]].word + silent;
}

/** Builds the content of a node's sheet. */
export function sheet(known, node) {
  const { page, peers } = known;
  if (!page.nodes.includes(node)) return [el("p", {}, "This node is not in services.yaml.")];
  const { sign, kind } = look(known, node);
  const cells = page.services.flatMap((service) => service.backends).filter((cell) => cell.node === node || (cell.server && node === page.node));
  const causes = page.overview.causes.filter((cause) => cause.about.node === node && cause.kind !== "drain");
  return [
    el("p", { class: "state", "data-kind": kind }, `${sign} ${state(known, node)}`),
    facts(
      !cells.some((cell) => cell.unseen) && ["Backends", `${cells.filter(isUp).length} of ${cells.length} up, ${cells.filter((cell) => cell.serving || cell.serves_its_node).length} serving`],
      ["Outrider", peerView(peers.find((peer) => peer.node === node))],
      ["Sites down", causes.flatMap((cause) => cause.down).join(", ")]),
    el("ul", { class: "plain" }, causes.map((cause) => el("li", {}, el("strong", {}, cause.title), `: ${local(withNames(cause.about.service, cause.why))} → ${cause.next}`))),
  ];
}

function peerView(peer) {
  if (!peer) return "";
  const words = [STATES[peer.state]];
  if (peer.state === "down") words.push(peer.last_seen ? `last seen ${ago(peer.last_seen)}` : "not seen yet", peer.reason);
  if (peer.in_step === false) words.push(`! runs another version of services.yaml, ${peer.registry}`);
  if (peer.isolated) words.push(`! seems to be isolated: ${peer.isolated}`);
  const lost = Object.entries(peer.sees).filter(([, up]) => !up).map(([other]) => short(other));
  if (peer.up && lost.length > 0) words.push(`! does not reach ${lost.join(", ")}`);
  return words.filter(Boolean).join("; ");
}
