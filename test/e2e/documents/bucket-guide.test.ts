/**
 * The commands of docs/operate/bucket.md, in one go against a real S3 server. The test starts that
 * server itself, so it skips the block that does. Only addresses are replaced.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text as textOf } from "node:stream/consumers";

import { expect, onTestFinished, test } from "vitest";

import { root } from "../../repo/tidy/tree.ts";
import { freePorts } from "../../support/cluster/ports.ts";
import { cleanEnvironment } from "../../support/environment.ts";
import { skipWithout } from "../../support/needs.ts";
import { s3Environment, S3Server, whyNoS3Server } from "../../support/s3-server.ts";
import { blocksOf } from "./blocks.ts";

test("the guide's commands bring back a deleted log", async (context) => {
  skipWithout(context, "garage", whyNoS3Server);
  const cwd = mkdtempSync(join(tmpdir(), "proglog-guide-"));
  const server = await S3Server.start();
  const port = await freePorts(4);
  const blocks = blocksOf("docs/operate/bucket.md");
  const steps = blocks.filter(
    ({ language, text }) => language === "sh" && !text.includes("GARAGE_CONFIG_FILE="),
  );
  const commands = [...steps.map(({ text }) => text), "proglog consume --log orders"]
    .join("")
    .replaceAll("s3://records/", server.address(""))
    .replaceAll(":5000", `:${port}`)
    .replace("http://127.0.0.1:3900", server.endpoint)
    .replaceAll(":5001", `:${port + 2}`)
    .replaceAll(":8401", `:${port + 3}`);
  const aliases = ["proglog", "proglog-node"].map(
    (name) => `alias ${name}='"${process.execPath}" "${join(root, "bin", name)}.js"'`,
  );
  const script = [...aliases, "trap 'kill -9 $(jobs -p); wait' EXIT", commands].join("\n");
  const env = {
    ...cleanEnvironment(),
    ...s3Environment,
    PROGLOG_HTTP_ADDR: `127.0.0.1:${port}`,
    PROGLOG_RPC_ADDR: `127.0.0.1:${port + 1}`,
    PROGLOG_SERVER: `127.0.0.1:${port + 1}`,
  };
  const shell = spawn("bash", ["-e", "-O", "expand_aliases", "-c", script], { cwd, env });
  const ended = once(shell, "close");
  onTestFinished(async () => {
    shell.kill();
    await ended;
    await server.close();
    rmSync(cwd, { recursive: true, force: true });
  });

  const [output, errors] = await Promise.all([textOf(shell.stdout), textOf(shell.stderr)]);
  expect(await ended, errors).toEqual([0, null]);
  expect(output).toContain(`\n${blocks.find(({ language }) => language === "text")?.text ?? "?"}`);
  expect(output).toMatch(/\napples\n$/);
});
