// Refreshes the public page, and says so if it cannot.
import { el, morph } from "./dom.js";

const REFRESH_MS = 10_000;
const PATIENCE_MS = 5000;

const main = document.querySelector("main");

function inLocalTime(page) {
  const time = page.querySelector("#summary time");
  time.textContent = new Date(time.dateTime).toLocaleString();
  return page;
}

async function refresh() {
  try {
    const answer = await fetch(location.href, { cache: "no-store", signal: AbortSignal.timeout(PATIENCE_MS) });
    // An error page of a proxy lacks the time, and throws.
    const page = inLocalTime(new DOMParser().parseFromString(await answer.text(), "text/html"));
    morph(main, [...page.querySelector("main").childNodes]);
  } catch {
    showUnknown();
  }
}

function showUnknown() {
  const summary = document.getElementById("summary");
  summary.dataset.is = "unknown";
  morph(summary, el("h2", { id: "headline" }, "This page cannot be refreshed"),
    el("p", { class: "quiet" }, "Last read at ", summary.querySelector("time").cloneNode(true)));
  for (const state of main.querySelectorAll("li [data-is]")) {
    state.dataset.is = "unknown";
    morph(state, "? unknown");
  }
}

inLocalTime(document);
setInterval(() => document.hidden || refresh(), REFRESH_MS);
document.addEventListener("visibilitychange", () => document.hidden || refresh());
