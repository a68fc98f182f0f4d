// Shows the nodes, the links between them, and the load of this node.

import { Chart } from "./chart.js";
import { meanPartsOf, PARTS, rateOf } from "./delay.js";
import { badge, card, html, muted, show, table, tile } from "./dom.js";
import { age, bytes, count, duration, plural, rate } from "./format.js";
import { dashboardOf } from "./node.js";

/** Gossip that is older than this counts as stale. */
const FRESH_SECONDS = 15;
/** A larger cluster gets no link matrix: it would be unreadable, and gossip has only some of its round trips. */
const MATRIX_NODES_MAX = 12;

const isStale = (member) => !member.self && (!member.reachable || member.heard.ageSeconds > FRESH_SECONDS);

function tiles({ members, cluster, partitions, keys, traffic, node }) {
  const reachable = members.filter((member) => member.reachable).length;
  const complete = cluster ? (partitions.byOwnersAvailable[cluster.owners] ?? 0) : 0;
  return [
    tile("Reachable nodes", `${reachable} of ${members.length}`, `Murmur ${node.version}`),
    tile(
      "Fully replicated",
      cluster ? `${count(complete)} of ${count(cluster.partitions)}` : "?",
      cluster ? `partitions with ${plural(cluster.owners, "replica")}` : "not known yet",
    ),
    tile("Keys", node.state === "ready" ? count(keys.owned) : "?", `on ${node.name}`),
    tile("Connections", count(traffic.connections), `to ${node.name}`),
  ];
}

function stateOf(member, node) {
  if (member.self && node.state !== "ready") return badge("warning", node.state);
  if (!member.reachable) return [badge("failing", "unreachable"), " ", muted(`for ${age(member.forSeconds)}`)];
  return member.answers ? badge("healthy", member.self ? "ready" : "reachable") : badge("warning", "rebuilding");
}

function nodeRow(member, node) {
  const { heard } = member;
  const url = member.self ? null : dashboardOf(member);
  const figure = (text) => (isStale(member) ? html("span", { class: "old" }, text) : text);
  const report = heard && [
    figure(count(heard.operationsPerSecond)),
    figure(bytes(heard.freeDiskBytes)),
    member.self ? muted("this node") : `${age(heard.ageSeconds)} ago${isStale(member) ? ", stale" : ""}`,
  ];
  return [
    url ? html("a", { href: url }, member.name) : html("strong", {}, member.name),
    stateOf(member, node),
    member.redisDoor || muted("unknown"),
    ...(report ?? [muted("?"), muted("?"), muted("none")]),
  ];
}

function link(from, to) {
  if (from === to) return muted("–");
  if (from.self && !to.reachable) return html("span", { class: "cell failing" }, "no contact");
  const seconds = from.heard?.roundTripSeconds[to.name];
  if (seconds === undefined) return html("span", { class: "cell" }, "unknown");
  // Gossip does not say whether the other node has lost this link since.
  const isOld = isStale(from) || !to.reachable;
  return html(
    "span",
    { class: `cell ${isOld ? "" : "healthy"}` },
    duration(seconds),
    isOld && html("small", {}, "stale"),
  );
}

function links(members) {
  const shown = members.length > MATRIX_NODES_MAX ? members.filter((member) => member.self) : members;
  const matrix = table(
    ["from ↓ to →", ...members.map((to) => to.name)],
    shown.map((from) => [from.name, ...members.map((to) => link(from, to))]),
  );
  matrix.classList.add("matrix");
  return card("Links", "Round trips of requests, including queues. Other nodes report theirs by gossip.", matrix);
}

export function overviewView() {
  const figures = html("div", { class: "tiles" });
  const tables = html("div", { class: "columns wide-first" });
  const rates = new Chart(
    [
      ["reads", "reads"],
      ["writes", "writes"],
    ],
    rate,
    false,
  );
  const delays = new Chart(PARTS, duration, true);
  const charts = html(
    "div",
    { class: "columns" },
    card("Commands per second", "From the clients of this node.", rates.element),
    card("Where the time goes", "Mean delay of those commands.", delays.element),
  );
  return {
    element: html("div", { class: "stack" }, figures, tables, charts),
    update({ status }, history) {
      show(figures, tiles(status));
      const titles = ["node", "state", "address", "requests/s#", "free disk#", "last report#"];
      const rows = status.members.map((member) => nodeRow(member, status.node));
      show(
        tables,
        card("Nodes", "Click a name to open the dashboard of that node.", table(titles, rows)),
        links(status.members),
      );
      const byKind = (loads) => [false, true].map((writes) => rateOf(loads.filter((load) => load.writes === writes)));
      rates.set(history.map(({ time, loads }) => ({ time, values: loads && byKind(loads) })));
      delays.set(history.map(({ time, loads }) => ({ time, values: loads && meanPartsOf(loads) })));
    },
    close() {
      rates.close();
      delays.close();
    },
  };
}
