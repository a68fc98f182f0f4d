// Shows the nodes, their load, the last backup, self-repair, and the links between the nodes.

import { badge, card, html, muted, show, table, tile } from "./dom.js";
import { age, bytes, count, duration, plural, rate, time } from "./format.js";
import { historyCharts } from "./history.js";
import { linkedRegions } from "./linked.js";
import { dashboardOf, hasPlannedStop } from "./node.js";

/** The history gains a point only every ten seconds, so not every poll asks for it. */
const HISTORY_MILLIS = 5000;
const REPAIR_LEVELS = { idle: "healthy", waiting: "warning", repairing: "warning", "needs-operator": "failing" };
/** Gossip that is older than this counts as stale. */
const FRESH_SECONDS = 15;
/** A larger cluster gets no link matrix: it would be unreadable, and gossip has only some of its round trips. */
const MATRIX_NODES_MAX = 12;

const isStale = (member) => !member.self && (!member.reachable || member.heard.ageSeconds > FRESH_SECONDS);

/** Returns the members with their figures. A node that is starting or runs an older release sends no figures. */
function nodesOf({ status, cluster }) {
  return status.members.map((member) => {
    const figures = cluster?.nodes.find((node) => node.name === member.name) ?? {};
    const gossiped = member.heard && !isStale(member) ? member.heard.operationsPerSecond : undefined;
    const isStopping = hasPlannedStop(status, member.name);
    return { ...member, ...figures, isStopping, perSecond: figures.perSecond ?? gossiped };
  });
}

function requestsTile(nodes) {
  const known = nodes.filter((node) => node.perSecond !== undefined);
  const total = known.reduce((sum, node) => sum + node.perSecond, 0);
  const note = known.length === nodes.length ? "at all nodes" : `at only ${known.length} of ${nodes.length} nodes`;
  return tile("Requests per second", known.length > 0 ? rate(total) : "?", note);
}

function keysTile({ sizes, keys, node }) {
  if (node.state !== "ready") return tile("Keys", "?", "not known yet");
  if (!sizes) return tile("Keys", count(keys.owned), `on ${node.name}`);
  return tile("Keys", count(sizes.namespaces.reduce((sum, size) => sum + size.keys, 0)), "in the cluster");
}

function ageTile(label, seconds) {
  if (seconds === undefined) return tile(label, "none", "on record");
  return tile(label, age(seconds), `ago, at ${time(Date.now() - 1000 * seconds).slice(0, -3)}`);
}

function followerTile({ feeds, restorable }) {
  if (!restorable) return tile("Restorable", "no follower", `for ${plural(feeds.length, "change feed")}`);
  const { oldestAgeSeconds, newestAgeSeconds } = restorable;
  return tile("Restorable", `${age(oldestAgeSeconds)} back`, `until ${age(newestAgeSeconds)} ago`);
}

/** A follower needs a change feed, and a rehearsal needs a backup. Without those, they are not shown as missing. */
function backupTiles(backups) {
  if (!backups) return [tile("Last backup", "?", "not known")];
  const { feeds, lastBackupAgeSeconds, lastRehearsalAgeSeconds } = backups;
  return [
    ageTile("Last backup", lastBackupAgeSeconds),
    ...(feeds.length > 0 ? [followerTile(backups)] : []),
    ...(lastBackupAgeSeconds === undefined ? [] : [ageTile("Last rehearsal", lastRehearsalAgeSeconds)]),
  ];
}

function tiles(overview, nodes) {
  const { cluster, partitions, node } = overview.status;
  const reachable = nodes.filter((member) => member.reachable).length;
  const complete = cluster ? (partitions.byOwnersAvailable[cluster.owners] ?? 0) : 0;
  return [
    tile("Reachable nodes", `${reachable} of ${nodes.length}`, `from ${node.name}`),
    tile(
      "Fully replicated",
      cluster ? `${count(complete)} of ${count(cluster.partitions)}` : "?",
      cluster ? `partitions with ${plural(cluster.owners, "replica")}` : "not known yet",
    ),
    requestsTile(nodes),
    keysTile(overview.status),
    ...backupTiles(overview.status.backups),
  ];
}

function selfRepair({ state, message, last }) {
  return html(
    "p",
    { class: "repair" },
    html("strong", {}, "Self-repair"),
    [" ", badge(REPAIR_LEVELS[state] ?? "plain", state.replace("-", " ")), " "],
    message,
    last && html("small", {}, `${age(last.ageSeconds)} ago, it ${last.message}.`),
  );
}

function stateOf(member, node) {
  if (member.self && node.state !== "ready") return badge("warning", node.state);
  if (member.isStopping) {
    return member.reachable
      ? badge("warning", "stopping")
      : [badge("warning", "stopped"), html("small", {}, `as planned, ${age(member.forSeconds)} ago`)];
  }
  if (!member.reachable) return [badge("failing", "unreachable"), html("small", {}, `for ${age(member.forSeconds)}`)];
  return member.answers ? badge("healthy", member.self ? "ready" : "reachable") : badge("warning", "rebuilding");
}

function releaseOf({ version, commit, featureLevel, reachable }) {
  const build = [commit, featureLevel && `level ${featureLevel}`].filter(Boolean).join(", ");
  return html("span", { class: reachable ? null : "old" }, version ?? muted("unknown"), html("small", {}, build));
}

function nodeRow(member, node) {
  const { heard } = member;
  const url = member.self ? null : dashboardOf(member);
  const figure = (value, format) => (value === undefined ? muted("?") : format(value));
  const heardAge = heard && `${age(heard.ageSeconds)} ago${isStale(member) ? ", stale" : ""}`;
  return [
    [
      url ? html("a", { href: url }, member.name) : html("strong", {}, member.name),
      html("small", {}, member.redisDoor || "address unknown"),
    ],
    stateOf(member, node),
    releaseOf(member),
    figure(member.perSecond, rate),
    member.perSecond === 0 ? muted("–") : figure(member.p99Seconds, duration),
    figure(member.connections, count),
    heard ? html("span", { class: isStale(member) ? "old" : null }, bytes(heard.freeDiskBytes)) : muted("?"),
    member.self ? muted("this node") : (heardAge ?? muted("none")),
  ];
}

function nodeTable(nodes, { node, selfRepair: repair }) {
  const element = table(
    ["node", "state", "release", "requests/s#", "p99#", "connections#", "free disk#", "last report#"],
    nodes.map((member) => nodeRow(member, node)),
  );
  element.classList.add("nodes");
  return card("Nodes", null, element, repair && selfRepair(repair));
}

function suspicions(status) {
  const unexplained = (status.failureDetection?.suspicions ?? []).filter((one) => !hasPlannedStop(status, one.suspect));
  if (unexplained.length === 0) return null;
  const rows = unexplained.map(({ observer, suspect, phi, unreachable, refuted }) => [
    observer,
    suspect,
    [
      unreachable ? badge("failing", "unreachable") : badge("warning", "late"),
      refuted && html("small", {}, "but it replies to other nodes"),
    ],
    count(phi),
  ]);
  const note = "Missing heartbeats. Phi rises from 0 to 99 as the silence becomes unusual for that link.";
  return card("Suspicions", note, table(["node", "suspects", "verdict", "phi#"], rows));
}

function link(from, to) {
  if (from === to) return muted("–");
  if (to.isStopping && !to.reachable) return html("span", { class: "cell" }, "stopped");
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
  const members = html("div", { class: "stack" });
  const charts = historyCharts();
  const matrix = html("div");
  let latest = null;
  return {
    element: html("div", { class: "stack" }, figures, members, charts.element, matrix),
    query: () => (latest && performance.now() - latest.drawnAt < HISTORY_MILLIS ? "" : "?history=true"),
    update(overview, receivedAt) {
      const { status, cluster } = overview;
      const nodes = nodesOf(overview);
      if (cluster?.history) {
        latest = { history: cluster.history, node: status.node.name, receivedAt, drawnAt: performance.now() };
      }
      show(figures, tiles(overview, nodes));
      show(members, [nodeTable(nodes, status), linkedRegions(status), suspicions(status)]);
      charts.update(latest);
      show(matrix, links(nodes));
    },
    close: charts.close,
  };
}
