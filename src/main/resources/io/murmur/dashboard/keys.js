// Lists the keys that match a pattern.

import { card, empty, html, keyLink, muted, problem, table } from "./dom.js";
import { plural } from "./format.js";
import { get } from "./node.js";

/** The timeout is long, because the node waits for unresponsive replicas before it replies. */
const TIMEOUT_MILLIS = 30000;

/** @param onChosen called with the name and the database of a key that the user clicks */
export function keysCard(onChosen) {
  const match = html("input", {
    name: "match",
    placeholder: "user:*",
    autocomplete: "off",
    autocapitalize: "off",
    spellcheck: "false",
  });
  const database = html("input", { name: "database", type: "number", min: 0, max: 15, value: 0, required: "" });
  const form = html(
    "form",
    { class: "find" },
    html("label", { class: "grows" }, "Pattern", match),
    html("label", {}, "Database", database),
    html("button", {}, "List"),
  );
  const result = html("div", { class: "keys" });
  /** The current search: its parameters, the keys found so far, and the cursor of its next page. */
  let search = null;

  function rowOf({ key, namespace }) {
    const link = keyLink(key, search.parameters.database);
    link.addEventListener("click", (event) => {
      if (key === "" || event.ctrlKey || event.metaKey || event.shiftKey) return;
      // Following the link would discard the list.
      event.preventDefault();
      onChosen(key, search.parameters.database);
    });
    return [link, namespace];
  }

  function footer({ keys, examined, cursor, isLoading }) {
    if (isLoading) return empty("Searching …");
    if (!cursor) return empty(keys.length === 0 ? "No key matches." : `${plural(keys.length, "key")} in all.`);
    const more = html("button", { class: "more" }, "Search further");
    more.addEventListener("click", () => load(search));
    return empty(more, " ", muted(`${plural(keys.length, "key")} so far, of ${plural(examined, "key")} examined.`));
  }

  function draw() {
    const parts = [
      search.keys.length > 0 && table(["key", "namespace"], search.keys.map(rowOf)),
      search.error && problem(search.error),
      (!search.error || search.cursor) && footer(search),
    ];
    result.replaceChildren(...parts.filter(Boolean));
  }

  async function load(current) {
    Object.assign(current, { isLoading: true, error: null });
    draw();
    const query = new URLSearchParams({ ...current.parameters, ...(current.cursor && { cursor: current.cursor }) });
    try {
      const page = await get(`keys?${query}`, TIMEOUT_MILLIS);
      current.keys.push(...page.keys.sort((one, other) => (one.key < other.key ? -1 : 1)));
      current.examined += page.examined;
      current.cursor = page.cursor;
    } catch (error) {
      current.error = error;
    }
    current.isLoading = false;
    if (current === search) draw();
  }

  function list() {
    search = { parameters: { match: match.value || "*", database: database.value }, keys: [], examined: 0 };
    load(search);
  }

  form.addEventListener("submit", (event) => {
    event.preventDefault();
    list();
  });
  const note = "Lists the keys of the whole cluster. Patterns are those of SCAN. Click a key to explain it.";
  return { element: card("Find keys", note, form, result), list };
}
