/** The variables that docker-compose.yml passes on. Compose's `config` needs no engine. */
import { spawnSync } from "node:child_process";
import { copyFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeEach, describe, expect, test } from "vitest";
import { parse } from "yaml";

import { environmentNameOf, optionKeys } from "../../../src/agent/options/options.ts";
import { findTool } from "./engine.ts";
import { plugin, standalone } from "./programs.ts";
import type { Compose } from "./programs.ts";

type Variables = Readonly<Record<string, string | null>>;
type Port = Readonly<Record<"host_ip" | "published" | "target" | "protocol", string | number>>;

const names = [
  ...optionKeys.filter((key) => /^(bucket|backup)/.test(key)).map(environmentNameOf),
  ...["AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN", "AWS_REGION"],
];

/** Compose reads the file .env beside its own, so this one runs in an empty directory. */
const directory = mkdtempSync(join(tmpdir(), "proglog-compose-"));
copyFileSync(
  join(import.meta.dirname, "../../../docker-compose.yml"),
  join(directory, "docker-compose.yml"),
);
afterAll(() => rmSync(directory, { recursive: true, force: true }));

function config(compose: Compose, env: Readonly<Record<string, string>>) {
  const [program = "", ...words] = compose.command;
  return spawnSync(findTool(program) ?? program, [...words, "config"], {
    cwd: directory,
    env: { PATH: process.env["PATH"], ...compose.env, ...env },
    encoding: "utf8",
  });
}

/** The variables that the nodes and the gateway get. Compose shows null for one that isn't set. */
function variablesWith(compose: Compose, env: Readonly<Record<string, string>>): Variables[] {
  const { status, stdout, stderr } = config(compose, env);
  expect([status, stderr]).toEqual([0, ""]);
  const { services } = parse(stdout) as { services: Record<string, { environment: Variables }> };
  return ["proglog-node", "gateway"].map((name) => {
    const all = Object.entries(services[name]?.environment ?? {});
    return Object.fromEntries(all.filter(([, value]) => value !== null));
  });
}

/** The plugin shows a port as an object, and the standalone program as a string. */
function shortForm(port: string | Port): string {
  if (typeof port === "string") return port;
  return `${port.host_ip}:${port.published}:${port.target}/${port.protocol}`;
}

describe.each([plugin, standalone])("$name", (compose) => {
  beforeEach((context) => {
    compose.skipIfMissing(context);
  });

  test("without a bucket, no container gets its variables, not even as empty ones", () => {
    const all = variablesWith(compose, {}).flatMap((variables) => Object.keys(variables));
    expect(all).toContain("PROGLOG_JOIN");
    expect(all.filter((name) => /^AWS|BUCKET|BACKUP/.test(name))).toEqual([]);
  });

  test("the nodes get the options and the credentials of a bucket, and the gateway doesn't", () => {
    const given = Object.fromEntries(names.map((name) => [name, `${name} value`]));
    const [node, gateway] = variablesWith(compose, given);
    expect(node).toMatchObject(given);
    expect(Object.keys(gateway ?? {})).toEqual([
      "PROGLOG_ALLOW_UNAUTHENTICATED",
      "PROGLOG_JOIN",
      "PROGLOG_RPC_PROXY_ADDR",
    ]);
  });

  test("an empty variable turns the gateway's gRPC port off", () => {
    const addressWith = (env: Record<string, string>) =>
      variablesWith(compose, env)[1]?.["PROGLOG_RPC_PROXY_ADDR"];
    expect(addressWith({})).toBe("[::]:8400");
    expect(addressWith({ PROGLOG_RPC_PROXY_ADDR: "" })).toBe("");
  });

  test("a variable changes each published port", () => {
    const { stdout } = config(compose, { PROGLOG_HTTP_PORT: "15000", PROGLOG_RPC_PORT: "18400" });
    const ports: (string | Port)[] = parse(stdout).services.gateway.ports;
    expect(ports.map(shortForm)).toEqual(["127.0.0.1:15000:5000/tcp", "127.0.0.1:18400:8400/tcp"]);
  });
});
