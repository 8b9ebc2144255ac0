/** Whatever one node says about errors, cursors and logs, the other one understands. */
import { expect, test } from "vitest";

import type {
  CursorDescription,
  CursorRequest,
  LogDescription,
  LogSettings,
} from "../../../src/common/api/log-description.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import type { ErrorFields } from "../../../src/common/errors.ts";
import {
  ChangeCursorRequest,
  Cursor,
  LogDescription as WireLog,
  PutLogRequest,
} from "../../../src/gen/log/v1/log.ts";
import { produceErrorFrom, statusFrom } from "../../../src/rpc/server/grpc-errors.ts";
import {
  cursorChangeFromWire,
  cursorChangeToWire,
  cursorFromWire,
  cursorToWire,
} from "../../../src/wire/cursors/cursors.ts";
import { describedError, fromProduceError } from "../../../src/wire/described-error.ts";
import {
  logFromWire,
  logToWire,
  settingsFromWire,
  settingsToWire,
} from "../../../src/wire/logs.ts";

const fields: ErrorFields = {
  none: 0,
  negative: -1,
  billion: 1_000_000_000,
  beyond32Bits: 2 ** 32 + 1,
  trillion: 1_234_567_890_123,
  largest: Number.MAX_SAFE_INTEGER,
  tooLarge: "9007199254740993",
  padded: "007",
  power: "1e3",
  empty: "",
  yes: true,
};

test("the fields of an error arrive unchanged in the status of a call and in a batch", () => {
  const error = new ProglogError("offset-out-of-range", "There is no such record.", { fields });
  const thrown = Object.assign(new Error(error.message), statusFrom(error));
  expect(describedError(thrown)?.fields).toEqual(fields);
  expect(fromProduceError(produceErrorFrom(error)).fields).toEqual(fields);
});

const large = Number.MAX_SAFE_INTEGER;
const cursor = { log: "orders", name: "till", id: 7 };

const changes: readonly CursorRequest[] = [
  { type: "put", ...cursor, offset: large, epoch: 3, reset: false },
  { type: "put", ...cursor, offset: 0, epoch: 0, reset: true },
  { type: "put", ...cursor, logId: 0, offset: 5, from: 0, epoch: 0, reset: false },
  { type: "delete", ...cursor, logId: 9 },
  { type: "claim", ...cursor, holder: "x", epoch: 3, waitMs: 30_000 },
  { type: "release", ...cursor, epoch: 4 },
  { type: "delete", ...cursor },
];

test.each(changes)("a $type of a cursor", (change) => {
  const wire = ChangeCursorRequest.encode(cursorChangeToWire(change)).finish();
  expect(cursorChangeFromWire(ChangeCursorRequest.decode(wire))).toEqual(change);
});

test.each([null, "worker"])("a cursor whose holder is %s", (holder) => {
  const description: CursorDescription = {
    ...{ ...cursor, holder, epoch: 3, offset: large, lag: 2 ** 33 },
    movedAt: "2026-01-31T12:00:00.000Z",
  };
  const wire = Cursor.encode(cursorToWire(description)).finish();
  expect(cursorFromWire(Cursor.decode(wire))).toEqual(description);
});

test.each([{}, { keys: true as const }])("a log with %o", (index) => {
  const description: LogDescription = {
    ...index,
    ...{ name: "orders", id: 7, startOffset: 2 ** 33, endOffset: large, bytes: 2 ** 40 },
    ...{ retentionBytes: 2 ** 41, retentionMs: 2 ** 42 },
  };
  const wire = WireLog.encode(logToWire(description)).finish();
  expect(logFromWire(WireLog.decode(wire))).toEqual(description);
});

const settings: readonly LogSettings[] = [
  { retentionBytes: 0, retentionMs: undefined },
  { retentionBytes: undefined, retentionMs: 0 },
  { retentionBytes: 2 ** 41, retentionMs: 2 ** 42, keys: true },
  { retentionBytes: undefined, retentionMs: undefined, keys: false },
];

test.each(settings)(
  "settings of a log: $retentionBytes bytes, $retentionMs ms, keys $keys",
  (given) => {
    const wire = PutLogRequest.encode({ name: "orders", ...settingsToWire(given) }).finish();
    expect(settingsFromWire(PutLogRequest.decode(wire))).toEqual(given);
  },
);
