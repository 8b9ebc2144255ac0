/** How operations travel. The previous release must understand every message. */
import { expect, test } from "vitest";

import { ownApiVersion } from "../../../src/common/api/api-version.ts";
import type { In, Name } from "../../../src/common/api/operations.ts";
import { ProduceBatchRequest } from "../../../src/gen/log/v1/log.ts";
import { bindings } from "../../../src/wire/bindings.ts";
import type { Binding } from "../../../src/wire/bindings.ts";
import { decodeBatchRequest, encodeBatchRequest } from "../../../src/wire/log-codec.ts";
import { selectionToWire } from "../../../src/wire/queues/queues.ts";

const id = "n4";

test.each<readonly [Name, In<Name>, string, string]>([
  ["addMember", { rpcAddr: "n4:1" }, "AddMember", "\n\x04n4:1"],
  ["removeMember", { id }, "RemoveMember", "\n\x02n4"],
  ["promoteMember", { id }, "PromoteMember", "\n\x02n4"],
  ["demoteMember", { id }, "DemoteMember", "\n\x02n4"],
  ["leave", { id }, "Leave", "\n\x02n4"],
  ["transferLeader", { id }, "TransferLeader", "\n\x02n4"],
  ["transferLeader", { id: undefined }, "TransferLeader", ""],
])("sends %s %o with %s", (operation, change, name, bytes) => {
  const { path, encodeRequest } = bindings[operation] as Binding<unknown, unknown>;
  expect(path).toBe(`/cluster.v1.ClusterService/${name}`);
  expect(encodeRequest(change).toString("latin1")).toBe(bytes);
});

test("a claim keeps its wait and its lease", () => {
  const claim = {
    type: "claim",
    log: "a",
    name: "b",
    holder: "c",
    waitMs: 5,
    leaseMs: 2000,
  } as const;
  const { encodeRequest, decodeRequest } = bindings.changeCursor;
  expect(decodeRequest(encodeRequest(claim))(false)).toEqual(claim);
});

test("a batch with a job has no count for servers that don't know jobs", () => {
  const job = { log: "a", queue: "b", lease: "c" };
  const batch = { id: 1, records: Buffer.from("r"), count: 3, timeoutMs: 0, job };
  const wire = encodeBatchRequest(batch);
  expect(ProduceBatchRequest.decode(wire)).toMatchObject({ count: 0, job: { ...job, count: 3 } });
  expect(decodeBatchRequest(wire)).toEqual(batch);
});

test.each([[undefined], [[]], [["a"]]])("a worker's leases %j arrive as they are", (holding) => {
  const take = { log: "a", name: "b", worker: "c", max: 0, holding, turn: "" };
  const { encodeRequest, decodeRequest } = bindings.takeJobs;
  expect(decodeRequest(encodeRequest(take))(false)).toEqual(take);
});

test.each([
  [ownApiVersion + 1, ownApiVersion],
  [ownApiVersion - 1, ownApiVersion - 1],
  [undefined, undefined],
])("a hop that hears the level %s passes on %s", (level, passed) => {
  const { encodeAnswer, decodeAnswer } = bindings.takeTicket;
  expect(decodeAnswer(encodeAnswer({ ticket: "1", level }))().level).toBe(passed);
});

test.each([
  [{ state: "dead", error: "x" }, "dead-with-error"],
  [{ state: "dead", keyPrefix: "a/" }, "dead-with-prefix"],
  [{ state: "any", keyPrefix: "a/" }, "any-with-prefix"],
] as const)("the selection %j has the state %s on the wire", (selection, state) => {
  expect(selectionToWire({ log: "jobs", name: "q", ...selection }).selection?.state).toBe(state);
});
