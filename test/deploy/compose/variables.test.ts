/** The variables that docker-compose.yml passes on. `docker-compose config` needs no engine. */
import { spawnSync } from "node:child_process";
import { copyFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeEach, expect, test } from "vitest";
import { parse } from "yaml";

import { environmentNameOf, optionKeys } from "../../../src/agent/options/options.ts";
import { skipWithout } from "../../support/needs.ts";

type Variables = Readonly<Record<string, string | null>>;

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

function config(env: Readonly<Record<string, string>>) {
  return spawnSync("docker-compose", ["config"], {
    cwd: directory,
    env: { PATH: process.env["PATH"], ...env },
    encoding: "utf8",
  });
}

/** The variables that the nodes and the gateway get. Compose shows null for one that isn't set. */
function variablesWith(env: Readonly<Record<string, string>>): Variables[] {
  const { status, stdout, stderr } = config(env);
  expect([status, stderr]).toEqual([0, ""]);
  const { services } = parse(stdout) as { services: Record<string, { environment: Variables }> };
  return ["proglog-node", "gateway"].map((name) => {
    const all = Object.entries(services[name]?.environment ?? {});
    return Object.fromEntries(all.filter(([, value]) => value !== null));
  });
}

const reason = config({}).error && "docker-compose: not installed";
beforeEach((context) => {
  skipWithout(context, "docker", reason);
});

test("without a bucket, no container gets its variables, not even as empty ones", () => {
  const all = variablesWith({}).flatMap((variables) => Object.keys(variables));
  expect(all).toContain("PROGLOG_JOIN");
  expect(all.filter((name) => /^AWS|BUCKET|BACKUP/.test(name))).toEqual([]);
});

test("the nodes get the options and the credentials of a bucket, and the gateway doesn't", () => {
  const given = Object.fromEntries(names.map((name) => [name, `${name} value`]));
  const [node, gateway] = variablesWith(given);
  expect(node).toMatchObject(given);
  expect(Object.keys(gateway ?? {})).toEqual([
    "PROGLOG_ALLOW_UNAUTHENTICATED",
    "PROGLOG_JOIN",
    "PROGLOG_RPC_PROXY_ADDR",
  ]);
});

test("an empty variable turns the gateway's gRPC port off", () => {
  const addressWith = (env: Record<string, string>) =>
    variablesWith(env)[1]?.["PROGLOG_RPC_PROXY_ADDR"];
  expect(addressWith({})).toBe("[::]:8400");
  expect(addressWith({ PROGLOG_RPC_PROXY_ADDR: "" })).toBe("");
});

test("a variable changes each published port", () => {
  const { stdout } = config({ PROGLOG_HTTP_PORT: "15000", PROGLOG_RPC_PORT: "18400" });
  expect(parse(stdout).services.gateway.ports).toEqual([
    "127.0.0.1:15000:5000/tcp",
    "127.0.0.1:18400:8400/tcp",
  ]);
});
