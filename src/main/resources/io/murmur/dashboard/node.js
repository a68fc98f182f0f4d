// Requests to the node that has served this page.

const TIMEOUT_MILLIS = 5000;
const PROBE_MILLIS = 1000;

// Browsers refuse an address with a user and a password, which a relative one would inherit from the page.
const urlOf = (path) => new URL(path, location.origin + location.pathname);

/** A request also times out while the browser waits for a password. The health needs none. */
const reasonOfSilence = () =>
  fetch(urlOf("health/live"), { signal: AbortSignal.timeout(PROBE_MILLIS) }).then(
    () => "The node is running, but has not answered. If it needs a password now, reload the page to log in.",
    () => "The node does not answer.",
  );

/** Returns the JSON document at a path. Otherwise it throws an error whose message is for the user. */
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

/** The dashboard of another member; null if its address is unknown. */
export const dashboardOf = (member) => (member.httpDoor ? `${location.protocol}//${member.httpDoor}/` : null);
