// Builds elements. Strings always become text nodes, so keys and values of clients never become markup.

const SVG = "http://www.w3.org/2000/svg";

function fill(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    if (name === "style") {
      // The content security policy forbids style attributes, but not their properties.
      Object.assign(element.style, value);
    } else if (value !== null && value !== undefined) {
      element.setAttribute(name, value);
    }
  }
  element.append(
    ...children.flat(Infinity).filter((child) => child !== null && child !== undefined && child !== false),
  );
  return element;
}

export const html = (tag, attributes = {}, ...children) => fill(document.createElement(tag), attributes, children);

export const svg = (tag, attributes = {}, ...children) =>
  fill(document.createElementNS(SVG, tag), attributes, children);

/** Replaces the content of a container, unless nothing has changed or the user has selected text in it. */
export function show(container, ...children) {
  const next = fill(container.cloneNode(false), {}, children);
  const selection = getSelection();
  const isSelected = !selection.isCollapsed && container.contains(selection.anchorNode);
  // A status element is replaced even if its text is selected, because it must never be out of date.
  if ((isSelected && container.role !== "status") || next.isEqualNode(container)) return;
  const scrolled = [...container.querySelectorAll(".scroll")].map((box) => box.scrollLeft);
  container.replaceChildren(...next.childNodes);
  container.querySelectorAll(".scroll").forEach((box, at) => (box.scrollLeft = scrolled[at] ?? 0));
}

export const card = (title, note, ...content) =>
  html("section", { class: "card" }, html("h2", {}, title), note ? html("p", { class: "note" }, note) : null, content);

/** Builds a table. A column whose title ends with "#" holds numbers. */
export function table(titles, rows) {
  const kind = (at) => (titles[at].endsWith("#") ? "number" : null);
  const label = (at) => titles[at].replace(/#$/, "");
  const head = html(
    "tr",
    {},
    titles.map((_, at) => html("th", { class: kind(at), scope: "col" }, label(at))),
  );
  const cell = (content, at) => html("td", { class: kind(at), "data-label": label(at) }, content);
  const body = rows.map((cells) => html("tr", {}, cells.map(cell)));
  return html("div", { class: "scroll" }, html("table", {}, html("thead", {}, head), html("tbody", {}, body)));
}

export const badge = (level, text) => html("span", { class: `badge ${level}` }, text);
export const code = (text) => html("code", {}, text);
export const muted = (text) => html("span", { class: "muted" }, text);
export const empty = (...content) => html("p", { class: "empty" }, content);
export const problem = (error) => html("p", { class: "problem" }, error.message);

export const tile = (label, value, note) =>
  html("div", { class: "tile" }, html("span", {}, label), html("strong", {}, value), html("small", {}, note));

/** Builds a horizontal bar. Each part is a CSS class and a share of the full width. */
export const bar = (title, parts) =>
  html(
    "div",
    { class: "bar", title, role: "img", "aria-label": title },
    parts.map(([kind, share]) => html("i", { class: kind, style: { width: `${(100 * share).toFixed(1)}%` } })),
  );

export const legend = (entries) =>
  html(
    "div",
    { class: "legend" },
    entries.map(([kind, text]) => html("span", {}, html("i", { class: kind }), text)),
  );

/** Builds a link to the explanation of a key. The name uses `\xNN` for bytes that are not printable. */
export const keyLink = (name, database = 0) =>
  name === ""
    ? muted("(empty key)")
    : html("a", { href: `#key?${new URLSearchParams({ name, database })}`, title: name }, code(name));
