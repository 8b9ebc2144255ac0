/** No converter drops a field. The compiler can't tell, because most fields are optional. */
import { beforeAll, expect, test } from "vitest";

import { operationNames } from "../../../src/common/api/operations.ts";
import { bindings } from "../../../src/wire/bindings.ts";
import type { Binding } from "../../../src/wire/bindings.ts";
import { cursorChangeToWire } from "../../../src/wire/cursors/cursors.ts";
import { fullValues } from "./full-values.ts";

const special: readonly (readonly [RegExp, readonly unknown[]])[] = [
  [/^addMember.request.rpcAddr$/, ["n4:8400"]],
  // A text travels as its bytes, and "earliest" as 0.
  [/^erase.request.key$/, [Buffer.from("key")]],
  [/^putQueue.request.from$/, [7, "latest"]],
  [/^trimLog.request.before$/, [7, "latest", "2027-01-01T00:00:00.000Z"]],
  [/\.content.message$/, ["AQID"]],
  // Only dead jobs are selected by their error, and only finished ones have an outcome.
  [/^(list|change)Jobs.request.state$/, ["dead", "delayed"]],
  [/^(list|change)Jobs.request.error$/, ["timeout", undefined]],
  [/^find(Keyed)?Job.answer(.jobs)?.state$/, ["finished"]],
  // A schedule has either a cron expression or an interval.
  [/answer.schedules?.(cron|timeZone)$/, ["text", undefined]],
  [/answer.schedules?.everyMs$/, [undefined, 500]],
];
let valuesOf: ReturnType<typeof fullValues>;

beforeAll(() => {
  valuesOf = fullValues((path) => special.find(([pattern]) => pattern.test(path))?.[1]);
}, 60_000);

/** The values that are set, by their paths. */
function leavesOf(value: unknown, path = ""): (readonly [string, unknown])[] {
  if (value instanceof Uint8Array) return [[path, Buffer.from(value).toString("hex")]];
  if (typeof value !== "object" || value === null)
    return value === undefined ? [] : [[path, value]];
  return Object.entries(value).flatMap(([name, one]) => leavesOf(one, `${path}.${name}`));
}

function expectSame(got: unknown, sent: unknown): void {
  expect(Object.fromEntries(leavesOf(got))).toEqual(Object.fromEntries(leavesOf(sent)));
}

test.each(operationNames)("%s keeps every field of its request and its answer", (name) => {
  const binding = bindings[name] as Binding<unknown, unknown>;
  for (const request of valuesOf(name, "request"))
    expectSame(binding.decodeRequest(binding.encodeRequest(request))(true), request);
  for (const answer of valuesOf(name, "answer"))
    expectSame(binding.decodeAnswer(binding.encodeAnswer(answer))(), answer);
});

test("a node that drops the time of a cursor's move gets an offset beyond every log", () => {
  const put = { type: "put", log: "a", name: "c", offset: "2027-01-01T00:00:00Z" } as const;
  const offset = BigInt(Number.MAX_SAFE_INTEGER);
  expect(cursorChangeToWire(put).change?.value).toMatchObject({ offset });
});

test("the values have their optional fields", () => {
  expect(valuesOf("takeJobs", "request")[0]).toHaveProperty("holding.0");
});
