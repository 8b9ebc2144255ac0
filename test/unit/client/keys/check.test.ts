/** How a client finds out whether the default log keeps an index by key. */
import { expect, test } from "vitest";

import { KeysCheck, passBeforeAppend } from "../../../../src/client/grpc/keys/check.js";
import type { LogReads } from "../../../../src/client/grpc/consume/log-reads.js";
import { nodeOf } from "../answers.js";
import type { NodeAnswers } from "../answers.js";
import type { LogDescription } from "../../../../src/common/api/log-description.js";
import { failureOf, refusal } from "../grpc/fake-cluster.js";

const limits = { signal: new AbortController().signal, deadlineMs: Infinity };
const sizes = { startOffset: 0, endOffset: 0, bytes: 0, retentionBytes: 0, retentionMs: 0 };
const log: LogDescription = { name: "default", id: 0, ...sizes };

/** A check that asks one node, once. */
function checkOf(calls: NodeAnswers): KeysCheck {
  const node = nodeOf(calls);
  const reads: Pick<LogReads, "ask"> = { ask: async (_, ask) => ask(node, { timeoutMs: 1000 }) };
  return new KeysCheck(reads as LogReads, { to: () => node });
}

test("a node that hasn't heard of the index yet catches up before its answer counts", async () => {
  let isBehind = true;
  const check = checkOf({
    findLog: async () => Promise.resolve(isBehind ? log : { ...log, keys: true }),
    read: async ({ consistency }) => {
      isBehind = consistency !== "linearizable";
      return Promise.reject(refusal("offset-out-of-range", { fields: { endOffset: 0 } }));
    },
  });
  await check.pass(limits);
  expect(check.isPassed).toBe(true);
});

test("an append whose check fails reports the node's error, and was not applied", async () => {
  const told = { retryable: true, fields: { node: "a" } };
  const check = checkOf({ findLog: async () => Promise.reject(refusal("internal", told)) });
  const error = await failureOf(passBeforeAppend(check, limits));
  expect(error).toMatchObject({ code: "internal", outcome: "not_applied", ...told });
  expect(check.isPassed).toBe(false);
});
