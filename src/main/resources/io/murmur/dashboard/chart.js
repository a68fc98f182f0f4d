// A time series of the last minutes, drawn with uPlot.

import { html, legend } from "./dom.js";

const HEIGHT = 190;
const SPAN_SECONDS_MIN = 60;
const darkMode = matchMedia("(prefers-color-scheme: dark)");

const color = (name) => getComputedStyle(document.documentElement).getPropertyValue(`--${name}`).trim();

export class Chart {
  /**
   * @param series pairs of a color name and a label
   * @param format turns a value into text
   * @param isStacked whether each series is drawn on top of the earlier ones
   */
  constructor(series, format, isStacked) {
    Object.assign(this, { series, format, isStacked, plot: null, points: [] });
    this.canvas = html("div", { class: "chart" });
    this.legend = html("div");
    this.element = html("div", {}, this.canvas, this.legend);
    this.redraw = () => this.rebuild();
    this.resizes = new ResizeObserver(() => this.plot?.setSize({ width: this.canvas.clientWidth, height: HEIGHT }));
    this.resizes.observe(this.canvas);
    darkMode.addEventListener("change", this.redraw);
  }

  /** @param points the points, each with a time in seconds and a value per series (null if not measured) */
  set(points) {
    this.points = points;
    if (this.plot) this.plot.setData(this.columns());
    else this.rebuild();
    this.describe(points.length - 1);
  }

  close() {
    darkMode.removeEventListener("change", this.redraw);
    this.resizes.disconnect();
    this.plot?.destroy();
  }

  /** The top series of a stack comes first, so that the lower ones are painted over it. */
  columns() {
    const heightOf = (values, at) => values.slice(this.isStacked ? 0 : at, at + 1).reduce((a, b) => a + b);
    const drawn = this.series.map((_, at) => this.points.map(({ values }) => values && heightOf(values, at)));
    return [this.points.map((point) => point.time), ...drawn.reverse()];
  }

  describe(index) {
    const values = this.points[index]?.values;
    const text = (label, at) => (values ? `${label} ${this.format(values[at])}` : label);
    this.legend.replaceChildren(legend(this.series.map(([kind, label], at) => [kind, text(label, at)])));
  }

  rebuild() {
    this.plot?.destroy();
    const axis = { stroke: color("muted"), grid: { stroke: color("line"), width: 1 }, ticks: { show: false } };
    const line = ([kind]) => ({
      stroke: color(kind),
      width: this.isStacked ? 1 : 2,
      fill: this.isStacked ? color(kind) : `${color(kind)}22`,
      points: { show: false },
    });
    const options = {
      width: this.canvas.clientWidth,
      height: HEIGHT,
      legend: { show: false },
      cursor: { y: false, points: { show: false }, drag: { x: false } },
      scales: {
        x: { range: (_, from, to) => [Math.min(from, to - SPAN_SECONDS_MIN), to] },
        y: { range: (_plot, _min, max) => [0, max > 0 ? 1.15 * max : 1] },
      },
      axes: [
        {
          ...axis,
          size: 28,
          space: 90,
          values: (_, times) => times.map((at) => new Date(1000 * at).toLocaleTimeString("en-GB")),
        },
        { ...axis, size: 62, values: (_, values) => values.map(this.format) },
      ],
      series: [{}, ...this.series.map(line).reverse()],
      hooks: { setCursor: [(plot) => this.describe(plot.cursor.idx ?? this.points.length - 1)] },
    };
    this.plot = new uPlot(options, this.columns(), this.canvas);
  }
}
