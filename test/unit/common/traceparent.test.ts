/**
 * Tests that `traceparent` is read as W3C Trace Context says, and that malformed ones are ignored.
 */
import { expect, test } from "vitest";

import {
  formatTraceparent,
  parseTraceparent,
  traceHeaders,
  withState,
} from "../../../src/common/traceparent.ts";

const traceId = "0af7651916cd43dd8448eb211c80319c";
const spanId = "b7ad6b7169203331";
const valid = `00-${traceId}-${spanId}-01`;

test("names a trace, a step of it, and whether the trace is recorded", () => {
  expect(parseTraceparent(valid)).toEqual({ traceId, spanId, isSampled: true });
  expect(parseTraceparent(`00-${traceId}-${spanId}-00`)?.isSampled).toBe(false);
  expect(formatTraceparent({ traceId, spanId, isSampled: true })).toBe(valid);
});

test("can have more fields in later versions", () => {
  expect(parseTraceparent(`cc-${traceId}-${spanId}-03-more`)?.isSampled).toBe(true);
});

test("is read from the last value if a library has added its own", () => {
  const child = `00-${traceId}-${"c".repeat(16)}-01`;
  expect(parseTraceparent(`${valid}, ${child}`)?.spanId).toBe("c".repeat(16));
});

test.each([
  ["nothing", undefined],
  ["an empty text", ""],
  ["other text", "hello"],
  ["capitals", valid.toUpperCase()],
  ["the forbidden version", `ff-${traceId}-${spanId}-01`],
  ["a trace of zeros", `00-${"0".repeat(32)}-${spanId}-01`],
  ["a step of zeros", `00-${traceId}-${"0".repeat(16)}-01`],
  ["more fields than its version has", `${valid}-more`],
  ["a field that is too short", `00-${traceId.slice(1)}-${spanId}-01`],
  ["a huge text", "0".repeat(100_000)],
])("is ignored if it's %s", (_what, text) => {
  expect(parseTraceparent(text)).toBeUndefined();
});

const members = (count: number, length = 1): string[] =>
  Array.from({ length: count }, (_, at) => `k${String(at)}=${"v".repeat(length)}`);

test.each([
  ["keeps its order, without the spaces", "b=1 ,\t,t@sys=x y:z", "b=1,t@sys=x y:z"],
  ["loses malformed members", "A=1,b,c=,d=é,e=1=2,f=\n1,g=1", "g=1"],
  ["keeps the first member of each key", "a=1,b=2,a=3", "a=1,b=2"],
  ["has at most 32 members", members(40).join(), members(32).join()],
  ["loses its last members if it's too long", members(6, 99).join(), members(4, 99).join()],
  [
    "loses long members first",
    `z=${"v".repeat(200)},${members(4, 99).join()}`,
    members(4, 99).join(),
  ],
])("a tracestate %s", (_, given, tracestate) => {
  const context = parseTraceparent(withState(valid, given));
  const headers = traceHeaders(context && formatTraceparent(context));
  expect(headers).toEqual({ traceparent: valid, tracestate });
});

test("a tracestate counts only with a valid traceparent, and never spoils one", () => {
  expect(parseTraceparent(withState("x", "a=1"))).toBeUndefined();
  expect(parseTraceparent(withState(valid, "\0,,=="))).toEqual(parseTraceparent(valid));
});
