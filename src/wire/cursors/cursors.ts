/**
 * Converts cursors and cursor changes to and from their gRPC messages, for clients and nodes. In
 * the messages, 0 means "no epoch", because the epoch of a claim is at least 1.
 */
import { shareActions } from "../../common/api/log-description.ts";
import type {
  CursorDescription,
  CursorRequest,
  Share,
  ShareRequest,
} from "../../common/api/log-description.ts";
import { ProglogError } from "../../common/errors.ts";
import type {
  ChangeCursorRequest,
  Cursor,
  ShareCursorRequest,
  ShareCursorResponse,
} from "../../gen/log/v1/log.ts";
import { offsetFrom } from "../records.ts";

function optionalToWire(value: number | undefined): bigint | undefined {
  return value === undefined ? undefined : BigInt(value);
}

export function cursorToWire(cursor: CursorDescription): Cursor {
  const { log, name, id, epoch, movedAt, group, stuckMs, before } = cursor;
  return {
    log,
    name,
    id,
    epoch,
    movedAt,
    group,
    stuckMs: optionalToWire(stuckMs),
    before: optionalToWire(before),
    offset: BigInt(cursor.offset),
    lag: BigInt(cursor.lag),
    deleted: optionalToWire(cursor.deleted),
    holder: cursor.holder ?? "",
    consumers: (cursor.consumers ?? []).map((one) => ({
      ...one,
      lag: BigInt(one.lag),
      stuckMs: optionalToWire(one.stuckMs),
    })),
    lagMs: optionalToWire(cursor.lagMs),
    filter: cursor.filter === null ? "" : cursor.filter,
  };
}

/** @throws ProglogError */
export function cursorFromWire(wire: Cursor | undefined): CursorDescription {
  if (wire === undefined) throw new ProglogError("internal", "The answer has no cursor.");
  const { log, name, id, epoch, movedAt, deleted, group, lagMs, filter, stuckMs, before } = wire;
  const consumers = wire.consumers.map((one) => ({
    holder: one.holder,
    lag: offsetFrom(one.lag, "lag"),
    shardCount: one.shardCount,
    ...(one.stuckMs !== undefined && { stuckMs: offsetFrom(one.stuckMs, "stuckMs") }),
  }));
  return {
    log,
    name,
    id,
    epoch,
    movedAt,
    offset: offsetFrom(wire.offset, "offset"),
    lag: offsetFrom(wire.lag, "lag"),
    ...(deleted !== undefined && { deleted: offsetFrom(deleted, "deleted") }),
    ...(lagMs !== undefined && { lagMs: offsetFrom(lagMs, "lagMs") }),
    ...(stuckMs !== undefined && { stuckMs: offsetFrom(stuckMs, "stuckMs") }),
    ...(before !== undefined && { before: offsetFrom(before, "before") }),
    holder: wire.holder === "" ? null : wire.holder,
    ...(consumers.length > 0 && { consumers }),
    ...(group !== undefined && { group }),
    ...(filter !== undefined && { filter: filter === "" ? null : filter }),
  };
}

export function cursorChangeToWire(request: CursorRequest): ChangeCursorRequest {
  const { log, name, id: cursorId = 0, logId, filter } = request;
  return { log, name, cursorId, logId, filter, change: changeOf(request) };
}

function changeOf(request: CursorRequest): NonNullable<ChangeCursorRequest["change"]> {
  switch (request.type) {
    case "put": {
      const { epoch = 0, reset = false, skippedErasures } = request;
      const from = optionalToWire(request.from);
      // A node that doesn't know `time` refuses this offset. With 0, it would rewind the cursor.
      const target =
        typeof request.offset === "string"
          ? { offset: BigInt(Number.MAX_SAFE_INTEGER), time: request.offset }
          : { offset: BigInt(request.offset) };
      return { $case: "put", value: { ...target, epoch, reset, from, skippedErasures } };
    }
    case "claim": {
      const { holder, epoch = 0, waitMs = 0, leaseMs } = request;
      return { $case: "claim", value: { holder, epoch, waitMs, leaseMs } };
    }
    case "release":
      return { $case: "release", value: { epoch: request.epoch } };
    case "delete":
      return { $case: "delete", value: {} };
  }
}

/** @throws ProglogError `invalid-request` */
export function cursorChangeFromWire(wire: ChangeCursorRequest): CursorRequest {
  const { log, name, cursorId, logId, filter, change } = wire;
  const meant = { log, name, id: cursorId === 0 ? undefined : cursorId, logId, filter };
  switch (change?.$case) {
    case "put": {
      const { epoch, reset, from: seen, skippedErasures } = change.value;
      const offset = change.value.time ?? offsetFrom(change.value.offset, "offset");
      const from = seen === undefined ? undefined : offsetFrom(seen, "from");
      const { id } = meant;
      return {
        type: "put",
        log,
        name,
        id,
        logId,
        filter,
        offset,
        epoch,
        reset,
        from,
        skippedErasures,
      };
    }
    case "claim": {
      const { holder, epoch, waitMs, leaseMs } = change.value;
      const claim = { holder, waitMs, leaseMs, epoch: epoch === 0 ? undefined : epoch };
      return { type: "claim", ...meant, ...claim };
    }
    case "release":
      return { type: "release", ...meant, epoch: change.value.epoch };
    case "delete":
      return { type: "delete", ...meant };
    case undefined:
      throw new ProglogError("invalid-request", "The request doesn't say what to change.");
  }
}

/** @throws ProglogError `invalid-request` */
export function shareRequestFromWire(wire: ShareCursorRequest): ShareRequest {
  const action = shareActions.find((known) => known === wire.action);
  if (action !== undefined) return { ...wire, action };
  throw new ProglogError("invalid-request", 'action must be "take", "renew" or "leave".');
}

export function shareToWire({ offset, lag, shards, offsets, ...rest }: Share): ShareCursorResponse {
  const numbers = { offset: BigInt(offset), lag: BigInt(lag), offsets: offsets.map(BigInt) };
  return { ...rest, ...numbers, shards: [...shards] };
}

export function shareFromWire({ offset, lag, offsets, ...rest }: ShareCursorResponse): Share {
  return {
    ...rest,
    offset: offsetFrom(offset, "offset"),
    lag: offsetFrom(lag, "lag"),
    offsets: offsets.map((one) => offsetFrom(one, "offsets")),
  };
}
