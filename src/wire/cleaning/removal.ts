/**
 * Converts compactions and erasures to and from their messages.
 *
 * The gRPC client and the server both use these functions, each in one direction.
 */
import { erasureStates } from "../../common/api/cleaning/removal.ts";
import type { Erasure, EraseRequest, ErasuresPage } from "../../common/api/cleaning/removal.ts";
import { ProglogError } from "../../common/errors.ts";
import type * as wire from "../../gen/log/v1/log.ts";
import { longFromWire, longToWire } from "../queues/queues.ts";

export function eraseToWire({ log, logId, key }: EraseRequest): wire.EraseRequest {
  return { log, logId, key: Buffer.from(key) };
}

export function erasureToWire(erasure: Erasure): wire.Erasure {
  const { waitsFor, unseenBy = [] } = erasure;
  return { ...erasure, waitsFor: [...waitsFor], unseenBy: [...unseenBy], remains: [] };
}

/** A state that this release doesn't know counts as `pending`. @throws ProglogError */
export function erasureFromWire(erasure: wire.Erasure | undefined): Erasure {
  if (erasure === undefined) throw new ProglogError("internal", "The answer has no erasure.");
  const { offset, startedAt, waitsFor, unseenBy } = erasure;
  const state = erasureStates.find((known) => known === erasure.state) ?? "pending";
  return { offset, state, startedAt, waitsFor, ...(unseenBy.length > 0 && { unseenBy }) };
}

export function pageToWire({ erasures, next }: ErasuresPage): wire.ListErasuresResponse {
  return { erasures: erasures.map(erasureToWire), next: longToWire(next) };
}

export function pageFromWire({ erasures, next }: wire.ListErasuresResponse): ErasuresPage {
  return { erasures: erasures.map(erasureFromWire), next: longFromWire(next, "next") ?? null };
}
