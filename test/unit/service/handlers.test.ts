/** What a node does with each operation of the table before a service gets it. */
import { describe, expect, test, vi } from "vitest";

import { operationNames, operations } from "../../../src/common/api/operations.ts";
import type { In, Name } from "../../../src/common/api/operations.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import { LogScope } from "../../../src/security/log-scope.ts";
import { hidingOtherLogs } from "../../../src/service/handlers.ts";
import { anybody, servicesOf } from "./calls.ts";
import { ClusterWorld, memberOf } from "./cluster-world.ts";

const request = { log: "orders" } as In<Name>;
const atLeader = operationNames.filter((name) => operations[name].at === "leader");

/** A follower of `b`, without logs or cursors. */
function follower() {
  const world = new ClusterWorld();
  world.leaderId = "b";
  const relayed: unknown[] = [];
  const call = async (...all: unknown[]): Promise<never> =>
    Promise.resolve(relayed.push(all) as never);
  return {
    world,
    relayed,
    ...servicesOf({ replica: world.replica, cluster: world.cluster, peers: { call } }, {}),
  };
}

describe.each(atLeader)("%s", (name) => {
  test("is relayed to the leader's newest address, with the caller's signal", async () => {
    const { world, call, relayed } = follower();
    world.heard.set("b", memberOf("b", { rpcAddr: "x:1" }));
    const { signal } = new AbortController();
    await call(name, request, { ...anybody, signal });
    expect(relayed).toEqual([["x:1", name, request, { signal, isForwarded: true }]]);
  });

  test("isn't relayed a second time", async () => {
    const { call, relayed } = follower();
    await expect(call(name, request, { ...anybody, isForwarded: true })).rejects.toMatchObject({
      code: "not-leader",
      outcome: "not_applied",
      fields: { leader: { id: "b" } },
    });
    expect(relayed).toEqual([]);
  });
});

test.each(operationNames)(
  "%s is refused if it names a log that the caller may not use",
  async (name) => {
    const { call, relayed } = follower();
    const scope = new LogScope([{ shown: "The caller", logs: ["bills"] }]);
    await expect(call(name, request, { scope })).rejects.toMatchObject({
      code: "permission-denied",
    });
    expect(relayed).toEqual([]);
  },
);

test("without a leader, a change of the members says so", async () => {
  const { world, call } = follower();
  world.leaderId = null;
  const removed = call("removeMember", { id: "c" }, anybody);
  await expect(removed).rejects.toMatchObject({ code: "no-leader", outcome: "not_applied" });
});

test.each([
  { code: "unavailable", leaderId: "b", holdCount: 1 },
  { code: "unavailable", leaderId: null, holdCount: 1 },
  { code: "unavailable", leaderId: "c", holdCount: 0 },
  { code: "invalid-request", leaderId: "b", holdCount: 0 },
] as const)("a worker's error waits for an election only if one is due: %o", async (row) => {
  const world = new ClusterWorld();
  world.leaderId = "b";
  const error = new ProglogError(row.code, "The relay has failed.");
  const relay = async (): Promise<never> => {
    world.leaderId = row.leaderId;
    return Promise.reject(error);
  };
  const holdBack = vi.fn(async () => Promise.resolve());
  const node = { replica: world.replica, peers: { call: relay } };
  const { call } = servicesOf(node, { queues: { holdBack } } as never);
  await expect(call("takeJobs", request as never, anybody)).rejects.toBe(error);
  expect(holdBack).toHaveBeenCalledTimes(row.holdCount);
});

test.each([
  ["findQueue", (queue: object) => queue],
  ["rewindQueue", (queue: object) => queue],
  ["putQueue", (queue: object) => ({ queue, isNew: false })],
  ["listQueues", (queue: object) => ({ queues: [queue], next: null })],
] as const)("%s names a log for events only to callers that may read it", async (name, answer) => {
  const call = hidingOtherLogs(async () => answer({ name: "q", events: "audit" }) as never);
  const ask = async (...logs: string[]) =>
    call(name, request as never, { scope: new LogScope([{ shown: "The caller", logs }]) });
  expect(await ask("orders")).toEqual(answer({ name: "q", events: null }));
  expect(await ask("orders", "audit")).toEqual(answer({ name: "q", events: "audit" }));
});

test.each([null, "mine"])("a change of results to %s needs the old log", async (results) => {
  const asked: string[] = [];
  const queue = { name: "q", results: "theirs" };
  const call = hidingOtherLogs(async (name) => {
    asked.push(name);
    return Promise.resolve((name === "findQueue" ? queue : { queue }) as never);
  });
  const put = { log: "orders", name: "q", settings: { results } };
  const ask = async (...logs: string[]) =>
    call("putQueue", put, { scope: new LogScope([{ shown: "The caller", logs }]) });
  await expect(ask("orders", "mine")).rejects.toMatchObject({ code: "permission-denied" });
  await ask("orders", "mine", "theirs");
  expect(asked).toEqual(["findQueue", "findQueue", "putQueue"]);
});
