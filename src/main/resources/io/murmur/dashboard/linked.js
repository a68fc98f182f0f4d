// Shows the links to the clusters of other regions.

import { badge, card, html, muted, table } from "./dom.js";
import { age, bytes, duration } from "./format.js";

const LEVELS = { up: "healthy", copying: "warning", down: "failing" };

function row(link) {
  const isDown = link.state === "down";
  return [
    html("strong", {}, link.name),
    [
      badge(LEVELS[link.state] ?? "warning", link.state),
      isDown && [" ", muted(`for ${age(link.downSeconds)}`)],
      (link.condition ?? "ok") !== "ok" && [" ", badge("warning", link.condition)],
    ],
    duration(link.behindSeconds),
    isDown ? "" : duration(link.roundTripSeconds),
    bytes(link.sentBytes),
    bytes(link.uncompressedBytes),
    link.diskFullSeconds === undefined ? "" : age(link.diskFullSeconds),
  ];
}

function faultRows(link) {
  return (link.faults ?? []).map((fault) => [
    link.name,
    fault.direction,
    fault.node ?? "all",
    fault.cause,
    html("span", { class: "sentence" }, fault.text),
  ]);
}

/** Returns the card for the links in a node's status, or nothing if its cluster has none. */
export function linkedRegions({ node, links }) {
  if (!links) return [];
  const faults = links.flatMap(faultRows);
  return card(
    "Linked regions",
    `As ${node.name} sees them. Each node sends the writes of its own share of the partitions.`,
    table(["region", "link", "behind", "round trip", "sent", "uncompressed", "disk full in"], links.map(row)),
    faults.length > 0 && table(["region", "direction", "node", "cause", "fault"], faults),
  );
}
