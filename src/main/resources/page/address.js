// Keeps the filter and the open sheet in the URL, so that a link shows the same view.

export const asked = (name) => new URLSearchParams(location.search).get(name);

/** Writes the values into the URL's query, and removes the empty ones. */
export function remember(values) {
  const query = new URLSearchParams(location.search);
  for (const [name, value] of Object.entries(values)) {
    if (value) query.set(name, value);
    else query.delete(name);
  }
  history.replaceState(null, "", `${query.size > 0 ? `?${query}` : location.pathname}${location.hash}`);
}
