// Replays the last recovery slowly: the messages that the proxy saw, and the changes of the replicas.

import { card, empty, html, muted, show } from "../dashboard/dom.js";
import { count } from "../dashboard/format.js";

const STEP_MILLIS = 800;

const MEANINGS = {
  heartbeat: "Heartbeat: the node is reachable again.",
  gossip: "Gossip: news about the state of all nodes.",
  digest: "Digest: one hash of all the data that both nodes should have.",
  merkle: "Merkle comparison: the roots of its partitions, to find those that differ.",
  clocks: "Clocks: which writes it has in those partitions.",
  fetch: "Fetch: it asks for the writes that it lacks.",
  repair: "Repair: the missing writes.",
  notice: "Notice: it has passive writes to fetch.",
  consensus: "Raft and Paxos: log entries and registers.",
};

/** Returns the rows as they are after these steps. */
function rowsAfter(before, steps) {
  const stored = (protocol, node) => steps.findLast((step) => step.protocol === protocol && step.to === node)?.replica;
  return before.map((row) => ({ ...row, cells: row.cells.map((cell, node) => stored(row.protocol, node) ?? cell) }));
}

/** @param redraw called when [rows] has changed */
export function replayCard(network, redraw) {
  const list = html("div");
  const button = html("button", { class: "quiet" }, "Replay slowly");
  const caption = html("p", { class: "caption", role: "status" });
  let state = null;
  let playing = null;

  function sentence({ kind, from, to, protocol, replica }) {
    const name = (node) => state.nodes[node].name;
    return kind === "stored"
      ? `${name(to)} now has ${replica.values.join(" and ") || "no value"} in ${protocol}.`
      : `${name(from)} → ${name(to)}. ${MEANINGS[kind]}`;
  }

  function draw() {
    const { recovery } = state;
    const steps = recovery.events;
    const items = steps.map((step, at) =>
      html(
        "li",
        { class: `${step.kind} ${playing?.at === at ? "current" : ""}` },
        muted(`${count(step.millis)} ms`),
        sentence(step),
      ),
    );
    const waiting =
      recovery.number === 0 ? "Break something and heal it. The recovery is recorded here." : "Recording …";
    show(list, items.length > 0 ? html("ol", { class: "steps" }, items) : empty(waiting));
    show(
      caption,
      playing && `Replay ${playing.at + 1} of ${playing.steps.length}: ${sentence(playing.steps[playing.at])}`,
    );
    button.disabled = !recovery.finished || steps.length === 0;
    button.textContent = playing ? "Stop the replay" : "Replay slowly";
  }

  function stop() {
    clearInterval(playing?.timer);
    playing = null;
  }

  function advance() {
    const step = playing.steps[++playing.at];
    if (!step) stop();
    else if (step.kind !== "stored") network.fly(step.from, step.to);
    redraw();
  }

  function play() {
    stop();
    playing = {
      steps: state.recovery.events,
      before: state.recovery.before,
      at: -1,
      timer: setInterval(advance, STEP_MILLIS),
    };
    advance();
  }

  button.addEventListener("click", () => {
    if (playing) {
      stop();
      redraw();
    } else {
      network.element.scrollIntoView({ block: "nearest" });
      play();
    }
  });
  return {
    element: card(
      "The last recovery",
      "The first message of each kind, and each change of a replica.",
      list,
      html("div", { class: "controls" }, button),
    ),
    caption,
    play,
    stop,
    update(next) {
      state = next;
      draw();
    },
    /** Returns the rows at this point of the replay, or null if no replay is running. */
    rows: () => playing && rowsAfter(playing.before, playing.steps.slice(0, playing.at + 1)),
  };
}
