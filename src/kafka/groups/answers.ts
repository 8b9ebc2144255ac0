/**
 * The steps that the handlers of groups share: choosing an error's code, and keeping an answer
 * within the node's memory.
 */
import type { GroupOffsets } from "../../service/kafka/group-offsets.ts";
import type { KafkaCall } from "../api.ts";
import { codes, failureOf } from "../wire/codes.ts";
import type { Coordinator } from "./coordinator.ts";

export interface GroupsParts {
  readonly coordinator: Coordinator;
  readonly offsets: GroupOffsets;
}

const reserveBytesMax = 16 * 1024 * 1024;

/** Kafka's code for an error. @throws The error if it's a bug. */
export function codeOf(error: unknown): number {
  return failureOf(error, "coordinator").errorCode;
}

/** Runs a step, and returns the code of its error, or 0. */
export async function codeAfter(step: () => unknown): Promise<number> {
  try {
    await step();
    return codes.none;
  } catch (error) {
    return codeOf(error);
  }
}

/** Waits until the node has memory for an answer with this many bytes of notes or assignments. */
export async function reserveFor(call: KafkaCall, sizes: readonly number[]): Promise<void> {
  const bytes = sizes.reduce((sum, size) => sum + size, 0);
  if (bytes > 64 * 1024) await call.reserve(Math.min(bytes, reserveBytesMax));
}

/** Drops repeats, so that a small request can't ask for a huge answer. */
export function distinct<Item>(items: readonly Item[], keyOf: (item: Item) => unknown): Item[] {
  return [...new Map(items.map((item) => [keyOf(item), item])).values()];
}
