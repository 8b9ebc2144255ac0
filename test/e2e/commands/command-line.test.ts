/**
 * The command line of `proglog-node` as real processes: what they print, and how they exit.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, describe, expect, test } from "vitest";

import { proglogNode } from "./proglog-node.ts";

const root = join(import.meta.dirname, "../../..");
const directory = mkdtempSync(join(tmpdir(), "proglog-cli-"));
afterAll(() => {
  rmSync(directory, { recursive: true, force: true });
});

const hint = " See proglog-node --help.\n";

describe("help", () => {
  test("is the recorded text, with the examples first, and fits 80 columns", async () => {
    const { code, stdout, stderr } = await proglogNode(["--help"]);
    expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
    await expect(stdout).toMatchFileSnapshot(join(root, "test/support/golden/help.txt"));
    expect(stdout.indexOf("Examples:")).toBeLessThan(stdout.indexOf("Usage:"));
    expect(stdout.split("\n").filter((line) => line.length > 80)).toEqual([]);
  });

  test("has the version of the package", async () => {
    const { version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
    expect(await proglogNode(["--version"])).toEqual({
      code: 0,
      stdout: `${version}\n`,
      stderr: "",
    });
  });
});

describe("wrong usage", () => {
  test.each([
    [["--http-port", "1"], "Unknown argument: http-port."],
    [["stat"], "Unknown argument: stat."],
    [["--http-addr"], "--http-addr needs a value."],
    [["--http-addr", "5000"], `--http-addr can't be "5000". Use host:port, such as`],
    [["--rpc-addr", "0.0.0.0:0"], "set --allow-unauthenticated."],
    [["--no-join"], "--join can't be false"],
    [["config", "--help=3"], "--help takes no value."],
    [["config", "--version=3"], "--version takes no value."],
    [["config", "-h3"], "--help takes no value."],
    [["--bootstrap=maybe"], `--bootstrap can't be "maybe". Use true or false.`],
    [["config", "--voters", "3", "--voters", "5"], "--voters is given 2 times. Use it once."],
    [["cluster", "--nodes", "10"], `--nodes can't be "10". Use a whole number from 1 to 9.`],
    [["cluster", "--base-http-port", "8401"], "must be at least --nodes (3) apart."],
    [["cluster", "--kafka", "--base-kafka-port", "8401"], "(8401) must be at least --nodes (3)"],
    [["cluster", "--base-kafka-port", "9000"], "--base-kafka-port also needs --kafka."],
    [["config", "--kafka-addr", "127.0.0.1:5000"], "--http-addr and --kafka-addr can't both be"],
    [["config", "--advertise-kafka-addr", "a:9092"], "also needs --kafka-addr."],
  ])("%j prints one line with a hint and exits with 2", async (args, message) => {
    const { code, stdout, stderr } = await proglogNode(args);
    expect({ code, stdout }).toEqual({ code: 2, stdout: "" });
    expect(stderr).toContain(`proglog-node: `);
    expect(stderr).toContain(message);
    const own = args[0] === "cluster" ? " See proglog-node cluster --help.\n" : hint;
    expect(stderr.endsWith(own)).toBe(true);
    expect(stderr.trimEnd().split("\n")).toHaveLength(1);
  });

  test("in the environment is refused in the same way", async () => {
    const { code, stderr } = await proglogNode(["config"], { PROGLOG_VOTERS: "2" });
    expect(code).toBe(2);
    expect(stderr).toContain(`PROGLOG_VOTERS can't be "2"`);
  });
});

describe("config", () => {
  test("prints each value and where it was set", async () => {
    const file = join(directory, "node.yaml");
    writeFileSync(file, "segmentBytes: 128MiB\nheartbeatMs: 50\n");
    const { code, stdout, stderr } = await proglogNode(
      ["config", "--node-name", "a", "--no-bootstrap", "--config", file],
      { PROGLOG_HEARTBEAT_MS: "40", PROGLOG_PORT: "tcp://10.0.0.1:8400", PROGLOG_X: "1" },
    );
    expect(code).toBe(0);
    const rows = stdout.split("\n").map((line) => line.split(/ {2,}/));
    expect(rows).toContainEqual(["node-name", "a", "flag --node-name"]);
    expect(rows).toContainEqual(["bootstrap", "false", "flag --bootstrap"]);
    expect(rows).toContainEqual(["heartbeat-ms", "40", "environment PROGLOG_HEARTBEAT_MS"]);
    expect(rows).toContainEqual(["segment-bytes", "128MiB", `file ${file}`]);
    expect(rows).toContainEqual(["http-addr", "127.0.0.1:5000", "default"]);
    expect(stderr).toBe("proglog-node: There is no option PROGLOG_X. It is ignored.\n");
  });

  test("refuses a wrong access file as a node and a gateway do, and accepts a good one", async () => {
    const file = join(directory, "access.json");
    const entry = { name: "n", right: "node", token: "a-token-for-this-test" };
    writeFileSync(file, JSON.stringify({ tokens: [{ ...entry, right: "wirte" }] }));
    const flags = ["--access-file", file, "--log-level", "silent"];
    const config = await proglogNode(["config", ...flags]);
    expect(config.code).toBe(1);
    expect(config.stdout).toContain("flag --access-file");
    expect(config.stderr).toContain('needs the field "right" in entry 1');
    for (const words of [
      ["--data-dir", join(directory, "data")],
      ["gateway", "--join", "127.0.0.1:1"],
    ]) {
      const { code, stderr } = await proglogNode([...words, ...flags]);
      expect({ code, stderr }).toEqual({ code: 1, stderr: config.stderr });
    }
    writeFileSync(file, JSON.stringify({ tokens: [entry] }));
    expect(await proglogNode(["config", ...flags])).toMatchObject({ code: 0, stderr: "" });
  });

  test("prints JSON for programs", async () => {
    const { stdout } = await proglogNode(["config", "--json", "--join", "b:1", "--join", "c:1"]);
    expect(JSON.parse(stdout)).toMatchObject({
      join: { value: ["b:1", "c:1"], source: "flag", name: "--join" },
      bootstrap: { value: false, source: "default" },
      advertiseRpcAddr: { value: null, source: "default" },
      segmentBytes: { value: 64 * 1024 * 1024, source: "default" },
    });
  });
});

describe("inspect", () => {
  test.each([directory, join(directory, "none")])(
    "fails for a directory without a node",
    async (at) => {
      const { code, stderr } = await proglogNode(["inspect", at]);
      expect(code).toBe(1);
      expect(stderr).toBe(
        `proglog-node: ${at} isn't the data directory of a node. Check the path.\n`,
      );
    },
  );
});
