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
import { runInNewContext } from "node:vm";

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

const tight = {
  /** Memory is tight if the heap and the buffers take this share of `--memory-bytes`. */
  usedShare: 0.3,
  /** Buffers may then grow by this share between two collections. */
  bufferShare: 1 / 16,
  checkMs: 20,
  /** Forced collections take at most about a tenth of the time. */
  restFactor: 10,
};

/**
 * Collects dead buffers early while memory is tight. V8 doesn't know the limit, and lets well over
 * 100 MiB of them pile up under overload.
 */
export function collectBuffers(memoryBytes: number, clock: Clock): void {
  setFlagsFromString("--expose-gc");
  const collect = runInNewContext("gc") as () => void;
  let leastBytes = 0;
  const check = (): void => {
    // Reading the resident size would need a free file descriptor.
    const { external_memory: external, total_physical_size: heap } = getHeapStatistics();
    const isTight = heap + external > tight.usedShare * memoryBytes;
    const isPiling = external - leastBytes > tight.bufferShare * memoryBytes;
    const startMs = clock.now();
    if (isTight && isPiling) collect();
    if (isPiling || external < leastBytes) leastBytes = external;
    const restMs = tight.restFactor * (clock.now() - startMs);
    clock.setTimer(isTight ? Math.max(tight.checkMs, restMs) : fitMs / 4, check);
  };
  check();
}
