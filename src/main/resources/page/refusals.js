// The sidecar words a refused drain for the command line. The page has a button for each option that it names.

export const OPTIONS = [
  { option: "--move-primary", field: "move_primary", label: "Move the primary and drain" },
  { option: "--accept-downtime", field: "accept_downtime", label: "Accept the downtime" },
  { option: "--force", field: "force", label: "Drain anyway" },
];

/** Returns the message with the buttons' names in place of the options. */
export const inButtons = (message) => OPTIONS.reduce((words, { option, label }) => words.replaceAll(option, `“${label}”`), message);
