// Keeps the filter and the open sheet in the URL, so that a link shows the same view. An open sheet has an entry of its own in the
// browser's history, so that Back closes it.

const NO_SHEET = { service: null, backend: null, node: null, incident: null };

// Present from the closing of a sheet until the browser has gone back.
let leaving = null;
let travelled = () => {};

addEventListener("popstate", () => {
  if (leaving) leaving.resolve();
  else travelled();
  leaving = null;
});

export const asked = (name) => new URLSearchParams(location.search).get(name);

function url(values) {
  const query = new URLSearchParams(location.search);
  for (const [name, value] of Object.entries(values)) {
    if (value) query.set(name, value);
    else query.delete(name);
  }
  return `${query.size > 0 ? `?${query}` : location.pathname}${location.hash}`;
}

/** Writes the values into the URL's query, and removes the empty ones. */
export const remember = (values) => history.replaceState(history.state, "", url(values));

/** Returns the subject of the sheet that the URL names, or null. */
export function askedSheet() {
  const subject = Object.fromEntries(Object.keys(NO_SHEET).map((name) => [name, asked(name)]));
  return subject.service || subject.node || subject.incident ? subject : null;
}

/** Names the sheet in the URL. It takes the place of a sheet that is open. */
export async function enterSheet(subject) {
  await leaving?.promise;
  if (!history.state?.sheet) {
    remember(NO_SHEET);
    history.pushState({ sheet: true }, "");
  }
  remember({ ...NO_SHEET, ...subject });
}

export function leaveSheet() {
  if (leaving || !history.state?.sheet) return;
  leaving = Promise.withResolvers();
  history.back();
}

/** @param listener called when the user has gone back or forward */
export const onTravel = (listener) => (travelled = listener);
