// Draws the nodes and links. A click selects a node or link and shows its actions.

import { card, html, muted, show, svg } from "../dashboard/dom.js";

const PLACES = [
  [58, 178],
  [160, 38],
  [262, 178],
];
const LEVELS = { ready: "healthy", starting: "warning", killed: "failing", elsewhere: "warning" };
const DELAYS = [100, 400];
const KILOBITS = 100;
const SITE_CHARS = 14;
const FLIGHT_MILLIS = 650;

/** Returns a button. The view executes the button's action when it is clicked. */
export const actionButton = (text, action, parameters = {}, attributes = {}) =>
  html(
    "button",
    { class: "quiet", "data-action": action, "data-parameters": new URLSearchParams(parameters), ...attributes },
    text,
  );

export function networkCard() {
  const shapes = svg("g");
  const dot = svg("circle", { class: "message", r: 7, opacity: 0 });
  const controls = html("div", { class: "controls" });
  let selected = null;
  let shown = null;

  const selectable = (id, level, label, ...parts) =>
    svg(
      "g",
      {
        class: `${level} ${id === selected ? "selected" : ""}`,
        "data-select": id,
        role: "button",
        tabindex: 0,
        "aria-label": label,
      },
      parts,
    );

  function link({ one, other, cut, baseMillis, delayMillis, kilobits }, at) {
    const [[x1, y1], [x2, y2]] = [PLACES[one], PLACES[other]];
    const [x, y] = [(x1 + x2) / 2, (y1 + y2) / 2];
    const plain = delayMillis > 0 ? `+${delayMillis} ms` : "link";
    const time = baseMillis > 0 ? `${Number((baseMillis + delayMillis).toFixed(1))} ms` : plain;
    const text = cut ? "cut" : kilobits ? `${kilobits} kbit` : time;
    return selectable(
      `link-${at}`,
      `link ${cut ? "failing" : delayMillis > 0 || kilobits ? "warning" : "healthy"}`,
      `${shown.nodes[one].name} to ${shown.nodes[other].name}: ${text}`,
      svg("line", { class: "target", x1, y1, x2, y2 }),
      svg("line", { x1, y1, x2, y2 }),
      svg("rect", { x: x - 28, y: y - 10, width: 56, height: 20, rx: 10 }),
      svg("text", { x, y: y + 4 }, text),
    );
  }

  function node({ name, site, state }, at) {
    const [x, y] = PLACES[at];
    return selectable(
      `node-${at}`,
      `node ${LEVELS[state]}`,
      `${name}${site ? ` in ${site}` : ""}: ${state}`,
      svg("rect", { x: x - 46, y: y - 25, width: 92, height: 50, rx: 10 }),
      svg("text", { class: "name", x, y: y - (site ? 9 : 3) }, name),
      site ? svg("text", { x, y: y + 5 }, site.length > SITE_CHARS ? `${site.slice(0, SITE_CHARS - 1)}…` : site) : [],
      svg("text", { x, y: y + (site ? 18 : 13) }, state),
    );
  }

  function choices() {
    if (!selected) return muted("Click a link to cut or slow it, or a node to kill it.");
    const [kind, at] = selected.split("-");
    if (kind === "node") {
      const isKilled = shown.nodes[at].state === "killed";
      return [
        actionButton(isKilled ? "Start" : "Kill", isKilled ? "start" : "kill", { node: at }),
        actionButton("Cut its links", "isolate", { node: at }),
        actionButton("Destroy its disk", "lose-disk", { node: at }),
      ];
    }
    const { one, other } = shown.links[at];
    return [
      actionButton("Cut", "cut", { one, other }),
      DELAYS.map((delay) => actionButton(`+${delay} ms`, "connect", { one, other, delay })),
      actionButton(`${KILOBITS} kbit/s`, "limit", { one, other, kilobits: KILOBITS }),
      actionButton("Restore", "connect", { one, other, delay: 0 }),
    ];
  }

  function update(state) {
    shown = state;
    const focused = document.activeElement.dataset.select;
    show(shapes, state.links.map(link), state.nodes.map(node));
    shapes.querySelector(`[data-select="${focused}"]`)?.focus();
    show(controls, choices());
  }

  function select(event) {
    const id = event.target.closest("[data-select]")?.dataset.select;
    if (!id || (event.type === "keydown" && ![" ", "Enter"].includes(event.key))) return;
    event.preventDefault();
    selected = id;
    update(shown);
  }

  shapes.addEventListener("click", select);
  shapes.addEventListener("keydown", select);
  const picture = svg("svg", { class: "topology", viewBox: "0 0 320 214" }, shapes, dot);
  const heal = actionButton("Heal everything", "heal", {}, { class: null });
  return {
    element: card("Network", null, picture, controls, html("div", { class: "controls" }, heal)),
    update,
    /** Animates a message that travels between two nodes. */
    fly(from, to) {
      const frameAt = ([x, y]) => ({ transform: `translate(${x}px, ${y}px)`, opacity: 1 });
      dot.animate([frameAt(PLACES[from]), frameAt(PLACES[to])], FLIGHT_MILLIS);
    },
  };
}
