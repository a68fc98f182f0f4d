// Shows the sizes and limits of namespaces and databases.

import { badge, bar, card, html, muted, table } from "./dom.js";
import { bytes, count, plural } from "./format.js";

const LEVELS = { "nearly-full": "warning", refusing: "failing" };

const percent = (share) => `${(100 * share).toFixed(1)}%`;

function limitCells({ bytes: used, limit }) {
  if (!limit) return [muted("none"), "", ""];
  const level = LEVELS[limit.state] ?? "healthy";
  const share = used / limit.bytes;
  return [
    bytes(limit.bytes),
    [badge("plain", limit.whenFull), level !== "healthy" && [" ", badge(level, limit.state.replace("-", " "))]],
    bar(`${percent(share)} of the limit`, [[level, Math.min(1, share)]]),
  ];
}

function sizeTable(title, sizes) {
  const rows = sizes.map((size) => [
    html("strong", {}, size.name),
    count(size.keys),
    size.hits + size.misses > 0 ? percent(size.hits / (size.hits + size.misses)) : muted("no reads"),
    count(size.evictions),
    count(size.refusals),
    bytes(size.bytes),
    ...limitCells(size),
  ]);
  return table([title, "keys#", "hit rate#", "evicted#", "refused#", "size#", "limit#", "when full", "used"], rows);
}

/** Returns the cards for the sizes in a node's status. A node that is not in a cluster reports none. */
export function sizeCards({ node, sizes }) {
  if (!sizes) return [];
  const tombstones = sizes.tombstones > 0 ? ` ${node.name} stores ${plural(sizes.tombstones, "tombstone")}.` : "";
  // Without numbered databases, database 0 is only the sum of the namespaces.
  const hasDatabases = sizes.databases.some((size) => size.name !== "0" || size.limit);
  return [
    card(
      "Size by namespace",
      `Names and values in the whole cluster, counted once. Counts begin when the nodes start.${tombstones}`,
      sizeTable("namespace", sizes.namespaces),
    ),
    hasDatabases && card("Size by database", "A database spans all namespaces.", sizeTable("database", sizes.databases)),
  ];
}
