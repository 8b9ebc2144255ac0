/**
 * Named logs on real processes: they go on through the loss of a leader, and readers and writers of
 * a deleted log never reach the next one with the same name.
 */
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";

import { Client } from "../../../src/client/client.ts";
import type { ClientLog } from "../../../src/client/grpc/client-log.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { calmFlags } from "../../support/cluster/members.ts";
import { until } from "../../support/cluster/poll.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";

let cluster: TestCluster;

beforeAll(async () => {
  cluster = await TestCluster.start({ nodeCount: 3, flags: calmFlags });
});

afterAll(async () => {
  await cluster.close();
});

showLogsOnFailure(() => cluster);

function newClient(): Client {
  const client = new Client({ servers: cluster.nodes.map(({ rpcAddr }) => rpcAddr) });
  onTestFinished(async () => client.close());
  return client;
}

/** Kills the leader, and resolves when it is back and follows another one. */
async function killLeader(): Promise<void> {
  const leader = await cluster.leader();
  await leader.kill9();
  leader.restart();
  await cluster.untilVoters(3);
}

test("two logs are written and followed through the loss of the leader, each in its own order", async () => {
  const client = newClient();
  const count = 3000;
  const names = ["orders", "payments"];
  const following = names.map(async (name) => {
    await client.createLog(name);
    const texts: string[] = [];
    for await (const record of newClient().log(name).consume({ follow: true })) {
      expect(record.offset).toBe(texts.length);
      texts.push(record.text());
      if (texts.length === count) break;
    }
    return texts;
  });
  const expected = names.map((name) => Array.from({ length: count }, (_, nth) => `${name} ${nth}`));
  const writing = names.map(async (name, at) => {
    const log = client.log(name, { create: true });
    for (const [nth, text] of (expected[at] ?? []).entries()) {
      const receipt = log.produce(text);
      if (nth % 10 === 0) await receipt;
      else receipt.catch(() => undefined);
    }
    await log.flush();
  });
  await until("some appends", async () => {
    const logs = await client.logs();
    return logs.every(({ name, endOffset }) => name === "default" || endOffset > 100) || undefined;
  });
  await killLeader();
  await Promise.all(writing);
  expect(await Promise.all(following)).toEqual(expected);
});

/** What one object of a log has written and read, until the log was deleted. */
interface Session {
  /** Values by offset. */
  readonly read: string[];
  /** The offsets that its own values got. */
  readonly written: Map<string, number>;
}

async function untilDeleted(work: () => Promise<void>): Promise<void> {
  try {
    await work();
    expect.unreachable();
  } catch (error) {
    if (!(error instanceof ProglogError) || error.code !== "unknown-log") throw error;
  }
}

/** If a try was lost with the leader, the next one's refusal is the cause of an unknown outcome. */
function throwRefusal(error: ProglogError): never {
  throw error.code === "outcome-unknown" && error.cause instanceof Error ? error.cause : error;
}

test("100 readers and writers of a log that is deleted and created again never confuse the old log with the new one", async () => {
  const rounds = 5;
  const manager = newClient();
  const clients = Array.from({ length: 25 }, newClient);
  const sessions: Session[] = [];
  let isOver = false;

  /** Reads and writes with one object until its log is deleted. */
  async function use(log: ClientLog, name: string): Promise<void> {
    const session: Session = { read: [], written: new Map() };
    sessions.push(session);
    const write = async (writer: string): Promise<void> => {
      for (let nth = 0; ; nth += 1) {
        const value = `${name} ${writer} ${nth}`;
        session.written.set(value, (await log.produce(value).catch(throwRefusal)).offset);
      }
    };
    const read = async (): Promise<void> => {
      let next = 0;
      for await (const record of log.consume({ follow: true })) {
        expect(record.offset).toBe(next);
        session.read[next] ??= record.text();
        expect(record.text()).toBe(session.read[next]);
        next += 1;
      }
    };
    const works = [read, read, async () => write("a"), async () => write("b")];
    await Promise.all(works.map(untilDeleted));
    // The object doesn't switch to the next log with the same name.
    await untilDeleted(async () => {
      await log.produce(`${name} late`);
    });
  }

  async function useAll(client: Client, at: number): Promise<void> {
    for (let nth = 0; !isOver; nth += 1) await use(client.log("queue"), `${at}.${nth}`);
  }

  await manager.createLog("queue");
  const using = Promise.all(clients.map(useAll));
  for (let round = 0; round < rounds; round += 1) {
    await until("records in the log", async () => {
      const [queue] = await manager.logs({ prefix: "queue" });
      return (queue?.endOffset ?? 0) > 200 || undefined;
    });
    if (round === 2) await killLeader();
    isOver = round === rounds - 1;
    await manager.deleteLog("queue");
    if (!isOver) await manager.createLog("queue");
  }
  await using;

  const logs = new Map<string, string[]>();
  for (const { read } of sessions) {
    const [first] = read;
    if (first !== undefined && read.length > (logs.get(first)?.length ?? 0)) logs.set(first, read);
  }
  expect(logs.size).toBe(rounds);
  const values = [...logs.values()].flat();
  expect(new Set(values).size).toBe(values.length);
  expect(values.filter((value) => value.endsWith("late"))).toEqual([]);
  for (const { read, written } of sessions) {
    const log = logs.get(read[0] ?? "") ?? [];
    expect(read).toEqual(log.slice(0, read.length));
    for (const [value, offset] of written) {
      if (offset < log.length && read.length > 0) expect(log[offset]).toBe(value);
    }
  }
});
