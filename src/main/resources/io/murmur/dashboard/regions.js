// Shows where the leaders are, how far the clients at each node are from the lower bound, and what would help.

import { badge, card, html, muted, table } from "./dom.js";
import { duration, plural } from "./format.js";
import { dashboardOf, get } from "./node.js";
import { polledView } from "./polled.js";

const REFRESH_MILLIS = 3000;
/** A smaller distance to the lower bound is not marked. The node uses the same limit for its advice. */
const NEGLIGIBLE_SECONDS = 0.002;

const latency = (seconds) => (seconds === 0 ? "0 ms" : duration(seconds));

function adviceList(advice) {
  const item = ({ text, commands, gain }) =>
    html(
      "li",
      {},
      html("p", {}, text),
      commands.length > 0 && html("pre", {}, commands.join("\n")),
      gain !== "" && html("p", { class: "gain" }, gain),
    );
  return advice.length > 0 && html("ul", { class: "advice" }, advice.map(item));
}

function linkMatrix({ nodes, links }) {
  const keyOf = (from, to) => JSON.stringify([from, to].sort());
  const times = new Map(links.map((link) => [keyOf(link.from, link.to), link.roundTripSeconds]));
  const cell = (from, to) => {
    if (from === to) return muted("–");
    const seconds = times.get(keyOf(from.name, to.name));
    if (seconds === undefined) return html("span", { class: "cell" }, "unknown");
    return from.available && to.available
      ? html("span", { class: "cell plain" }, duration(seconds))
      : html("span", { class: "cell" }, duration(seconds), html("small", {}, "last known"));
  };
  const label = (node) => [node.name, node.zone !== "" && html("small", { class: "zone" }, node.zone)];
  // The space keeps a name that ends with "#" from marking a column of numbers.
  const matrix = table(
    ["node", ...nodes.map((to) => `${to.name} `)],
    nodes.map((from) => [label(from), ...nodes.map((to) => cell(from, to))]),
  );
  matrix.classList.add("matrix");
  return card("Link times", "Round trips of the links alone, without queues.", matrix);
}

function expected(seconds, bound) {
  if (seconds === undefined) return muted("?");
  return seconds - bound >= NEGLIGIBLE_SECONDS ? badge("warning", latency(seconds)) : latency(seconds);
}

function waitRow(wait, sampledNodes, members) {
  const member = members.find((one) => one.name === wait.node);
  const url = member && dashboardOf(member);
  const measured = (median) => {
    if (median) return html("strong", { title: plural(median.samples, "command") }, latency(median.medianSeconds));
    if (sampledNodes.includes(wait.node)) return muted("no commands");
    return url ? html("a", { href: `${url}#regions` }, "see there") : muted("?");
  };
  return [
    html("strong", {}, wait.node),
    wait.lowerBoundSeconds === undefined ? muted("?") : latency(wait.lowerBoundSeconds),
    expected(wait.expectedReadSeconds, wait.lowerBoundSeconds),
    expected(wait.expectedWriteSeconds, wait.lowerBoundSeconds),
    measured(wait.measuredRead),
    measured(wait.measuredWrite),
  ];
}

function waitTable(waits, sampledNodes, members) {
  const element = table(
    ["clients at", "lower bound#", "expected read#", "expected write#", "measured read#", "measured write#"],
    waits.map((wait) => waitRow(wait, sampledNodes, members)),
  );
  element.classList.add("waits");
  return element;
}

function content(regions, members) {
  const namespaceCard = ({ name, protocol, placement, waits, advice }) =>
    card(
      [name, " ", badge("plain", protocol)],
      placement,
      waitTable(waits, regions.sampledNodes, members),
      adviceList(advice),
    );
  const note =
    "The lower bound is the round trip to the nearest majority. Expected times follow from the link times. Measured" +
    ` times are medians of recent commands at ${regions.node}; bin/murmur regions measures at all nodes.`;
  const summary = card(
    "Regions",
    regions.oneSite ? null : note,
    html("p", { class: "summary" }, regions.summary),
    adviceList(regions.advice),
  );
  if (regions.oneSite) return [summary, regions.nodes.length > 1 && linkMatrix(regions)];
  return [html("div", { class: "columns" }, summary, linkMatrix(regions)), regions.namespaces.map(namespaceCard)];
}

export const regionsView = () =>
  polledView("Regions", REFRESH_MILLIS, ({ status }) =>
    get("regions").then((regions) => content(regions, status.members)),
  );
