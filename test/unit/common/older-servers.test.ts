/** A request is refused, and never sent, if a server would ignore a part of it. */
import { expect, test } from "vitest";

import { ownApiVersion } from "../../../src/common/api/api-version.js";
import { logSettings } from "../../../src/common/api/log-settings.js";
import { sendUnlessOlder } from "../../../src/common/api/older-servers.js";
import type { In, Name } from "../../../src/common/api/operations.js";
import { queueSettings } from "../../../src/common/api/queues/settings.js";
import { ProglogError } from "../../../src/common/errors.js";
import type { ErrorCode } from "../../../src/common/errors.js";
import { suitsUnversionedServer } from "../../../src/common/api/release-probes.js";
import { bindings } from "../../../src/wire/bindings.js";
import { oneOf, selectionToWire } from "../../../src/wire/queues/queues.js";
import { manualHttp } from "../client/fetch/manual-http.js";

const queue = { log: "jobs", name: "q" };
const refused = { code: "unsafe-change", outcome: "not_applied", retryable: false };

/** Calls a server that has only the methods of release 0.3.0. */
async function ask(name: Name, request: In<Name>, code: ErrorCode = "not-found") {
  const sent: Name[] = [];
  const send = async (method: Name): Promise<never> => {
    sent.push(method);
    const isKnown = ["putQueue", "listJobs", "changeJobs"].includes(method);
    return isKnown ? ("made" as never) : Promise.reject(new ProglogError(code, "No."));
  };
  return [await sendUnlessOlder(name, request, send).catch((error: unknown) => error), sent];
}

test.each<[Name, In<Name>, Name]>([
  ["putQueue", { ...queue, settings: { attempts: 1, activeMax: 0 } }, "takeTicket"],
  ["putQueue", { ...queue, settings: { only: "newest" } }, "takeTicket"],
  ["putLog", { log: "jobs", settings: { localBytes: 0 } }, "takeTicket"],
  ["putLog", { log: "jobs", settings: { localMs: 1 } }, "takeTicket"],
  ["changeJobs", { ...queue, state: "any", action: "drop" }, "takeTicket"],
  ["listJobs", { ...queue, state: "waiting" }, "takeTicket"],
  ["findJob", { ...queue, offset: 0 }, "findJob"],
  ["listSchedules", { log: "jobs" }, "listSchedules"],
])("%s is refused: %o", async (name, request, sent) => {
  expect(await ask(name, request)).toMatchObject([refused, [sent]]);
});

test("no setting needs a higher level than this release reports", () => {
  const rows = [...Object.entries(logSettings), ...Object.entries(queueSettings)];
  expect(rows.filter(([, { since }]) => since > ownApiVersion)).toEqual([]);
});

test("what release 0.3.0 knows is sent as it is", async () => {
  const settings = { attempts: 1, activeMax: undefined };
  expect(await ask("putQueue", { ...queue, settings })).toEqual(["made", ["putQueue"]]);
  expect(await ask("listJobs", { ...queue, state: "dead" })).toEqual(["made", ["listJobs"]]);
});

test.each([
  [7, "made", ["takeTicket", "putQueue"]],
  [6, refused, ["takeTicket"]],
])("the reported level %i decides alone, so no probe raises the format", async (level, ...end) => {
  const sent: Name[] = [];
  const send = async (name: Name): Promise<never> => {
    sent.push(name);
    return (name === "takeTicket" ? { ticket: "1", level } : "made") as never;
  };
  const sending = sendUnlessOlder("putQueue", { ...queue, settings: { events: null } }, send);
  expect([await sending.catch((error: unknown) => error), sent]).toMatchObject(end);
});

test("a server without a level gets no field of a later release", async () => {
  const request = { ...queue, settings: {} };
  const probe = (): never => expect.unreachable("no probe knows of later releases");
  expect(await suitsUnversionedServer(request, 8, probe)).toBe(true);
  expect(await suitsUnversionedServer(request, 9, probe)).toBe(false);
});

test.each([
  [ownApiVersion + 1, ownApiVersion],
  [ownApiVersion - 1, ownApiVersion - 1],
  [undefined, undefined],
])("a hop that hears the level %s passes on %s", (level, passed) => {
  const { encodeAnswer, decodeAnswer } = bindings.takeTicket;
  expect(decodeAnswer(encodeAnswer({ ticket: "1", level }))().level).toBe(passed);
});

test("a change whose check gets no answer wasn't made", async () => {
  const [error] = await ask(
    "changeJobs",
    { ...queue, state: "any", action: "drop" },
    "unavailable",
  );
  expect(error).toMatchObject({ code: "unavailable", outcome: "not_applied" });
});

test("a server that would ignore `error` refuses the state that comes with it", async () => {
  const request = { ...queue, state: "dead", action: "drop", error: "x" } as const;
  const { selection } = selectionToWire(request);
  const send = async (name: Name): Promise<never> =>
    (name === "changeJobs" && oneOf(selection?.state, "state", "dead", "delayed", "any")) as never;
  await expect(sendUnlessOlder("changeJobs", request, send)).rejects.toMatchObject(refused);
});

test.each(["dead", "any"] as const)(
  "the state %s is unknown to servers without keyPrefix",
  (state) => {
    const { selection } = selectionToWire({ ...queue, state, keyPrefix: "a/" });
    expect(selection?.state).toBe(`${state}-with-prefix`);
  },
);

test.each(["log", null])("`events: %s` isn't sent to a server that ignores it", async (events) => {
  const send = async (): Promise<never> => ({ hasEvents: false }) as never;
  const sending = sendUnlessOlder("putQueue", { ...queue, settings: { events } }, send);
  await expect(sending).rejects.toMatchObject(refused);
});

test("over HTTP, an older server's own refusals become unsafe-change", async () => {
  const { client, next } = manualHttp();
  const listing = client.schedules().catch((error: unknown) => error);
  await (await next()).refuse("not-found");
  expect(await listing).toMatchObject(refused);
  const setting = client
    .queue("q")
    .set({ activeMax: 1 })
    .catch((error: unknown) => error);
  await (await next()).answer({ id: 1 });
  await (await next()).refuse("invalid-request", { field: "activeMax" });
  expect(await setting).toMatchObject(refused);
  const limiting = client.createLog("jobs", { localMs: 1 }).catch((error: unknown) => error);
  await (await next()).refuse("invalid-request", { field: "localMs" });
  expect(await limiting).toMatchObject(refused);
});
