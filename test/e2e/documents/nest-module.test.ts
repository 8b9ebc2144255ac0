/**
 * Compiles the guide's NestJS module as printed, and runs it in an application against a real node.
 * NestJS is installed apart, together with the clients for Kafka.
 */
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import ts from "typescript";
import { expect, onTestFinished, test } from "vitest";

import { Client } from "../../../src/index.ts";
import { root } from "../../repo/tidy/tree.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { skipWithout } from "../../support/needs.ts";
import { installedClients } from "../kafka/installed-clients.ts";
import { outputOf } from "../kafka/kafka-cluster.ts";
import { blockWith } from "./blocks.ts";

/** It is closed in the middle of a job, and must then end by itself. */
const application = `
import { setTimeout } from "node:timers/promises";
import { NestFactory } from "@nestjs/core";
import { Mails, MailsModule } from "./mails.js";

const app = await NestFactory.createApplicationContext(MailsModule, { logger: ["error"] });
const mails = app.get(Mails);
const send = mails.send.bind(mails);
let close;
const closing = new Promise((resolve) => (close = resolve));
const started = new Promise((resolve) => {
  mails.send = async (to) => {
    resolve();
    await closing;
    await setTimeout(200);
    await send(to);
  };
});
const offset = await mails.add("ada@example.com");
await started;
console.log(await mails.stateOf(offset));
close();
await app.close();
`;

/** As in a new NestJS project. */
const compilerOptions = {
  target: ts.ScriptTarget.ES2023,
  module: ts.ModuleKind.ES2022,
  experimentalDecorators: true,
  emitDecoratorMetadata: true,
};

test("the NestJS module runs a job, shows its state, and lets it end at shutdown", async (context) => {
  const packages = await installedClients();
  skipWithout(context, "registry", packages === undefined ? "no registry answers" : undefined);
  const cluster = await TestCluster.start({ nodeCount: 1 });
  onTestFinished(async () => cluster.close());
  const directory = mkdtempSync(join(tmpdir(), "proglog-nest-"));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));

  const { rpcAddr } = cluster.node(0);
  const printed = blockWith("docs/recipes.md", "ts", "@nestjs/common");
  expect(printed).toContain("127.0.0.1:8400");
  const files = {
    "package.json": JSON.stringify({ type: "module" }),
    "mails.js": ts.transpile(printed.replaceAll("127.0.0.1:8400", rpcAddr), compilerOptions),
    "main.js": application,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
  const modules = join(directory, "node_modules");
  mkdirSync(modules);
  symlinkSync(join(packages ?? "", "node_modules", "@nestjs"), join(modules, "@nestjs"));
  symlinkSync(root, join(modules, "proglog"));

  const output = await outputOf(process.execPath, ["main.js"], "", directory);
  expect(output).toBe("active\nsend a mail to ada@example.com\n");

  await using client = new Client({ servers: [rpcAddr] });
  const mails = client.log("mails");
  expect(await mails.queue("senders").status()).toMatchObject({ done: 1, workers: [] });
  expect(await mails.schedules()).toMatchObject([{ name: "digest", cron: "0 6 * * *" }]);
});
