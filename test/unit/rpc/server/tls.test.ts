/** gRPC calls over TLS: which callers get through, and what the others are told. */
import { once } from "node:events";
import { connect } from "node:net";

import { makeGenericClientConstructor, status } from "@grpc/grpc-js";
import type { ServiceError } from "@grpc/grpc-js";
import { beforeAll, expect, onTestFinished, test } from "vitest";

import { systemClock } from "../../../../src/common/system.ts";
import { ClusterServiceService } from "../../../../src/gen/cluster/v1/cluster.ts";
import {
  HealthCheckResponse_ServingStatus,
  HealthClient,
} from "../../../../src/gen/grpc/health/v1/health.ts";
import type { HealthCheckResponse } from "../../../../src/gen/grpc/health/v1/health.ts";
import { LogClient } from "../../../../src/gen/log/v1/log.ts";
import type { ConsumeResponse } from "../../../../src/gen/log/v1/log.ts";
import { Access } from "../../../../src/security/access.ts";
import { credentialsWith } from "../../../../src/wire/credentials.ts";
import type { Secrets } from "../../../../src/wire/credentials.ts";
import { TlsFiles } from "../../../../src/wire/tls/tls-files.ts";
import { TestAuthority } from "../../../support/security/certificates.ts";
import type { TlsParts } from "../../../support/security/certificates.ts";
import { ask, Collected, failureOf, produceRequest, startLoopback } from "../loopback.ts";
import type { Loopback } from "../loopback.ts";

const StubClient = makeGenericClientConstructor({}, "any");

let authority: TestAuthority;
let other: TestAuthority;
let node: TlsParts;

beforeAll(async () => {
  authority = await TestAuthority.make();
  other = await TestAuthority.make();
  node = await authority.node();
});

function filesOf(parts: Partial<TlsParts>): TlsFiles {
  return new TlsFiles({ ...parts, ca: parts.ca ?? authority.ca }, systemClock);
}

async function startSecured(parts = node): Promise<Loopback> {
  const access = new Access(undefined, { requiresTls: true });
  return startLoopback({ access, tls: filesOf(parts) });
}

function clientOf(address: string, secrets: Secrets): LogClient {
  const client = new LogClient(address, credentialsWith(secrets));
  onTestFinished(() => client.close());
  return client;
}

async function produce(address: string, secrets: Secrets): Promise<unknown> {
  return ask((answer) => clientOf(address, secrets).produce(produceRequest("one"), answer));
}

test("a client with a certificate appends, and reads large records back", async () => {
  const { address } = await startSecured();
  const client = clientOf(address, { tls: filesOf(await authority.client()) });
  const stream = client.produceStream();
  const receipts = new Collected(stream);
  const values = Array.from({ length: 5 }, (_, at) => Buffer.alloc(1_000_000, at));
  for (const value of values) stream.write(produceRequest(value));
  stream.end();
  await receipts.count(values.length);
  const read = new Collected<ConsumeResponse>(client.consumeStream({ offset: 0n, consistency: 0 }));
  const answers = await read.count(values.length);
  expect(values.every((value, at) => answers[at]?.record?.value.equals(value))).toBe(true);
});

test("a caller is refused with the reason, and appends nothing", async () => {
  const { address, log } = await startSecured();
  const late = await authority.client("late.example", { isExpired: true });
  const stranger = { ...(await other.client()), ca: authority.ca };
  const refusals: [Secrets, string][] = [
    [{}, "https://"],
    [{ tls: filesOf({}) }, "requires a certificate"],
    [{ tls: filesOf(late) }, "expired"],
    [{ tls: filesOf(stranger) }, "tlsCa"],
  ];
  for (const [secrets, reason] of refusals) {
    const failure = await failureOf(produce(address, secrets));
    expect(failure.code, reason).toBe(status.UNAUTHENTICATED);
    expect(failure.details).toContain(reason);
  }
  expect(log.endOffset).toBe(0);
});

test("a client's certificate can't act as a node, and a node's can", async () => {
  const { address } = await startSecured();
  const identity = (bytes: Buffer): Buffer => bytes;
  const call = async (path: string, parts: TlsParts): Promise<ServiceError> => {
    const client = new StubClient(address, credentialsWith({ tls: filesOf(parts) }));
    onTestFinished(() => client.close());
    // The message is malformed, so an allowed call fails with another error.
    const wire = Buffer.from([0xff]);
    return failureOf(
      ask((answer) => client.makeUnaryRequest(path, identity, identity, wire, answer)),
    );
  };
  const { join, form, leave } = ClusterServiceService;
  for (const { path } of [join, form, leave]) {
    const refused = await call(path, await authority.client());
    expect(refused.code, path).toBe(status.PERMISSION_DENIED);
    expect(refused.details).toContain("node");
    expect((await call(path, node)).code, path).not.toBe(status.PERMISSION_DENIED);
  }
});

test("health checks need neither TLS nor a certificate", async () => {
  const { address } = await startSecured();
  for (const secrets of [{}, { tls: filesOf({}) }]) {
    const health = new HealthClient(address, credentialsWith(secrets));
    onTestFinished(() => health.close());
    const { status: said } = await ask<HealthCheckResponse>((answer) =>
      health.check({ service: "" }, answer),
    );
    expect(said).toBe(HealthCheckResponse_ServingStatus.SERVING);
  }
});

test("a client refuses a server that can't prove that it is a node", async () => {
  const reasons: [TlsParts, RegExp][] = [
    [await authority.client(), /meant/],
    [await authority.node({ names: ["localhost"] }), /node\.proglog/],
    [await other.node(), /tlsCa/],
    [await authority.node({ isExpired: true }), /expired/],
  ];
  for (const [parts, reason] of reasons) {
    const { address, log } = await startSecured(parts);
    for (const mayBePlain of [true, false]) {
      const failure = await failureOf(produce(address, { tls: filesOf({}), mayBePlain }));
      expect(failure.code).toBe(status.UNAVAILABLE);
      expect(failure.details).toMatch(reason);
    }
    expect(log.requests).toEqual([]);
  }
});

test("only callers that may use plain text fall back to it", async () => {
  const { address, port, events } = await startLoopback();
  const failure = await failureOf(produce(address, { tls: filesOf({}) }));
  expect(failure.code).toBe(status.UNAVAILABLE);
  expect(failure.details).toMatch(new RegExp(`${address}.*plain`));
  await produce(address, { tls: filesOf({}), mayBePlain: true });
  const fallback = credentialsWith({ tls: filesOf({}), mayBePlain: true });
  const connector = fallback._createSecureConnector(undefined as never, {});
  const dialled = connect(port, "127.0.0.1");
  await once(dialled, "connect");
  const { socket, secure } = await connector.connect(dialled);
  // The time limit for connecting must not end the connection later.
  expect([secure, socket.timeout ?? 0]).toEqual([false, 0]);
  socket.destroy();
  expect(events.filter(({ level }) => level === "warn").slice(0, 1)).toEqual([
    {
      level: "warn",
      event: "rpc-connection-refused",
      fields: {
        address: "127.0.0.1",
        reason: "This port speaks plain text, but the caller speaks TLS.",
      },
    },
  ]);
});
