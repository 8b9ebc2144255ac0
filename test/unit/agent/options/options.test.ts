/**
 * The option table: what its rows allow, and how options depend on each other. Other places that
 * repeat a default must agree with it.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { describe, expect, test } from "vitest";

import { mebibyte } from "../../../../src/agent/options/option-kinds.ts";
import type { OptionRow } from "../../../../src/agent/options/option-kinds.ts";
import { optionTable } from "../../../../src/agent/options/option-table.ts";
import {
  completeOptions,
  environmentNameOf,
  flagOf,
  nodeOptions,
  optionKeys,
  parseOption,
} from "../../../../src/agent/options/options.ts";
import { UsageError } from "../../../../src/common/usage-error.ts";

describe("the option table", () => {
  const rows = Object.entries<OptionRow>(optionTable);

  test("allows its own defaults", () => {
    const defaults = completeOptions({}, "host-1");
    for (const key of optionKeys) {
      const value = defaults[key];
      if (value !== undefined) expect(parseOption(key, value, key)).toEqual(value);
    }
  });

  test("describes each default that isn't a fixed value", () => {
    const computed = rows.filter(([, row]) => typeof row.default === "function");
    expect(computed.filter(([, row]) => row.defaultText === undefined)).toEqual([]);
  });

  test("has Bytes in the keys of all sizes, and in no others", () => {
    for (const [key, { kind }] of rows) {
      expect(/Bytes(Max|Min|PerSecond)?$/.test(key), key).toBe(kind === "bytes");
    }
  });

  test("determines the names of flags and environment variables", () => {
    expect(flagOf("electionTimeoutMs")).toBe("election-timeout-ms");
    expect(environmentNameOf("electionTimeoutMs")).toBe("PROGLOG_ELECTION_TIMEOUT_MS");
  });

  test("has the defaults that the templates of the Helm chart assume", () => {
    const path = join(
      import.meta.dirname,
      "../../../../deploy/helm/proglog/templates/_helpers.tpl",
    );
    const assumed = readFileSync(path, "utf8").matchAll(
      /default (\d+) \(default dict \.Values\.options\)\.(\w+)/g,
    );
    const found = Object.fromEntries([...assumed].map(([, value, key]) => [key, Number(value)]));
    const { voters, shutdownTimeoutMs } = completeOptions({}, "host-1");
    expect(found).toEqual({ voters, shutdownTimeoutMs });
  });
});

describe("a value", () => {
  const refused: readonly (readonly [Parameters<typeof parseOption>[0], unknown])[] = [
    ["nodeName", "-a"],
    ["nodeName", "a b"],
    ["nodeName", "a".repeat(64)],
    ["dataDir", ""],
    ["httpAddr", "5000"],
    ["httpAddr", ":5000"],
    ["httpAddr", "::1:5000"],
    ["httpAddr", "127.0.0.1:65536"],
    ["advertiseHttpAddr", "127.0.0.1:0"],
    ["join", "a:1,,b:2"],
    ["join", "a:0"],
    ["join", [1]],
    ["allowOrigin", "app.example.com"],
    ["allowOrigin", "https://app.example.com/"],
    ["allowOrigin", "https://App.example.com"],
    ["allowOrigin", "https://app.example.com:443"],
    ["allowOrigin", "https://*.example.com"],
    ["allowOrigin", "null"],
    ["join", Array.from({ length: 65 }, (_, at) => `a:${String(at + 1)}`)],
    ["tag", "eu-1"],
    ["tag", { rack: 7 }],
    ["bootstrap", "yes"],
    ["voters", "4"],
    ["voters", 11],
    ["heartbeatMs", "60 sec"],
    ["heartbeatMs", "1e2"],
    ["heartbeatMs", 60.5],
    ["heartbeatMs", ""],
    ["maxRecordBytes", "1MB"],
    ["maxRecordBytes", "1.5MiB"],
    ["maxRecordBytes", "0"],
    ["maxRecordBytes", "17MiB"],
    ["retentionMs", "999"],
    ["segmentBytes", null],
    ["followerWrites", "drop"],
    ["logLevel", "loud"],
  ];

  test.each(refused)("of %s can't be %j, and the error names the option", (key, given) => {
    expect(() => parseOption(key, given, `--${flagOf(key)}`)).toThrow(UsageError);
    expect(() => parseOption(key, given, `--${flagOf(key)}`)).toThrow(`--${flagOf(key)} `);
  });

  test("that is a size can have a unit", () => {
    for (const given of ["2097152", "2MiB", "2 MiB", "2048KiB", 2 * mebibyte]) {
      expect(parseOption("maxRecordBytes", given, "")).toBe(2 * mebibyte);
    }
  });

  test("of zero stays zero", () => {
    expect(parseOption("raftLogKeepBytes", "0", "")).toBe(0);
    expect(parseOption("retentionMs", "0", "")).toBe(0);
    expect(completeOptions({ tailCacheBytes: 0 }, "h").tailCacheBytes).toBe(0);
  });

  test("that is a list has each address once, and can be empty", () => {
    expect(parseOption("join", "a:1, [::1]:2,a:1", "")).toEqual(["a:1", "[::1]:2"]);
    expect(parseOption("join", "", "")).toEqual([]);
    const origins = ["http://localhost:3000", "http://[::1]:8080", "capacitor://localhost", "*"];
    expect(parseOption("allowOrigin", origins.join(", "), "")).toEqual(origins);
  });

  test.each([
    ["voters", "4", `--voters can't be "4". Use an odd number from 1 to 9.`],
    ["maxRecordBytes", "1MB", "Use a size from 1KiB to 16MiB."],
    ["retentionMs", "5", "Use 0 or a time from 1s to 3650d, or an integer in milliseconds."],
    ["followerWrites", "drop", "Use redirect or forward."],
    ["tag", "zone", `--tag can't be "zone". Use name=value, or up to 16 of them, separated by`],
    ["logLevel", "loud", "Use trace, debug, info, warn, error, fatal or silent."],
  ] as const)(
    "of %s that is refused gets an error that says what to use",
    (key, given, message) => {
      expect(() => parseOption(key, given, `--${flagOf(key)}`)).toThrow(message);
    },
  );
});

describe("options together", () => {
  test("form a new cluster unless there's one to join", () => {
    expect(completeOptions({}, "h").bootstrap).toBe(true);
    expect(completeOptions({ join: [] }, "h").bootstrap).toBe(true);
    expect(completeOptions({ join: ["a:1"] }, "h").bootstrap).toBe(false);
    expect(completeOptions({ join: ["a:1"], bootstrap: true }, "h").bootstrap).toBe(true);
  });

  test("let new nodes form a cluster if only --join is set", () => {
    expect(completeOptions({}, "h").formation).toBe(false);
    expect(completeOptions({ join: ["a:1"] }, "h").formation).toBe(true);
    expect(completeOptions({ join: ["a:1"], bootstrap: false }, "h").formation).toBe(false);
  });

  test("forward writes if there's an access file", () => {
    expect(completeOptions({}, "h").followerWrites).toBe("redirect");
    expect(completeOptions({ accessFile: "a.yaml" }, "h").followerWrites).toBe("forward");
  });

  test("name the node after its host, without characters that a name can't have", () => {
    expect(completeOptions({}, "db-1.example").nodeName).toBe("db-1.example");
    expect(completeOptions({}, "-ä").nodeName).toBe("node");
    expect(completeOptions({}, "x".repeat(80)).nodeName).toHaveLength(63);
  });

  test("refuse an election timeout of less than 5 heartbeats", () => {
    expect(() => completeOptions({ electionTimeoutMs: 299 }, "h")).toThrow("at least 5 times");
    expect(completeOptions({ electionTimeoutMs: 300 }, "h").electionTimeoutMs).toBe(300);
  });

  test("refuse files that are too small for a record", () => {
    const maxRecordBytes = 16 * mebibyte;
    expect(() => completeOptions({ maxRecordBytes }, "h")).toThrow("--raft-log-file-bytes");
    const given = { maxRecordBytes, raftLogFileBytes: 32 * mebibyte };
    expect(completeOptions(given, "h").maxRecordBytes).toBe(maxRecordBytes);
    expect(() => completeOptions({ ...given, segmentBytes: mebibyte }, "h")).toThrow(
      "--segment-bytes (1MiB) must be at least 16MiB",
    );
  });

  test("refuse the same address for HTTP and gRPC, unless its port is 0", () => {
    const both = (addr: string): unknown => completeOptions({ httpAddr: addr, rpcAddr: addr }, "h");
    expect(() => both("127.0.0.1:7000")).toThrow("can't both be");
    expect(() => both("127.0.0.1:0")).not.toThrow();
  });

  test("are checked in the same way in a program and on the command line", () => {
    expect(nodeOptions({ httpAddr: "127.0.0.1:0" }, "h").httpAddr).toBe("127.0.0.1:0");
    expect(() => nodeOptions({ voters: 2 }, "h")).toThrow("voters can't be 2");
    expect(() => nodeOptions({ votes: 3 } as never, "h")).toThrow("There is no option votes.");
  });
});
