/**
 * A gRPC server on loopback with services in memory, and clients for it.
 */
import { randomUUID } from "node:crypto";
import type { EventEmitter } from "node:events";

import { credentials, Metadata } from "@grpc/grpc-js";
import type { ServiceError, StatusObject } from "@grpc/grpc-js";
import { onTestFinished } from "vitest";

import type { Clock } from "../../../src/common/clock.ts";
import { encodeRecords } from "../../../src/common/record.ts";
import { systemBudget, systemClock } from "../../../src/common/system.ts";
import { ClusterServiceClient } from "../../../src/gen/cluster/v1/cluster.ts";
import { ErrorInfo, RetryInfo } from "../../../src/gen/google/rpc/error_details.ts";
import { Status } from "../../../src/gen/google/rpc/status.ts";
import { LogClient } from "../../../src/gen/log/v1/log.ts";
import type { ProduceRequest, Record as WireRecord } from "../../../src/gen/log/v1/log.ts";
import { unknownLog } from "../../../src/replica/refusals.ts";
import type { RpcOptions } from "../../../src/rpc/options.ts";
import { RpcServer } from "../../../src/rpc/server/server.ts";
import type { RpcServerSettings } from "../../../src/rpc/server/server.ts";
import type { LogsService } from "../../../src/service/api.ts";
import { MemoryLog } from "../../support/memory-log.ts";
import { servicesOf } from "../service/calls.ts";
import type { SomeServices } from "../service/calls.ts";
import { ClusterWorld } from "../service/cluster-world.ts";

export const testClusterId = "c0ffee00-0000-4000-8000-000000000000";

/** The cluster as its only member sees it. */
export function loneWorld(log: MemoryLog): ClusterWorld {
  const addresses = { rpcAddr: "127.0.0.1:8400", httpAddr: "127.0.0.1:5000" };
  const self = { id: randomUUID(), name: "one", ...addresses };
  const world = new ClusterWorld({ self, clusterId: testClusterId, log, clock: systemClock });
  world.voters = [self];
  return world;
}

export interface LoggedEvent {
  readonly level: "info" | "warn" | "error";
  readonly event: string;
  readonly fields: Record<string, unknown>;
}

export interface Loopback {
  readonly log: MemoryLog;
  /** The node's cluster service, and what it sees of the cluster. */
  readonly world: ClusterWorld;
  readonly server: RpcServer;
  readonly address: string;
  readonly port: number;
  readonly events: LoggedEvent[];
  readonly logClient: LogClient;
  readonly clusterClient: ClusterServiceClient;
}

const clientOptions = {
  "grpc.enable_http_proxy": 0,
  "grpc.use_local_subchannel_pool": 1,
  "grpc.max_send_message_length": 64 * 1024 * 1024,
  "grpc.max_receive_message_length": 64 * 1024 * 1024,
};

/** The limits that a node sets from its own options. */
export const nodeLimits = { recordBytesMax: 1024 * 1024, streamsMax: 1024 } as const;

export type LoopbackSettings = Partial<
  Pick<RpcServerSettings, "addServices" | "access" | "audit" | "busy" | "call" | "tls" | "tracer"> &
    SomeServices & {
      readonly options: Partial<RpcOptions>;
      readonly port: number;
      readonly clock: Clock;
    }
>;

/** Starts a server that is closed when the test ends. */
export async function startLoopback(settings: LoopbackSettings = {}): Promise<Loopback> {
  const events: LoggedEvent[] = [];
  const write = (level: LoggedEvent["level"]) => (fields: object, event: string) => {
    events.push({ level, event, fields: { ...fields } });
  };
  const log = new MemoryLog();
  const world = loneWorld(log);
  const {
    port = 0,
    clock = systemClock,
    options,
    logs,
    cursors = {},
    logNameOf = () => undefined,
    ...rest
  } = settings;
  const records: LogsService["records"] = (id, name) => {
    if (id === 0) return log;
    if (logs?.records === undefined) throw unknownLog("There is only the default log.");
    return logs.records(id, name);
  };
  const server = new RpcServer({
    budget: systemBudget,
    ...servicesOf(world, {
      logs: { confirm: async () => undefined, ...logs, records },
      cursors,
      logNameOf,
    }),
    clock,
    logger: { info: write("info"), warn: write("warn"), error: write("error") },
    options: { ...nodeLimits, ...options },
    ...rest,
  });
  const bound = await server.listen("127.0.0.1", port);
  server.setServing(true);
  const address = `127.0.0.1:${bound.port}`;
  const logClient = new LogClient(address, credentials.createInsecure(), clientOptions);
  const clusterClient = new ClusterServiceClient(
    address,
    credentials.createInsecure(),
    clientOptions,
  );
  onTestFinished(async () => {
    logClient.close();
    clusterClient.close();
    await server.close();
  });
  return { log, world, server, address, port: bound.port, events, logClient, clusterClient };
}

type Callback<Response> = (error: ServiceError | null, response: Response) => void;

/** Turns a unary call into a promise. */
export async function ask<Response>(
  send: (answer: Callback<Response>) => unknown,
): Promise<Response> {
  return await new Promise((resolve, reject) => {
    send((error, response) => {
      if (error === null) resolve(response);
      else reject(error);
    });
  });
}

/** Returns metadata with the value "1" for each key. */
export function marked(...marks: readonly string[]): Metadata {
  const metadata = new Metadata();
  for (const mark of marks) metadata.set(mark, "1");
  return metadata;
}

/** Returns the error of a promise that must reject. */
export async function failureOf(failing: Promise<unknown>): Promise<ServiceError> {
  try {
    await failing;
  } catch (error) {
    return error as ServiceError;
  }
  throw new Error("it did not fail");
}

export function wireRecord(value: string | Buffer): WireRecord {
  return {
    value: Buffer.from(value),
    offset: 0n,
    key: "",
    headers: {},
    timestampMs: 0n,
    json: false,
  };
}

export function produceRequest(value: string | Buffer, expectedOffset?: number): ProduceRequest {
  return {
    record: wireRecord(value),
    expectedOffset: expectedOffset === undefined ? undefined : BigInt(expectedOffset),
    timeoutMs: 0,
  };
}

export function recordsOf(...values: readonly (string | Buffer)[]): Buffer {
  return encodeRecords(values.map((value) => ({ value: Buffer.from(value) })));
}

/** Waits until a condition holds. Fails after ten seconds. */
export async function until(what: string, holds: () => boolean): Promise<void> {
  const endMs = Date.now() + 10_000;
  while (!holds()) {
    if (Date.now() > endMs) throw new Error(`timed out: ${what}`);
    await new Promise((resolve) => {
      setTimeout(resolve, 2);
    });
  }
}

/** Collects the messages, the error and the status of a stream. */
export class Collected<Message> {
  readonly messages: Message[] = [];
  error: ServiceError | undefined;
  status: StatusObject | undefined;

  constructor(stream: EventEmitter) {
    stream.on("data", (message: Message) => {
      this.messages.push(message);
    });
    stream.on("error", (error: ServiceError) => {
      this.error = error;
    });
    stream.on("status", (status: StatusObject) => {
      this.status = status;
    });
  }

  async count(count: number): Promise<readonly Message[]> {
    await until(
      `${count} messages`,
      () => this.messages.length >= count || this.error !== undefined,
    );
    if (this.error !== undefined && this.messages.length < count) throw this.error;
    return this.messages;
  }

  async end(): Promise<StatusObject> {
    await until("the end of the stream", () => this.status !== undefined);
    if (this.status === undefined) throw new Error("there is no status");
    return this.status;
  }
}

export interface ErrorDetails {
  readonly info: ErrorInfo;
  readonly retry: RetryInfo | undefined;
}

/** Reads the google.rpc details of a failed call. */
export function detailsOf({ metadata }: { readonly metadata: Metadata }): ErrorDetails {
  const [wire] = metadata.get("grpc-status-details-bin");
  if (!Buffer.isBuffer(wire)) throw new Error("there are no details");
  const { details } = Status.decode(wire);
  const find = (name: string): Buffer | undefined =>
    details.find(({ typeUrl }) => typeUrl === `type.googleapis.com/google.rpc.${name}`)?.value;
  const info = find("ErrorInfo");
  const retry = find("RetryInfo");
  if (info === undefined) throw new Error("there is no ErrorInfo");
  return {
    info: ErrorInfo.decode(info),
    retry: retry === undefined ? undefined : RetryInfo.decode(retry),
  };
}
