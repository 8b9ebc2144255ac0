/**
 * `proglog consume --cursor` and `--shared` on a simulated cluster: which command reads, and
 * what a command does after it has lost its cursor.
 */
import { PassThrough } from "node:stream";

import { expect, onTestFinished, test } from "vitest";

import { runProglog } from "../../../../src/cli/proglog/command-line.ts";
import { exitCodes } from "../../../../src/cli/proglog/exit-codes.ts";
import { TestCluster } from "../../../../src/testing/index.ts";
import type { TestClient } from "../../../../src/testing/index.ts";
import { surroundingsOf } from "./run-with.ts";

interface Reader {
  readonly client: TestClient;
  readonly complaints: readonly string[];
  readonly ended: Promise<number>;
  printed(): string;
  stop(): void;
}

/** Starts `proglog consume --cursor mails --follow` with these flags. */
function read(cluster: TestCluster, flags: string[] = []): Reader {
  let onWarning: ((message: string) => void) | undefined;
  const client = cluster.client({ onWarning: (message) => onWarning?.(message) });
  const complaints: string[] = [];
  const stdout = new PassThrough();
  let text = "";
  stdout.on("data", (chunk: Buffer) => (text += chunk.toString()));
  let stop = (_name: string): void => undefined;
  const asked = new Promise<string>((resolve) => (stop = resolve));
  const args = ["consume", "--cursor", "mails", "--follow", ...flags];
  const ended = runProglog(args, {
    ...surroundingsOf(client, complaints, stdout),
    connect: async (options) => {
      ({ onWarning } = options);
      return client;
    },
    listenForStop: () => ({ asked, forced: new Promise<never>(() => undefined) }),
  });
  return { client, complaints, ended, printed: () => text, stop: () => stop("SIGTERM") };
}

async function start(): Promise<TestCluster> {
  const cluster = await TestCluster.start({ nodes: 3, seed: 1 });
  onTestFinished(async () => cluster.close());
  await cluster.client().produceBatch(["a", "b"]);
  return cluster;
}

test("a command that is stopped gives its cursor back, and a waiting command continues", async () => {
  const cluster = await start();
  const active = read(cluster);
  await cluster.until(() => active.printed() === "a\nb\n");
  const standby = read(cluster);
  await cluster.until(() => standby.complaints.length === 1);
  expect(standby.complaints[0]).toMatch(
    /^\S+ holds the cursor mails .* Waiting until it's free\.$/,
  );
  await cluster.advance(60_000);
  active.stop();
  expect(await active.ended).toBe(exitCodes.done);
  await cluster.client().produce("c");
  await cluster.until(() => standby.printed() === "c\n");
  standby.stop();
  expect(await standby.ended).toBe(exitCodes.done);
  expect(await cluster.client().cursor("mails")).toMatchObject({ holder: null, offset: 3 });
});

test("a command fails if another reader has taken over its cursor", async () => {
  const cluster = await start();
  const cutOff = read(cluster);
  const client = cluster.client();
  await cluster.until(async () => (await client.cursors())[0]?.offset === 2);
  cluster.partition([cutOff.client]);
  const successor = read(cluster);
  await client.produce("c");
  await cluster.until(() => successor.printed() === "c\n");
  cluster.heal();
  expect(await cutOff.ended).toBe(exitCodes.couldNot);
  expect(cutOff.printed()).toBe("a\nb\n");
  expect(cutOff.complaints).toEqual([
    "The cursor mails was created at the start of the log.",
    expect.stringMatching(
      /^This consumer has lost the cursor "mails"\. \S+ holds it now\. Context: .* \(cursor-/,
    ),
  ]);
  successor.stop();
  await successor.ended;
});

test("a command with a filter moves its cursor past the records that don't match", async () => {
  const cluster = await start();
  const client = cluster.client();
  await client.createLog("default", { keys: true });
  const reader = read(cluster, ["--exclusive", "--key", "mine"]);
  await client.produceBatch([{ key: "mine", value: "c" }, "d", "e"]);
  await cluster.until(async () => (await client.cursors())[0]?.offset === 5);
  reader.stop();
  expect([await reader.ended, reader.printed()]).toEqual([exitCodes.done, "c\n"]);
});

test.each([[[]], [["--no-exclusive"]]])(
  "with %j, a command fails if its cursor is reset, and leaves the cursor there",
  async (flags) => {
    const cluster = await start();
    const client = cluster.client();
    const reader = read(cluster, flags);
    await cluster.until(async () => (await client.cursors())[0]?.offset === 2);
    await client.setCursor("mails", 0, { reset: true });
    await client.produce("c");
    expect(await reader.ended).not.toBe(exitCodes.done);
    expect(await client.cursor("mails")).toMatchObject({ offset: 0 });
  },
);

test("commands with --shared divide the records, and one that stops hands its keys over", async () => {
  const cluster = await start();
  const [first, second] = [read(cluster, ["--shared"]), read(cluster, ["--shared"])];
  const lines = () => (first.printed() + second.printed()).split("\n").filter(Boolean);
  const values = Array.from({ length: 50 }, (_, nth) => `${nth}`);
  await cluster.advance(2000);
  await cluster.client().produceBatch(values);
  await cluster.until(() => lines().length >= 52);
  expect([first, second].map((one) => one.printed().length > 20)).toEqual([true, true]);
  first.stop();
  expect(await first.ended).toBe(exitCodes.done);
  await cluster.client().produceBatch(values.map((value) => `later ${value}`));
  await cluster.until(() => lines().length >= 102);
  second.stop();
  expect([await second.ended, lines().length, new Set(lines()).size]).toEqual([0, 102, 102]);
});
