// Shows the links to the clusters of other regions.

import { badge, card, html, muted, table } from "./dom.js";
import { age, bytes, duration } from "./format.js";

const LEVELS = { up: "healthy", copying: "warning", down: "failing" };

function row(link) {
  const isDown = link.state === "down";
  return [
    html("strong", {}, link.name),
    [badge(LEVELS[link.state] ?? "warning", link.state), isDown && [" ", muted(`for ${age(link.downSeconds)}`)]],
    duration(link.behindSeconds),
    isDown ? "" : duration(link.roundTripSeconds),
    bytes(link.sentBytes),
    bytes(link.uncompressedBytes),
    link.diskFullSeconds === undefined ? "" : age(link.diskFullSeconds),
  ];
}

/** Returns the card for the links in a node's status, or nothing if its cluster has none. */
export function linkedRegions({ node, links }) {
  if (!links) return [];
  return card(
    "Linked regions",
    `As ${node.name} sees them. Each node sends the writes of its own share of the partitions.`,
    table(["region", "link", "behind", "round trip", "sent", "uncompressed", "disk full in"], links.map(row)),
  );
}
