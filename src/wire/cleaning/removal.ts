/**
 * Converts compactions and erasures to and from their messages.
 *
 * The gRPC client and the server both use these functions, each in one direction.
 */
import { erasureStates } from "../../common/api/cleaning/removal.ts";
import type {
  Erasure,
  EraseRequest,
  ErasuresPage,
  PrefixErasure,
  StartedErasure,
} from "../../common/api/cleaning/removal.ts";
import { ProglogError } from "../../common/errors.ts";
import type * as wire from "../../gen/log/v1/log.ts";
import { longFromWire, longToWire } from "../queues/queues.ts";

export function eraseToWire({ log, logId, key }: EraseRequest): wire.EraseRequest {
  return { log, logId, key: Buffer.from(key) };
}

function erasureToWire(erasure: Erasure): wire.Erasure {
  const { offset, state, startedAt, waitsFor, unseenBy = [], remains = [] } = erasure;
  const lists = { waitsFor: [...waitsFor], unseenBy: [...unseenBy], remains: [...remains] };
  return { offset, state, startedAt, ...lists };
}

/** A state that this release doesn't know counts as `pending`. @throws ProglogError */
function erasureFromWire(erasure: wire.Erasure | undefined): Erasure {
  if (erasure === undefined) throw new ProglogError("internal", "The answer has no erasure.");
  const { offset, startedAt, waitsFor, unseenBy, remains } = erasure;
  const state = erasureStates.find((known) => known === erasure.state) ?? "pending";
  const optional = {
    ...(unseenBy.length > 0 && { unseenBy }),
    ...(remains.length > 0 && { remains }),
  };
  return { offset, state, startedAt, waitsFor, ...optional };
}

export function startedToWire(started: StartedErasure): wire.EraseResponse {
  return { erasure: erasureToWire(started), keys: started.keys };
}

export function startedFromWire({ erasure, keys }: wire.EraseResponse): StartedErasure {
  return { ...erasureFromWire(erasure), ...(keys !== undefined && { keys }) };
}

export function prefixToWire(answer: PrefixErasure): wire.ErasePrefixResponse {
  const { keys, erasure, remains = [] } = answer;
  return { keys, erasure: erasure && erasureToWire(erasure), remains: [...remains] };
}

export function prefixFromWire(answer: wire.ErasePrefixResponse): PrefixErasure {
  const { keys, erasure, remains } = answer;
  return {
    keys,
    ...(erasure && { erasure: erasureFromWire(erasure) }),
    ...(remains.length > 0 && { remains }),
  };
}

export function pageToWire({ erasures, next }: ErasuresPage): wire.ListErasuresResponse {
  return { erasures: erasures.map(erasureToWire), next: longToWire(next) };
}

export function pageFromWire({ erasures, next }: wire.ListErasuresResponse): ErasuresPage {
  return { erasures: erasures.map(erasureFromWire), next: longFromWire(next, "next") ?? null };
}
