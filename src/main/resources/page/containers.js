// The containers behind a backend.
import { el, facts } from "./dom.js";

/** Returns the backend's images without registry and digest, to fit a cell. */
export function images({ containers = [] }) {
  const running = containers.filter((one) => one.image);
  const names = new Set(running.map((one) => one.image.replace(/@.*/, "").replace(/.*\//, "")));
  return `${running.length > 1 && names.size === 1 ? `${running.length} × ` : ""}${[...names].join(", ")}`;
}

/** Returns the names and images in full, for the filter and for a tooltip. */
export const inFull = ({ containers = [] }) => containers.map((one) => `${one.name} (${one.image ?? "not running"})`).join(", ");

/** Builds the part of a sheet that says what runs where, and how to read its log. */
export function containers(backends) {
  const all = backends.flatMap(({ node, containers: own = [] }) => own.map((one) => el("li", {},
    facts(["Container", `${one.name} on ${node}`], ["Image", one.image ?? "not running"], ["Its log", el("code", { class: "command" }, one.logs)]))));
  return all.length === 0 ? [] : [el("h3", {}, "What runs"), el("ul", { class: "plain" }, all)];
}
