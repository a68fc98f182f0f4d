// Sends requests to the node that served this page.

const TIMEOUT_MILLIS = 5000;
const PROBE_MILLIS = 1000;

// Build absolute URLs. A relative URL would inherit the page's credentials, and browsers refuse to fetch it.
const urlOf = (path) => new URL(path, location.origin + location.pathname);

/** Explains a failed request. A password prompt also causes a timeout, so probe a path that needs no login. */
const reasonOfSilence = () =>
  fetch(urlOf("health/live"), { signal: AbortSignal.timeout(PROBE_MILLIS) }).then(
    () => "The node is running, but has not answered. If it needs a password now, reload the page to log in.",
    () => "The node does not answer.",
  );

/** Returns the JSON document at a path. On failure, throws an error with a message for the user. */
export async function get(path, timeoutMillis = TIMEOUT_MILLIS) {
  let response;
  let text;
  try {
    response = await fetch(urlOf(path), { signal: AbortSignal.timeout(timeoutMillis) });
    text = await response.text();
  } catch {
    throw new Error(await reasonOfSilence());
  }
  if (!response.ok) throw new Error(text.trim() || `The node answers with HTTP status ${response.status}.`);
  return JSON.parse(text);
}

/** Returns the dashboard URL of another member, or null if its address is unknown. */
export const dashboardOf = (member) => (member.httpDoor ? `${location.protocol}//${member.httpDoor}/` : null);

/** Returns whether a member has announced an orderly shutdown, and has not started again. */
export const hasPlannedStop = (status, name) => status.failureDetection?.stopping.includes(name) ?? false;
