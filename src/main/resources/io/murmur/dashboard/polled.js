// Builds a view that polls the node with its own requests.

import { card, html, problem, show } from "./dom.js";

/**
 * @param title the title of the card that shows an error
 * @param refreshMillis the minimum time between two requests
 * @param load takes the overview, and returns a promise of the content
 */
export function polledView(title, refreshMillis, load) {
  const element = html("div", { class: "stack" });
  let dueAt = 0;
  return {
    element,
    async update(overview) {
      if (Date.now() < dueAt) return;
      dueAt = Date.now() + refreshMillis;
      show(element, await load(overview).catch((error) => card(title, null, problem(error))));
    },
  };
}
