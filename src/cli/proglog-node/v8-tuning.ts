/**
 * Tunes V8's garbage collector and compilers for a node, which has few objects and large buffers.
 *
 * V8 starts a full collection when the buffers have grown by about the size of the heap. The heap
 * of a node is small (16 MB), and tens of megabytes of records pass through its buffers every
 * second. With V8's defaults, a busy node would run about three times as many full collections, and
 * need a tenth to a quarter more processor time. With this setting, the heap can grow fourfold
 * between two collections, which costs up to 50 MB of memory. The setting affects the whole
 * process, so an embedded node doesn't use it.
 */
import { executionAsyncResource } from "node:async_hooks";
import { getHeapSpaceStatistics, getHeapStatistics, setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

import type { Clock } from "../../common/clock.ts";
import { onDiscard } from "../../common/discards.ts";

const growthPercent = { least: 25, most: 300 };
/** How much of `--memory-bytes` the heap may grow by. */
const growthShare = 1 / 8;
const youngShare = 1 / 32;
const fitMs = 1000;

/** Call this before the node starts. */
export function configureGc(percent = growthPercent.most): void {
  setFlagsFromString(`--heap-growing-percent=${percent}`);
}

/**
 * Makes V8 compile code sooner, and keep it. Much of a node's code runs only once for each entry,
 * so on a quiet cluster it would stay unoptimized for long. A busy node does the same work
 * earlier, in other threads. `--always-sparkplug` gains little more, and takes 20 MB. A much lower
 * count for Maglev slows down a failover, because the new leader then compiles too much at once.
 */
export function compileEarly(): void {
  setFlagsFromString("--invocation-count-for-maglev=100 --invocation-count-for-turbofan=1000");
  setFlagsFromString("--no-flush-bytecode");
}

const keptTicks: object[] = [];

/**
 * Keeps the object of one `process.nextTick` alive. Otherwise an idle process can collect the
 * hidden class of such objects, and each later tick takes about five times as long.
 */
export function keepNextTickOptimized(): void {
  process.nextTick(() => keptTicks.push(executionAsyncResource()));
}

/** Lets the heap grow less as it gets larger, for as long as the process runs. */
export function adaptGcToHeap(memoryBytes: number, clock: Clock): void {
  const { least, most } = growthPercent;
  const percent = (100 * growthShare * memoryBytes) / getHeapStatistics().used_heap_size;
  configureGc(Math.round(Math.max(least, Math.min(most, percent))));
  // The young generation alone would grow to 128 MiB.
  const young = getHeapSpaceStatistics().find(({ space_name: name }) => name === "new_space");
  const mayGrow = (young?.space_size ?? 0) < youngShare * memoryBytes;
  setFlagsFromString(`--semi-space-growth-factor=${mayGrow ? 2 : 1}`);
  clock.setTimer(fitMs, () => adaptGcToHeap(memoryBytes, clock));
}

const tight = {
  /** Memory is tight if the heap and the buffers take this share of `--memory-bytes`. */
  usedShare: 0.3,
  /** Buffers may then change by this share between two collections. */
  bufferShare: 1 / 64,
  burstShare: 1 / 16,
  checkMs: 10,
  /** Regular collections take at most about a quarter of the time. */
  restFactor: 3,
};

/**
 * Collects dead buffers early while memory is tight. V8 doesn't know the limit, and lets well over
 * 100 MiB of them pile up under overload.
 */
export function collectBuffers(memoryBytes: number, clock: Clock): void {
  setFlagsFromString("--expose-gc");
  const collect = runInNewContext("gc") as () => void;
  let lastBytes = 0;
  /** @returns True if memory is tight. */
  const collectAfter = (share: number): boolean => {
    // Reading the resident size would need a free file descriptor.
    const { external_memory: external, total_physical_size: heap } = getHeapStatistics();
    const isTight = heap + external > tight.usedShare * memoryBytes;
    if (isTight && Math.abs(external - lastBytes) > share * memoryBytes) {
      collect();
      lastBytes = external;
    }
    return isTight;
  };
  const check = (): void => {
    const startMs = clock.now();
    const isTight = collectAfter(tight.bufferShare);
    const restMs = tight.restFactor * (clock.now() - startMs);
    clock.setTimer(isTight ? Math.max(tight.checkMs, restMs) : fitMs / 4, check);
  };
  check();
  onDiscard(() => void collectAfter(tight.burstShare));
}
