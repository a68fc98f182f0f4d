// Draws the report of the lab from the JSON document in its page.

import { curves } from "curves";
import { bar, card, code, html, legend, muted, table, tile } from "dom";
import { faultCard } from "faults";
import { bytes, count, rate } from "format";

const result = JSON.parse(document.getElementById("result").textContent);
const { network, mix, protocols, recommendation } = result;
const PARTS = ["network", "processing", "waiting"];

const brief = (number) => (number < 9.95 ? number.toFixed(1) : count(number));
const millis = (number) => `${brief(number)} ms`;
const percent = (number) => (number === 0 ? "0" : number < 0.05 ? "<0.1%" : `${brief(number)}%`);
const quoted = (word) => (/^[\w%.,:=/-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

function heading() {
  const impairments = [
    network.jitterMillis > 0 && `jitter ${network.jitterMillis} ms`,
    network.jitterPercent > 0 && `jitter ${network.jitterPercent}%`,
    network.lossPercent > 0 && `loss ${network.lossPercent}%`,
  ].filter(Boolean);
  return [
    html("h1", {}, `What synchronisation costs: ${network.name}`),
    html(
      "p",
      { class: "note" },
      `Measured on ${result.at.slice(0, 10)} with ${result.machine}: `,
      code(["bin/murmur", ...result.command.map(quoted)].join(" ")),
    ),
    html(
      "div",
      { class: "tiles" },
      tile("Nodes", network.locations.length, [network.locations.join(", "), ...impairments].join("; ")),
      tile("Reads", `${mix.readPercent}%`, "of all commands"),
      tile("Values", bytes(mix.valueBytes), ["keys named ", code(mix.key)]),
      tile("Contention", `${mix.contentionPercent}%`, "of commands on one hot key"),
    ),
  ];
}

function advice() {
  const { protocol, reasons, hocon, plan, alternatives, placement } = recommendation;
  const others = alternatives.map((one) =>
    html("li", {}, `For ${one.description}: `, html("strong", {}, one.protocol), ` (${millis(one.meanMillis)})`),
  );
  const box = card(
    `Recommendation: ${protocol ?? "none"}`,
    null,
    html("p", {}, reasons.join(" ")),
    hocon && [muted("In the configuration of a new cluster:"), html("pre", {}, hocon)],
    plan && [muted("In a running cluster:"), html("pre", {}, plan)],
    html("ul", {}, others),
    html("p", {}, html("strong", {}, "Placement. "), placement.reasons.join(" ")),
    placement.plan && html("pre", {}, placement.plan),
  );
  box.classList.add("advice");
  return box;
}

function roundTrips() {
  const cell = (time, isSame) => (isSame ? muted("–") : html("span", { class: "cell plain" }, millis(time)));
  const matrix = table(
    ["", ...network.locations],
    network.roundTripMillis.map((times, from) => [
      network.locations[from],
      ...times.map((time, to) => cell(time, from === to)),
    ]),
  );
  matrix.classList.add("matrix");
  return card(
    "Round trips",
    "Each client is at the same location as its node. Each node has a replica of every key.",
    matrix,
  );
}

/** Returns a remark on the groups that a location leads, if there are any. */
function leadership({ protocol, leaders }, location) {
  const groups = leaders.find((one) => one.location === location)?.groups;
  const role = protocol === "paxos" ? "proposer" : "leader";
  return groups > 0 && muted(groups === 1 ? ` (${role})` : ` (${groups} ${role}s)`);
}

/** Returns a table with one row for each protocol and location. */
function byLocation(titles, cellsOf) {
  const rows = protocols.flatMap((one) =>
    one.locations.map((at, index) => [
      html("strong", { class: index === 0 ? "opens" : "repeats" }, one.protocol),
      [at.location, leadership(one, at.location)],
      ...cellsOf(at, one),
    ]),
  );
  return html("div", { class: "grouped" }, table(["protocol", "client", ...titles], rows));
}

function latencies(kind, title) {
  const all = protocols.flatMap(({ locations }) => locations.map((at) => at[kind])).filter(Boolean);
  const longest = 1.03 * Math.max(...all.flatMap((one) => [one.medianMillis, one.predictedMillis]));
  const cells = (at) => {
    const one = at[kind];
    if (!one) return [muted("–"), "", "", "", ""];
    const parts = PARTS.map((part) => one[`${part}Millis`]);
    const sum = parts.reduce((a, b) => a + b) || 1;
    const drawn = bar(
      PARTS.map((part, index) => `${part} ${millis(parts[index])}`).join(", "),
      PARTS.map((part, index) => [part, ((parts[index] / sum) * one.medianMillis) / longest]),
    );
    drawn.append(html("b", { style: { left: `${(100 * one.predictedMillis) / longest}%` } }));
    const median = html("span", { class: one.asPredicted ? null : "unexpected" }, millis(one.medianMillis));
    return [median, millis(one.lowerBoundMillis), millis(one.predictedMillis), millis(one.p99Millis), drawn];
  };
  return (
    all.length > 0 &&
    card(
      title,
      "At low load. The bound is the least that the network allows, and the prediction counts only round trips. " +
        "The commit protocols use two keys in different Raft groups.",
      byLocation(["median#", "bound#", "predicted#", "p99#", "where the median goes"], cells),
      legend([...PARTS.map((part) => [part, part]), ["predicted", "predicted"]]),
    )
  );
}

function localReads() {
  const time = (number) => (number === undefined ? muted("–") : millis(number));
  const rows = result.localReads.map((one) => [
    html("strong", { class: one.location === network.locations[0] ? "opens" : "repeats" }, one.kind),
    one.location,
    time(one.medianMillis),
    millis(0),
    time(one.p99Millis),
    percent(one.stalePercent),
    count(one.failed),
  ]);
  const titles = ["read", "client", "median#", "bound#", "p99#", "stale reads#", "failed#"];
  return card(
    "Local reads of raft",
    "A node answers these from its own replica, so they can miss recent writes. A session always sees its own writes.",
    html("div", { class: "grouped" }, table(titles, rows)),
  );
}

function tradeOffCard({ kind, title, setup, columns, rows, passed }) {
  const formats = { count, millis, percent };
  const cells = ({ subject, figures }) => [
    html("strong", {}, subject),
    ...columns.map(({ name, unit }) => (name in figures ? formats[unit](figures[name]) : muted("–"))),
  ];
  return card(
    [title, " ", code(`--${kind}`)],
    setup,
    table(["", ...columns.map(({ heading }) => `${heading}#`)], rows.map(cells)),
    !passed && html("p", { class: "problem" }, "Failed: a guarantee was broken."),
  );
}

function costs() {
  const highest = Math.max(...protocols.flatMap(({ locations }) => locations.map(({ cost }) => cost.messages)));
  const titles = ["commands/s#", "stale reads#", "conflicts#", "failed#", "syncs#", "bytes#", "messages#", ""];
  return card(
    "Throughput, and the cost of one command",
    `Throughput is with ${mix.connections} connections per location. Syncs, bytes and messages are those of the whole ` +
      "cluster at low load, without heartbeats and gossip.",
    byLocation(titles, ({ throughput, cost }, { protocol }) => [
      rate(throughput.perSecond),
      percent(throughput.stalePercent),
      percent(throughput.conflictPercent),
      percent(throughput.failedPercent),
      brief(cost.syncs),
      count(cost.bytes),
      brief(cost.messages),
      bar(`${brief(cost.messages)} messages`, [[protocol, cost.messages / highest]]),
    ]),
  );
}

function graphs() {
  const lines = (pointsOf) => protocols.map((one) => ({ protocol: one.protocol, points: pointsOf(one) }));
  const contention = (one) => one.contention.map((level) => ({ x: level.percent, y: level.meanMillis }));
  const failures = protocols.flatMap(({ protocol, contention: levels }) =>
    levels
      .filter((level) => level.failedPercent > 0)
      .map((level) => `${protocol} ${percent(level.failedPercent)} at ${level.percent}%`),
  );
  const time = (number) => `${number.toLocaleString("en-US")} ms`;
  return html(
    "div",
    { class: "columns thirds" },
    card(
      "Tail latency of writes",
      "Latency at low load, all locations together.",
      curves(
        lines((one) => one.tail),
        "percentile",
        (x) => (x === 0 ? "min" : `${x}`),
        time,
        true,
      ),
    ),
    card(
      "Contention",
      `Mean latency. ${failures.length > 0 ? `Failed: ${failures.join(", ")}.` : "No command failed."}`,
      curves(lines(contention), "commands on one hot key", (x) => `${x}%`, time, true),
    ),
    card(
      "Fresh reads",
      "Reads at another location that see a write. Lines at 100% overlap.",
      curves(
        lines((one) => one.freshness),
        "ms since the write was acknowledged",
        String,
        (y) => `${y}%`,
        false,
      ),
    ),
  );
}

document.title = `Murmur lab: ${network.name}`;
document.querySelector("main").append(
  ...[
    heading(),
    html("div", { class: "columns wide-first" }, advice(), roundTrips()),
    latencies("writes", "Write latency"),
    latencies("reads", "Read latency"),
    result.localReads.length > 0 && localReads(),
    protocols[0].locations[0].throughput && [graphs(), costs()],
    result.faults.map((fault) => faultCard(fault, network.locations)),
    result.tradeOffs.map(tradeOffCard),
    result.notes.length > 0 &&
      card(
        "Limits of this run",
        null,
        html(
          "ul",
          {},
          result.notes.map((note) => html("li", {}, note)),
        ),
      ),
  ]
    .flat()
    .filter(Boolean),
);
