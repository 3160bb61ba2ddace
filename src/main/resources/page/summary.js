// The verdict on top, and its causes: a line of what, and a line of what to do.
import { CONDITIONS } from "./condition.js";
import { attribute, el, patch, text } from "./dom.js";
import { labelled, withNames } from "./names.js";
import { clock, local } from "./times.js";

const LISTED = 5;

const more = document.getElementById("all-causes");
let open = () => {};
let shown = null;
let listed = LISTED;

/** Sets up the "and N more" button. @param onOpen called with the subject of the cause that the user clicks */
export function begin(onOpen) {
  open = onOpen;
  more.addEventListener("click", () => {
    listed = Infinity;
    render(shown);
  });
}

/** Shows the verdict in the headline and in the window's title. */
export function verdict(condition, headline, node) {
  text(document.getElementById("headline"), headline);
  attribute(document.getElementById("summary"), "data-is", condition);
  document.title = `${CONDITIONS[condition].sign} ${headline} · ${node} · Outrider`;
}

/** Renders the verdict and its causes, except drains and notes, which have their own lists. */
export function render(page) {
  shown = page;
  const { overview } = page;
  verdict(overview.condition, labelled(overview.headline), page.node);
  const causes = overview.causes.filter((cause) => cause.kind !== "drain" && cause.condition !== "well");
  renderNotes(overview.causes.filter((cause) => cause.condition === "well"));
  const traffic = new Map(page.services.map((service) => [service.name, service.traffic]));
  patch(document.getElementById("troubles"), causes.slice(0, listed), (cause) => `${cause.kind} ${cause.subject}`, make,
    (item, cause) => update(item, cause, traffic));
  const rest = Math.max(0, causes.length - listed) + overview.more;
  more.hidden = rest === 0;
  more.disabled = listed === Infinity;
  text(more, `and ${rest} more`);
}

function renderNotes(notes) {
  const section = document.getElementById("notes");
  section.hidden = notes.length === 0;
  patch(section.querySelector("ul"), notes, (note) => `${note.kind} ${note.subject}`,
    () => el("li", {}, el("details", {}, el("summary"), el("p"), el("p"))),
    (item, note) => [labelled(note.title), local(note.why), `→ ${note.next}`].forEach((words, at) => text(item.firstChild.children[at], words)));
}

function make({ about }) {
  const title = about.node || about.service
    ? el("button", { type: "button", class: "link", "aria-haspopup": "dialog", onclick: () => open(about) })
    : el("a", { href: "#files", class: "link" });
  const fold = el("button", { type: "button", class: "fold", "aria-expanded": "false", onclick: () => toggle(fold) });
  return el("li", { class: "cause" }, el("p", { class: "what" }, title, " ", el("small"), " ", el("span")), el("p"), fold);
}

// On a phone the style sheet shows only this button, as one line, until it is pressed.
function toggle(fold) {
  attribute(fold, "aria-expanded", `${fold.parentElement.classList.toggle("opened")}`);
}

function update(item, cause, traffic) {
  const [what, next, fold] = item.children;
  const [title, since, why] = what.children;
  const { sign, kind } = CONDITIONS[cause.condition];
  const errors = cause.down.reduce((sum, name) => sum + (traffic.get(name)?.errors ?? 0), 0);
  const others = cause.down.filter((name) => name !== cause.about.service);
  attribute(title, "data-kind", kind);
  text(title, labelled(`${sign} ${cause.title}${cause.effect && `: ${cause.effect}`}`));
  attribute(fold, "data-kind", kind);
  text(fold, `${sign} ${labelled(cause.title)}`);
  text(since, [
    `since ${clock(cause.since)}`,
    others.length > 0 && `down: ${others.slice(0, LISTED).map(labelled).join(", ")}${others.length > LISTED ? ", …" : ""}`,
    errors > 0 && `${errors} failed in the last minute`,
  ].filter(Boolean).join(" · "));
  text(why, cause.why && `– ${local(withNames(cause.about.service, cause.why))}`);
  text(next, `→ ${cause.next}`);
}
