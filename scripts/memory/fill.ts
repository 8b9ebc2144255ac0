/** Types and functions shared by the workloads that fill a node to one of its limits. */
import { inParallel } from "../bench/loads/bulk.ts";
import type { Stage } from "./stage.ts";

export interface Target {
  readonly stage: Stage;
  readonly kafkaAddr: string;
  /** Registers something to close once the memory is measured. */
  readonly atEnd: (end: () => unknown) => void;
}

/** Brings a new node to a limit. It throws if the node refuses a part of that. */
export type Fill = (target: Target) => Promise<unknown>;

/** By default, the name has the greatest length that a log, cursor, queue or schedule allows. */
export function longName(at: number, length = 249): string {
  return String(at).padStart(length, "n");
}

export async function repeat(count: number, work: (at: number) => Promise<unknown>): Promise<void> {
  await inParallel({ count, atOnce: 128 }, work);
}
