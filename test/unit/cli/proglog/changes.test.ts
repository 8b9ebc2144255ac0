/** What `proglog logs`, `cursors`, `members` and `transfer-leader` ask for, and what they print. */
import { expect, test } from "vitest";

import { exitCodes } from "../../../../src/cli/proglog/exit-codes.ts";
import { ProglogError } from "../../../../src/common/errors.ts";
import { runWith } from "./run-with.ts";

type Call = readonly [name: string, ...given: unknown[]];

const logs = ["orders", "orders-old"].map((name, at) => ({ name, id: at + 1, keys: at === 1 }));

const members = [
  { id: "a1", name: "n1", alive: true },
  { id: "b2", name: "n2", alive: true, rpcAddr: "b:1", joinedAt: "T3" },
  { id: "c3", name: "n2", alive: false, rpcAddr: "c:1", roleSince: "T2", aliveSince: "T1" },
  { id: "n1", name: "n4", alive: true, rpcAddr: "d:1" },
];

const notes: Record<string, string[]> = {
  "logs set orders --compact": [
    "A program that still has compact: false in its option create will be refused.",
  ],
  "members remove b2": ["Removing n2 (b2) at b:1. It joined at T3, and is running."],
  "members remove n2": ["Removing n2 (c3) at c:1. It joined before T1, and is down."],
  "members remove n4": ["Removing n4 (n1) at d:1. It joined at an unknown time, and is running."],
};

/** A client that notes the changes that it's asked for. */
function clientNoting(calls: Call[]): object {
  const note =
    (name: string, answer: (...given: never[]) => unknown = () => undefined) =>
    async (...given: unknown[]): Promise<unknown> => {
      calls.push([name, ...given.map(withoutLimits)]);
      return Promise.resolve(answer(...(given as never[])));
    };
  let leader = members[0];
  return {
    logs: async ({ prefix = "" }) =>
      Promise.resolve(logs.filter(({ name }) => name.startsWith(prefix))),
    createLog: note("createLog", (name: string, settings: object) => ({
      name,
      id: 9,
      ...settings,
    })),
    cursors: async () => Promise.resolve([{ name: "x", offset: 1 }]),
    allQueues: async () => Promise.resolve([]),
    deleteLog: note("deleteLog"),
    setCursor: note("setCursor", (name: string, offset: number) => ({ name, offset })),
    deleteCursor: note("deleteCursor"),
    cluster: {
      status: async () => Promise.resolve({ members, leader }),
      addMember: note("addMember", () => ({ id: "d4", name: "n5" })),
      removeMember: note("removeMember"),
      promoteMember: note("promoteMember"),
      demoteMember: note("demoteMember"),
      transferLeader: note("transferLeader", () => (leader = members[1])),
    },
  };
}

/** Leaves out the options that only limit how long a call may take. */
function withoutLimits(given: unknown): unknown {
  if (typeof given !== "object" || given === null) return given;
  const limits = new Set(["timeoutMs", "signal"]);
  return Object.fromEntries(Object.entries(given).filter(([name]) => !limits.has(name)));
}

test.each<[string, Call, string]>([
  ["logs set orders --keys", ["createLog", "orders", { keys: true }], "changed orders (9)"],
  [
    "logs set orders-old --no-keys",
    ["createLog", "orders-old", { keys: false }],
    "changed orders-old (9)",
  ],
  [
    "logs set orders --retention-ms 7d",
    ["createLog", "orders", { retentionMs: 604_800_000 }],
    "changed orders (9)",
  ],
  [
    "logs set orders --retention-bytes 1GiB --retention-ms 0",
    ["createLog", "orders", { retentionBytes: 2 ** 30, retentionMs: 0 }],
    "changed orders (9)",
  ],
  ["logs set orders --compact", ["createLog", "orders", { compact: true }], "changed orders (9)"],
  [
    "logs set orders --compact-after-ms 1h --tombstone-ms 0",
    ["createLog", "orders", { compactAfterMs: 3_600_000, tombstoneMs: 0 }],
    "changed orders (9)",
  ],
  [
    "logs set orders --local-bytes 10GiB --local-ms 1d",
    ["createLog", "orders", { localBytes: 10 * 2 ** 30, localMs: 86_400_000 }],
    "changed orders (9)",
  ],
  ["logs delete orders", ["deleteLog", "orders", {}], "deleted orders (1)"],
  ["logs delete orders-old", ["deleteLog", "orders-old", {}], "deleted orders-old (2)"],
  ["cursors set x 5", ["setCursor", "x", 5, { reset: false }], "x is at offset 5; it was at 1"],
  [
    "cursors set x 0 --reset",
    ["setCursor", "x", 0, { reset: true }],
    "x is at offset 0; it was at 1",
  ],
  ["cursors delete x", ["deleteCursor", "x", {}], "deleted x"],
  ["members add a:1", ["addMember", "a:1", {}], "added n5 (d4)"],
  ["members remove n4", ["removeMember", "n1", {}], "removed n4 (n1)"],
  // Another node has taken the place of the dead one.
  ["members remove n2", ["removeMember", "c3", {}], "removed n2 (c3)"],
  ["members remove b2", ["removeMember", "b2", {}], "removed n2 (b2)"],
  ["members promote n4", ["promoteMember", "n1", {}], "promoted n4 (n1)"],
  // An id goes before a name.
  ["members demote n1", ["demoteMember", "n1", {}], "demoted n4 (n1)"],
  ["transfer-leader", ["transferLeader", undefined, {}], "n2 leads (b2)"],
  ["transfer-leader b2", ["transferLeader", "b2", {}], "n2 leads (b2)"],
])("proglog %s makes exactly one change", async (line, call, printed) => {
  const calls: Call[] = [];
  const ended = await runWith(clientNoting(calls), line.split(" "));
  expect(calls).toEqual([call]);
  expect(ended).toEqual({
    code: exitCodes.done,
    complaints: notes[line] ?? [],
    printed: `${printed}\n`,
  });
});

test.each([
  ["logs set order --retention-ms 0", 'There is no log "order" (unknown-log)'],
  ["logs show order", 'There is no log "order" (unknown-log)'],
  ["logs compact order", 'There is no log "order" (unknown-log)'],
  ["logs delete order", 'There is no log "order" (unknown-log)'],
  ["members remove n", 'There is no member "n"; the members are n1, n2, n2, n4'],
  ["members promote n2", 'Several members are called "n2"; use one of the ids b2, c3'],
  ["members demote n2", 'Several members are called "n2"; use one of the ids b2, c3'],
  ["transfer-leader n2", 'Several members are called "n2"; use one of the ids b2, c3'],
  ["transfer-leader n", 'There is no member "n"'],
])("proglog %s changes nothing, because the name isn't right", async (line, complaint) => {
  const calls: Call[] = [];
  const { code, complaints } = await runWith(clientNoting(calls), line.split(" "));
  expect(calls).toEqual([]);
  expect(code).toBe(exitCodes.couldNot);
  expect(complaints).toEqual([expect.stringContaining(complaint)]);
});

test.each([
  ["the member takes over late", "b2", exitCodes.done],
  ["another member takes over", "c3", exitCodes.outcomeUnknown],
  ["the leader stays", "a1", exitCodes.outcomeUnknown],
])("transfer-leader looks who leads after an unknown outcome: %s", async (_, id, code) => {
  const leaders = ["a1", "a1"];
  const cluster = {
    status: async () => ({ members, leader: { id: leaders.shift() ?? id } }),
    transferLeader: async () => Promise.reject(new ProglogError("outcome-unknown", "Not yet.")),
  };
  const timeout = id === "a1" ? "200ms" : "20s";
  const ended = await runWith({ cluster }, ["transfer-leader", "b2", "--timeout", timeout]);
  expect(ended.code).toBe(code);
});

test("transfer-leader fails if another member than the named one takes over", async () => {
  const ended = await runWith(clientNoting([]), ["transfer-leader", "c3"]);
  const complaints = [expect.stringContaining("n2 leads now") as string];
  expect(ended).toEqual({ code: exitCodes.couldNot, complaints, printed: "" });
});
