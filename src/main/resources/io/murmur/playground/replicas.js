// Shows the key in each protocol, with a cell for each replica.

import { badge, card, code, empty, html, muted, show } from "../dashboard/dom.js";
import { actionButton } from "./network.js";

const textOf = (cell) => cell?.values.join();

export const isAgreed = ({ cells }) => cells.every((cell) => cell && textOf(cell) === textOf(cells[0]));

function cell(row, node, name) {
  const replica = row.cells[node];
  const isOdd =
    replica &&
    row.cells.filter((other) => textOf(other) === textOf(replica)).length === 1 &&
    row.cells.filter(Boolean).length > 1;
  const values =
    replica?.values.length > 0 ? replica.values.map((value) => code(value)) : muted(replica ? "no value" : "no answer");
  const button = (text, action) =>
    actionButton(
      text,
      action,
      { node, protocol: row.protocol },
      { "aria-label": `${text} ${row.protocol} at ${name}` },
    );
  return html(
    "div",
    { class: `replica ${replica ? "" : "silent"} ${isOdd ? "odd" : ""}`, "data-cell": `${row.protocol} ${node}` },
    html("div", { class: "values" }, values, replica?.leader === name && badge("plain", "leader")),
    html("div", { class: "controls" }, button("Write", "write"), button("Read", "read")),
  );
}

export function replicasCard(act) {
  const name = html("input", {
    name: "name",
    required: "",
    maxlength: 100,
    autocomplete: "off",
    autocapitalize: "off",
    spellcheck: "false",
  });
  const form = html(
    "form",
    {},
    html("label", { class: "grows" }, "Key", name),
    html("button", { class: "quiet" }, "Use this key"),
  );
  const grid = html("div");
  let key = null;
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    act("key", { name: name.value });
  });
  return {
    element: card(
      "Replicas",
      "Each cell shows what that node has stored. Viewing repairs nothing; Read and Write are client commands.",
      grid,
      form,
    ),
    /** @param rows the rows of the current state or of a replay */
    update(state, rows) {
      if (state.key !== key) name.value = key = state.key;
      if (rows.length === 0) {
        const text =
          "This cluster lacks the six namespaces of the playground. Adding them takes about two minutes. A new cluster has them: bin/murmur dev --temporary";
        show(grid, empty(text, html("br"), actionButton("Add the namespaces", "set-up", {}, { class: null })));
        return;
      }
      const title = ({ name: node, site }) => html("span", { class: "head" }, site ? `${node}, ${site}` : node);
      const head = [html("span"), state.nodes.map(title)];
      const cells = rows.map((row) => [
        html("strong", { title: row.key }, row.protocol),
        state.nodes.map((node, at) => cell(row, at, node.name)),
      ]);
      show(grid, html("div", { class: "replicas" }, head, cells));
    },
  };
}
