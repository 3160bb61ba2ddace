// The client of the sidecar's API: queries, changes and the event stream.

const PATIENCE_MS = 5000;
const TOKEN = "outrider-token";

/** An error response from the sidecar. */
export class Refusal extends Error {
  constructor(status, detail, consents = []) {
    super(detail);
    this.status = status;
    this.consents = consents;
  }
}

async function refusal(answer) {
  const problem = await answer.json().catch(() => ({}));
  return new Refusal(answer.status, problem.detail ?? problem.title ?? `the sidecar answered ${answer.status}`, problem.consents);
}

/** Fetches an API path as JSON. Throws a Refusal on an error response, and another error if the sidecar does not answer. */
export async function ask(path) {
  const answer = await fetch(path, { headers: { Accept: "application/json" }, signal: AbortSignal.timeout(PATIENCE_MS) });
  if (!answer.ok) throw await refusal(answer);
  return answer.json();
}

/** The sidecar did not answer before a change, so the change was not sent. */
export class NotSent extends Error {}

/**
 * Sends a change to the API. On a 401 it asks the user for the token and tries again. Returns true on success, and false if the user
 * cancels. Throws a Refusal on any other error response.
 *
 * @param late called when the change was sent, and its response is overdue
 * @param warned called with each warning in the response
 */
export async function change(method, path, body, { late = () => {}, warned = () => {} } = {}) {
  let token = sessionStorage.getItem(TOKEN);
  for (;;) {
    const answer = fitsHeader(token) ? await send(method, path, body, token, late) : null;
    if (answer && answer.status !== 401) {
      // After too many wrong tokens, the next attempt must not send the last of them again.
      if (token !== null && answer.status !== 429) sessionStorage.setItem(TOKEN, token);
      if (!answer.ok) throw await refusal(answer);
      (await answer.json().catch(() => ({}))).warnings?.forEach((warning) => warned(warning));
      return true;
    }
    sessionStorage.removeItem(TOKEN);
    token = await askForToken(token !== null);
    if (token === null) return false;
  }
}

// A browser sends no other characters in a header. Editors and chats put in such ones as typographic quotes.
const fitsHeader = (token) => /^[\t -~\xa0-\xff]*$/.test(token ?? "");

// A request cannot be called back: a sidecar that hangs would carry it out when it wakes. So none is sent to a silent sidecar.
async function send(method, path, body, token, late) {
  await ask("api/v1/overview").catch((failed) => {
    if (!(failed instanceof Refusal)) throw new NotSent();
  });
  const headers = { Accept: "application/json" };
  if (body) headers["Content-Type"] = "application/json";
  if (token) headers.Authorization = `Bearer ${token}`;
  const overdue = setTimeout(late, PATIENCE_MS);
  return fetch(path, { method, headers, body: body && JSON.stringify(body) }).finally(() => clearTimeout(overdue));
}

function askForToken(again) {
  const dialog = document.getElementById("token");
  const field = dialog.querySelector("input");
  dialog.querySelector("h2").textContent = again ? "That token was not accepted" : "Token needed";
  field.value = "";
  dialog.returnValue = "";
  dialog.showModal();
  return new Promise((resolve) => {
    dialog.addEventListener("close", () => resolve(dialog.returnValue === "ok" ? field.value.trim() : null), { once: true });
  });
}

/**
 * Subscribes to the event stream, and reconnects whenever the connection is lost.
 *
 * @param opened called on each new connection, so that the caller can fetch what it missed
 * @param lost called each time the connection is lost
 */
export function follow(onEvent, opened, lost) {
  const source = new EventSource("api/v1/events");
  source.addEventListener("open", opened);
  source.addEventListener("message", (message) => onEvent(JSON.parse(message.data)));
  source.addEventListener("error", () => {
    lost();
    // The browser reconnects by itself, except after a response that is not an event stream.
    if (source.readyState === EventSource.CLOSED) setTimeout(() => follow(onEvent, opened, lost), 3000);
  });
}
