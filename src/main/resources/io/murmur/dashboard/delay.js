// Shows the three parts of a command's latency: network, processing and waiting.

import { bar } from "./dom.js";
import { duration } from "./format.js";

export const PARTS = [
  ["network", "network"],
  ["processing", "processing"],
  ["waiting", "waiting"],
];

export const partsOf = (delay) => PARTS.map(([part]) => delay[`${part}Seconds`]);

export const totalOf = (delay) => partsOf(delay).reduce((a, b) => a + b);

/** Returns a bar whose full width stands for `longest` seconds. */
export function delayBar(delay, longest) {
  const seconds = partsOf(delay);
  const title = PARTS.map(([part], at) => `${part} ${duration(seconds[at])}`).join(", ");
  return bar(
    title,
    PARTS.map(([part], at) => [part, longest > 0 ? seconds[at] / longest : 0]),
  );
}
