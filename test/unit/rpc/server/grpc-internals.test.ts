/** A version of grpc-js that lacks a private field is reported, because limits depend on them. */
import { EventEmitter } from "node:events";

import { Client, credentials, Server, ServerCredentials } from "@grpc/grpc-js";
import { expect, onTestFinished, test } from "vitest";

import { partialMessageInterceptor } from "../../../../src/rpc/server/partial-messages.ts";
import { manualClock } from "../../storage/simulated.ts";

function watched() {
  const reports: string[] = [];
  const intercept = partialMessageInterceptor(10_000, manualClock(), (fields) =>
    reports.push(fields),
  );
  return { reports, intercept };
}

test.each([
  "stream",
  "decoder",
  "deadlineTimer",
  "maxReceiveMessageSize",
  "serializeMessage",
  "decoder.write",
  "decoder.maxReadMessageLength",
  "decoder.readPartialMessage",
])("calls without %s go on, and are reported once", (field) => {
  const { reports, intercept } = watched();
  const decoder = { write: () => [], maxReadMessageLength: 1, readPartialMessage: [] };
  const call = {
    stream: new EventEmitter(),
    decoder,
    deadlineTimer: null,
    maxReceiveMessageSize: 1,
    serializeMessage: () => undefined,
  };
  Reflect.deleteProperty(field.includes(".") ? decoder : call, field.replace("decoder.", ""));
  expect(intercept({} as never, call as never)).toBe(call);
  intercept({} as never, call as never);
  expect(reports).toEqual([field]);
});

test("the installed grpc-js has every field", async () => {
  const { reports, intercept } = watched();
  const server = new Server({ interceptors: [intercept] });
  onTestFinished(() => server.forceShutdown());
  const same = (bytes: Buffer): Buffer => bytes;
  const answer = (_call: unknown, send: (error: null, bytes: Buffer) => void): void =>
    send(null, Buffer.alloc(1));
  server.register("/test/Call", answer, same, same, "unary");
  const port = await new Promise<number>((resolve) => {
    server.bindAsync("127.0.0.1:0", ServerCredentials.createInsecure(), (_, bound) =>
      resolve(bound),
    );
  });
  const client = new Client(`127.0.0.1:${port}`, credentials.createInsecure());
  onTestFinished(() => client.close());
  const error = await new Promise((resolve) => {
    client.makeUnaryRequest("/test/Call", same, same, Buffer.alloc(1), resolve);
  });
  expect({ error, reports }).toEqual({ error: null, reports: [] });
});
