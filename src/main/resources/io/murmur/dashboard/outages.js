// Shows when this node could not reach others, and how the replicas converged afterwards.

import { badge, card, code, empty, html, legend, muted, table } from "./dom.js";
import { bytes, count, duration, plural, time } from "./format.js";
import { get } from "./node.js";
import { polledView } from "./polled.js";

/** Refresh rarely, because the node reads the rows of all conflicting keys for each request. */
const REFRESH_MILLIS = 5000;
const SPAN_MILLIS_MIN = 60000;

const kindOf = (cut) => (cut.planned ? "plain" : "failing");

function timeline(cuts, now) {
  const earliest = Math.min(...cuts.map((cut) => Date.parse(cut.from)));
  const span = 1.05 * Math.max(now - earliest, SPAN_MILLIS_MIN);
  const piece = (kind, from, seconds, title) =>
    html("i", {
      class: kind,
      title,
      style: { left: `${(100 * (from - now + span)) / span}%`, width: `${(100 * 1000 * seconds) / span}%` },
    });
  const pieces = (cut) => [
    cut.agreedSeconds > 0 &&
      piece("waiting", Date.parse(cut.until), cut.agreedSeconds, `converged in ${duration(cut.agreedSeconds)}`),
    piece(kindOf(cut), Date.parse(cut.from), cut.seconds, `${time(cut.from)}, for ${duration(cut.seconds)}`),
  ];
  const lanes = [...new Set(cuts.map((cut) => cut.peer))]
    .sort()
    .map((peer) => [
      html("span", {}, peer),
      html("div", { class: "lane" }, cuts.filter((cut) => cut.peer === peer).map(pieces)),
    ]);
  const axis = html(
    "div",
    { class: "axis" },
    [1, 0.5, 0].map((back) => html("span", {}, time(now - back * span))),
  );
  return [
    html("div", { class: "timeline" }, lanes, html("span"), axis),
    legend([
      ["failing", "unreachable"],
      ["plain", "planned stop"],
      ["waiting", "converging"],
    ]),
  ];
}

function outcomeOf(cut) {
  if (!cut.until) return badge(kindOf(cut), "ongoing");
  return cut.agreedSeconds === undefined ? badge("warning", "not confirmed") : `after ${duration(cut.agreedSeconds)}`;
}

function decisionsCard(cuts) {
  const total = cuts.reduce((sum, cut) => sum + (cut.conflictingDecisions ?? 0), 0);
  const rows = cuts.flatMap((cut) => (cut.decidedKeys ?? []).map((key) => [code(key), cut.peer, time(cut.from)]));
  const unlisted = total > rows.length ? " Only the first keys are listed." : "";
  return (
    total > 0 &&
    card(
      "Keys decided on both sides",
      `Two clients may both have won, for example with SET NX or a pop.${unlisted}`,
      table(["key", "other node", "outage"], rows),
    )
  );
}

function content({ node, at, cuts: all }) {
  // Every node start is recorded as an outage. Show it only if it has not ended or had consequences.
  const cuts = all.filter((cut) => !cut.sinceStart || !cut.until || cut.objects > 0 || cut.conflictingDecisions > 0);
  if (cuts.length === 0) return card("Outages", null, empty(`${node} remembers no outage.`));
  const rows = cuts.map((cut) => [
    [cut.peer, cut.planned && muted(" (planned stop)")],
    [time(cut.from), cut.sinceStart && muted(" (start of this node)")],
    duration(cut.seconds),
    count(cut.writes),
    `${plural(cut.objects, "key")}, ${bytes(cut.bytes)}`,
    outcomeOf(cut),
    count(cut.conflicts),
  ]);
  const conflicts = cuts.flatMap((cut) => cut.keys.map(({ key, fate }) => [code(key), cut.peer, time(cut.from), fate]));
  return [
    card(
      "Outages",
      `When ${node} could not reach another node. Each node records only its own outages.`,
      timeline(cuts, Date.parse(at)),
    ),
    card(
      "Details",
      "Writes, fetched keys and conflicts are those of active and passive namespaces.",
      table(["node", "from", "duration#", "writes here#", "fetched later#", "converged", "conflicts#"], rows),
    ),
    decisionsCard(cuts),
    conflicts.length > 0 &&
      card("Keys written on both sides", null, table(["key", "other node", "outage", "now"], conflicts)),
  ];
}

export const outagesView = () => polledView("Outages", REFRESH_MILLIS, () => get("cuts").then(content));
