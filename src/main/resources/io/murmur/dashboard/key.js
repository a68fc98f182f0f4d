// Shows what each replica knows about one key, above a list from which to choose it.

import { badge, card, code, empty, html, muted, problem, show, table, tile } from "./dom.js";
import { bytes, count, time } from "./format.js";
import { keysCard } from "./keys.js";
import { get } from "./node.js";

/** The timeout is long, because the node waits for unresponsive replicas before it replies. */
const TIMEOUT_MILLIS = 30000;

/** Returns the bytes of a key name. `\xNN` stands for one byte, as in the keys that the node shows. */
function hexOf(name) {
  const hexOfText = (text) =>
    [...new TextEncoder().encode(text)].map((byte) => byte.toString(16).padStart(2, "0")).join("");
  return name
    .split(/\\x([0-9a-fA-F]{2})/)
    .map((part, at) => (at % 2 === 1 ? part : hexOfText(part)))
    .join("");
}

function replicas({ replicas: answered, silent, declined, led }) {
  const writtenBy = (replica) => {
    const row = led?.rows.find((one) => one.owner === replica.owner);
    if (row?.entry > 0) return `entry ${count(row.entry)}${row.expires ? `, expires ${time(row.expires)}` : ""}`;
    return replica.came ? `${replica.came}${replica.cameAt ? ` at ${time(replica.cameAt)}` : ""}` : muted("–");
  };
  const levelOf = (state) => ({ current: "healthy", absent: "plain", unreadable: "failing" })[state] ?? "warning";
  const rows = [
    ...answered.map((replica) => [
      [replica.owner, " ", led?.leader === replica.owner && badge("plain", "leader")],
      badge(levelOf(replica.state), replica.state),
      replica.digest ? code(replica.digest) : muted("–"),
      bytes(replica.bytes),
      writtenBy(replica),
    ]),
    ...silent.map((name) => [name, badge("failing", "no answer"), "", "", ""]),
    ...Object.entries(declined).map(([name, why]) => [name, badge("warning", "declined"), "", "", why]),
  ];
  return card(
    "Replicas",
    "Looking at a key does not repair it. The row of a large collection holds only the root of its tree.",
    table(["node", "state", "digest", "row size#", "written"], rows),
  );
}

function versions({ versions: all, more }) {
  const rows = all.map((version) => [
    code(version.event),
    time(version.time),
    version.kind,
    version.preview && code(version.preview),
    version.heldBy.join(", "),
    version.missingAt.length > 0 ? badge("warning", version.missingAt.join(", ")) : muted("–"),
    version.fate,
  ]);
  const note = more > 0 ? `${count(more)} more elements are not listed.` : null;
  return (
    all.length > 0 &&
    card("Versions", note, table(["event", "time", "kind", "value", "held by", "missing at", "result"], rows))
  );
}

const explanation = (found) => [
  card(
    code(found.key),
    `Read at ${time(found.at)}: ${found.why}.`,
    found.shown === undefined ? null : html("pre", {}, found.shown),
    html(
      "div",
      { class: "tiles" },
      tile("Type", found.type ?? "unknown", `database ${found.database}`),
      tile("Namespace", found.namespace.name, `conflicts: ${found.namespace.conflict}`),
      tile("Partition", count(found.partition), `slot ${found.slot}`),
    ),
  ),
  replicas(found),
  versions(found),
];

export function keyView(parameters) {
  const name = html("input", {
    name: "name",
    placeholder: "user:42",
    required: "",
    autocomplete: "off",
    autocapitalize: "off",
    spellcheck: "false",
  });
  const database = html("input", { name: "database", type: "number", min: 0, max: 15, required: "" });
  name.value = parameters.get("name") ?? "";
  database.value = parameters.get("database") ?? "0";
  const form = html(
    "form",
    {},
    html("label", { class: "grows" }, "Key", name),
    html("label", {}, "Database", database),
    html("button", {}, "Explain"),
  );
  const result = html("div", { class: "stack" });
  let lastRequest = 0;

  async function explain() {
    const request = ++lastRequest;
    result.replaceChildren(empty("Asking the replicas …"));
    const query = new URLSearchParams({ keyhex: hexOf(name.value), database: database.value });
    const content = await get(`explain?${query}`, TIMEOUT_MILLIS).then(explanation, problem);
    if (request === lastRequest) show(result, content);
  }

  form.addEventListener("submit", (event) => {
    event.preventDefault();
    window.history.replaceState(null, "", `#key?${new URLSearchParams(new FormData(form))}`);
    explain();
  });
  const keys = keysCard((key, number) => {
    [name.value, database.value] = [key, number];
    form.requestSubmit();
    scrollTo(0, 0);
  });
  if (parameters.has("name")) explain();
  else keys.list();
  const note = "Shows what each replica holds, and why clients see what they see. Write \\xNN for any byte.";
  const element = html("div", { class: "stack" }, card("Explain a key", note, form), result, keys.element);
  return { element, update() {} };
}
