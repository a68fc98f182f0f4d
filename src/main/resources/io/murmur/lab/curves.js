// A chart with a line for each protocol, drawn with uPlot.

import { html, legend } from "dom";

const HEIGHT = 250;

const colorOf = (element) => getComputedStyle(element).getPropertyValue("--color").trim();
const variable = (name) => getComputedStyle(document.documentElement).getPropertyValue(`--${name}`).trim();

/** Returns the ticks of a logarithmic axis that cover a range, in steps of 1, 2 and 5. */
function logSteps(min, max) {
  const all = [-2, -1, 0, 1, 2, 3, 4].flatMap((power) => [1, 2, 5].map((digit) => digit * 10 ** power));
  const from = Math.max(
    0,
    all.findLastIndex((step) => step <= min),
  );
  return all.slice(
    from,
    Math.max(
      from + 1,
      all.findIndex((step) => step >= max),
    ) + 1,
  );
}

/**
 * Draws the chart. The x values are spaced evenly, regardless of their size.
 *
 * @param lines the lines to draw, each with the name of a protocol and its points (x, y)
 * @param isLogarithmic whether the y axis is logarithmic. If not, it shows percentages
 */
export function curves(lines, xTitle, formatX, formatY, isLogarithmic) {
  const xs = [...new Set(lines.flatMap(({ points }) => points.map(({ x }) => x)))].sort((a, b) => a - b);
  const ys = lines.flatMap(({ points }) => points.map(({ y }) => y));
  if (xs.length < 2) return html("p", { class: "empty" }, "This run has too few samples for this chart.");
  const steps = isLogarithmic ? logSteps(Math.min(...ys), Math.max(...ys)) : [0, 25, 50, 75, 100];
  const canvas = html("div", { class: "curves" });
  const key = legend(lines.map(({ protocol }) => [protocol, protocol]));
  let plot = null;

  function draw() {
    plot?.destroy();
    const axis = { stroke: variable("muted"), grid: { stroke: variable("line"), width: 1 }, ticks: { show: false } };
    const colors = [...key.querySelectorAll("i")].map(colorOf);
    const options = {
      width: canvas.clientWidth,
      height: HEIGHT,
      legend: { show: false },
      cursor: { show: false },
      padding: [10, 22, 0, 0],
      scales: {
        x: { time: false },
        y: { distr: isLogarithmic ? 3 : 1, range: isLogarithmic ? [steps[0], steps.at(-1)] : [-3, 103] },
      },
      axes: [
        {
          ...axis,
          label: xTitle,
          labelFont: "12px system-ui",
          size: 28,
          splits: () => xs.map((_, at) => at),
          values: () => xs.map(formatX),
        },
        { ...axis, size: 66, splits: () => steps, filter: (_, all) => all, values: () => steps.map(formatY) },
      ],
      series: [
        {},
        ...colors.map((color) => ({ stroke: color, width: 2, points: { show: true, size: 6, fill: color } })),
      ],
    };
    const columns = lines.map(({ points }) => xs.map((at) => points.find(({ x }) => x === at)?.y ?? null));
    plot = new uPlot(options, [xs.map((_, at) => at), ...columns], canvas);
  }

  new ResizeObserver(draw).observe(canvas);
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", draw);
  return [canvas, key];
}
