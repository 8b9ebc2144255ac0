/** A delay belongs to one append, and doesn't depend on the clock of the client. */
import { describe, expect, test } from "vitest";

import type { ClientLog, ConsumedRecord } from "../../../../src/index.ts";
import { manualHttp } from "../fetch/manual-http.ts";
import { all, start } from "./cluster.ts";

const hourMs = 3_600_000;
const delay = "proglog-delay-ms";

type Step = (from: ConsumedRecord, next: ClientLog) => Promise<unknown>;
const handOn: Step = async ({ headers }, next) => next.produce("", { headers });
const spread: Step = async ({ headers }, next) => next.produce("", { headers: { ...headers } });
const copy: Step = async (record, next) => next.produceBatch([record]);
const byHand: Step = async ({ headers }, next) =>
  next.produce("", { headers: { ...headers, [delay]: `${hourMs}` } });
const change: Step = async ({ headers }, next) =>
  next.produce("", { headers: Object.assign(headers, { [delay]: "7000" }) });

describe.each([
  ["a job", { handOn: [handOn], spread: [spread], copy: [copy] }],
  ["a read record", { handOn: [handOn], copy: [copy, `${hourMs}`] }],
] as const)("the next step after %s", (from, own) => {
  const steps = { ...own, byHand: [byHand, `${hourMs}`], change: [change, "7000"] } as const;

  test.each(Object.entries(steps))("has only a delay that is meant: %s", async (_, terms) => {
    const [step, meant] = terms as readonly [Step, string?];
    const { client, log, queue, until } = await start();
    const next = client.log("next", { create: true });
    await log.produce("first", { delayMs: hourMs, headers: { tenant: "a" } });
    const seen: unknown[] = [];
    const run = async (record: ConsumedRecord): Promise<void> => {
      seen.push(record.headers[delay]);
      await step(record, next);
    };
    if (from === "a job") {
      queue.work(run);
      await queue.runNow();
      await until("done", 1);
    } else await run(await log.read(0));
    expect(seen).toEqual([`${hourMs}`]);
    expect((await next.read(0)).headers).toEqual({ tenant: "a", [delay]: meant });
  });
});

test("a typed log doesn't hand on runAt, but copies it with a whole record", async () => {
  const { cluster, client } = await start();
  const log = client.log<number>("jobs", { json: true });
  await log.produce(1, { runAt: cluster.clock.wallNow() + hourMs });
  const record = await log.read(0);
  await log.produceBatch([{ data: 2, headers: record.headers }, record]);
  expect((await all(log.consume())).map(({ headers }) => Object.keys(headers))).toEqual([
    ["proglog-run-at"],
    [],
    ["proglog-run-at"],
  ]);
});

describe("runAt", () => {
  function clientAt(time: string): ReturnType<typeof manualHttp> {
    const desk = manualHttp();
    desk.clock.wallNow = () => Date.parse(time);
    return desk;
  }

  test.each([
    ["1970-01-01T00:00:05Z", "2030-06-01T00:00:00.000Z"],
    ["2030-05-31T01:00:00Z", "2031-06-01T00:00:00.000Z"],
    ["2040-01-01T00:00:00Z", "2030-06-01T00:00:00.000Z"],
  ])("is sent by a client whose clock wrongly shows %s", async (time, runAt) => {
    const { client, next } = clientAt(time);
    client.produce("a", { runAt }).catch(() => undefined);
    expect(JSON.stringify((await next()).body)).toContain(runAt);
  });

  test.each([
    ["1970-01-01T00:00:05.000Z", 1.8e15],
    ["2030-01-01T00:00:00.000Z", "2031-02-01T00:00:00Z"],
  ])("is refused with the machine's time, %s, if it is too far", async (time, runAt) => {
    await expect(clientAt(time).client.produce("a", { runAt })).rejects.toThrow(time);
  });
});
