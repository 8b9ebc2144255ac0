/** What a call tells the node, and what its caller learns if it fails. */
import { EventEmitter } from "node:events";

import { status } from "@grpc/grpc-js";
import type { Metadata } from "@grpc/grpc-js";
import { expect, onTestFinished, test } from "vitest";

import { systemClock } from "../../../src/common/system.ts";
import { Consistency, LogService } from "../../../src/gen/log/v1/log.ts";
import { credentialsWith } from "../../../src/wire/credentials.ts";
import {
  clusterIdKey,
  forwardedKey,
  localKey,
  NodeConnection,
  traceparentKey,
} from "../../../src/wire/node-connection.ts";
import type { ConnectionParts } from "../../../src/wire/node-connection.ts";
import { freePort } from "../../support/cluster/ports.ts";
import { startServer } from "./plain-server.ts";

function connect(port: number, parts: Partial<ConnectionParts> = {}): NodeConnection {
  const common = { clock: systemClock, credentials: () => credentialsWith({}) };
  const connection = new NodeConnection(`127.0.0.1:${port}`, { ...common, ...parts });
  onTestFinished(() => connection.drop());
  return connection;
}

const read = { offset: 0n, consistency: Consistency.LOCAL };

const metadataNames = [clusterIdKey, forwardedKey, localKey, traceparentKey] as const;

/** What the metadata says, without what grpc-js adds. */
function said(metadata: Metadata): Record<string, unknown> {
  const given = metadataNames.filter((name) => metadata.get(name).length > 0);
  return Object.fromEntries(given.map((name) => [name, metadata.get(name)[0]]));
}

test.each([
  ["its cluster", {}, { [clusterIdKey]: "c1" }],
  ["that any cluster may answer", { isForAnybody: true }, {}],
  ["to answer by itself", { isLocal: true }, { [clusterIdKey]: "c1", [localKey]: "1" }],
  ["not to relay it again", { isForwarded: true }, { [clusterIdKey]: "c1", [forwardedKey]: "1" }],
])("a call tells the node %s", async (_, marks, expected) => {
  const heard: Metadata[] = [];
  const port = await startServer((answer, { metadata }) => {
    heard.push(metadata);
    answer(null, { record: undefined });
  });
  const connection = connect(port, { clusterId: () => "c1", traceparent: () => "of the caller" });
  const terms = { ...marks, kind: "read", timeoutMs: 5000 } as const;
  await connection.ask(LogService.consume, read, terms);
  await connection.ask(LogService.consume, read, { ...terms, traceparent: "given" });
  connection.start((_client, metadata) => {
    heard.push(metadata);
    return new EventEmitter();
  }, marks);
  expect(heard.map(said)).toEqual([
    { ...expected, [traceparentKey]: "of the caller" },
    { ...expected, [traceparentKey]: "given" },
    expected,
  ]);
});

test("if another node refuses a call, only a call for somebody else hides that", async () => {
  const refusal = { code: status.PERMISSION_DENIED, details: "no" };
  const connection = connect(await startServer((answer) => answer(refusal)));
  const terms = { kind: "read", timeoutMs: 5000 } as const;
  const own = connection.ask(LogService.consume, read, terms);
  await expect(own).rejects.toMatchObject({ code: "permission-denied" });
  const relayed = connection.ask(LogService.consume, read, { ...terms, isForwarded: true });
  await expect(relayed).rejects.toMatchObject({ code: "unavailable" });
});

test("the error of a timeout has no `cause`, even if the server notices the timeout first", async () => {
  const late = { code: status.DEADLINE_EXCEEDED, details: "Deadline exceeded" };
  const connection = connect(await startServer((answer) => answer(late)));
  const terms = { kind: "read", timeoutMs: 5000 } as const;
  const error: unknown = await connection
    .ask(LogService.consume, read, terms)
    .catch((thrown: unknown) => thrown);
  expect(error).toMatchObject({ code: "unavailable", outcome: null });
  expect(error).not.toHaveProperty("cause");
  expect(error).toHaveProperty("message", expect.stringContaining("5000"));
});

test.each([
  ["read", "unavailable", null],
  ["write", "outcome-unknown", "unknown"],
] as const)("a %s that isn't answered in time is %s", async (kind, code, outcome) => {
  const connection = connect(await startServer(() => undefined));
  const asked = connection.ask(LogService.consume, read, { kind, timeoutMs: 1000 });
  await expect(asked).rejects.toMatchObject({ code, outcome });
});

test("a write that can't be sent isn't applied", async () => {
  const connection = connect(await freePort());
  const asked = connection.ask(LogService.consume, read, { kind: "write", timeoutMs: 5000 });
  await expect(asked).rejects.toMatchObject({ code: "unavailable", outcome: "not_applied" });
});

test.each(["read", "write"] as const)(
  "a %s ends at once when its signal aborts, with the signal's reason, and the node learns of that",
  async (kind) => {
    let cancelled = (): void => undefined;
    const heard = new Promise<void>((resolve) => (cancelled = resolve));
    const stop = new AbortController();
    const reason = new Error("enough");
    const port = await startServer((_, call) => {
      call.on("cancelled", cancelled);
      stop.abort(reason);
    });
    const connection = connect(port);
    const terms = { kind, timeoutMs: 60_000, signal: stop.signal };
    await expect(connection.ask(LogService.consume, read, terms)).rejects.toBe(reason);
    await heard;
    await expect(connection.ask(LogService.consume, read, terms)).rejects.toBe(reason);
  },
);
