// Lets the user choose a story, and go through it step by step.

import { card, html, muted, problem, show } from "../dashboard/dom.js";
import { STORIES } from "./stories.js";

/** @param stage the functions with which steps execute actions and wait for the cluster */
export function guideCard(stage) {
  const content = html("div");
  /** The current story, its next step, the last step's message, and the state that its steps share. */
  let telling = null;

  function button(text, kind, onClick, isDisabled = false) {
    const element = html("button", { class: kind, disabled: isDisabled ? "" : null }, text);
    element.addEventListener("click", onClick);
    return element;
  }

  function tell(story) {
    telling = story && { story, at: 0, said: story.summary, error: null, isRunning: false, memory: {} };
    draw();
  }

  async function step(current) {
    Object.assign(current, { isRunning: true, error: null });
    draw();
    try {
      current.said = await current.story.steps[current.at].run(stage, current.memory);
      current.at++;
    } catch (error) {
      current.error = error;
    }
    current.isRunning = false;
    draw();
    content.querySelector("button")?.focus({ preventScroll: true });
  }

  function choices() {
    const choice = (story) =>
      button([html("strong", {}, story.title), muted(story.summary)], "story", () => tell(story));
    return html("div", { class: "stories" }, STORIES.map(choice));
  }

  function progress() {
    const { story, at, said, error, isRunning } = telling;
    const next = story.steps[at];
    const text = next && `${at + 1} of ${story.steps.length}: ${next.action}${isRunning ? " …" : ""}`;
    return [
      html("p", { class: "said", role: "status" }, html("strong", {}, story.title, ". "), said),
      error && problem(error),
      html(
        "div",
        { class: "controls" },
        next && button(text, "next", () => step(telling), isRunning),
        button(next ? "Leave the story" : "The end. Choose another story", "quiet", () => tell(null), isRunning),
      ),
    ];
  }

  function draw() {
    content.replaceChildren();
    show(content, telling ? progress() : choices());
  }

  draw();
  return card("Stories", null, content);
}
