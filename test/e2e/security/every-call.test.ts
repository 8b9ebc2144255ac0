/**
 * Every route, gRPC method and Kafka API, tried on the log `payroll` by callers who must not see
 * its records. The calls come from the servers' own tables, so a new one fails here until
 * call-rights.ts says who may use it.
 */
import { Client as GrpcClient, status } from "@grpc/grpc-js";
import type { MethodDefinition, StatusObject } from "@grpc/grpc-js";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";

import { encodeRecords } from "../../../src/common/record.ts";
import { ClusterServiceService } from "../../../src/gen/cluster/v1/cluster.ts";
import {
  JobSelection,
  LogService,
  ProduceAtomicRequest,
  QueueName,
  SharedCall,
  Record as WireRecord,
} from "../../../src/gen/log/v1/log.ts";
import { RaftService } from "../../../src/gen/raft/v1/raft.ts";
import type { Route } from "../../../src/http/routes/route-table.ts";
import { routes } from "../../../src/http/routes/routes.ts";
import type { Tables } from "../../../src/kafka/wire/messages.ts";
import { Reader } from "../../../src/kafka/wire/reader.ts";
import { credentialsWith } from "../../../src/wire/credentials.ts";
import { shop, shopContent, shopToken } from "../../support/security/provider.ts";
import { tokenOf } from "../../support/security/tokens.ts";
import { tables } from "../../unit/kafka/random-requests.ts";
import { kafkaJs } from "../kafka/kafka-cluster.ts";
import { decodeResponse, encodeRequest, framed } from "../kafka/raw-client.ts";
import { grpcRights, kafkaRights, restRights } from "./call-rights.ts";
import type { Decisions } from "./call-rights.ts";
import { ask, signIn, startGuarded } from "./guarded-cluster.ts";
import type { GuardedCluster } from "./guarded-cluster.ts";

const log = "payroll";
/** The key, value and header of the records that nobody here may see. */
const secret = "classified";
/** A log that no request names, so no answer has a reason to. */
const unnamed = "mergers";
const limited = { name: "limited", right: "admin", token: "token-for-another-log", logs: ["own"] };
/** The same keys as `keyed` below, for a plain token. */
const users = {
  name: "users",
  right: "read",
  issuer: "login",
  claims: {},
  logs: [log, "default"],
  keys: ["{sub}"],
};
const staff = { name: "staff", right: "admin", issuer: "login", scope: "staff", logs: ["own"] };
const tokens = {
  limited: limited.token,
  narrowed: await shopToken({ proglog: { logs: ["own"] } }),
  keyed: await shopToken({ proglog: { logs: [log, "default"], keys: ["mine"] } }),
  user: await shopToken({ aud: "login", sub: "mine" }),
  mixed: await shopToken({ aud: "login", sub: "mine", scope: "staff" }),
};

let cluster: GuardedCluster;
let logId: number;

beforeAll(async () => {
  cluster = await startGuarded({
    issuers: [shop, { ...shop, name: "login", audience: "login" }],
    tokens: [...shopContent.tokens, limited, users, staff],
  });
  for (const name of ["own", unnamed, log])
    ({ id: logId } = await cluster.admin.createLog(name, { keys: true }));
  for (const name of ["default", unnamed, log]) {
    await cluster.admin.log(name).produce(secret, { key: secret, headers: { secret } });
    for (const [path, body] of [
      ["cursors/c", '{"offset":0}'],
      ["queues/q", "{}"],
    ] as const) {
      const made = await ask(cluster.leader, `/logs/${name}/${path}`, tokenOf("admin"), {
        method: "PUT",
        body,
      });
      expect(made.ok, await made.text()).toBe(true);
    }
  }
});
afterAll(async () => cluster.close());

interface Answer {
  readonly isRefused: boolean;
  readonly text: string;
}

/** `user` may do the same as `keyed`, and `mixed` whatever `limited` or `keyed` may. */
function withEntries(who: string): string {
  if (who.includes("keyed")) return `${who} user mixed`;
  return who.includes("limited") ? `${who} mixed` : who;
}

async function expectRights<Call>(
  decisions: Decisions,
  calls: readonly (readonly [name: string, Call])[],
  send: (call: Call, token: string) => Promise<Answer>,
): Promise<void> {
  const found: Record<string, string> = {};
  for (const [name, call] of calls) {
    const admitted = [];
    for (const [who, token] of Object.entries(tokens)) {
      const { isRefused, text } = await send(call, token);
      if (!isRefused) admitted.push(who);
      expect(text, `${name} for ${who}`).not.toContain(secret);
      expect(text, `${name} for ${who}`).not.toContain(unnamed);
    }
    found[name] = admitted.join(" ") || "nobody";
  }
  const decided = Object.entries(decisions).flatMap(([who, names]) =>
    names
      .trim()
      .split(/\s+/)
      .map((name) => [name, withEntries(who)]),
  );
  expect(found).toEqual(Object.fromEntries(decided));
  for (const [name, end] of [
    ["own", 0],
    [log, 1],
  ] as const)
    expect(await cluster.admin.log(name).endOffset()).toBe(end);
}

/** For the routes whose path doesn't name the log. */
const bodies: Readonly<Record<string, object>> = {
  "/groups/{group}/reset": { topic: log, to: "earliest" },
  "/logs/{name}/cursors/{cursor}/share": { action: "take", consumer: "c" },
  "/appends": { parts: ["own", log].map((name) => ({ log: name, message: "new" })) },
};
const queries: Readonly<Record<string, string>> = {
  "/ticket": `?log=${log}`,
  "/logs/{name}/keys": "?keyPrefix=mine",
};

test.each(["follower", "gateway"] as const)("every route of a %s", async (server) => {
  const send = async ({ method, path, readsRecords }: Route, token: string): Promise<Answer> => {
    const target = path
      .replace("{name}", log)
      .replace("{offset}", "0")
      .replaceAll(/\{(\w)\w*\}/g, "$1");
    const query = queries[path] ?? (readsRecords ? "?key=mine" : "");
    const body = method === "GET" ? null : JSON.stringify(bodies[path] ?? {});
    const answer = await ask(cluster[server], target + query, token, { method, body });
    const text = await answer.text();
    expect([400, 401], `${path}: ${text}`).not.toContain(answer.status);
    return { isRefused: answer.status === 403, text: text + [...answer.headers].join() };
  };
  await expectRights(
    restRights,
    routes.map((route) => [route.operationId, route]),
    send,
  );
});

test.each(["", "?offset=0", `?key=${secret}`, "?keyPrefix=c", "?key=mine&cursor=c"])(
  "a caller with keys can't read /data%s",
  async (query) => {
    for (const token of [tokens.keyed, tokens.user, tokens.mixed])
      expect((await ask(cluster.gateway, `/logs/${log}/data${query}`, token)).status).toBe(403);
  },
);

type Method = MethodDefinition<object, object>;

/** A message that names the log in whichever way the method has. Other fields are ignored. */
function messageOf(method: Method): Buffer {
  if (!method.path.startsWith("/log.")) return Buffer.alloc(0);
  const blank = method.requestDeserialize(Buffer.alloc(0));
  if (nameOf(method) === "Calls") {
    const calls = ([LogService.readKey, LogService.takeJobs] as unknown as Method[]).map(
      (one, id) => ({
        ...SharedCall.decode(Buffer.alloc(0)),
        id,
        method: nameOf(one),
        request: messageOf(one),
      }),
    );
    return method.requestSerialize({ calls });
  }
  const value = Buffer.from("new");
  const batch = { records: encodeRecords([{ value }]), count: 1 };
  const isByNumber = /\/(?:Produce|Consume|GetOutcome|ReadKey)/.test(method.path);
  const fields: Readonly<Record<string, object>> = {
    GetOutcome: { producerId: "p" },
    ChangeCursor: { change: { $case: "delete", value: {} } },
    ResetGroup: { to: { $case: "edge", value: "earliest" } },
    RewindQueue: { from: { $case: "edge", value: "earliest" } },
    ChangeJobs: { action: "drop" },
    ShareCursor: { action: "take", consumer: "c" },
    ProduceAtomic: { parts: ["own", log].map((name) => ({ log: name, ...batch })) },
    ProduceAtomics: {
      calls: ["own", log].map((name) => ({
        ...ProduceAtomicRequest.decode(Buffer.alloc(0)),
        parts: [{ log: name, ...batch }],
      })),
    },
    ProduceBatch: batch,
    ReadKey: { key: secret },
    TrimLog: { beforeOffset: 0n },
  };
  return method.requestSerialize({
    ...blank,
    record: { ...WireRecord.decode(Buffer.alloc(0)), value },
    log: isByNumber ? logId : log,
    name: log,
    topic: log,
    queue: { ...QueueName.decode(Buffer.alloc(0)), log, name: "q" },
    selection: { ...JobSelection.decode(Buffer.alloc(0)), state: "dead" },
    ...fields[nameOf(method)],
  });
}

function nameOf({ path }: Method): string {
  return path.slice(path.lastIndexOf("/") + 1);
}

test("every gRPC method", async () => {
  const same = (bytes: Buffer): Buffer => bytes;
  const send = async (method: Method, token: string): Promise<Answer> => {
    const client = new GrpcClient(cluster.leader.rpcAddr, credentialsWith({ token }));
    const call = client.makeBidiStreamRequest(method.path, same, same);
    let text = "";
    call.on("data", (bytes: Buffer) => (text += bytes.toString())).on("error", () => undefined);
    call.end(messageOf(method));
    const { code, details, metadata } = await new Promise<StatusObject>((resolve) =>
      call.on("status", resolve),
    );
    client.close();
    expect
      .soft([status.INVALID_ARGUMENT, status.UNAUTHENTICATED], `${method.path}: ${details}`)
      .not.toContain(code);
    // ProduceBatch and Calls refuse each item in its answer.
    const isRefused = code === status.PERMISSION_DENIED || text.includes("permission-denied");
    return { isRefused, text: text + details + Object.values(metadata.getMap()).join() };
  };
  const methods = [LogService, ClusterServiceService, RaftService].flatMap(
    (service) => Object.values(service) as Method[],
  );
  await expectRights(
    grpcRights,
    methods.map((method) => [nameOf(method), method]),
    send,
  );
});

/** Makes up a request in which each list has one item, and each text is the log's name. */
class Filler extends Reader {
  /** Among resources, 2 stands for a topic. */
  override int8 = (): number => 2;
  override int16 = (): number => 1;
  override int32 = (): number => 0;
  override int64 = (): number => 0;
  override length = (plainBytes: 2 | 4): number => (plainBytes === 2 ? log.length : 1);
  override take = (length: number): Buffer => Buffer.alloc(length, length === log.length ? log : 0);
  override skipTags = (): void => undefined;
}

test("every API of Kafka", async () => {
  const sasl = { mechanism: "plain", username: "any", password: tokenOf("read") } as const;
  const member = kafkaJs([cluster.leader.kafkaAddr ?? ""], { sasl }).consumer({
    groupId: log,
    maxWaitTimeInMs: 200,
  });
  onTestFinished(async () => member.disconnect());
  await member.subscribe({ topics: [log, unnamed] });
  await member.run({ eachMessage: async () => undefined });
  const send = async (api: Tables, token: string): Promise<Answer> => {
    // Later versions of Fetch have no names.
    const version = Math.min(api.versions[1], 12);
    const filled = api.request.read(new Filler(Buffer.alloc(0), { version, isFlexible: false }));
    const request = {
      ...(filled as object),
      transactionalId: null,
      isTrial: false,
      keyType: 0,
      sessionTimeoutMs: 10_000,
    };
    const { client } = await signIn(cluster.leader, token);
    client.socket.write(framed(encodeRequest(api, version, request)));
    const bytes = await client.receive();
    client.close();
    if (bytes === undefined) return { isRefused: true, text: "" };
    const json = JSON.stringify(decodeResponse(api, version, bytes));
    return { isRefused: /"errorCode":(?:29|30|31)\b/.test(json), text: json + bytes.toString() };
  };
  await expectRights(
    kafkaRights,
    [...tables.values()].map((api) => [api.name, api]),
    send,
  );
});
