// Polls the node, shows its health, and passes the results to the view that the URL selects.
//
// A view is a function of the URL's parameters. It returns its `element`, and an `update` function that is
// called after each poll with the overview and the time of its arrival. It may also return a `close` function, and a
// `query` function that asks the next poll for optional parts of the overview.
//
// Each poll may reach another node, so the page never combines the figures of several polls.

import { commandsView } from "./commands.js";
import { html, show } from "./dom.js";
import { age, time } from "./format.js";
import { keyView } from "./key.js";
import { namespacesView } from "./namespaces.js";
import { dashboardOf, get } from "./node.js";
import { outagesView } from "./outages.js";
import { overviewView } from "./overview.js";
import { regionsView } from "./regions.js";
import { ringView } from "./ring.js";

const POLL_MILLIS = 2000;

const VIEWS = new Map([
  ["overview", overviewView],
  ["namespaces", namespacesView],
  ["regions", regionsView],
  ["ring", ringView],
  ["key", keyView],
  ["outages", outagesView],
  ["commands", commandsView],
]);

let overview = null;
let heardAt = null;
let view = null;
let updating = null;
let isPolling = false;

const banner = (level, sentence, ...details) =>
  html("div", { class: `banner ${level}` }, html("h1", {}, sentence), details);

function showHealth({ health, status }) {
  const warnings = health.warnings.map((warning) => html("li", {}, warning));
  const details = [health.advice && html("p", {}, health.advice), warnings.length > 0 && html("ul", {}, warnings)];
  show(document.getElementById("health"), banner(health.level, health.sentence, details));
  show(document.getElementById("viewer"), "as seen by ", html("strong", {}, status.node.name));
  document.title = `${health.sentence.split(":")[0]} · ${status.node.name} · Murmur`;
}

function showSilence(error) {
  const others = (overview?.status.members ?? []).filter((member) => !member.self && dashboardOf(member));
  const links = others.map((member) => [" ", html("a", { href: dashboardOf(member) }, member.name)]);
  const since = heardAt && `The page shows the state at ${time(heardAt)}, ${age((Date.now() - heardAt) / 1000)} ago.`;
  show(
    document.getElementById("health"),
    banner(
      "failing",
      `No data from ${overview?.status.node.name ?? "this node"}.`,
      html("p", {}, error.message, " ", since),
      links.length > 0 && html("p", {}, "Try another node:", links),
    ),
  );
  document.title = "No data · Murmur";
}

/** Updates the current view. A slow request of the view delays neither the polls nor the next view. */
async function updateView() {
  const current = view;
  if (!overview || updating === current) return;
  updating = current;
  try {
    await current.update(overview, heardAt);
  } finally {
    if (updating === current) updating = null;
  }
}

async function poll() {
  if (document.hidden || isPolling) return;
  isPolling = true;
  try {
    overview = await get(`overview${view.query?.() ?? ""}`);
  } catch (error) {
    document.body.classList.add("stale");
    showSilence(error);
    return;
  } finally {
    isPolling = false;
  }
  heardAt = Date.now();
  document.body.classList.remove("stale");
  showHealth(overview);
  await updateView();
}

function navigate() {
  const [wanted, query] = location.hash.slice(1).split(/\?(.*)/);
  const name = VIEWS.has(wanted) ? wanted : "overview";
  for (const link of document.querySelectorAll("nav a")) {
    link.ariaCurrent = link.hash === `#${name}` ? "page" : null;
  }
  view?.close?.();
  view = VIEWS.get(name)(new URLSearchParams(query));
  document.getElementById("view").replaceChildren(view.element);
  updateView();
  if (view.query) poll();
}

// Only the page that `murmur dev` serves has this link.
if (document.querySelector('nav a[href="#playground"]')) {
  VIEWS.set("playground", (await import("../playground/view.js")).playgroundView);
}
addEventListener("hashchange", navigate);
navigate();
poll();
setInterval(poll, POLL_MILLIS);
