// A time series, drawn with uPlot.

import { html, legend, muted } from "./dom.js";

const HEIGHT = 170;
const SPAN_SECONDS_MIN = 120;
const darkMode = matchMedia("(prefers-color-scheme: dark)");

const color = (name) => getComputedStyle(document.documentElement).getPropertyValue(`--${name}`).trim();

/** Returns the color that the style sheet gives to these classes. */
function colorOfKind(kind) {
  const probe = document.body.appendChild(html("i", { class: kind }));
  const found = getComputedStyle(probe).getPropertyValue("--color").trim();
  probe.remove();
  return found;
}

/** Returns the indexes of the values between two gaps, which a line cannot show. */
function isolated(plot, series) {
  const values = plot.data[series];
  const isGap = (at) => (values[at] ?? null) === null;
  return [...values.keys()].filter((at) => !isGap(at) && isGap(at - 1) && isGap(at + 1));
}

export class Chart {
  /**
   * @param format turns a value into text
   * @param isStacked whether each series is drawn on top of the earlier ones
   */
  constructor(format, isStacked) {
    Object.assign(this, { format, isStacked, plot: null, series: [], points: [] });
    this.canvas = html("div", { class: "chart" });
    this.legend = html("div");
    this.element = html("div", {}, this.canvas, this.legend);
    this.redraw = () => this.plot && this.rebuild();
    this.resizes = new ResizeObserver(() => this.plot?.setSize({ width: this.canvas.clientWidth, height: HEIGHT }));
    this.resizes.observe(this.canvas);
    darkMode.addEventListener("change", this.redraw);
  }

  /**
   * @param series pairs of CSS classes and a label
   * @param points each has a time in seconds, a value per series (null if not measured), and a note if the values
   *     are incomplete
   */
  set(series, points) {
    const isSame = this.plot && JSON.stringify(series) === JSON.stringify(this.series);
    Object.assign(this, { series, points });
    if (isSame) this.plot.setData(this.columns());
    else this.rebuild();
    this.describe(this.plot.cursor.idx);
  }

  close() {
    darkMode.removeEventListener("change", this.redraw);
    this.resizes.disconnect();
    this.plot?.destroy();
  }

  /** The top series of a stack comes first, so that the lower ones are painted over it. */
  columns() {
    const heightOf = (values, at) =>
      this.isStacked && values[at] !== null ? values.slice(0, at + 1).reduce((a, b) => a + b) : values[at];
    const drawn = this.series.map((_, at) => this.points.map(({ values }) => heightOf(values, at)));
    return [this.points.map((point) => point.time), ...drawn.reverse()];
  }

  /** Shows the values of the point under the cursor, or else those of the newest point. */
  describe(index) {
    const { values, note } = this.points[index] ?? this.points.at(-1);
    const text = (label, at) => `${label} ${values[at] === null ? "?" : this.format(values[at])}`;
    const entries = legend(this.series.map(([kind, label], at) => [kind, text(label, at)]));
    if (note) entries.append(muted(note));
    this.legend.replaceChildren(entries);
  }

  /** Shades the periods whose values are incomplete. */
  shade(plot) {
    const { ctx, bbox } = plot;
    const xOf = (at) => plot.valToPos(this.points[at].time, "x", true);
    const between = (at, other) => Math.round(this.points[other] ? (xOf(at) + xOf(other)) / 2 : xOf(at));
    ctx.save();
    ctx.fillStyle = `${color("warning")}26`;
    this.points.forEach(({ note }, at) => {
      if (note) ctx.fillRect(between(at, at - 1), bbox.top, between(at, at + 1) - between(at, at - 1), bbox.height);
    });
    ctx.restore();
  }

  rebuild() {
    this.plot?.destroy();
    const axis = { stroke: color("muted"), grid: { stroke: color("line"), width: 1 }, ticks: { show: false } };
    const line = ([kind]) => ({
      stroke: colorOfKind(kind),
      width: this.isStacked || kind.endsWith("dashed") ? 1 : 1.5,
      dash: kind.endsWith("dashed") ? [4, 3] : [],
      fill: this.isStacked ? colorOfKind(kind) : undefined,
      points: { show: false, filter: isolated, size: 4, fill: colorOfKind(kind) },
    });
    const clock = (at, step) =>
      new Date(1000 * at).toLocaleTimeString("en-GB", step < 60 ? {} : { timeStyle: "short" });
    const options = {
      width: this.canvas.clientWidth,
      height: HEIGHT,
      legend: { show: false },
      cursor: { y: false, points: { show: false }, drag: { x: false } },
      scales: {
        x: { range: () => this.span() },
        y: { range: (_plot, _min, max) => [0, max > 0 ? 1.15 * max : 1] },
      },
      axes: [
        {
          ...axis,
          size: 28,
          space: 80,
          values: (_plot, times, _axis, _space, step) => times.map((at) => clock(at, step)),
        },
        { ...axis, size: 62, values: (_, values) => values.map(this.format) },
      ],
      series: [{}, ...this.series.map(line).reverse()],
      hooks: { drawClear: [(plot) => this.shade(plot)], setCursor: [(plot) => this.describe(plot.cursor.idx)] },
    };
    this.plot = new uPlot(options, this.columns(), this.canvas);
  }

  span() {
    const to = this.points.at(-1).time;
    return [Math.min(this.points[0].time, to - SPAN_SECONDS_MIN), to];
  }
}
