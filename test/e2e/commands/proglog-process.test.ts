/**
 * The command line of `proglog`, in this process and without a cluster. Only a valid command gets
 * as far as asking for a client.
 */
import { PassThrough, Readable, Writable } from "node:stream";

import { describe, expect, test, vi } from "vitest";

import { runProglog } from "../../../src/cli/proglog/command-line.ts";
import { proglogCommands } from "../../../src/cli/proglog/commands.ts";
import { errorLineOf } from "../../../src/cli/proglog/error-line.ts";
import { exitCodeMeanings, exitCodeOf, exitCodes } from "../../../src/cli/proglog/exit-codes.ts";
import type { Client } from "../../../src/client/client.ts";
import type { ClientOptions } from "../../../src/client/grpc/options.ts";
import { ConsumedRecord } from "../../../src/client/grpc/record.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import { systemClock, systemRandom } from "../../../src/common/system.ts";
import { rowsUnder } from "../../repo/docs/tables.ts";
import { read } from "../../repo/tidy/tree.ts";
import { runWith } from "../../unit/cli/proglog/run-with.ts";
import { ManualClock } from "../../unit/client/manual-clock.ts";

interface Heard {
  readonly code: number;
  readonly complaints: readonly string[];
  /** The options of the client. `undefined` if the command didn't ask for one. */
  readonly connection: ClientOptions | undefined;
}

/** Runs a command line up to the point where it would connect. */
async function hear(args: readonly string[], env: Record<string, string> = {}): Promise<Heard> {
  const complaints: string[] = [];
  let connection: ClientOptions | undefined;
  const never = new Promise<never>(() => undefined);
  const code = await runProglog(args, {
    env,
    version: "0",
    hostname: "here",
    clock: systemClock,
    random: systemRandom,
    stdin: Readable.from([]),
    stdout: new PassThrough(),
    terminals: { stdin: false, stderr: false },
    complain: (line) => void complaints.push(line),
    writeError: () => expect.unreachable(),
    listenForStop: () => ({ asked: never, forced: never }),
    exit: () => expect.unreachable(),
    connect: async (options) => {
      connection = options;
      throw new ProglogError("unavailable", "That is far enough.");
    },
  });
  return { code, complaints, connection };
}

describe("wrong usage", () => {
  test.each([
    [[], "Name a command."],
    [
      ["get", "0"],
      'Unknown command "get"; the commands are produce, consume, keys, logs, cursors,',
    ],
    [["produce", "--keys", "1", "x"], "Unknown argument: keys."],
    [["produce", "--key", "1", "--key", "2", "x"], "--key is given 2 times; give it once."],
    [["produce", "--key"], "--key needs a value."],
    [["produce", "--help=x", "x"], "--help takes no value."],
    [["members", "remove", "n1", "--version=1"], "--version takes no value."],
    [["produce", "--header", "novalue", "x"], `--header can't be "novalue"; it takes name=value.`],
    [["produce", "--header", "=v", "x"], `--header can't be "=v"; it takes name=value.`],
    [["produce", "--header", "a=1", "--header", "a=2", "x"], `--header names "a" twice.`],
    [["produce", "--expected-offset", "-1", "x"], `--expected-offset can't be "-1"`],
    [["produce", "--value-json", "{"], `"{" isn't JSON.`],
    [["consume", "--from", "middle"], `--from can't be "middle"; it takes an offset, earliest`],
    [["consume", "--from", "2026-02-30T12:00:00Z"], "or a time such as -1h"],
    [["consume", "--from", "01/02/2026"], "or a time such as -1h"],
    [["consume", "--limit", "0"], `--limit can't be "0"; it takes an integer from 1`],
    [["consume", "--raw", "--json"], "Use --raw or --json, not both."],
    [
      ["members", "fly"],
      `Unknown action "fly" for members; use list, add, remove, promote or demote.`,
    ],
    [["members", "list", "n1"], "members list shows all members"],
    [["members", "add"], "members add needs the node's gRPC address."],
    [["members", "add", "n1"], `members add needs an address, host:port, not "n1".`],
    [["members", "remove"], "members remove needs a member's name or id."],
    [
      ["logs", "drop", "a"],
      `Unknown action "drop" for logs; use list, show, create, set, compact, trim, accept-damage or delete.`,
    ],
    [["logs", "list", "a"], "logs list takes --prefix, not a name."],
    [["logs", "create"], "logs create needs the name of a log."],
    [["logs", "create", "a", "--prefix", "b"], "Only logs list takes --prefix."],
    [["logs", "create", "a", "--retention-bytes", "1"], `--retention-bytes can't be "1". Use 0 or`],
    [
      ["logs", "set", "a"],
      "logs set needs a setting, such as --retention-ms, --keys or --compact.",
    ],
    [["logs", "delete", "a", "--retention-ms", "0"], "logs delete takes no settings"],
    [["logs", "--keys"], "logs list takes no settings"],
    [["consume", "--key", "a", "--key-prefix", "a"], "Use --key or --key-prefix, not both."],
    [["consume", "--cursor", "a", "--from", "1"], "Use --from or --cursor, not both."],
    [["consume", "--exclusive"], "--exclusive needs --cursor."],
    [["cursors", "move", "a"], `Unknown action "move" for cursors; use list, set or delete.`],
    [["cursors", "list", "a"], "cursors list shows all cursors"],
    [["cursors", "delete"], "cursors delete needs the name of a cursor."],
    [["cursors", "delete", "a", "1"], "cursors delete takes no offset."],
    [["cursors", "delete", "a", "--reset"], "Only cursors set takes --reset."],
    [["cursors", "set", "a", "x"], "cursors set needs the next record to read"],
    [["bench", "--in-flight", "0"], `--in-flight can't be "0"`],
    [["status", "--timeout", "10"], `--timeout can't be "10"; it takes a time from 1ms to 24h`],
    [["status", "--server", "10.0.0.1"], `--server can't be "10.0.0.1"; it takes host:port.`],
    [["status", "--server", "a:1,,b:2"], `--server can't be ""; it takes host:port.`],
  ])("%j prints one line with a hint, exits with 2 and doesn't connect", async (args, message) => {
    const { code, complaints, connection } = await hear(args);
    expect({ code, connection }).toEqual({ code: exitCodes.usage, connection: undefined });
    expect(complaints).toHaveLength(1);
    expect(complaints[0]).toContain(message);
    expect(complaints[0]).toMatch(/^[^\n]* See proglog ([a-z-]+ )?--help\.$/);
  });

  test("in the environment is refused in the same way", async () => {
    const { code, complaints } = await hear(["status"], { PROGLOG_SERVER: "nowhere" });
    expect(code).toBe(exitCodes.usage);
    expect(complaints[0]).toContain(`PROGLOG_SERVER can't be "nowhere"`);
  });
});

describe("a command", () => {
  test.each([
    ["the default", ["status"], {}, ["127.0.0.1:8400"]],
    ["the environment", ["status"], { PROGLOG_SERVER: "a:1, b:2" }, ["a:1", "b:2"]],
    [
      "a list",
      ["status", "--server", "a:1,[::1]:2"],
      { PROGLOG_SERVER: "c:3" },
      ["a:1", "[::1]:2"],
    ],
    ["a flag given twice", ["--server", "a:1", "status", "--server", "b:2"], {}, ["a:1", "b:2"]],
  ])("finds its servers in %s", async (_what, args, env: Record<string, string>, servers) => {
    const { connection } = await hear(args, env);
    expect(connection?.servers).toEqual(servers);
  });

  test.each([
    [["consume", "--from", "-10"]],
    [["consume", "--from", "latest", "-f", "--local"]],
    [["consume", "--from", "2026-01-31T12:00:00Z"]],
    [["consume", "--from", "2026-01-31 12:00", "--to", "-1h"]],
    [["consume", "--from", "2026-01-31t12:00:00.5+01:00"]],
    [["produce", "--header", "a=b", "value", "--header", "c=d=e", "", "--", "-1"]],
    [["members", "promote", "n1", "--json"]],
    [["members", "list"]],
    [["logs", "set", "a", "--retention-ms", "86400000"]],
    [["logs", "set", "a", "--no-keys"]],
    [["consume", "--key", ""]],
    [["transfer-leader"]],
  ])("can be %j", async (args) => {
    const { connection, code } = await hear(args);
    expect(connection).toBeDefined();
    expect(code).toBe(exitCodes.couldNot);
  });

  test("can have a timeout for reads and appends", async () => {
    const { connection } = await hear(["status", "--timeout", "1.5s", "--no-discovery"]);
    expect(connection).toMatchObject({
      readTimeoutMs: 1500,
      deliveryTimeoutMs: 1500,
      discovery: false,
    });
  });
});

test("PEM text can follow its flag, and isn't printed if the shell has split it", async () => {
  const pem = "-----BEGIN CERTIFICATE-----\nc2VjcmV0\n-----END CERTIFICATE-----";
  expect((await hear(["status", "--tls-ca", pem])).connection?.tlsCa).toBe(pem);
  const { code, complaints } = await hear(["status", "--tls-ca", ...pem.split(/\s/)]);
  expect(code).toBe(exitCodes.usage);
  expect(complaints.join()).not.toContain("c2VjcmV0");
});

test.each([
  "status --token Bearer hunter2",
  "produce --token=bearer hunter2",
  "status --token = hunter2",
  "status --server https://u:hunter2@a:1",
  "status --server https://u:hunter2,x@a:1",
])("%s is refused, and the secret isn't printed", async (line) => {
  const { code, complaints } = await hear(line.split(" "));
  expect(code).toBe(exitCodes.usage);
  expect(complaints.join()).not.toContain("hunter2");
});

test("a command belongs to the trace in its environment", async () => {
  const traceparent = `00-${"a".repeat(32)}-${"b".repeat(16)}-01`;
  const client = { ready: async () => Promise.resolve(), produce: async () => ({ offset: 7 }) };
  const whole = { ...client, log: () => client, close: async () => Promise.resolve() };
  const connect = vi.fn(async () => whole as unknown as Client);
  await runWith(client, ["produce", "x"], { env: { TRACEPARENT: traceparent }, connect });
  expect(connect).toHaveBeenCalledWith(expect.objectContaining({ traceparent }));
  const env = { TRACEPARENT: traceparent, TRACESTATE: "a=1" };
  await runWith(client, ["produce", "x"], { env, connect });
  const joined = `a=1,${traceparent}`;
  expect(connect).toHaveBeenLastCalledWith(expect.objectContaining({ traceparent: joined }));
});

test("the outcome is unknown if the offset of a record can't be printed", async () => {
  const full = Object.assign(new Error("no space left"), { code: "ENOSPC" });
  const client = {
    ready: async () => Promise.resolve(),
    produceBatch: async () => Promise.resolve({ offset: 7, timestampMs: 0, duplicate: false }),
  };
  const stdout = new Writable({ write: (_chunk, _encoding, done) => done(full) });
  const { code, complaints } = await runWith(client, ["produce", "x"], { stdout });
  expect(code).toBe(exitCodes.outcomeUnknown);
  expect(complaints).toEqual([
    "1 record is in the log, at offset 7.",
    "Can't write to standard output: no space left.",
  ]);
});

test.each([
  [["consume"], exitCodes.interrupted],
  [["consume", "--follow"], exitCodes.done],
])("%j waits for a stuck reader for one second after a signal", async (args, exit) => {
  const clock = new ManualClock();
  const record = new ConsumedRecord({ offset: 0, timestampMs: 0, value: Buffer.alloc(100_000) });
  const client = {
    endOffset: async () => 7,
    async *consume({ signal }: { readonly signal: AbortSignal }) {
      for (;;) {
        signal.throwIfAborted();
        yield record;
      }
    },
  };
  let stop = (_name: string): void => undefined;
  const asked = new Promise<string>((resolve) => (stop = resolve));
  let writes = 0;
  const stdout = new Writable({ write: () => void (writes += 1) });
  const forced = new Promise<never>(() => undefined);
  const parts = { clock, stdout, listenForStop: () => ({ asked, forced }) };
  let ended: object | undefined;
  const ending = runWith(client, args, parts).then((end) => (ended = end));
  await expect.poll(() => writes).toBe(1);
  stop("SIGTERM");
  await clock.advance(900);
  expect(ended).toBeUndefined();
  await clock.advance(200);
  expect(await ending).toMatchObject({ code: exit, complaints: [] });
});

test("--local is only suggested to those who don't use it yet", async () => {
  const client = {
    endOffset: async () => Promise.reject(new ProglogError("unavailable", "It hangs.")),
  };
  const { complaints } = await runWith(client, ["consume", "--from", "-1"]);
  expect(complaints).toEqual([expect.stringContaining("consume --local")]);
  const local = await runWith(client, ["consume", "--from", "-1", "--local"]);
  expect(local.complaints).toEqual([expect.stringContaining("--timeout")]);
  expect(local.complaints[0]).not.toContain("--local");
});

describe("a complaint", () => {
  test("has the cause, the code and the remedy in one line", () => {
    const error = new ProglogError("no-quorum", "There is\n no quorum.");
    expect(errorLineOf(error)).toMatch(/^There is no quorum \(no-quorum\)\. \S.*\.$/);
    expect(errorLineOf(new Error("plain"))).toBe("plain.");
  });

  test("has an exit code that says whether the command took effect", () => {
    const unknown = new ProglogError("no-quorum", "", { outcome: "unknown" });
    expect(exitCodeOf(unknown)).toBe(exitCodes.outcomeUnknown);
    expect(exitCodeOf(new ProglogError("outcome-unknown", ""))).toBe(exitCodes.outcomeUnknown);
    expect(exitCodeOf(new ProglogError("disk-full", ""))).toBe(exitCodes.couldNot);
    const differs = new ProglogError("expected-offset-mismatch", "");
    expect(exitCodeOf(differs)).toBe(exitCodes.offsetDiffers);
  });
});

describe("docs/reference/cli.md", () => {
  const page = read("docs/reference/cli.md");

  test("has the table of exit codes", () => {
    const rows = rowsUnder("docs/reference/cli.md", "code", "meaning");
    expect(rows).toEqual(Object.entries(exitCodeMeanings));
  });

  test("has a section or a link for each command", async () => {
    for (const { usage } of [...proglogCommands, { usage: "completion" }]) {
      const [name = ""] = usage.split(" ");
      expect(page).toMatch(new RegExp(`^## .*\`${name}\`|\\[\`${name}\`\\]\\(`, "m"));
    }
  });
});
