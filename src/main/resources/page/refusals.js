// The ways past a refused drain. The sidecar words a refusal for the command line, and the page has buttons in place of the options.

/** Returns a button's label and request for each way. All consents but the force are given together. */
export function waysPast({ consents }) {
  const careful = consents.filter((field) => field !== "force");
  const primary = careful.includes("move_primary");
  const label = !primary ? "Accept the downtime" : careful.length > 1 ? "Move the primary and accept the downtime" : "Move the primary and drain";
  return [
    careful.length > 0 && { label, fields: careful },
    consents.includes("force") && { label: primary ? "Drain anyway and stop the writes" : "Drain anyway", fields: ["force"] },
  ].filter(Boolean);
}

/** Returns the refusal's message with the buttons' names in place of the options. */
export const inButtons = (refusal) => waysPast(refusal).reduce(
  (words, { label, fields }) => fields.reduce((some, field) => some.replaceAll(`--${field.replace("_", "-")}`, `“${label}”`), words), refusal.message);
