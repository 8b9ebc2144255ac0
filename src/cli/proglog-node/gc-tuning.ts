/**
 * Tunes V8's garbage collector for a node, which has few objects and large buffers.
 *
 * V8 starts a full collection when the buffers have grown by about the size of the heap. The heap
 * of a node is small (16 MB), and tens of megabytes of records pass through its buffers every
 * second. With V8's defaults, a node would run nine full collections a second, which takes a third
 * of its time (docs/internals/performance.md). With this setting, the heap can grow fourfold
 * between two collections, which costs about 50 MB of memory. The setting affects the whole
 * process, so an embedded node doesn't use it.
 */
import { getHeapStatistics, setFlagsFromString } from "node:v8";

import type { Clock } from "../../common/clock.js";

const growthPercent = { least: 25, most: 300 };
/** How much of `--memory-bytes` the heap may grow by. */
const growthShare = 1 / 8;
const fitMs = 1000;

/** Call this before the node starts. */
export function settleCollector(percent = growthPercent.most): void {
  setFlagsFromString(`--heap-growing-percent=${percent}`);
}

/** Lets the heap grow less as it gets larger, for as long as the process runs. */
export function fitCollector(memoryBytes: number, clock: Clock): void {
  const { least, most } = growthPercent;
  const percent = (100 * growthShare * memoryBytes) / getHeapStatistics().used_heap_size;
  settleCollector(Math.round(Math.max(least, Math.min(most, percent))));
  clock.setTimer(fitMs, () => fitCollector(memoryBytes, clock));
}
