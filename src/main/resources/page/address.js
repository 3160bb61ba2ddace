// The filter and the open sheet stand in the address, so that it can be sent to a colleague.

/** What the address says under that name; null: nothing. */
export const asked = (name) => new URLSearchParams(location.search).get(name);

/** Writes these into it, and takes out those that are empty. */
export function remember(values) {
  const query = new URLSearchParams(location.search);
  for (const [name, value] of Object.entries(values)) {
    if (value) query.set(name, value);
    else query.delete(name);
  }
  history.replaceState(null, "", `${query.size > 0 ? `?${query}` : location.pathname}${location.hash}`);
}
