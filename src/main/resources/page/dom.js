// DOM helpers for all parts of the page.

/**
 * Creates an element. Properties that begin with "on" become listeners, and the others attributes. Properties and children that are null,
 * undefined or false are left out.
 */
export function el(name, properties = {}, ...children) {
  const made = document.createElement(name);
  for (const [key, value] of Object.entries(properties)) {
    if (value === null || value === undefined || value === false) continue;
    if (key.startsWith("on")) made[key] = value;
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
  if (element.textContent === value) return;
  if (value && element.childNodes.length === 1 && element.firstChild instanceof Text) rewrite(element.firstChild, value);
  else element.textContent = value;
}

// Only the characters that differ are replaced, so that the others stay selected.
function rewrite(node, value) {
  const old = node.data;
  if (old === value) return;
  const shorter = Math.min(old.length, value.length);
  let head = 0;
  while (head < shorter && old[head] === value[head]) head++;
  let tail = 0;
  while (head + tail < shorter && old.at(-1 - tail) === value.at(-1 - tail)) tail++;
  node.replaceData(head, old.length - head - tail, value.slice(head, value.length - tail));
}

/** Sets an attribute only if it differs. null removes the attribute. */
export function attribute(element, name, value) {
  if (value === null) element.removeAttribute(name);
  else if (element.getAttribute(name) !== value) element.setAttribute(name, value);
}

/** Changes a part of the page. If that takes the focused element away, the part's first button gets the focus, or the nearest one. */
export function keepingFocus(part, change) {
  const focused = document.activeElement;
  change();
  for (let around = part; around && focused && !focused.checkVisibility(); around = around.parentElement) {
    const next = [...around.querySelectorAll("button")].find((one) => one.tabIndex >= 0 && one.checkVisibility());
    if (next) return next.focus();
  }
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

/**
 * Gives an element these children, as replaceChildren does. It changes the nodes that are there wherever it can, because a replaced node
 * loses the focus and the selected text. A child that is the same as before, and has no twin, keeps its node even if others come or go.
 */
export function morph(parent, ...children) {
  const wanted = [...el("div", {}, ...children).childNodes];
  const [before, after] = [singles(parent.childNodes), singles(wanted)];
  const kept = new Map([...after].filter(([markup]) => before.has(markup)).map(([markup, node]) => [node, before.get(markup)]));
  const reserved = new Set(kept.values());
  let place = parent.firstChild;
  const dropUntil = (end) => {
    while (place !== end) {
      const gone = place;
      place = place.nextSibling;
      gone.remove();
    }
  };
  for (const node of wanted) {
    const same = kept.get(node);
    if (same?.parentNode === parent) dropUntil(same);
    if (place && (place === same || (place.nodeName === node.nodeName && !reserved.has(place)))) {
      imitate(place, node);
      place = place.nextSibling;
    } else {
      parent.insertBefore(node, place);
    }
  }
  dropUntil(null);
}

/** Returns the elements that have no twin among these nodes, by their markup. */
function singles(nodes) {
  const byMarkup = Map.groupBy([...nodes].filter((node) => node instanceof Element), (node) => node.outerHTML);
  return new Map([...byMarkup].filter(([, same]) => same.length === 1).map(([markup, [node]]) => [markup, node]));
}

function imitate(node, model) {
  if (!(node instanceof Element)) return rewrite(node, model.data);
  for (const name of new Set([...node.getAttributeNames(), ...model.getAttributeNames()])) {
    // The page's security policy forbids setting a style as an attribute.
    if (name === "style" && model.hasAttribute(name)) node.style.cssText = model.style.cssText;
    else attribute(node, name, model.getAttribute(name));
  }
  node.onclick = model.onclick;
  morph(node, [...model.childNodes]);
}
