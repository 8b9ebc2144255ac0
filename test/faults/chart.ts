/**
 * Draws one scenario on real nodes as SVG: a mark for each append at its end and its latency,
 * lines for the faults and the changes of leader, and bands for the longest outage and the time
 * without a majority.
 */
import type { Span } from "../e2e/core/soak/summary.ts";
import type { AppendAttempt } from "../simulation/history/history.ts";
import type { Timeline } from "./real-run.ts";

const size = { width: 600, height: 220 };
const plot = { left: 48, right: 590, top: 46, bottom: 198 };
/** The latency axis is logarithmic. Values outside this range are drawn at its edge. */
const latencyMs = { min: 1, max: 2_000 };
const latencyTicks = { "1 ms": 1, "10 ms": 10, "100 ms": 100, "1 s": 1_000 };

type Scale = (atMs: number) => number;

export function chartOf({ span, outage, noMajority, appends, diary, elections }: Timeline): string {
  const { startMs, endMs } = span;
  const xOf: Scale = (atMs) => {
    const share = (atMs - startMs) / Math.max(1, endMs - startMs);
    return Math.round(plot.left + share * (plot.right - plot.left));
  };
  const shown = appends.filter(({ returnedAt }) => returnedAt >= startMs && returnedAt <= endMs);
  const isAcknowledged = ({ outcome }: AppendAttempt): boolean => outcome.type === "ok";
  const changes = elections.filter(({ atMs }) => atMs > startMs && atMs <= endMs);
  return [
    `<svg viewBox="0 0 ${size.width} ${size.height}" role="img" aria-label="Latencies over time">`,
    band("outage", outage, xOf),
    ...(noMajority === undefined ? [] : [band("down", noMajority, xOf)]),
    ...axes(startMs, endMs, xOf),
    dots(
      "failed",
      shown.filter((append) => !isAcknowledged(append)),
      xOf,
    ),
    dots("acknowledged", shown.filter(isAcknowledged), xOf),
    // Labels take turns in two rows, so that those of close events don't overlap.
    ...diary.map(({ atMs, what }, at) => marker("fault", what, xOf(atMs), 11 + 13 * (at % 2))),
    ...changes.map(({ atMs, name }) => marker("leader", `${name} leads`, xOf(atMs), 38)),
    "</svg>",
  ].join("\n");
}

function band(kind: string, { startMs, endMs }: Span, xOf: Scale): string {
  const [left, right] = [xOf(startMs), xOf(endMs)];
  return `<path class="${kind}" d="M${left} ${plot.top}H${right}V${plot.bottom}H${left}z"/>`;
}

function yOf(ms: number): number {
  const { min, max } = latencyMs;
  const share = Math.log(Math.min(max, Math.max(min, ms)) / min) / Math.log(max / min);
  return Math.round(plot.bottom - share * (plot.bottom - plot.top));
}

function axes(startMs: number, endMs: number, xOf: Scale): string[] {
  const parts = Object.entries(latencyTicks).flatMap(([label, ms]) => [
    `<path class="grid" d="M${plot.left} ${yOf(ms)}H${plot.right}"/>`,
    `<text x="${plot.left - 6}" y="${yOf(ms) + 4}" text-anchor="end">${label}</text>`,
  ]);
  const seconds = (endMs - startMs) / 1000;
  for (let second = 0; second <= seconds; second += Math.max(1, Math.ceil(seconds / 10))) {
    const x = xOf(startMs + second * 1000);
    parts.push(`<text x="${x}" y="${plot.bottom + 17}" text-anchor="middle">${second} s</text>`);
  }
  return parts;
}

/** One path for all dots keeps the page of a long run small. */
function dots(kind: string, appends: readonly AppendAttempt[], xOf: Scale): string {
  const places = appends.map(({ invokedAt, returnedAt }) => {
    return `M${xOf(returnedAt)} ${yOf(returnedAt - invokedAt)}h0`;
  });
  return `<path class="${kind}" d="${[...new Set(places)].join("")}"/>`;
}

function marker(kind: string, label: string, x: number, y: number): string {
  const place = x > plot.right - 80 ? `x="${x - 4}" text-anchor="end"` : `x="${x + 4}"`;
  const text = `<text ${place} y="${y}">${escaped(label)}</text>`;
  return `<g class="${kind}"><path d="M${x} ${y - 9}V${plot.bottom}"/>${text}</g>`;
}

export function escaped(text: string): string {
  return text.replace(/[&<>"]/g, (letter) => `&#${letter.charCodeAt(0)};`);
}
