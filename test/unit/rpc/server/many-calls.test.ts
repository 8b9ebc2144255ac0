/** Thousands of calls that arrive at once start and end a few in each turn of the event loop. */
import { EventEmitter } from "node:events";
import { setImmediate as nextTurn } from "node:timers/promises";

import { Metadata } from "@grpc/grpc-js";
import { expect, test, vi } from "vitest";

import { WorkBudget } from "../../../../src/common/work-budget.ts";
import { systemClock } from "../../../../src/common/system.ts";
import { resolveRpcOptions } from "../../../../src/rpc/options.ts";
import { CallGate } from "../../../../src/rpc/server/call-gate.ts";
import { bindings } from "../../../../src/wire/bindings.ts";
import { nodeLimits } from "../loopback.ts";

const numbers = Array.from({ length: 1000 }, (_, at) => at);

function newGate(): CallGate {
  const budget = new WorkBudget(systemClock);
  return new CallGate(resolveRpcOptions(nodeLimits), { error: vi.fn() }, vi.fn(), { budget });
}

function callOf(request: number) {
  const fields = {
    request,
    cancelled: false,
    metadata: new Metadata(),
    getPeer: () => "",
    getPath: () => "",
  };
  return Object.assign(new EventEmitter(), fields, { end: vi.fn() });
}

/** Waits until the list is complete. @returns The most that it has grown in one turn. */
async function mostPerTurn(list: readonly unknown[]): Promise<number> {
  let most = list.length;
  while (list.length < numbers.length) {
    const before = list.length;
    await nextTurn();
    most = Math.max(most, list.length - before);
  }
  return most;
}

test("unary calls start and are answered in their order, at most 200 in a turn", async () => {
  const [started, answers]: [number[], unknown[]] = [[], []];
  const commit = new EventEmitter();
  const committed = EventEmitter.once(commit, "done");
  const serve = newGate().unary(async (request: number) => {
    started.push(request);
    return committed.then(() => request);
  });
  for (const at of numbers) serve(callOf(at) as never, (_, answer) => answers.push(answer));
  expect(await mostPerTurn(started)).toBeLessThanOrEqual(200);
  await nextTurn();
  commit.emit("done");
  expect(await mostPerTurn(answers)).toBeLessThanOrEqual(200);
  expect([started, answers]).toEqual([numbers, numbers]);
});

test("a stream that waits for its turn doesn't start once the node stops", async () => {
  const gate = newGate();
  const ends: unknown[] = [];
  const handle = vi.fn(async () => Promise.resolve());
  const calls = numbers.map((at) => callOf(at).on("error", (status) => ends.push(status)));
  for (const call of calls) call.end.mockImplementation(() => ends.push("ok"));
  calls.forEach(gate.stream(handle));
  gate.close();
  await mostPerTurn(ends);
  expect(handle.mock.calls.length).toBeLessThanOrEqual(200);
  expect(ends.at(-1)).toMatchObject({ code: 14 });
});

test("a worker's call overtakes a flood of other calls", async () => {
  const started: number[] = [];
  const serve = newGate().unary(async (request: number) => started.push(request));
  for (const at of numbers) serve(callOf(at) as never, () => undefined);
  const urgent = { ...callOf(-1), getPath: () => bindings.settleJobs.path, once: () => undefined };
  serve(urgent as never, () => undefined);
  await mostPerTurn(started);
  expect(started.indexOf(-1)).toBeLessThanOrEqual(200);
});
