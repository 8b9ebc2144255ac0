/**
 * Turns on TLS and an access file, and replaces every certificate, while programs append and follow
 * the log. No append may fail, get lost or be applied twice.
 */
import { mkdirSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";

import { beforeEach, expect, test } from "vitest";

import { Client } from "../../../src/index.ts";
import type { ClientOptions } from "../../../src/index.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { report, until } from "../../support/cluster/poll.ts";
import { useTls } from "../../support/cluster/secrets.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { savedIn, TestAuthority } from "../../support/security/certificates.ts";
import type { TlsParts } from "../../support/security/certificates.ts";
import { accessContent, tokenOf } from "../../support/security/tokens.ts";

const unauthenticated = { code: "unauthenticated", outcome: "not_applied" };

let cluster: TestCluster;
showLogsOnFailure(() => cluster);

beforeEach(() => {
  cluster = new TestCluster();
  return async () => {
    useTls();
    await cluster.close();
  };
});

/** A program that appends and follows the log. Any error that reaches it fails the test. */
class Program {
  readonly #client: Client;
  readonly #appends: Promise<void>[];
  readonly #following: Promise<void>;
  readonly #left = new AbortController();
  readonly appended: string[] = [];
  readonly followed: string[] = [];
  #isOver = false;

  constructor(name: string, secrets: Partial<ClientOptions> = {}) {
    const servers = cluster.nodes.map(({ rpcAddr }) => rpcAddr);
    this.#client = new Client({ servers, ...secrets });
    this.#appends = Array.from({ length: 8 }, async (_, at) => this.#append(`${name} ${at}`));
    this.#following = this.#follow();
  }

  async #append(name: string): Promise<void> {
    for (let at = 0; !this.#isOver; at += 1) {
      const value = `${name} ${at}`;
      await this.#client.produce(value);
      this.appended.push(value);
    }
  }

  async #follow(): Promise<void> {
    const { signal } = this.#left;
    try {
      for await (const record of this.#client.consume({ follow: true, signal })) {
        this.followed.push(record.text());
      }
    } catch (error) {
      if (!signal.aborted) throw error;
    }
  }

  /** Waits until `count` more appends are acknowledged and `count` more records are read. */
  async goOn(count = 50): Promise<void> {
    const goals = [this.appended.length + count, this.followed.length + count] as const;
    const isDone = (): boolean =>
      this.appended.length >= goals[0] && this.followed.length >= goals[1];
    const done = until("a program to go on", async () => (isDone() ? true : undefined));
    await Promise.race([done, Promise.all([...this.#appends, this.#following])]);
  }

  /** Ends the program when it has received the whole log. */
  async end(): Promise<void> {
    this.#isOver = true;
    await Promise.all(this.#appends);
    const endOffset = await this.#client.endOffset();
    await until("the whole log", async () => this.followed.length >= endOffset || undefined);
    this.#left.abort();
    await this.#following;
    await this.#client.close();
  }
}

/** Checks that the log, as the last program read it, has every append exactly once. */
function expectWhole(...programs: readonly Program[]): void {
  const appended = programs.flatMap((program) => program.appended);
  expect(programs.at(-1)?.followed.toSorted()).toEqual(appended.toSorted());
  report(`${appended.length} appends, none failed`);
}

async function form(flags: readonly string[] = []): Promise<void> {
  for (let at = 0; at < 3; at += 1) (await cluster.prepare(flags)).start();
  await cluster.untilVoters(3);
}

/** Restarts one node after the other, while the programs go on. */
async function restartEach(
  flags: readonly string[],
  ...programs: readonly Program[]
): Promise<void> {
  for (const node of cluster.nodes) {
    await node.terminate();
    node.restart(flags);
    // Probes need neither TLS nor a token.
    const probe = `http://${node.httpAddr}/readyz`;
    await until(`${node.name} to be ready`, async () => (await fetch(probe)).ok || undefined);
    await Promise.all(programs.map(async (program) => program.goOn()));
  }
}

function tlsFlags({ ca, cert, key }: TlsParts): string[] {
  return ["--tls-ca", ca, "--tls-cert", cert, "--tls-key", key];
}

function clientTls({ ca, cert, key }: TlsParts): Partial<ClientOptions> {
  return { tlsCa: ca, tlsCert: cert, tlsKey: key };
}

function directoryOf(name: string): string {
  const directory = join(cluster.directory, name);
  mkdirSync(directory);
  return directory;
}

/** True if a client can reach the nodes. */
async function isAdmitted(parts: TlsParts): Promise<boolean> {
  const servers = cluster.nodes.map(({ rpcAddr }) => rpcAddr);
  const client = new Client({ servers, ...clientTls(parts), readTimeoutMs: 1000 });
  try {
    await client.endOffset();
    return true;
  } catch {
    return false;
  } finally {
    await client.close();
  }
}

test("turns on TLS: nodes first accept it, and require it once the clients use it", async () => {
  await form();
  const authority = await TestAuthority.make();
  const flags = tlsFlags(savedIn(directoryOf("tls"), await authority.node()));
  const plain = new Program("plain");
  await plain.goOn();
  await restartEach([...flags, "--tls", "accept"], plain);
  const secure = new Program("secure", clientTls(await authority.client()));
  await Promise.all([plain.goOn(), secure.goOn()]);
  await plain.end();
  await restartEach(flags, secure);
  await secure.end();
  expectWhole(plain, secure);
  const stranger = new Client({ servers: cluster.nodes.map(({ rpcAddr }) => rpcAddr) });
  await expect(stranger.produce("x")).rejects.toMatchObject(unauthenticated);
  await stranger.close();
});

test("turns on an access file: first without enforcing it", async () => {
  await form();
  const directory = directoryOf("access");
  const file = async (name: string, content: object): Promise<string[]> => {
    await writeFile(join(directory, name), JSON.stringify(content));
    return ["--access-file", join(directory, name)];
  };
  const anonymous = new Program("anonymous");
  await anonymous.goOn();
  await restartEach(await file("1.json", { ...accessContent, enforce: false }), anonymous);
  const known = new Program("known", { token: tokenOf("write") });
  await Promise.all([anonymous.goOn(), known.goOn()]);
  await anonymous.end();
  await restartEach(await file("2.json", accessContent), known);
  await known.end();
  expectWhole(anonymous, known);
  const stranger = new Client({ servers: cluster.nodes.map(({ rpcAddr }) => rpcAddr) });
  await expect(stranger.produce("x")).rejects.toMatchObject(unauthenticated);
  await stranger.close();
});

test("replaces the authority and all certificates while the nodes run", async () => {
  const [first, second] = [await TestAuthority.make(), await TestAuthority.make()];
  const nodeFiles = savedIn(directoryOf("node"), await first.node());
  const clientFiles = savedIn(directoryOf("client"), await first.client());
  useTls(await first.client());
  await form(tlsFlags(nodeFiles));
  const program = new Program("program", clientTls(clientFiles));
  await program.goOn();
  const replace = async (node: Partial<TlsParts>, client: Partial<TlsParts>): Promise<void> => {
    savedIn(join(cluster.directory, "node"), node);
    savedIn(join(cluster.directory, "client"), client);
    await program.goOn();
  };
  const [old, fresh] = [await first.client(), await second.client()];
  expect(await isAdmitted(fresh)).toBe(false);

  const both = { ca: first.ca + second.ca };
  await replace(both, both);
  await until(
    "both authorities",
    async () => (await isAdmitted({ ...fresh, ...both })) || undefined,
  );
  await replace({ ...(await second.node()), ...both }, { ...fresh, ...both });
  await until("the new certificates", async () => (await isAdmitted(fresh)) || undefined);
  await replace({ ca: second.ca }, { ca: second.ca });
  const late = { ...old, ca: second.ca };
  await until("the end of the old ones", async () => !(await isAdmitted(late)) || undefined);
  await restartEach([], program);
  await program.end();
  expectWhole(program);
});
