// Drains: those in force, and the buttons that begin and end one.
import { el, patch, text } from "./dom.js";
import { labelled } from "./names.js";
import { change, Refusal } from "./sidecar.js";
import { clock } from "./times.js";

const LASTING = [["", "until you end it"], ["10m", "10 minutes"], ["30m", "30 minutes"], ["2h", "2 hours"], ["12h", "12 hours"]];

const section = document.getElementById("drains");

// The kind says which is meant where a node and a service have the same name.
const path = ({ target, kind }) => `api/v1/drains/${target.split("/").map(encodeURIComponent).join("/")}?kind=${kind}`;
const key = ({ target, kind }) => `${kind} ${target}`;

/** Shows the drains in force. @param changed called after the user has ended a drain */
export function render(known, changed) {
  section.hidden = known.drains.length === 0;
  patch(section.querySelector("ul"), known.drains, key, (drain) => {
    const said = el("p", { class: "said", role: "alert" });
    return el("li", {}, el("strong", {}, "▽\u00a0", ...breakable(labelled(drain.target))), el("small", {}, ` ${drain.kind}`),
      el("p", { class: "quiet" }), ending(drain, said, changed), said);
  }, (item, drain) => text(item.querySelector(".quiet"), about(drain)));
}

// Lets a long SERVICE/BACKEND name wrap after the slash.
const breakable = (target) => target.split("/").flatMap((part, i) => (i === 0 ? [part] : ["/", el("wbr"), part]));

/** Returns ", N sessions left, ends TIME", without the unknown parts. Sessions are summed over all nodes that report them. */
export function progress(drain) {
  const told = [drain, ...drain.peers.filter((peer) => peer.up)].filter((one) => one.sessions !== undefined);
  const sessions = told.reduce((sum, one) => sum + one.sessions, 0);
  return (told.length > 0 ? `, ${sessions} ${sessions === 1 ? "session" : "sessions"} left` : "") + (drain.until ? `, ends ${clock(drain.until)}` : "");
}

function about(drain) {
  // A drained backend keeps serving if no other backend can.
  const on = drain.serving?.length > 0 ? `, ! still gets sessions: ${labelled(drain.serving.join(", "))}` : "";
  return `${drain.dry_run ? "not applied in this dry run, " : ""}since ${clock(drain.since)}${progress(drain)}${on}${drain.reason ? `: ${drain.reason}` : ""}`;
}

function ending(drain, said, done) {
  const made = el("button", { type: "button", "aria-label": `End drain of ${drain.target}` }, "End drain");
  made.addEventListener("click", () => perform(made, said, () => change("DELETE", path(drain)), done));
  return made;
}

/** Runs a button's action, and shows any error in `said`. Returns the Refusal if the sidecar refused, else null. */
async function perform(made, said, act, done) {
  made.disabled = true;
  said.textContent = "";
  try {
    if (await act()) done();
    return null;
  } catch (failed) {
    const refused = failed instanceof Refusal;
    said.textContent = refused ? failed.message : "The sidecar did not answer. Reload to see whether the change was made.";
    return refused ? failed : null;
  } finally {
    made.disabled = false;
  }
}

/**
 * Shows an "End drain" button for each drained target, and a drain form for the others. While the targets and drains stay the same, an
 * existing form keeps what the user has typed.
 *
 * @param targets objects with target, kind and label, the most specific first
 * @param parent the element that gets the buttons and the form
 * @param done called after a change
 */
export function offer(known, targets, parent, done) {
  const drained = known.drains.filter((drain) => targets.some((one) => key(one) === key(drain)));
  // The key leaves out the session counts, so that a new count does not replace the form while the user types.
  const offers = JSON.stringify([targets, drained.map(key), drained.map((drain) => drain.since)]);
  if (parent.offers === offers && parent.childElementCount > 0) return;
  parent.offers = offers;
  const open = targets.filter((one) => !drained.some((drain) => key(drain) === key(one)));
  parent.replaceChildren(
    el("h3", {}, "Drain"),
    ...drained.map((drain) => {
      const said = el("p", { class: "said", role: "alert" });
      return el("div", {}, el("p", {}, `${labelled(drain.target)} is drained ${about(drain)}`), ending(drain, said, done), said);
    }),
    ...(open.length > 0 ? [form(open, done, known.page.haproxy.observed)] : []));
}

function form(targets, done, dryRun) {
  const which = el("select", { name: "target" }, targets.map((one) => el("option", { value: key(one) }, one.label)));
  const lasting = el("select", { name: "for" }, LASTING.map(([value, words]) => el("option", { value }, words)));
  const reason = el("input", { name: "reason", autocomplete: "off", maxlength: "200" });
  const said = el("p", { class: "said", role: "alert" });
  const submit = el("button", { type: "submit" }, "Drain");
  const anyway = el("button", { type: "button", class: "danger", hidden: true }, "Drain anyway");
  const act = (force) => () => {
    const body = {};
    if (reason.value.trim()) body.reason = reason.value.trim();
    if (lasting.value) body.for = lasting.value;
    if (force) body.force = true;
    return change("PUT", path(targets.find((one) => key(one) === which.value)), body);
  };
  which.addEventListener("change", () => (anyway.hidden = true));
  anyway.addEventListener("click", () => perform(anyway, said, act(true), done));
  return el("form", {
    class: "drain",
    async onsubmit(event) {
      event.preventDefault();
      const refused = await perform(submit, said, act(false), done);
      anyway.hidden = refused?.status !== 409;
    },
  },
  el("p", { class: "quiet" }, dryRun ? "In this dry run, a drain moves no client." : "It gets no new sessions. Open sessions go on."),
  el("label", {}, "What ", which), el("label", {}, "For ", lasting), el("label", {}, "Reason ", reason),
  el("div", { class: "row" }, submit, anyway), said);
}
