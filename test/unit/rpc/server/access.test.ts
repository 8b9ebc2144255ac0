/** Which gRPC calls each permission allows if the nodes have an access file. */
import { readFileSync } from "node:fs";

import { credentials, makeGenericClientConstructor, status } from "@grpc/grpc-js";
import { expect, onTestFinished, test } from "vitest";

import { ClusterServiceService } from "../../../../src/gen/cluster/v1/cluster.ts";
import { LogClient, LogService } from "../../../../src/gen/log/v1/log.ts";
import { RaftService } from "../../../../src/gen/raft/v1/raft.ts";
import { rightOf } from "../../../../src/rpc/server/access-check.ts";
import { Access, rights } from "../../../../src/security/access.ts";
import { fromServiceError } from "../../../../src/wire/call-errors.ts";
import { credentialsWith } from "../../../../src/wire/credentials.ts";
import { accessContent, tokenOf } from "../../../support/security/tokens.ts";
import { ask, Collected, failureOf, produceRequest, startLoopback } from "../loopback.ts";

const access = new Access(accessContent);
const StubClient = makeGenericClientConstructor({}, "any");

function clientOf(address: string, token: string | undefined): LogClient {
  const client = new LogClient(address, credentialsWith({ token }));
  onTestFinished(() => client.close());
  return client;
}

test("methods between nodes, and unlisted methods, need the `node` right", () => {
  for (const { path } of Object.values(RaftService)) expect(rightOf(path)).toBe("node");
  for (const name of ["Form", "Join", "Leave", "Unheard"]) {
    expect(rightOf(`/cluster.v1.ClusterService/${name}`)).toBe("node");
  }
  expect(rightOf("/log.v1.Log/Unheard")).toBe("node");
  expect(rightOf("/grpc.health.v1.Health/Check")).toBeUndefined();
});

const methods = [...Object.values(LogService), ...Object.values(ClusterServiceService)];

test("each method needs the right that docs/reference/grpc.md names", () => {
  const page = readFileSync(new URL("../../../../docs/reference/grpc.md", import.meta.url), "utf8");
  const rows = page.split("\n").map((line) => line.split("|").map((cell) => cell.trim()));
  const rightCells = rights.map((right) => `\`${right}\``);
  const table = rows.filter((cells) => rightCells.includes(cells.at(-2) ?? ""));
  for (const { path } of methods) {
    const name = `\`${path.slice(path.lastIndexOf("/") + 1)}\``;
    const row = table.find(([, names = ""]) => names.includes(name));
    expect(`\`${String(rightOf(path))}\``, path).toBe(row?.at(-2));
  }
});

test("an admin of only some logs may look at the cluster, but not change it", async () => {
  const token = "token-of-the-orders-service";
  const tokens = [
    ...accessContent.tokens,
    { name: "orders", right: "admin", token, logs: ["orders"] },
  ];
  const { address } = await startLoopback({ access: new Access({ tokens }) });
  const client = clientOf(address, token);
  const identity = (bytes: Buffer): Buffer => bytes;
  const allowed: string[] = [];
  for (const [name, { path }] of Object.entries(ClusterServiceService)) {
    const code = await ask<Buffer | undefined>((answer) =>
      client.makeUnaryRequest(path, identity, identity, Buffer.from([0xff]), answer),
    ).catch((error: unknown) => fromServiceError(error).code);
    if (code !== "permission-denied") allowed.push(name);
  }
  expect(allowed.sort()).toEqual(["getStatus", "identify"]);
});

test.each(methods.map(({ path }) => path))("%s needs its right", async (path) => {
  const { address, log } = await startLoopback({ access });
  const identity = (bytes: Buffer): Buffer => bytes;
  const call = async (token: string | undefined): Promise<number> => {
    const client = new StubClient(address, credentialsWith({ token }));
    onTestFinished(() => client.close());
    const failure = await ask<Buffer | undefined>((answer) =>
      // The message is malformed, so an allowed call fails with another error.
      client.makeUnaryRequest(path, identity, identity, Buffer.from([0xff]), answer),
    ).then(
      () => undefined,
      (error: unknown) => fromServiceError(error),
    );
    if (failure?.code === "unauthenticated") return status.UNAUTHENTICATED;
    return failure?.code === "permission-denied" ? status.PERMISSION_DENIED : status.OK;
  };
  expect(await call(undefined)).toBe(status.UNAUTHENTICATED);
  expect(await call("not-one-of-the-file")).toBe(status.UNAUTHENTICATED);
  const needed = rights.indexOf(rightOf(path) ?? "read");
  for (const [at, right] of rights.entries()) {
    expect(await call(tokenOf(right))).toBe(at < needed ? status.PERMISSION_DENIED : status.OK);
  }
  expect(log.endOffset).toBe(0);
});

test("calls and streams work with a token that has the right", async () => {
  const { address, logClient } = await startLoopback({ access });
  const client = clientOf(address, tokenOf("write"));
  await ask((answer) => client.produce(produceRequest("one"), answer));
  const stream = client.produceStream();
  const receipts = new Collected(stream);
  for (const value of ["two", "three"]) stream.write(produceRequest(value));
  stream.end();
  expect(await receipts.count(2)).toMatchObject([{ offset: 1n }, { offset: 2n }]);
  expect((await receipts.end()).code).toBe(status.OK);
  const refused = await failureOf(ask((answer) => logClient.produce(produceRequest("x"), answer)));
  expect(fromServiceError(refused)).toMatchObject({
    code: "unauthenticated",
    outcome: "not_applied",
    retryable: false,
  });
  const denied = new Collected(clientOf(address, tokenOf("read")).produceStream());
  expect((await denied.end()).code).toBe(status.PERMISSION_DENIED);
});

test("a node without an access file accepts calls without a token", async () => {
  const { address } = await startLoopback();
  const client = new LogClient(address, credentials.createInsecure());
  onTestFinished(() => client.close());
  await ask((answer) => client.produce(produceRequest("one"), answer));
});
