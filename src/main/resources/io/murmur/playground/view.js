// The playground: a view of the dashboard that only `murmur dev` serves.

import { badge, card, code, empty, html, muted, problem, show, tile } from "../dashboard/dom.js";
import { count, duration } from "../dashboard/format.js";
import { fetchState, post } from "./actions.js";
import { guideCard } from "./guide.js";
import { networkCard } from "./network.js";
import { replayCard } from "./replay.js";
import { replicasCard } from "./replicas.js";

const POLL_MILLIS = 700;
const WAIT_MILLIS = 150;
const PATIENCE_MILLIS = 90000;
const LEVELS = { acknowledged: "healthy", refused: "failing", unknown: "warning" };

document.head.append(html("link", { rel: "stylesheet", href: "playground/style.css" }));

const pause = (millis) => new Promise((resolve) => setTimeout(resolve, millis));

const counters = ({ acknowledged, refused, unknown, lost, staleReads }) => [
  tile("Acknowledged", count(acknowledged), "writes"),
  tile("Refused", count(refused), "had no effect"),
  tile("Unknown", count(unknown), "may take effect"),
  tile("Lost", count(lost), "checked when replicas agree"),
  tile("Stale reads", count(staleReads), "missed an earlier write"),
];

const commandLine = ({ line, outcome, reply, millis }) => [
  code(line),
  html("div", {}, badge(LEVELS[outcome], outcome), " ", muted(duration(millis / 1000)), " ", reply),
];

export function playgroundView() {
  const network = networkCard();
  const replicas = replicasCard(click);
  const replay = replayCard(network, draw);
  const notice = html("div", { class: "notice", role: "status" });
  const figures = html("div", { class: "tiles" });
  const commands = html("div");
  // These rows would be empty cards until the first state has arrived.
  const clusterRow = html("div", { class: "columns narrow-first", hidden: "" }, network.element, replicas.element);
  const historyRow = html(
    "div",
    { class: "columns", hidden: "" },
    replay.element,
    card("Commands", "Newest first. You can also run them in a terminal.", commands),
  );
  let state = null;
  let newest = 0;
  let requests = 0;
  const pending = [];
  let failure = null;
  let silence = null;
  let isClosed = false;

  function draw() {
    const error = silence ?? failure;
    const last = state?.commands[0];
    const activity = state ? pending.at(-1) : "Asking the nodes for their state";
    show(notice, error ? problem(error) : activity ? muted(`${activity} …`) : last && commandLine(last));
    if (!state) return;
    clusterRow.hidden = historyRow.hidden = false;
    network.update(state);
    replay.update(state);
    replicas.update(state, replay.rows() ?? state.rows);
    show(figures, counters(state.counters));
    const items = state.commands.map((command) => html("li", {}, commandLine(command)));
    show(
      commands,
      items.length > 0 ? html("ol", { class: "commands" }, items) : empty("Click Write or Read in a cell."),
    );
  }

  /** Returns a state that was fetched after this call. A slow earlier request never replaces a newer state. */
  async function refresh() {
    const request = ++requests;
    try {
      const fetched = await fetchState();
      if (request > newest) [state, newest] = [fetched, request];
      silence = null;
    } catch (error) {
      silence = error;
    }
    draw();
    return silence ? null : state;
  }

  async function act(action, parameters) {
    replay.stop();
    failure = null;
    try {
      return await post(action, parameters);
    } finally {
      await refresh();
    }
  }

  async function click(action, parameters, label = "Working") {
    pending.push(label);
    draw();
    await act(action, parameters).catch((error) => (failure = error));
    pending.splice(pending.indexOf(label), 1);
    draw();
  }

  const stage = {
    act,
    nameOf: (node) => state.nodes[node].name,
    replay: replay.play,
    async until(condition) {
      for (
        const deadline = Date.now() + PATIENCE_MILLIS;
        Date.now() < deadline && !isClosed;
        await pause(WAIT_MILLIS)
      ) {
        const now = await refresh();
        if (now && (await condition(now))) return now;
      }
      throw new Error("The cluster has not reached the expected state. Try this step again, or restart the story.");
    },
  };

  async function poll() {
    for (; !isClosed; await pause(POLL_MILLIS)) {
      if (!document.hidden) await refresh();
    }
  }

  const element = html(
    "div",
    { class: "stack playground" },
    guideCard(stage),
    clusterRow,
    html("div", { class: "latest" }, replay.caption, notice),
    figures,
    historyRow,
  );
  element.addEventListener("click", (event) => {
    const button = event.target.closest("[data-action]");
    if (button) click(button.dataset.action, button.dataset.parameters, button.ariaLabel ?? button.textContent);
  });
  draw();
  poll();
  return {
    element,
    update() {},
    close() {
      isClosed = true;
      replay.stop();
    },
  };
}
