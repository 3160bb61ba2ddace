// The latency of a backend's last checks as a line. The scale starts at zero, and a failed check leaves a gap.

const WIDTH = 60;
const HEIGHT = 14;
const POINTS = 30;
// The scale reaches at least 1000 microseconds, so that noise below a millisecond looks flat.
const LEAST_TOP = 1000;
const MEDIANS = 4;
const SVG = "http://www.w3.org/2000/svg";

/** Creates an empty sparkline. It is hidden from screen readers, because the text beside it says the same. */
export function sparkline() {
  const svg = document.createElementNS(SVG, "svg");
  svg.setAttribute("viewBox", `0 0 ${WIDTH} ${HEIGHT}`);
  svg.setAttribute("preserveAspectRatio", "none");
  svg.setAttribute("aria-hidden", "true");
  svg.append(document.createElementNS(SVG, "path"));
  return svg;
}

/** Draws latencies in microseconds, oldest first. A negative value is a failed check. */
export function draw(svg, micros, points = POINTS) {
  const path = courseOf(micros, points);
  const line = svg.firstChild;
  if (line.getAttribute("d") !== path) line.setAttribute("d", path);
}

function courseOf(micros, points) {
  // Outliers are clipped at MEDIANS times the median, so that the other values can still be told apart.
  const passed = micros.filter((value) => value >= 0).sort((a, b) => a - b);
  const top = Math.max(LEAST_TOP, Math.min(passed.at(-1) ?? 0, MEDIANS * (passed[passed.length >> 1] ?? 0)));
  const step = WIDTH / (points - 1);
  const first = points - micros.length;
  let path = "";
  let drawing = false;
  micros.forEach((value, i) => {
    if (value < 0) {
      drawing = false;
      return;
    }
    const x = ((first + i) * step).toFixed(1);
    const y = (HEIGHT - 1 - Math.min(1, value / top) * (HEIGHT - 2)).toFixed(1);
    // A point alone between two gaps is a dot: a line of no length with round ends.
    path += drawing ? `L${x} ${y}` : `M${x} ${y}h0`;
    drawing = true;
  });
  return path;
}
