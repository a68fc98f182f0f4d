// Requests to the node that has served this page.

const TIMEOUT_MILLIS = 5000;

/** Returns the JSON document at a path. Otherwise it throws an error whose message is for the user. */
export async function get(path, timeoutMillis = TIMEOUT_MILLIS) {
  // Browsers refuse an address with a user and a password, which a relative one would inherit from the page.
  const url = new URL(path, location.origin + location.pathname);
  let response;
  let text;
  try {
    response = await fetch(url, { signal: AbortSignal.timeout(timeoutMillis) });
    text = await response.text();
  } catch {
    throw new Error("The node does not answer.");
  }
  if (!response.ok) throw new Error(text.trim() || `The node answers with HTTP status ${response.status}.`);
  return JSON.parse(text);
}

/** The dashboard of another member; null if its address is unknown. */
export const dashboardOf = (member) => (member.httpDoor ? `${location.protocol}//${member.httpDoor}/` : null);
