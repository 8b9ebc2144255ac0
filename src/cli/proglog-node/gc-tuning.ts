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
import { setFlagsFromString } from "node:v8";

const growthPercent = 300;

/** Call this once, before the node starts. */
export function settleCollector(): void {
  setFlagsFromString(`--heap-growing-percent=${String(growthPercent)}`);
}
