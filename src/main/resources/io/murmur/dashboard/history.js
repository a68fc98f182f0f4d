// Shows the requests of the whole cluster in the last hour.

import { Chart } from "./chart.js";
import { PARTS } from "./delay.js";
import { card, html, show } from "./dom.js";
import { duration, rate } from "./format.js";

const NODE_COLORS = 8;

const RATES = [
  ["reads", "reads"],
  ["writes", "writes"],
  ["failing", "errors"],
];

const PERCENTILES = [
  ["reads", "reads p99"],
  ["writes", "writes p99"],
  ["reads dashed", "reads median"],
  ["writes dashed", "writes median"],
];

/** Returns a function that turns columns of the history into the points of a chart. */
function pointsOf({ history, receivedAt }) {
  const { members, intervalSeconds, newestAgeSeconds, perSecondByNode } = history;
  // The node sends ages, so its clock need not agree with the browser's.
  const timeOf = (at) => receivedAt / 1000 - newestAgeSeconds - (members.length - 1 - at) * intervalSeconds;
  const noteOf = (at) => {
    const reported = Object.values(perSecondByNode).filter((rates) => rates[at] !== null).length;
    return reported < members[at] ? `only ${reported} of ${members[at]} nodes` : null;
  };
  const first = members.findIndex((count) => count !== null);
  const shown = [...members.keys()].slice(first < 0 ? -1 : first);
  return (columns) =>
    shown.map((at) => ({ time: timeOf(at), values: columns.map((column) => column[at]), note: noteOf(at) }));
}

export function historyCharts() {
  const rates = new Chart(rate, false);
  const byNode = new Chart(rate, false);
  const percentiles = new Chart(duration, false);
  const parts = new Chart(duration, true);
  const source = html("p", { class: "muted source" });
  const charts = html(
    "div",
    { class: "columns" },
    card("Requests per second", "From the clients of all nodes.", rates.element),
    card("Requests by node", "Counted at the node that the client is connected to.", byNode.element),
    card("Delay", "Percentiles of the requests of all nodes together.", percentiles.element),
    card("Where the time goes", "Mean delay of those requests.", parts.element),
  );
  let drawn = null;
  return {
    element: html("div", { class: "stack" }, charts, source),
    /** @param latest the newest history, with the name of the node that sent it; null if there is none yet */
    update(latest) {
      charts.hidden = !latest;
      if (!latest) return show(source, "No history yet. A node that is starting or runs an older release has none.");
      if (latest === drawn) return;
      drawn = latest;
      const { reads, writes, errorsPerSecond, perSecondByNode } = latest.history;
      const points = pointsOf(latest);
      const nodes = Object.keys(perSecondByNode).map((name, at) => [`node-${at % NODE_COLORS}`, name]);
      rates.set(RATES, points([reads.perSecond, writes.perSecond, errorsPerSecond]));
      byNode.set(nodes, points(Object.values(perSecondByNode)));
      percentiles.set(PERCENTILES, points([reads.p99Seconds, writes.p99Seconds, reads.p50Seconds, writes.p50Seconds]));
      parts.set(PARTS, points(PARTS.map(([part]) => latest.history[`${part}Seconds`])));
      show(source, `Up to one hour, as ${latest.node} knows it. In shaded periods, some nodes are missing.`);
    },
    close() {
      [rates, byNode, percentiles, parts].forEach((chart) => chart.close());
    },
  };
}
