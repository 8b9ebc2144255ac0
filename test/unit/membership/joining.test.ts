/** Joining: every address is asked until one accepts the node, or refuses it permanently. */
import { expect, test } from "vitest";

import { ProglogError } from "../../../src/common/errors.ts";
import { join } from "../../../src/membership/joining.ts";
import type { JoinParts } from "../../../src/membership/joining.ts";
import { manualClock, randomFrom, settled } from "../storage/simulated.ts";

const self = { id: "me", name: "me", rpcAddr: "me:1", httpAddr: "me:2" };

function partsOf(
  ask: JoinParts["ask"],
  fields: Partial<JoinParts> = {},
): { parts: JoinParts; clock: ReturnType<typeof manualClock>; stop: AbortController } {
  const clock = manualClock();
  const stop = new AbortController();
  const parts: JoinParts = {
    clock,
    random: randomFrom(1),
    self,
    clusterId: null,
    wasMember: false,
    addresses: () => ["a:1", "b:1"],
    resolve: async (address) => [address],
    greet: async () => undefined,
    ask,
    logger: { info: () => undefined, warn: () => undefined },
    signal: stop.signal,
    ...fields,
  };
  return { parts, clock, stop };
}

const receipt = { clusterId: "c1", members: [] };

test("asks the next address after a refusal, and all of them again after a pause", async () => {
  const asked: string[] = [];
  const { parts, clock } = partsOf(async (address) => {
    asked.push(address);
    if (asked.length < 4) throw new ProglogError("no-leader", "Not now.");
    return receipt;
  });
  const joined = join(parts);
  await settled();
  expect(asked).toEqual(["a:1", "b:1"]);
  clock.advance(5000);
  expect(await joined).toMatchObject({ clusterId: "c1" });
  expect(asked).toEqual(["a:1", "b:1", "a:1", "b:1"]);
});

test("looks up a name that stands for many nodes in each round, and skips its own address", async () => {
  const asked: string[] = [];
  let round = 0;
  const { parts, clock } = partsOf(
    async (address) => {
      asked.push(address);
      if (address === "new:1") return receipt;
      throw new ProglogError("unavailable", "No node answers.");
    },
    {
      addresses: () => ["nodes:1", "nodes:1"],
      resolve: async () => {
        round += 1;
        return round <= 2 ? ["me:1", "old:1"] : ["me:1", "new:1"];
      },
    },
  );
  const joined = join(parts);
  await settled();
  clock.advance(5000);
  expect(await joined).toMatchObject({ clusterId: "c1" });
  expect(asked).toEqual(["old:1", "new:1"]);
});

test("fails if only a node of another cluster answers, because clusters never merge", async () => {
  const { parts, clock } = partsOf(async () => {
    throw new ProglogError("wrong-cluster", "c1 is not c2.");
  });
  await expect(join(parts)).rejects.toMatchObject({ code: "wrong-cluster" });
  expect(clock.pendingCount).toBe(0);
});

test("joins its cluster although another cluster answers at one of the addresses", async () => {
  const asked: string[] = [];
  const logged: object[] = [];
  const log = (fields: object): void => void logged.push(fields);
  const { parts, clock } = partsOf(
    async (address) => {
      asked.push(address);
      if (address === "a:1") {
        const detail = "c1 is not c2. Start it with an empty data directory.";
        throw new ProglogError("wrong-cluster", detail, { fields: { clusterId: "c2" } });
      }
      if (asked.length < 10) throw new ProglogError("no-leader", "Not now.");
      return receipt;
    },
    { clusterId: "c1", logger: { info: log, warn: log } },
  );
  const joined = join(parts);
  for (let round = 1; round < 5; round += 1) {
    await settled();
    expect(asked).toHaveLength(2 * round);
    clock.advance(5000);
  }
  expect(await joined).toMatchObject({ clusterId: "c1" });
  // The first attempts often fail, so only the fourth one is logged.
  expect(logged).toEqual([
    { address: "a:1", code: "wrong-cluster", clusterId: "c2" },
    { address: "b:1", code: "no-leader", error: "Not now." },
    { address: "b:1", clusterId: "c1" },
  ]);
  expect(JSON.stringify(logged)).not.toContain("empty");
});

test.each([
  ["unavailable", "later"],
  ["no-leader", "later"],
  ["no-quorum", "later"],
  ["unauthenticated", "within ten seconds"],
] as const)("the first warning about %s comes %s", async (code, when) => {
  const warnedMs: number[] = [];
  const { parts, clock } = partsOf(async () => Promise.reject(new ProglogError(code, "No.")));
  const startMs = clock.now();
  const warn = (): void => void warnedMs.push(clock.now() - startMs);
  void join({ ...parts, logger: { ...parts.logger, warn } });
  for (let second = 0; second < 30; second += 1) {
    await settled();
    clock.advance(1000);
  }
  expect(warnedMs).not.toEqual([]);
  expect(Math.min(...warnedMs) < 10_000 ? "within ten seconds" : "later").toBe(when);
});

test("a node that has left waits a minute for silent members if only another cluster answers", async () => {
  const ask: JoinParts["ask"] = async (address) => {
    if (address === "b:1") throw new ProglogError("unavailable", "No node answers.");
    throw new ProglogError("wrong-cluster", "This is another cluster.", {
      fields: { clusterId: "c2" },
    });
  };
  for (const wasMember of [false, true]) {
    const { parts, clock, stop } = partsOf(ask, { clusterId: "c1", wasMember });
    let ended: unknown;
    const joined = join(parts).catch((error: unknown) => {
      ended = error;
    });
    for (let passedMs = 0; passedMs < 55_000; passedMs += 5000) {
      await settled();
      clock.advance(5000);
    }
    expect(ended).toBeUndefined();
    for (let round = 0; round < 3; round += 1) {
      clock.advance(5000);
      await settled();
    }
    if (wasMember) expect(ended).toBeUndefined();
    else expect(ended).toMatchObject({ code: "wrong-cluster" });
    stop.abort(new Error("enough"));
    clock.advance(5000);
    await joined;
  }
});

test("skips an address that leads to the node itself", async () => {
  const asked: string[] = [];
  const { parts } = partsOf(
    async (address) => {
      asked.push(address);
      throw new ProglogError("wrong-cluster", "This is another cluster.");
    },
    {
      clusterId: "c1",
      greet: async (address) => (address === "a:1" ? { member: self } : undefined),
    },
  );
  await expect(join(parts)).rejects.toMatchObject({ code: "wrong-cluster" });
  expect(asked).toEqual(["b:1"]);
});

test("waits once for an address that hangs, while it asks the others", async () => {
  const asked: string[] = [];
  const { parts } = partsOf(
    async (address) => {
      asked.push(address);
      return receipt;
    },
    { greet: async (address) => (address === "a:1" ? new Promise(() => undefined) : undefined) },
  );
  expect(await join(parts)).toMatchObject({ clusterId: "c1" });
  expect(asked).toEqual(["b:1"]);
});

test("asks the others if an address doesn't answer the greeting", async () => {
  const asked: string[] = [];
  const { parts } = partsOf(
    async (address) => {
      asked.push(address);
      return receipt;
    },
    {
      greet: async (address) => {
        if (address === "a:1") throw new ProglogError("unavailable", "No node answers.");
        await settled();
        return undefined;
      },
    },
  );
  expect(await join(parts)).toMatchObject({ clusterId: "c1" });
  expect(asked).toEqual(["b:1"]);
});

test("ends at once if the node was removed, even if other addresses are silent", async () => {
  const { parts, clock } = partsOf(async (address) => {
    if (address === "a:1") throw new ProglogError("member-removed", "It was removed.");
    throw new ProglogError("unavailable", "No node answers.");
  });
  await expect(join(parts)).rejects.toMatchObject({ code: "member-removed" });
  expect(clock.pendingCount).toBe(0);
});

test("asks even an address where another process uses this node's id, so that a copied node is refused", async () => {
  const { parts } = partsOf(
    async () => {
      throw new ProglogError("member-removed", "It is a copy.");
    },
    { greet: async () => ({ member: { ...self, rpcAddr: "a:1" } }) },
  );
  await expect(join(parts)).rejects.toMatchObject({ code: "member-removed" });
});

test("asks no other address after a stop during a request", async () => {
  const asked: string[] = [];
  const { parts, stop } = partsOf(async (address) => {
    asked.push(address);
    stop.abort(new Error("stopping"));
    throw new ProglogError("no-leader", "Not now.");
  });
  await expect(join(parts)).rejects.toThrow("stopping");
  expect(asked).toHaveLength(1);
});

test("doesn't give up within a minute after its own cluster has answered", async () => {
  let isElecting = false;
  const { parts, clock, stop } = partsOf(async (address) => {
    const code = address === "a:1" ? "wrong-cluster" : isElecting ? "no-leader" : "unavailable";
    throw new ProglogError(code, "Not now.");
  });
  let hasEnded = false;
  const joined = join(parts).catch(() => {
    hasEnded = true;
  });
  for (let passedMs = 0; passedMs < 90_000; passedMs += 5000) {
    isElecting = passedMs === 45_000;
    await settled();
    clock.advance(5000);
  }
  await settled();
  expect(hasEnded).toBe(false);
  stop.abort(new Error("enough"));
  await joined;
});

test("a node that is stopped stops trying to join, even during a pause, and leaves no timer", async () => {
  const { parts, clock, stop } = partsOf(async () => {
    throw new ProglogError("unavailable", "No node answers.");
  });
  const joined = join(parts);
  joined.catch(() => undefined);
  await settled();
  expect(clock.pendingCount).toBe(1);
  stop.abort(new Error("stopping"));
  await expect(joined).rejects.toThrow("stopping");
  expect(clock.pendingCount).toBe(0);
});

test("tells who the node is and which cluster it belongs to", async () => {
  let told: unknown;
  const { parts } = partsOf(
    async (_address, request) => {
      told = request;
      return receipt;
    },
    { clusterId: "c1" },
  );
  await join(parts);
  expect(told).toEqual({ clusterId: "c1", member: self, wasMember: false });
});
