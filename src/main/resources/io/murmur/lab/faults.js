// Shows how each protocol behaved during a fault.

import { badge, card, code, html, legend, muted, svg, table } from "dom";
import { count, duration } from "format";

const MARKS = new Map([
  [".", ["served", "acknowledged"]],
  ["w", ["waited", "acknowledged late"]],
  ["r", ["refused", "refused"]],
  ["u", ["unknown", "outcome unknown"]],
]);
const AXIS_SECONDS = 5;

/** Draws one rectangle for each run of commands with the same outcome. */
function strip(timeline, ticks) {
  const runs = [...timeline.matchAll(/(.)\1*/g)].map((run) =>
    svg("rect", { class: MARKS.get(run[1])[0], x: run.index, width: run[0].length, height: 1 }),
  );
  return svg("svg", { class: "strip", viewBox: `0 0 ${ticks} 1`, preserveAspectRatio: "none" }, runs);
}

function timelines(fault) {
  const ticks = Math.max(
    ...fault.protocols.flatMap(({ locations }) => locations.map(({ timeline }) => timeline.length)),
  );
  const total = ticks * fault.tickSeconds;
  const at = (seconds) => `${(100 * seconds) / total}%`;
  const rows = fault.protocols.flatMap(({ protocol, locations }) =>
    locations.map(({ location, timeline }, index) => [
      html("strong", { class: index === 0 ? "first" : null }, index === 0 ? protocol : ""),
      html("span", { class: index === 0 ? "first" : null, title: location }, location),
      html("div", { class: index === 0 ? "first" : null }, strip(timeline, ticks)),
    ]),
  );
  const span = (kind, from, until, text) =>
    until > from && html("div", { class: kind, style: { left: at(from), width: at(until - from) } }, text);
  const times = Array.from({ length: Math.ceil(total / AXIS_SECONDS) }, (_, step) => step * AXIS_SECONDS);
  const overlay = html(
    "div",
    { class: "overlay", style: { gridRow: `1 / span ${rows.length + 2}` } },
    span("fault", fault.fromSeconds, fault.untilSeconds, fault.kind === "kill" ? "down" : "cut off"),
    span("starting", fault.untilSeconds, fault.readySeconds, "starting"),
    times.map((seconds) => html("small", { style: { left: at(seconds) } }, `${seconds} s`)),
  );
  rows.forEach((cells, row) => cells.forEach((cell, column) => (cell.style.gridArea = `${row + 2} / ${column + 1}`)));
  return html(
    "div",
    { class: "timelines", role: "img", "aria-label": "The outcome of each command over time" },
    rows,
    overlay,
  );
}

function served({ served: ok, waited, refused, unknown, longestSeconds, errors }) {
  const parts = [
    ok > 0 && `${count(ok)} ok`,
    waited > 0 && `${count(waited)} waited up to ${duration(longestSeconds)}`,
    refused > 0 && `${count(refused)} refused`,
    unknown > 0 && `${count(unknown)} unknown`,
  ];
  return html("span", { title: errors.join(", ") }, parts.filter(Boolean).join(", "));
}

function aftermath({ locked, keys, differingKeys, conflictingKeys }) {
  if (locked?.untilRestart) return badge("failing", `blocked until the restart, ${duration(locked.seconds)}`);
  if (locked) return `usable after ${duration(locked.seconds)}`;
  return `${differingKeys} of ${keys}, ${conflictingKeys.length || "none"} written on both sides`;
}

export function faultCard(fault, locations) {
  const isKill = fault.kind === "kill";
  const length = duration(fault.untilSeconds - fault.fromSeconds);
  const rows = fault.protocols.map((one) => [
    html("strong", {}, one.protocol),
    ...one.locations.map(served),
    aftermath(one),
    one.convergedSeconds === undefined ? "never" : duration(one.convergedSeconds),
    badge(one.check.passed ? (one.check.staleReads > 0 ? "warning" : "healthy") : "failing", one.check.verdict),
  ]);
  const titles = [
    "protocol",
    ...locations,
    isKill ? "interrupted keys" : "diverged keys",
    "converged in",
    "checker",
  ];
  const conflicts = fault.protocols
    .filter(({ conflictingKeys }) => conflictingKeys.length > 0)
    .map(({ protocol, conflictingKeys }) =>
      html(
        "p",
        { class: "keys" },
        muted(`${protocol} acknowledged writes on both sides for `),
        conflictingKeys.slice(0, 3).map((key) => [code(key), " "]),
        conflictingKeys.length > 3 && muted(`and ${conflictingKeys.length - 3} more keys.`),
      ),
    );
  return card(
    isKill ? `The node in ${fault.location} is killed during writes` : `The node in ${fault.location} is cut off`,
    `${isKill ? "It is started again after" : "The network heals after"} ${length}. Each location sends a command ` +
      `every ${duration(fault.tickSeconds)}, shown at the time it was sent. The table counts those during the fault.`,
    timelines(fault),
    legend([...MARKS.values()]),
    html("div", { class: "wraps" }, table(titles, rows)),
    conflicts,
  );
}
