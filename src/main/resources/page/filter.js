// The filter, whose words apply to the services, the incidents and the events.
import { asked, remember } from "./address.js";

const field = document.getElementById("filter");
field.value = asked("filter") ?? "";
field.addEventListener("input", () => remember({ filter: field.value }));

export const words = () => field.value.toLowerCase().split(/\s+/).filter((word) => word !== "");

/** Returns true if the texts together have every word. */
export function matches(...texts) {
  const all = texts.join(" ").toLowerCase();
  return words().every((word) => all.includes(word));
}

export const onChange = (listener) => field.addEventListener("input", listener);
