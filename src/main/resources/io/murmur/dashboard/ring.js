// Shows the partitions with their replicas, and the plan that moves them.

import { badge, bar, card, empty, html, svg, table, tile } from "./dom.js";
import { age, bytes, count, plural } from "./format.js";
import { get, hasPlannedStop } from "./node.js";
import { polledView } from "./polled.js";

const COLORS = 8;
const OUTER_RADIUS = 96;
const RINGS_WIDTH = 44;
/** Refresh rarely: the partition map is large and seldom changes, and each request recomputes the draft. */
const REFRESH_MILLIS = 5000;

function arc(from, to, radius) {
  const point = (share) => `${radius * Math.sin(2 * Math.PI * share)} ${-radius * Math.cos(2 * Math.PI * share)}`;
  const middle = (from + to) / 2;
  return `M${point(from)} A${radius} ${radius} 0 0 1 ${point(middle)} A${radius} ${radius} 0 0 1 ${point(to)}`;
}

/** Returns the runs of consecutive partitions that have the same node as their replica number `place`. */
function runsOf(partitions, place) {
  const runs = [];
  for (const { partition, owners } of partitions) {
    if (runs.length > 0 && runs.at(-1).owner === owners[place]) runs.at(-1).last = partition;
    else runs.push({ owner: owners[place], first: partition, last: partition });
  }
  return runs.filter((run) => run.owner !== undefined);
}

function drawing({ partitions: { each }, cluster }, classOf) {
  const places = Math.max(...each.map((partition) => partition.owners.length));
  const width = RINGS_WIDTH / places;
  const segment =
    (place) =>
    ({ owner, first, last }) =>
      svg(
        "path",
        {
          class: classOf(owner),
          d: arc(first / each.length, (last + 1) / each.length, OUTER_RADIUS - (place + 0.5) * width),
          "stroke-width": width - 1.5,
        },
        svg("title", {}, `${owner}: ${first === last ? `partition ${first}` : `partitions ${first} to ${last}`}`),
      );
  return svg(
    "svg",
    { class: "ring", viewBox: "-100 -100 200 200", role: "img", "aria-label": "The replicas of each partition" },
    Array.from({ length: places }, (_, place) => runsOf(each, place).map(segment(place))),
    svg("text", { class: "figure", y: 2 }, count(each.length)),
    svg("text", { y: 14 }, `partitions, epoch ${cluster.placementEpoch}`),
  );
}

function progress({ running, draft, move, outcome, warnings = [] }) {
  const list = (sentences) =>
    sentences.length > 0 &&
    html(
      "ul",
      {},
      sentences.map((one) => html("li", {}, one)),
    );
  const parts = [];
  if (running) {
    const done = running.moves - running.movesLeft;
    const summary = `${count(done)} of ${plural(running.moves, "move")} done`;
    const left = running.secondsLeft === undefined ? "" : `, about ${age(running.secondsLeft)} left`;
    parts.push(
      html(
        "p",
        {},
        badge("warning", running.paused ? "paused" : "running"),
        ` ${summary}, ${bytes(running.bytesPerSecond)}/s${left}`,
      ),
      bar(summary, [["reads", running.moves > 0 ? done / running.moves : 1]]),
      list([...running.changes, ...running.waitsFor.map((what) => `waits for: ${what}`)]),
    );
  }
  if (draft) {
    const start = `bin/murmur plan commit${move?.phase === "drafted" ? " --move-keys" : ""} starts it.`;
    const cost = ` ${plural(draft.moves, "move")}, about ${bytes(draft.bytes)}. ${draft.refusal ?? start}`;
    parts.push(html("p", {}, badge("plain", "draft"), cost), list(draft.changes));
  }
  return [parts.length > 0 ? parts : empty("No plan is running. ", outcome), list(warnings)];
}

function lag({ integrity, led }) {
  return html(
    "div",
    { class: "tiles" },
    tile(
      "Last match with peers",
      `${age(integrity.agreementAgeSeconds)} ago`,
      "active and passive data, oldest partition",
    ),
    tile("Passive lag", age(integrity.behindSeconds), "oldest write that a replica lacks"),
    tile("Catching up", plural(led?.fetching ?? 0, "group"), "raft and paxos replicas here"),
  );
}

function stateOf({ name, state, reachable }, status) {
  if (reachable) return badge(state === "active" ? "healthy" : "warning", state);
  if (state === "lost") return badge("failing", "lost");
  return hasPlannedStop(status, name) ? badge("warning", "stopped") : badge("failing", "unreachable");
}

function content(status, plan) {
  if (!status.cluster) return card("Ring", null, empty("This node belongs to no cluster yet."));
  const isAvailable = (name) => status.members.some((one) => one.name === name && one.reachable && one.answers);
  const colorOf = (name) =>
    `node-${
      Math.max(
        0,
        plan.nodes.findIndex((one) => one.name === name),
      ) % COLORS
    }`;
  const classOf = (name) => `${colorOf(name)}${isAvailable(name) ? "" : " away"}`;
  const rows = plan.nodes.map((node) => [
    [html("i", { class: `swatch ${classOf(node.name)}` }), node.name],
    stateOf(node, status),
    node.zone || "–",
    count(node.weight),
    node.replicas === node.replicasAfter
      ? count(node.replicas)
      : `${count(node.replicas)} → ${count(node.replicasAfter)}`,
  ]);
  return [
    html(
      "div",
      { class: "columns" },
      card(
        "Ring",
        "One circle per replica, the first one outermost. Unavailable replicas are faded.",
        drawing(status, classOf),
      ),
      html(
        "div",
        { class: "stack" },
        card("Members", null, table(["node", "state", "zone", "weight#", "replicas#"], rows)),
        card("Plan", null, progress(plan)),
      ),
    ),
    status.integrity && lag(status),
  ];
}

export const ringView = () =>
  polledView("Ring", REFRESH_MILLIS, async () =>
    content(...(await Promise.all([get("status?partitions=true"), get("plan")]))),
  );
