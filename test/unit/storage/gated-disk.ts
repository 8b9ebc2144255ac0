/** A quick disk on which chosen calls wait until the test lets them go on. */
import type { DiskCall, SimulatedDisk } from "../../../src/testing/simulated/disk.ts";
import { quickDisk } from "./simulated.ts";

export interface GatedDisk {
  readonly disk: SimulatedDisk;
  /** Makes later calls wait if `isHeld` returns true for them. Replaces the disk's `onCall`. */
  readonly hold: (isHeld: (call: DiskCall) => boolean) => void;
  /** Completes the calls that wait, and holds no more calls. */
  readonly release: () => void;
}

export function gatedDisk(): GatedDisk {
  const waiting: (() => void)[] = [];
  const disk = quickDisk(1, {
    schedule: (delayMs, run) => {
      if (delayMs > 0) waiting.push(run);
      else queueMicrotask(run);
    },
  });
  return {
    disk,
    hold: (isHeld) => {
      disk.onCall = (call) => (isHeld(call) ? { delayMs: 1 } : "ok");
    },
    release: () => {
      disk.onCall = undefined;
      for (const run of waiting.splice(0)) queueMicrotask(run);
    },
  };
}
