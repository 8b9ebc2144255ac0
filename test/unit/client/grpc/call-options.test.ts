/** Options that all calls of a client share: traces, secrets, signals and defaults. */
import { getEventListeners } from "node:events";

import { expect, test } from "vitest";

import { traceSourceOf, tracesOfCalls } from "../../../../src/client/core/support/active-trace.ts";
import {
  resolveClientOptions,
  resolveProducerLimits,
} from "../../../../src/client/grpc/options.ts";
import { secretsFrom } from "../../../../src/client/grpc/secrets.ts";
import { linkedAbort, onAbort } from "../../../../src/common/abort.ts";
import { tracesMax } from "../../../../src/common/traceparent.ts";
import { ManualClock } from "../manual-clock.ts";

function trace(nth: number, flags: "00" | "01"): string {
  return `00-${String(nth + 1).padStart(32, "0")}-${"1".repeat(16)}-${flags}`;
}

test("a message carries each sampled trace once, up to the limit, or else one that isn't sampled", () => {
  const of = (...traces: readonly (string | undefined)[]) =>
    tracesOfCalls(traces.map((traceparent) => ({ traceparent })));
  const [on, off] = [trace(0, "01"), trace(1, "00")];
  expect(of(undefined)).toBeUndefined();
  expect(of(undefined, off, on, on)).toEqual([on]);
  expect(of(off, trace(2, "00"))).toEqual([off]);
  const many = Array.from({ length: tracesMax + 1 }, (_, nth) => trace(nth, "01"));
  expect(of(off, ...many)).toEqual(many.slice(0, tracesMax));
});

test("a malformed trace is left out, and a function is asked for the trace of each call", () => {
  expect(traceSourceOf("no\ntrace")()).toBeUndefined();
  const given = [trace(0, "01"), "no\ntrace", trace(1, "00")];
  const source = traceSourceOf(() => given.shift());
  expect([source(), source(), source()]).toEqual([trace(0, "01"), undefined, trace(1, "00")]);
});

test.each([
  [{ tlsCert: "cert", tlsKey: "key" }, "needs tlsCa"],
  [{ tlsCa: "ca", tlsCert: "cert" }, "both tlsCert and tlsKey"],
  [{ tlsKey: "key" }, "both tlsCert and tlsKey"],
  [{ tlsCa: "" }, "a path or PEM text"],
  [{ token: "with space" }, "Option token"],
  [{ token: "line\n" }, "Option token"],
])("the secrets %j are refused", (options, text) => {
  expect(() => secretsFrom(options, new ManualClock())).toThrow(text);
});

test("an option that is undefined keeps its default, and a producer inherits the client's limits", () => {
  const unset: object = { deliveryTimeoutMs: undefined, lingerMs: undefined };
  const options = resolveClientOptions({ servers: ["a:1"], batchRecordsMax: 9, ...unset });
  const limits = { deliveryTimeoutMs: 30_000, lingerMs: 0, batchRecordsMax: 9 };
  expect(options).toMatchObject(limits);
  expect(resolveProducerLimits(options, unset)).toMatchObject(limits);
});

test("a signal still ends its calls after others have left it, even after all had left", () => {
  const leaving = new AbortController();
  const ended: string[] = [];
  const listen = (name: string) => onAbort(leaving.signal, () => ended.push(name));
  listen("alone")();
  const forgets = ["first", "second", "third"].map(listen);
  forgets[0]?.();
  leaving.abort();
  expect(ended).toEqual(["second", "third"]);
});

test("a linked signal has the reason of the source that aborted, even before it was linked", () => {
  const [quiet, loud] = [new AbortController(), new AbortController()];
  const before = linkedAbort(quiet.signal, loud.signal);
  loud.abort("why");
  const after = linkedAbort(quiet.signal, loud.signal);
  expect([before.signal.reason, after.signal.reason]).toEqual(["why", "why"]);
  for (const linked of [before, after]) linked.end();
  expect(getEventListeners(quiet.signal, "abort")).toEqual([]);
});
