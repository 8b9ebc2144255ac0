import { Metadata, status } from "@grpc/grpc-js";
import * as fc from "fast-check";
import { expect, test } from "vitest";

import { errorTable, ProglogError } from "../../../../src/common/errors.ts";
import type { ErrorCode } from "../../../../src/common/errors.ts";
import type { ProduceBatchResponse, ProduceResponse } from "../../../../src/gen/log/v1/log.ts";
import { produceErrorFrom, statusFrom } from "../../../../src/rpc/server/grpc-errors.ts";
import { checkConcern } from "../../../../src/service/records/write-concern.ts";
import { fromServiceError } from "../../../../src/wire/call-errors.ts";
import { describedError, fromProduceError } from "../../../../src/wire/described-error.ts";
import { refusedWith } from "../../../support/refused.ts";
import {
  ask,
  Collected,
  detailsOf,
  failureOf,
  produceRequest,
  recordsOf,
  startLoopback,
} from "../loopback.ts";

const codes = Object.keys(errorTable) as ErrorCode[];
const leader = { id: "a", name: "two", rpcAddr: "127.0.0.1:1", httpAddr: "127.0.0.1:2" };
const fields = { actualOffset: 7, isFull: true, hint: "text", key: "42", holder: "true", leader };

function likeTheOriginal(error: ProglogError): object {
  const { code, message, outcome, retryable, retryAfterMs } = error;
  return { code, message, outcome, retryable, retryAfterMs, fields: error.fields };
}

/** Too few copies are reported in the answer, not as an error, because the record is committed. */
const failures = codes.filter((code) => code !== "write-concern-timeout");

test.each(failures)("%s keeps its details in calls, streams and batches", async (code) => {
  const node = await startLoopback();
  const original = new ProglogError(code, `It is ${code}.`, { fields, retryAfterMs: 1500 });
  // An error that can't be retried has no retry delay.
  const expected = {
    ...likeTheOriginal(original),
    retryAfterMs: original.retryable ? 1500 : undefined,
  };
  const { grpc } = original;

  node.log.errors.push(original);
  const unary = await failureOf(
    ask((answer) => node.logClient.produce(produceRequest("a"), answer)),
  );
  expect(unary.code).toBe(grpc);
  expect(fromServiceError(unary)).toMatchObject(expected);
  const { info, retry } = detailsOf(unary);
  expect(info).toMatchObject({
    reason: code,
    domain: "proglog",
    metadata: { actualOffset: "7", leaderId: "a", leaderRpcAddr: "127.0.0.1:1" },
  });
  expect(info.metadata["outcome"]).toBe(original.outcome ?? undefined);
  expect(retry?.retryDelay?.nanos).toBe(original.retryable ? 500_000_000 : undefined);

  node.log.errors.push(original);
  const stream = node.logClient.produceStream();
  const answers = new Collected<ProduceResponse>(stream);
  stream.write(produceRequest("a"));
  await answers.end();
  expect(answers.error?.code).toBe(grpc);
  expect(fromServiceError(answers.error)).toMatchObject(expected);

  node.log.errors.push(original);
  const batches = node.logClient.produceBatch();
  const receipts = new Collected<ProduceBatchResponse>(batches);
  const common = { expectedOffset: undefined, timeoutMs: 0, traceparents: [] };
  batches.write({ ...common, id: 1n, records: recordsOf("a"), count: 1 });
  const [answer] = await receipts.count(1);
  expect(answer?.error).toMatchObject({ code, leader: { id: "a", isLeader: true } });
  batches.end();
});

test("too few copies are reported in the answer, or in the error of a batch", async () => {
  const node = await startLoopback();
  const original = new ProglogError("write-concern-timeout", "Two have it.", {
    fields: { offset: 7, count: 1, timestampMs: 9, acks: 2 },
  });
  const detail = { acks: 2, detail: "Two have it." };
  const expected = { offset: 7n, timestampMs: 9n, writeConcernTimeout: detail };

  node.log.errors.push(original);
  const unary = await ask<ProduceResponse>((answer) =>
    node.logClient.produce({ ...produceRequest("a"), copies: 3 }, answer),
  );
  expect(unary).toMatchObject(expected);

  node.log.errors.push(original);
  const stream = node.logClient.produceStream();
  const answers = new Collected<ProduceResponse>(stream);
  stream.write({ ...produceRequest("a"), allCopies: true });
  stream.write(produceRequest("b"));
  const [first, second] = await answers.count(2);
  expect(first).toMatchObject(expected);
  expect(second?.writeConcernTimeout).toBeUndefined();
  stream.end();
  expect(node.log.requests.map(({ writeConcern }) => writeConcern)).toEqual([3, "all", undefined]);

  node.log.errors.push(original);
  const batches = node.logClient.produceBatch();
  const receipts = new Collected<ProduceBatchResponse>(batches);
  const common = { expectedOffset: undefined, timeoutMs: 0, copies: 3, traceparents: [] };
  batches.write({ ...common, id: 1n, records: recordsOf("a"), count: 1 });
  const [answer] = await receipts.count(1);
  expect(answer?.error).toMatchObject({
    code: "write-concern-timeout",
    outcome: "applied",
    fields: { offset: "7", acks: "2" },
  });
  batches.end();
});

test("an append that waits for zero copies is refused, like w=0 over REST", async () => {
  const node = await startLoopback();
  await ask((answer) => node.logClient.produce({ ...produceRequest("a"), copies: 0 }, answer));
  await ask((answer) => node.logClient.produce(produceRequest("a"), answer));
  const [none, notGiven] = node.log.requests;
  expect(none?.writeConcern).toBe(0);
  expect(() => checkConcern(none ?? { records: Buffer.alloc(0) })).toThrow(
    refusedWith("write-concern-unsatisfiable"),
  );
  expect(notGiven?.writeConcern).toBeUndefined();
});

test("a request with both copies and all_copies is refused", async () => {
  const node = await startLoopback();
  const error = await failureOf(
    ask((answer) =>
      node.logClient.produce({ ...produceRequest("a"), copies: 2, allCopies: true }, answer),
    ),
  );
  expect(error.code).toBe(status.INVALID_ARGUMENT);
});

test("only a retryable error has a retry delay", () => {
  const wait = (error: ProglogError): unknown => detailsOf(statusFrom(error)).retry?.retryDelay;
  expect(wait(new ProglogError("no-leader", "x"))).toEqual({ seconds: 1n, nanos: 0 });
  expect(wait(new ProglogError("invalid-request", "x"))).toBeUndefined();
});

test("an unexpected error is logged once, and the client only sees internal", async () => {
  const node = await startLoopback();
  node.log.errors.push(new TypeError("a secret path /etc/secret"));
  const error = await failureOf(
    ask((answer) => node.logClient.produce(produceRequest("a"), answer)),
  );
  expect(error.code).toBe(status.INTERNAL);
  expect(detailsOf(error).info.reason).toBe("internal");
  expect(JSON.stringify(error.metadata.toJSON()) + error.message).not.toContain("secret");
  const logged = node.events.filter(({ level }) => level === "error");
  expect(logged.length).toBe(1);
  expect(logged[0]?.fields["error"]).toBeInstanceOf(TypeError);
});

test("a batch's error keeps its fields, its leader and its retry delay", async () => {
  await fc.assert(
    fc.property(fc.constantFrom(...codes), fc.option(fc.nat()), (code, retryAfterMs) => {
      const error = new ProglogError(code, "detail", {
        fields,
        ...(retryAfterMs === null ? {} : { retryAfterMs }),
      });
      expect(likeTheOriginal(fromProduceError(produceErrorFrom(error)))).toEqual(
        likeTheOriginal(error),
      );
    }),
  );
});

test("an error can be sent with any text", async () => {
  await fc.assert(
    fc.property(fc.string({ unit: "binary", maxLength: 5000 }), (text) => {
      const { details, metadata } = statusFrom(new ProglogError("internal", text));
      expect(() => encodeURI(details)).not.toThrow();
      expect(metadata.get("grpc-status-details-bin").length).toBe(1);
    }),
  );
  const lone = new ProglogError("internal", "a\ud800b", { fields: { text: "\udfff" } });
  expect(() => encodeURI(statusFrom(lone).details)).not.toThrow();
});

function bare(code: status, details: string): Error {
  return Object.assign(new Error(details), { code, details, metadata: new Metadata() });
}

test.each([
  [status.UNAVAILABLE, "No connection established. Last error: x", "unavailable", "not_applied"],
  [status.UNAVAILABLE, "Connection dropped", "outcome-unknown", "unknown"],
  [
    status.DEADLINE_EXCEEDED,
    "Deadline exceeded after 2s,LB pick: 2s",
    "unavailable",
    "not_applied",
  ],
  [
    status.DEADLINE_EXCEEDED,
    "Deadline exceeded after 2s,remote_addr=a:1",
    "outcome-unknown",
    "unknown",
  ],
  // The server sends this when it runs out of time itself.
  [status.DEADLINE_EXCEEDED, "Deadline exceeded", "outcome-unknown", "unknown"],
  [
    status.RESOURCE_EXHAUSTED,
    "Received message larger than max",
    "record-too-large",
    "not_applied",
  ],
  [status.UNIMPLEMENTED, "The server does not implement it", "not-found", "not_applied"],
  [status.UNKNOWN, "what?", "outcome-unknown", "unknown"],
  // grpc-js reports this if the server ends the connection, even after it got the request.
  [status.RESOURCE_EXHAUSTED, "Bandwidth exhausted", "outcome-unknown", "unknown"],
] as const)("a write that fails with status %i, %s, is %s", (code, details, expected, outcome) => {
  expect(fromServiceError(bare(code, details))).toMatchObject({ code: expected, outcome });
});

test("the error for an unreachable node has the network's reason without grpc-js's notes", () => {
  const details =
    "No connection established. Last error: Error: connect ECONNREFUSED 10.0.0.1:8400. " +
    "Resolution note: ";
  const { message } = fromServiceError(bare(status.UNAVAILABLE, details));
  expect(message).toBe("The node did not answer: connect ECONNREFUSED 10.0.0.1:8400.");
});

test("a read without an answer is unavailable, and has no outcome", () => {
  const error = fromServiceError(bare(status.UNAVAILABLE, "Connection dropped"), "read");
  expect(error).toMatchObject({ code: "unavailable", outcome: null });
});

test("malformed error details are ignored", () => {
  const metadata = new Metadata();
  metadata.set("grpc-status-details-bin", Buffer.from("0aff", "hex"));
  const error = Object.assign(new Error("x"), { code: 3, details: "x", metadata });
  expect(fromServiceError(error)).toMatchObject({ code: "invalid-request" });
});

test.each([
  ["订", 1200, true],
  [" ", 2048, true],
  ["订", 20_000, false],
  ["😀", 20_000, false],
])("trailers fit into 8 KiB with a key of '%s' × %i", (letter, count, isWhole) => {
  const key = letter.repeat(count);
  const taken = isWhole ? [] : [{ key: "k".repeat(2000), offset: 1 }];
  const kept = { lastOffset: 7, leader, taken };
  const sent = statusFrom(
    new ProglogError("key-changed", `"${key}"`, { fields: { key, ...kept } }),
  );
  const trailers = JSON.stringify(sent.metadata.toHttp2Headers()) + encodeURI(sent.details);
  expect(trailers.length).toBeLessThan(7500);
  const error = describedError(Object.assign(new Error(), sent));
  expect(error).toMatchObject({ code: "key-changed", outcome: "not_applied", fields: kept });
  expect(error?.fields["key"] === key).toBe(isWhole);
});
