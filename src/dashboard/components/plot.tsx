/**
 * A plot over time, drawn by uPlot. The legend shows the values at the pointer, or else the newest
 * ones. For people who can't see the plot, the values are also there as a table.
 */
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import uPlot from "uplot";

import { clockTime, known, zonedTime, zoneName } from "../data/format.ts";
import { niceAbove, stepsOf } from "../data/samples.ts";
import type { Point } from "../data/samples.ts";
import { Card } from "./basics.tsx";
import type { Parent } from "./basics.tsx";
import { Table } from "./table.tsx";
import type { Column } from "./table.tsx";

const height = 150;
const spanMsMin = 30_000;
const darkTheme = matchMedia("(prefers-color-scheme: dark)");

interface PlotProps extends Parent {
  readonly title: string;
  /** The name of each line, and the variable of the style sheet that has its colour. */
  readonly lines: readonly (readonly [name: string, colour: "blue" | "green" | "amber" | "red"])[];
  readonly points: readonly Point[] | undefined;
  readonly format: (value: number) => string;
  /** Only if the points are steps of a longer time than five minutes, such as "the last hour". */
  readonly period?: string;
  /** What the legend shows instead of the newest values. */
  readonly total?: Point["values"];
}

/** A card with a plot. Its children are a note below the plot. */
export function Plot(props: PlotProps): VNode {
  const { title, lines, points = [], format, period = "the last five minutes" } = props;
  const place = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot | undefined>(undefined);
  const [pointed, point] = useState<number | undefined>(undefined);
  useEffect(() => {
    if (place.current === null) return undefined;
    const made = (plot.current = new uPlot(optionsOf(props, point), [[]], place.current));
    const sizes = new ResizeObserver(([entry]) => {
      made.setSize({ width: entry?.contentRect.width ?? 0, height });
    });
    sizes.observe(place.current);
    const redraw = (): void => made.redraw();
    darkTheme.addEventListener("change", redraw);
    return () => {
      darkTheme.removeEventListener("change", redraw);
      sizes.disconnect();
      made.destroy();
    };
  }, []);
  useEffect(() => {
    const values = lines.map((_, line) => points.map((one) => one.values[line] ?? null));
    plot.current?.setData([points.map(({ atMs }) => atMs), ...values]);
  }, [points]);
  const shown = points[pointed ?? points.length - 1];
  const values = (pointed === undefined ? props.total : undefined) ?? shown?.values;
  const legend = lines.map(([name, colour], line) => (
    <span class={`key ${colour}`}>
      {name} <b>{known(values?.[line], format)}</b>
    </span>
  ));
  const time = pointed !== undefined && shown && <span class="note">{zonedTime(shown.atMs)}</span>;
  const isEmpty = points.every(({ values }) => values.every((value) => value === null));
  return (
    <Card title={title} tools={[time, ...legend]}>
      <div class="plot" role="img" aria-label={`${title} in ${period}`}>
        <div ref={place} />
        {isEmpty && <p class="note">Nothing measured yet</p>}
      </div>
      {props.children && <p class="note below">{props.children}</p>}
      <Values {...props} />
    </Card>
  );
}

function Values({ title, lines, points = [], format, period }: PlotProps): VNode {
  const [isOpen, setOpen] = useState(false);
  const columns: Column<Point>[] = [
    { title: `Time (${zoneName})`, cell: ({ atMs }) => clockTime(atMs) },
    ...lines.map(([name], line): Column<Point> => {
      return { title: name, kind: "number", cell: ({ values }) => known(values[line], format) };
    }),
  ];
  return (
    <details
      aria-label={`${title} as a table`}
      onToggle={(event) => setOpen(event.currentTarget.open)}
    >
      <summary>Show as a table</summary>
      {isOpen && (
        <Table
          title={`${title}: ${period ?? "ten-second averages"}, newest first`}
          columns={columns}
          rows={stepsOf(points, 10_000)}
          idOf={({ atMs }) => atMs}
          empty="Nothing measured yet"
        />
      )}
    </details>
  );
}

function optionsOf(
  { lines, format, period }: PlotProps,
  point: (at?: number) => void,
): uPlot.Options {
  const style = (name: string): string =>
    getComputedStyle(document.body).getPropertyValue(`--${name}`);
  const label = (atMs: number): string => clockTime(atMs).slice(0, period ? 5 : 8);
  const axis = {
    stroke: () => style("muted"),
    font: `11px ${style("sans")}`,
    ticks: { show: false },
  };
  return {
    width: 300,
    height,
    ms: 1,
    padding: [10, 28, 0, 0],
    legend: { show: false },
    cursor: { y: false, drag: { x: false, y: false } },
    hooks: { setCursor: [({ cursor }) => point(cursor.idx ?? undefined)] },
    scales: {
      x: {
        range: ({ data: [times] }) => {
          const last = times[times.length - 1] ?? 0;
          return [Math.min(times[0] ?? 0, last - spanMsMin), last];
        },
      },
      y: { range: (_, __, highest) => [0, niceAbove(Math.max(2, highest))] },
    },
    axes: [
      {
        ...axis,
        size: 26,
        space: period ? 50 : 90,
        grid: { show: false },
        values: (_, at) => at.map(label),
      },
      {
        ...axis,
        size: 62,
        grid: { stroke: () => style("line"), width: 1 },
        splits: (_, __, ___, highest) => [0, highest / 2, highest],
        values: (_, values) => values.map(format),
      },
    ],
    series: [
      {},
      ...lines.map(([, colour]) => ({
        stroke: () => style(colour),
        width: 2,
        // A step between two empty ones has no line.
        points: { show: period !== undefined, size: 4, fill: () => style(colour) },
        ...(lines.length === 1 && { fill: () => `${style(colour)}22` }),
      })),
    ],
  };
}
