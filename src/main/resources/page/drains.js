// Drains: those in force, and the buttons that begin and end one.
import { el, keepingFocus, morph, patch, text } from "./dom.js";
import { labelled, short } from "./names.js";
import { inButtons, waysPast } from "./refusals.js";
import { ask, change, NotSent, Refusal } from "./sidecar.js";
import { clock } from "./times.js";

const LASTING = [["", "until you end it"], ["10m", "10 minutes"], ["30m", "30 minutes"], ["2h", "2 hours"], ["12h", "12 hours"]];

const section = document.getElementById("drains");
const pending = new Set();

// The kind says which is meant where a node and a service have the same name.
const path = ({ target, kind }) => `api/v1/drains/${target.split("/").map(encodeURIComponent).join("/")}?kind=${kind}`;
const key = ({ target, kind }) => `${kind} ${target}`;

/** Shows the drains in force. @param changed called after the user has ended a drain */
export function render(known, changed) {
  section.hidden = known.drains.length === 0;
  patch(section.querySelector("ul"), known.drains, key, (drain) => {
    const said = el("p", { class: "said", role: "alert" });
    return el("li", {}, el("strong", {}), el("small", {}, ` ${drain.kind}`),
      el("p", { class: "quiet" }), ending(drain, said, changed), said);
  }, (item, drain) => {
    morph(item.firstChild, "▽\u00a0", breakable(labelled(drain.target)));
    text(item.querySelector(".quiet"), about(drain));
  });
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
  const nodes = (words, which) => drain.peers.some(which) && `${words} ${drain.peers.filter(which).map((peer) => short(peer.node)).join(", ")}`;
  return [
    drain.dry_run && "not applied in this dry run",
    `since ${clock(drain.since)}${progress(drain)}`,
    // A drained backend keeps serving if no other backend can.
    drain.serving?.length > 0 && `! still gets sessions: ${labelled(drain.serving.join(", "))}`,
    nodes("! not in force yet on", (peer) => peer.up && !peer.in_force),
    nodes("! still gets sessions on", (peer) => peer.up && peer.in_force && peer.serving),
    nodes("no word from", (peer) => !peer.up),
  ].filter(Boolean).join(", ") + (drain.reason ? `: ${drain.reason}` : "");
}

function ending(drain, said, done) {
  const made = el("button", { type: "button", "aria-label": `End drain of ${labelled(drain.target)}` }, "End drain");
  made.addEventListener("click", () => perform(said, ["DELETE", path(drain), null], done));
  return made;
}

/** Returns why the change that the sidecar has taken may not hold. */
async function shortcomings() {
  try {
    const { unsaved, obstacles } = await ask("api/v1/outcomes/drains");
    return [
      ...obstacles.map((why) => `A proxy here does not get the change: ${why}.`),
      ...(unsaved ? [`The change is not saved (${unsaved}), so a restart of Outrider may undo it.`] : []),
    ];
  } catch {
    return ["The sidecar has taken the change, but whether it is saved is unknown."];
  }
}

/**
 * Sends a change, and tells in `said` how it goes. Meanwhile the same change is not sent again; a disabled button would lose the
 * focus. Returns the Refusal if the sidecar refused, else null.
 */
async function perform(said, request, done) {
  if (pending.has(JSON.stringify(request))) return null;
  pending.add(JSON.stringify(request));
  const say = (kind, words) => {
    said.dataset.kind = kind;
    text(said, labelled(words));
  };
  const late = () => say("idle", "The sidecar has not answered yet. It has been sent the change, and may still make it.");
  const warnings = [];
  say("idle", "Waiting for the sidecar …");
  try {
    if (await change(...request, { late, warned: (warning) => warnings.push(warning) })) warnings.push(...await shortcomings());
    say("warn", warnings.map((warning) => `! ${warning}`).join(" "));
    return null;
  } catch (failed) {
    if (failed instanceof Refusal) say("bad", inButtons(failed));
    else say("bad", `The sidecar does not answer${failed instanceof NotSent ? ", so nothing was changed." : ". The list of drains will show whether it has made the change."}`);
    return failed instanceof Refusal ? failed : null;
  } finally {
    pending.delete(JSON.stringify(request));
    done();
  }
}

/**
 * Shows an "End drain" button for each drained target, and a drain form for the others. While the form's targets stay the same, it keeps
 * what the user has typed.
 *
 * @param targets objects with target, kind and label, the most specific first
 * @param parent the element that gets the buttons and the form
 * @param done called after a change
 */
export function offer(known, targets, parent, done) {
  if (parent.childElementCount === 0) parent.append(el("h3", {}, "Drain"), el("div"), el("div"), el("p", { class: "said", role: "alert" }));
  const [, inForce, forms, said] = parent.children;
  const drained = known.drains.filter((drain) => targets.some((one) => key(one) === key(drain)));
  patch(inForce, drained, key, (drain) => el("div", {}, el("p"), ending(drain, said, done)),
    (item, drain) => text(item.firstChild, `${labelled(drain.target)} is drained ${about(drain)}`));
  const open = targets.filter((one) => !drained.some((drain) => key(drain) === key(one)));
  patch(forms, open.length > 0 ? [open] : [], (all) => JSON.stringify(all), (all) => form(all, said, done, known.page.haproxy.observed), () => {});
}

function form(targets, said, done, dryRun) {
  const which = el("select", { name: "target" }, targets.map((one) => el("option", { value: key(one) }, one.label)));
  const lasting = el("select", { name: "for" }, LASTING.map(([value, words]) => el("option", { value }, words)));
  const reason = el("input", { name: "reason", autocomplete: "off", maxlength: "200" });
  const row = el("div", { class: "row" }, el("button", { type: "submit" }, "Drain"));
  const way = ({ label, fields }) =>
    el("button", { type: "button", class: "danger", onclick: () => drain(Object.fromEntries(fields.map((field) => [field, true]))) }, label);
  const offerWays = (refused) => keepingFocus(row, () => morph(row, row.firstChild.cloneNode(true), refused ? waysPast(refused).map(way) : []));

  async function drain(body) {
    if (reason.value.trim()) body.reason = reason.value.trim();
    if (lasting.value) body.for = lasting.value;
    offerWays(await perform(said, ["PUT", path(targets.find((one) => key(one) === which.value)), body], done));
  }

  which.addEventListener("change", () => {
    offerWays(null);
    text(said, "");
  });
  return el("form", {
    class: "drain",
    onsubmit(event) {
      event.preventDefault();
      drain({});
    },
  },
  el("p", { class: "quiet" }, dryRun ? "In this dry run, a drain moves no client." : "It gets no new sessions. Open sessions go on."),
  el("label", {}, "What ", which), el("label", {}, "For ", lasting), el("label", {}, "Reason ", reason),
  row);
}
