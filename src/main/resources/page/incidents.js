// The incidents: the list that the filter searches, and the sheet that a link to one of them opens.
import { CONDITIONS } from "./condition.js";
import { el, facts, morph } from "./dom.js";
import * as filter from "./filter.js";
import { refresher } from "./freshness.js";
import { labelled, short, withNames } from "./names.js";
import { ask } from "./sidecar.js";
import { lasting, local, time } from "./times.js";

const AT_FIRST = 8;
const GROWTH = 4;
// The most that the API returns at once.
const BATCH = 1000;
const TYPING_MS = 250;

const section = document.getElementById("incidents");
const more = section.querySelector("button");
let wanted = AT_FIRST;
let typing = 0;
let open = () => {};

/** Fetches and shows the incidents that match the filter. It asks for one more than it shows, to learn whether there are more. */
export const refresh = refresher([section], () => fetchIncidents(filter.words().join(" "), wanted + 1), render);

/** Sets up the search and the "More" button. @param onOpen called with the subject of the sheet to open */
export function begin(onOpen) {
  open = onOpen;
  more.addEventListener("click", () => {
    wanted *= GROWTH;
    refresh();
  });
  filter.onChange(() => {
    clearTimeout(typing);
    typing = setTimeout(refresh, TYPING_MS);
  });
}

async function fetchIncidents(search, count) {
  const all = [];
  for (let skip = 0; skip < count && all.length === skip; skip += BATCH) {
    all.push(...await ask(`api/v1/incidents?${new URLSearchParams({ search, skip, limit: Math.min(BATCH, count - skip) })}`));
  }
  return all;
}

function render(incidents) {
  const none = filter.words().length > 0 ? "No incident matches the filter." : "None so far.";
  morph(section.querySelector("ol"), incidents.length > 0 ? incidents.slice(0, wanted).map(item) : el("li", { class: "quiet" }, none));
  more.hidden = incidents.length <= wanted;
}

const PAST = { is: "was", are: "were", has: "had", does: "did", fails: "failed" };
const inThePast = (text) => text.replace(/(?<= )(is|are|has|does|fails)(?= )/g, (word) => PAST[word]);
const cause = (one) => local(withNames(one.services[0], one.why));

function title(one) {
  const { sign, kind } = CONDITIONS[one.condition];
  return one.ended
    ? [el("span", {}, `Ended after ${lasting(new Date(one.ended) - new Date(one.began))}: ${inThePast(labelled(one.text))}`)]
    : [el("span", { "data-kind": kind }, `${sign} ${labelled(one.text)}`), " ", el("span", { class: "quiet" }, "ongoing")];
}

/** An incident as an item of a list. Its link names it by its beginning, which never changes. */
export function item(one) {
  const subject = { incident: one.began };
  const follow = (event) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    open(subject);
  };
  return el("li", {}, el("a", { href: `?${new URLSearchParams(subject)}`, onclick: follow }, time(one.began)), " ", title(one),
    one.why && el("p", { class: "quiet" }, cause(one)));
}

/** Builds the sheet of the incidents that began at that time. */
export async function sheet(began) {
  const found = (await fetchIncidents(began, BATCH)).filter((one) => one.began === began);
  const link = (subject, name) => el("button", { type: "button", class: "link", onclick: () => open(subject) }, name);
  return found.length === 0 ? [el("p", {}, "This node keeps no such incident.")] : found.flatMap((one) => [
    el("p", { class: "state" }, title(one)),
    facts(
      ["Cause", cause(one)],
      ["Began", time(one.began, true)],
      one.ended && ["Ended", time(one.ended, true)],
      one.node && ["Node", link({ node: one.node }, short(one.node))],
      ["Services", ...one.services.flatMap((service) => [link({ service }, labelled(service)), " "])]),
  ]);
}
