/**
 * Each setting and each newer call, sent to servers of every lower level, fails with
 * `unsafe-change` and changes nothing.
 *
 * A real node plays the older servers. The levels in this file are those of the releases' protocol
 * files, so never copy them from the tables that they check.
 */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";

import { startGateway } from "../../../src/agent/gateway.js";
import { gatewayOptions } from "../../../src/agent/options/gateway-options.js";
import { resolveOptions } from "../../../src/agent/options/option-sources.js";
import type { ClientName } from "../../../src/client/core/calls.js";
import { partsOf } from "../../../src/client/core/log-base.js";
import { HttpClient } from "../../../src/client/http.js";
import { ownApiVersion } from "../../../src/common/api/api-version.js";
import { operationNames, operations } from "../../../src/common/api/operations.js";
import type { In, Name } from "../../../src/common/api/operations.js";
import { ProglogError } from "../../../src/common/errors.js";
import { Client, startNode } from "../../../src/index.js";
import type { EmbeddedNode, LogSettings, QueueSettings } from "../../../src/index.js";
import { NodeConnection } from "../../../src/wire/node-connection.js";
import { until } from "../../support/cluster/poll.js";

/** Each setting with its level, and a value that would change it. */
type Samples<Settings> = { [Key in keyof Settings]-?: readonly [number, Settings[Key]] };

const queueSamples: Samples<QueueSettings> = {
  attempts: [3, 9],
  backoffMs: [3, 9],
  backoffMsMax: [3, 9000],
  leaseMs: [3, 9000],
  deadMs: [3, 9],
  order: [3, "none"],
  paused: [3, true],
  activeMax: [4, 9],
  startsMax: [4, 9],
  startsPerMs: [4, 9],
  only: [4, "newest"],
  priorities: [6, true],
  events: [7, "events"],
  tenantSeparator: [11, "/"],
  tenantActiveMax: [11, 9],
  tenantIntervalMs: [11, 9],
};

const logSamples: Samples<LogSettings> = {
  retentionBytes: [2, 2 ** 30],
  retentionMs: [2, 2 ** 30],
  keys: [2, false],
  compact: [4, true],
  compactAfterMs: [4, 9],
  tombstoneMs: [4, 9],
  localBytes: [4, 2 ** 30],
  localMs: [4, 2 ** 30],
};

const log = "default";
const queue = { log, name: "q" };
const dead = { ...queue, state: "dead" } as const;

/** The calls that came after release 0.1.0, each with its level and a request. */
const callSamples: { [N in ClientName]?: readonly [number, In<N>] } = {
  listLogs: [2, {}],
  putLog: [2, { log: "new", settings: {} }],
  deleteLog: [2, { log: "events" }],
  findCursor: [2, queue],
  listCursors: [2, { log }],
  changeCursor: [2, { ...queue, type: "put", offset: 0 }],
  listAllCursors: [3, {}],
  putQueue: [3, { log, name: "new", settings: {} }],
  findQueue: [3, queue],
  listQueues: [3, {}],
  deleteQueue: [3, queue],
  takeJobs: [3, { ...queue, worker: "w", max: 1 }],
  settleJobs: [3, { ...queue, worker: "w" }],
  listJobs: [3, dead],
  changeJobs: [3, { ...dead, action: "drop" }],
  compactLog: [4, { log }],
  erase: [4, { log, key: "k" }],
  listErasures: [4, { log }],
  listTopics: [4, {}],
  findTopic: [4, { log }],
  listGroups: [4, {}],
  findGroup: [4, { name: "g" }],
  resetGroup: [4, { ...queue, to: "earliest" }],
  findJob: [4, { ...queue, offset: 0 }],
  putSchedule: [4, { ...queue, everyMs: 60_000, value: Buffer.from("v"), json: false }],
  listSchedules: [4, { log }],
  deleteSchedule: [4, queue],
  acceptDamage: [5, { log }],
  findKeyedJob: [6, { ...queue, key: "k" }],
  listFinished: [6, queue],
  checkJobOptions: [6, { log }],
  findResult: [7, { log, queueId: 1, job: 0 }],
  jobHistory: [7, { ...queue, offset: 0 }],
  runSchedule: [7, queue],
  listKeys: [9, { log }],
  keyHistory: [9, { log, key: "k" }],
  shareCursor: [12, { ...queue, action: "take", consumer: "c" }],
};

/** The levels of all other operations. Clients fall back from them, or only nodes call them. */
const otherLevels: Partial<Record<Name, number>> = {
  ...{ status: 1, explain: 1, outcome: 1, leave: 1, transferLeader: 1, addMember: 1 },
  ...{ removeMember: 1, promoteMember: 1, demoteMember: 1, findLog: 2, changeTopic: 3 },
  ...{ createTopic: 4, growTopic: 4, trimPartition: 4, wipeState: 4, takeTicket: 4 },
  ...{ bucketReport: 5, bucketTask: 5, compareState: 5, readKey: 6, accessDigest: 7 },
  ...{ produceAtomic: 5, produceAtomics: 5, produceSeries: 5 },
};

interface Case {
  readonly since: number;
  readonly name: Name;
  /** The field that an older server doesn't know, if it may have the call. */
  readonly field?: string;
  readonly send: (client: Client) => Promise<unknown>;
}

function asking<N extends ClientName>(name: N, request: In<N>): Pick<Case, "name" | "send"> {
  const send = async (client: Client): Promise<unknown> => {
    const { calls } = partsOf(client);
    return calls.run({}, [], async (limits) => calls.ask(name, request, limits));
  };
  return { name, send };
}

const cases: readonly Case[] = [
  ...Object.entries(callSamples).map(([name, [since, request]]) => ({
    since,
    ...asking(name as ClientName, request as never),
  })),
  ...Object.entries(queueSamples).map(([field, [since, value]]) => ({
    ...{ since, field, name: "putQueue" as const },
    send: async (client: Client) => client.queue("q").set({ [field]: value }),
  })),
  ...Object.entries(logSamples).map(([field, [since, value]]) => ({
    ...{ since, field, name: "putLog" as const },
    send: async (client: Client) => client.createLog("events", { [field]: value }),
  })),
  { since: 4, ...asking("changeJobs", { ...queue, state: "any", action: "drop" }) },
  { since: 7, field: "error", ...asking("changeJobs", { ...dead, action: "drop", error: "x" }) },
  { since: 11, field: "keyPrefix", ...asking("listJobs", { ...dead, keyPrefix: "x" }) },
  {
    ...{ since: 11, field: "keyPrefix", name: "changeJobs" },
    send: async (client) => client.queue("q").cancel({ state: "any", keyPrefix: "x" }),
  },
  {
    since: 5,
    name: "produceAtomic",
    send: async (client) => client.produceAtomic([{ log: client, records: ["v"] }]),
  },
];

function levelOfCall(name: Name): number {
  return callSamples[name as ClientName]?.[0] ?? otherLevels[name] ?? NaN;
}

/** The level that the node plays, and the case under way. */
let played: { readonly level: number; readonly now: Case } | undefined;

/** An older gRPC server lacks the newer methods, ignores the newer fields, and reports no level. */
function playOverGrpc(): void {
  const { call } = NodeConnection.prototype;
  vi.spyOn(NodeConnection.prototype, "call").mockImplementation(async function (
    this: NodeConnection,
    name,
    request,
    terms,
  ) {
    if (played === undefined) return call.call(this, name, request, terms);
    const { level, now } = played;
    if (level < levelOfCall(name)) throw new ProglogError("not-found", "There is no such method.");
    if ("error" in request && request.error !== undefined)
      throw new ProglogError("invalid-request", "state must be dead or delayed or any.");
    const known =
      "settings" in request && now.field !== undefined
        ? { ...request, settings: { ...request.settings, [now.field]: undefined } }
        : { ...request, ...("keyPrefix" in request && { keyPrefix: undefined }) };
    const answer = await call.call(this, name, known, terms);
    if (name === "checkJobOptions") return { hasEvents: level >= 7 };
    if (name !== "takeTicket") return answer;
    return Object.assign({}, answer, { level: level >= 9 ? level : undefined });
  });
}

/** An older HTTP server refuses both the newer routes and the newer fields. */
const olderFetch: typeof fetch = async (input, init) => {
  const { origin, pathname } = new URL(input);
  if (played === undefined || /^\/(livez|readyz)/.test(pathname)) return fetch(input, init);
  const { level, now } = played;
  const name = pathname === "/ticket" ? "takeTicket" : now.name;
  const { field } = now;
  if (level < levelOfCall(name) || (name === now.name && field === undefined))
    return fetch(`${origin}/unknown`);
  if (!`${input as string} ${init?.body as string}`.match(`[?&"]${field}[="]`))
    return fetch(input, init);
  const problem = { code: "invalid-request", detail: "Unknown.", outcome: "not_applied", field };
  return Response.json(problem, { status: 400 });
};

let directory: string;
let node: EmbeddedNode;
let gateway: Awaited<ReturnType<typeof startGateway>>;
const clients: Record<string, Client> = {};

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), "proglog-levels-"));
  node = await startNode({ dataDir: directory, httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" });
  const argv = { join: node.rpcAddr, "http-addr": "127.0.0.1:0" };
  const inputs = { argv, env: {}, hostname: "gateway", readFile: () => "" };
  const quiet = { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() };
  gateway = await startGateway(gatewayOptions(resolveOptions(inputs)), quiet);
  const isReady = async () => (await fetch(`http://${gateway.httpAddr}/readyz`)).ok || undefined;
  await until("the gateway", isReady);
  for (const name of [log, "events"]) await node.client.createLog(name, { keys: true });
  await node.client.queue("q").set({});
  const overHttp = (address: string, send = fetch) =>
    new HttpClient({ servers: [`http://${address}`], fetch: send }) as unknown as Client;
  clients["Client"] = new Client({ servers: [node.rpcAddr] });
  clients["HttpClient"] = overHttp(node.httpAddr, olderFetch);
  clients["HttpClient through a new gateway"] = overHttp(gateway.httpAddr);
  await node.client.produce("job", { key: "k" });
  playOverGrpc();
});

afterAll(async () => {
  vi.restoreAllMocks();
  for (const part of [...Object.values(clients), gateway, node]) await part.close();
  await rm(directory, { recursive: true, force: true });
});

/** Rises with every change. */
async function commitIndex(): Promise<unknown> {
  const status = (await (await fetch(`http://${node.httpAddr}/cluster`)).json()) as object;
  return Reflect.get(status, "commitIndex");
}

test("every operation has its level, and declares it unless its callers do without it", () => {
  expect(operationNames.filter((name) => Number.isNaN(levelOfCall(name)))).toEqual([]);
  const declared = operationNames.filter((name) => typeof operations[name].needs === "number");
  expect(declared.filter((name) => operations[name].needs !== levelOfCall(name))).toEqual([]);
  expect(Math.max(...cases.map(({ since }) => since))).toBe(ownApiVersion);
});

describe.each(["Client", "HttpClient", "HttpClient through a new gateway"])("%s", (way) => {
  test.each(Array.from({ length: ownApiVersion - 1 }, (_, at) => at + 1))(
    "level %i",
    async (level) => {
      const before = await commitIndex();
      const wrong: unknown[] = [];
      for (const now of cases.filter(({ since }) => since > level)) {
        played = { level, now };
        const error = await now.send(clients[way] as Client).catch((thrown: unknown) => thrown);
        const { code, outcome, message } = Object(error) as ProglogError;
        if (code !== "unsafe-change" || outcome !== "not_applied")
          wrong.push([now.name, now.field, code, message]);
      }
      played = undefined;
      expect(wrong).toEqual([]);
      expect([await commitIndex(), typeof before]).toEqual([before, "number"]);
    },
  );
});

test("a gateway reports a level only if its leader does", async () => {
  const levelAt = async (level: number): Promise<unknown> => {
    played = { level, now: cases[0] as Case };
    const ticket = (await (await fetch(`http://${gateway.httpAddr}/ticket`)).json()) as object;
    played = undefined;
    return Reflect.get(ticket, "level");
  };
  expect([await levelAt(8), await levelAt(ownApiVersion)]).toEqual([undefined, ownApiVersion]);
});
