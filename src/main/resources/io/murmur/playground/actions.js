// Sends requests to the `murmur dev` process that served this page.

import { get } from "../dashboard/node.js";

const TIMEOUT_MILLIS = 10000;

export const fetchState = () => get("playground/state", TIMEOUT_MILLIS);

/** Executes an action and returns the reply. On failure, throws an error with a message for the user. */
export async function post(action, parameters = {}) {
  const request = { method: "POST", headers: { "Murmur-Playground": "1" } };
  const response = await fetch(`playground/${action}?${new URLSearchParams(parameters)}`, request).catch(() => {
    throw new Error("murmur dev does not answer. Is it still running?");
  });
  if (!response.ok) throw new Error((await response.text()).trim());
  return response.json();
}
