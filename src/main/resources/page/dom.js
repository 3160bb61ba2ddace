// DOM helpers for all parts of the page.

/**
 * Creates an element. Properties that begin with "on" become listeners, and the others attributes. Properties and children that are null,
 * undefined or false are left out.
 */
export function el(name, properties = {}, ...children) {
  const made = document.createElement(name);
  for (const [key, value] of Object.entries(properties)) {
    if (value === null || value === undefined || value === false) continue;
    if (key.startsWith("on")) made.addEventListener(key.slice(2), value);
    else made.setAttribute(key, value === true ? "" : value);
  }
  made.append(...children.flat().filter((child) => child !== null && child !== undefined && child !== false));
  return made;
}

/** Builds a definition list from [name, ...value] entries. Entries without a value are left out. */
export function facts(...entries) {
  const rows = entries.filter((entry) => entry && entry[1] !== undefined && entry[1] !== null && entry[1] !== "");
  return el("dl", {}, rows.flatMap(([name, ...value]) => [el("dt", {}, name), el("dd", {}, value)]));
}

/** Sets an element's text only if it differs, to avoid a needless layout. */
export function text(element, value) {
  if (element.textContent !== value) element.textContent = value;
}

/** Sets an attribute only if it differs. null removes the attribute. */
export function attribute(element, name, value) {
  if (value === null) element.removeAttribute(name);
  else if (element.getAttribute(name) !== value) element.setAttribute(name, value);
}

// moveBefore keeps the element's focus, but not every browser has it.
function move(parent, child, before) {
  if (child.parentNode === parent && parent.moveBefore) parent.moveBefore(child, before);
  else parent.insertBefore(child, before);
}

/**
 * Makes an element's children match a list of items, in order. Children are matched by key: existing ones are updated, new ones created,
 * and the rest removed. As few children as possible are moved.
 */
export function patch(parent, items, keyOf, make, update) {
  const known = (parent.byKey ??= new Map());
  const wanted = new Set(items.map(keyOf));
  for (const [key, child] of known) {
    if (!wanted.has(key)) {
      child.remove();
      known.delete(key);
    }
  }
  let place = parent.firstElementChild;
  for (const item of items) {
    const key = keyOf(item);
    let child = known.get(key);
    if (!child) known.set(key, (child = make(item)));
    update(child, item);
    if (child === place) {
      place = place.nextElementSibling;
    } else if (place !== null && place.nextElementSibling === child) {
      // The child at this place belongs further down. Park it at the end, so that the children after it need not move.
      move(parent, place, null);
      place = child.nextElementSibling;
    } else {
      move(parent, child, place);
    }
  }
}
