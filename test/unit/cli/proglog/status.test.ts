/** What `proglog status` and `proglog cursors` say about the logs of a cluster. */
import { expect, test } from "vitest";

import { runWith } from "./run-with.ts";

const node = { id: "a", name: "n1" };
const status = {
  ...{ clusterId: "c", term: 2, node, leader: node, quorum: true, readOnly: false },
  ...{ startOffset: 0, endOffset: 0, source: "leader", members: [] },
};
const defaultLog = { id: 0, startOffset: 0, endOffset: 0 };

async function logLines(logs: () => Promise<object[]>, given = {}): Promise<string[]> {
  const cluster = { status: async () => Promise.resolve({ ...status, ...given }) };
  const { code, printed } = await runWith({ cluster, logs }, ["status"]);
  expect(code).toBe(0);
  return printed.split("\n\n")[0]?.split("\n").slice(3) ?? [];
}

test("the status counts the records of named logs", async () => {
  const named = [
    { id: 1, startOffset: 2, endOffset: 5 },
    { id: 2, startOffset: 0, endOffset: 4 },
  ];
  expect(await logLines(async () => [defaultLog])).toEqual(["log      0 records"]);
  expect(await logLines(async () => [defaultLog, ...named])).toEqual([
    "log      default: 0 records",
    "         2 named logs: 7 records",
  ]);
});

test("the status says which log it counts if the logs can't be listed", async () => {
  let callCount = 0;
  const refuse = async (): Promise<never> => {
    callCount += 1;
    return Promise.reject(new Error("refused"));
  };
  expect(await logLines(refuse)).toEqual(["log      default: 0 records"]);
  expect(await logLines(refuse, { leader: null })).toEqual(["log      default: 0 records"]);
  // Without a leader, the list would only delay the status.
  expect(callCount).toBe(1);
});

test("the status says if the node that counts the records is far behind", async () => {
  const lines = await logLines(async () => [defaultLog], { commitIndex: 760, appliedIndex: 10 });
  expect(lines.at(-1)).toMatch(/^behind +n1 has 750 entries left to apply/);
});

test("the leader's address is added if another member has its name", async () => {
  const members = ["a", "b"].map((id) => {
    return { id, name: "n1", role: "follower", rpcAddr: `${id}:1`, httpAddr: "" };
  });
  const explanation = { node, leader: node, summary: "n1 leads.", findings: [], ifStopped: [] };
  const cluster = {
    status: async () => ({ ...status, members }),
    explain: async () => ({ ...explanation, asked: [{ member: members[1] }] }),
  };
  const client = { cluster, logs: async () => [] };
  expect((await runWith(client, ["status"])).printed).toContain("leader   n1 (a:1), in term 2");
  expect((await runWith(client, ["status", "--explain"])).printed).toBe("n1 (a:1) leads.\n");
});

test("the list of cursors shows deleted records only if there are any", async () => {
  const cursor = { log: "a", name: "c", offset: 10, lag: 30, holder: null, movedAt: "then" };
  const words = async (listed: object): Promise<string> => {
    const { printed } = await runWith({ cursors: async () => [listed] }, ["cursors", "--log", "a"]);
    return printed.replace(/ +/g, " ");
  };
  expect(await words(cursor)).toBe("NAME OFFSET LAG HOLDER MOVED\nc 10 30 - then\n");
  expect(await words({ ...cursor, deleted: 110 })).toBe(
    "NAME OFFSET LAG DELETED HOLDER MOVED\nc 10 30 110 - then\n",
  );
});
