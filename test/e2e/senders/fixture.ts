/** Three nodes and a gateway with TLS and tokens, and a directory in which the guides' examples run. */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";

import { onTestFailed, onTestFinished } from "vitest";
import { parse } from "yaml";

import { present } from "../../../src/common/assert.ts";
import { Client } from "../../../src/index.ts";
import { root } from "../../repo/tidy/tree.ts";
import { GatewayProcess } from "../../support/cluster/gateway-process.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { report } from "../../support/cluster/poll.ts";
import { useTls } from "../../support/cluster/secrets.ts";
import { cleanEnvironment } from "../../support/environment.ts";
import { installIfOnline } from "../../support/on-demand.ts";
import { TestAuthority } from "../../support/security/certificates.ts";
import { accessContent, tokenOf } from "../../support/security/tokens.ts";
import { blocksOf } from "../documents/blocks.ts";

const blocks = blocksOf("docs/guide/webhooks.md");

/** The first code block of the guide that contains `part`. */
export function example(part: string): string {
  return present(
    blocks.find(({ text }) => text.includes(part)),
    `an example has ${part}`,
  ).text;
}

export async function startFixture() {
  const packages = await installIfOnline(join(import.meta.dirname, "packages"));
  const cluster = new TestCluster();
  const { directory } = cluster;
  const shell = shellIn(directory, packages);
  const authority = await TestAuthority.make();
  const { ca, cert, key } = await authority.node();
  useTls(await authority.client("tests"));
  const tokens = [
    ...accessContent.tokens,
    ...(parse(example("tokens:")) as { tokens: object[] }).tokens,
    { name: "tests", right: "read", certificate: "tests" },
  ];
  const flags = [
    `--tls-ca=${shell.save("ca.pem", ca)}`,
    `--tls-cert=${shell.save("hooks.pem", cert)}`,
    `--tls-key=${shell.save("hooks-key.pem", key)}`,
    `--access-file=${shell.save("access.json", JSON.stringify({ tokens }))}`,
  ];
  for (let nth = 0; nth < 3; nth += 1)
    (await cluster.prepare([...flags, "--follower-writes=redirect"])).start();
  await cluster.untilVoters(3);
  const servers = cluster.nodes.map(({ rpcAddr }) => rpcAddr);
  const gateway = await GatewayProcess.start(directory, servers, flags);
  await gateway.untilReady();
  const token = tokenOf("admin");
  const client = new Client({ servers, tlsCa: ca, token });
  return {
    ...shell,
    cluster,
    client,
    directory,
    hasPackages: packages !== undefined,
    adminEnv: { PROGLOG_SERVER: servers.join(), PROGLOG_TLS_CA: "ca.pem", PROGLOG_TOKEN: token },
    urlOf: async (kind: "follower" | "gateway") =>
      (kind === "gateway" ? gateway : present((await cluster.followers())[0], kind)).httpUrl,
    /** Replaces an example's addresses and paths. `url` takes the place of a.example. */
    addressed: (text: string, url = cluster.node(0).httpUrl) =>
      text
        .replaceAll("a.example:5000", new URL(url).host)
        .replace("b.example:5000", cluster.node(1).httpAddr)
        .replace("c.example:5000", cluster.node(2).httpAddr)
        .replace("a.example:8400", cluster.node(1).rpcAddr)
        .replace(/"a\.example",\s+port: 5000/, `"127.0.0.1", port: ${new URL(url).port}`)
        .replaceAll("/etc/ssl", directory),
    async records(log: string, from = 0) {
      const records = [];
      for await (const record of client.log(log).consume({ from })) records.push(record);
      return records;
    },
    async close() {
      for (const part of [client, gateway, cluster]) await part.close();
      useTls();
    },
  };
}

function shellIn(cwd: string, packages: string | undefined) {
  mkdirSync(join(cwd, "node_modules"));
  symlinkSync(root, join(cwd, "node_modules/proglog"));
  for (const name of [".bin", "cloudevents", "pino", "stripe", "winston"]) {
    const path = join("node_modules", name);
    if (packages !== undefined) symlinkSync(join(packages, path), join(cwd, path));
  }
  const usual = { ...cleanEnvironment(), TOKEN: tokenOf("write"), NODE_EXTRA_CA_CERTS: "ca.pem" };
  const prelude = `set -eo pipefail; proglog() { node "${root}/bin/proglog.js" "$@"; }`;
  return {
    save(name: string, text: string, flag: "w" | "a" = "w"): string {
      writeFileSync(join(cwd, name), text, { flag, mode: 0o600 });
      return join(cwd, name);
    },
    /** Runs shell commands, and returns their output. */
    async run(commands: string, env = {}): Promise<string> {
      const options = { cwd, env: { ...usual, ...env }, timeout: 60_000 };
      return (await promisify(execFile)("bash", ["-c", `${prelude}\n${commands}`], options)).stdout;
    },
    /** Runs a program until the test ends. The returned function gives its output so far. */
    start(program: string, args: readonly string[], env = {}): () => string {
      const child = spawn(program, args, { cwd, env: { ...usual, ...env } });
      const ended = once(child, "exit");
      let [printed, errors] = ["", ""];
      child.stdout.on("data", (data) => (printed += String(data)));
      child.stderr.on("data", (data) => (errors += String(data)));
      onTestFailed(() => report(errors.slice(-4000)));
      onTestFinished(async () => {
        child.kill("SIGKILL");
        await ended;
      });
      return () => printed;
    },
  };
}
