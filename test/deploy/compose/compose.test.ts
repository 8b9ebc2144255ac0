/**
 * The shipped image and compose file on a real Docker engine: the commands that a person types,
 * what a client on the host sees, and what the containers are allowed to do.
 */
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { parse } from "yaml";

import { present } from "../../../src/common/assert.ts";
import { ask, clusterStatus, post, produce, readAll } from "../../support/cluster/http-client.ts";
import type { Status } from "../../support/cluster/http-client.ts";
import { briefly, until } from "../../support/cluster/poll.ts";
import { skipWithout } from "../../support/needs.ts";
import { TestAuthority } from "../../support/security/certificates.ts";
import type { TlsParts } from "../../support/security/certificates.ts";
import { accessContent, bearer, tokenOf } from "../../support/security/tokens.ts";
import { Engine, whyNoEngine } from "./engine.ts";
import { buildImage, composeImage } from "./images.ts";
import { chosen } from "./programs.ts";
import { Project } from "./project.ts";
import type { Container } from "./project.ts";
import { Tunnel, dial } from "./tunnel.ts";

const repository = join(import.meta.dirname, "../../..");

let engine: Engine | undefined;
let project: Project;
let gatewayUrl = "";
const acknowledged = new Map<number, string>();

const reason = whyNoEngine() ?? chosen.whyNot;

beforeAll(async () => {
  if (reason !== undefined) return;
  engine = await Engine.start();
  await buildImage(engine);
  project = new Project(engine, "log");
});

beforeEach((context) => {
  skipWithout(context, "docker", whyNoEngine());
  chosen.skipIfMissing(context);
});

afterEach(async ({ task }) => {
  if (task.result?.state !== "fail" || project === undefined) return;
  process.stderr.write(`${await project.logs()}\n`);
});

afterAll(async () => {
  await engine?.close();
});

function running(): Engine {
  if (engine === undefined) throw new Error("there is no engine");
  return engine;
}

/** Appends this many records through the gateway, and retries each until it's acknowledged. */
async function append(count: number, label: string, writers = 1): Promise<void> {
  let next = 0;
  const write = async (): Promise<void> => {
    while (next < count) {
      const message = `${label} ${next}`;
      next += 1;
      await until("an append", async () => {
        const result = await produce(gatewayUrl, message, 5_000);
        if (result.kind !== "acknowledged") throw new Error(result.why);
        acknowledged.set(result.offset, message);
        return true;
      });
    }
  };
  await Promise.all(Array.from({ length: writers }, write));
}

/** Appends records, one after another, while `work` runs. */
async function underLoad(work: () => Promise<void>): Promise<void> {
  let isOver = false;
  const load = (async () => {
    for (let round = 0; !isOver; round += 1) {
      await append(2, `load ${round}`);
      // Without a rest, the writer would take the processors from the containers.
      await briefly(50);
    }
  })();
  try {
    await work();
  } finally {
    isOver = true;
    await load;
  }
}

/** Milliseconds until a write that starts now is acknowledged. */
async function untilWritten(message: string): Promise<number> {
  const start = performance.now();
  const tries: Promise<void>[] = [];
  let tookMs: number | undefined;
  // Each try is a new request, so that one that waits for the killed node doesn't delay the others.
  for (let at = 0; tookMs === undefined && at < 150; at += 1) {
    tries.push(
      produce(gatewayUrl, `${message} ${at}`, 10_000).then((result) => {
        if (result.kind !== "acknowledged") return;
        acknowledged.set(result.offset, `${message} ${at}`);
        tookMs ??= performance.now() - start;
      }),
    );
    await briefly(200);
  }
  await Promise.all(tries);
  return tookMs ?? Number.POSITIVE_INFINITY;
}

/** Waits until the cluster has this many members and voters, a leader and a quorum. */
async function untilMembers(memberCount: number, voterCount: number): Promise<Status> {
  return until(
    `${memberCount} members, ${voterCount} voters`,
    async () => {
      const status = await clusterStatus(gatewayUrl);
      const { members, leader, quorum } = status;
      const voters = members.filter(({ voter }) => voter);
      const isSo =
        members.length === memberCount && voters.length === voterCount && leader !== null && quorum;
      if (!isSo) throw new Error(JSON.stringify(status));
      return status;
    },
    { timeoutMs: 90_000, everyMs: 200 },
  );
}

/** Waits until every node's own copy has every acknowledged record. */
async function untilAllHoldAll(): Promise<void> {
  for (const node of await project.nodes()) {
    const url = await running().reach(node.address, 5000);
    await until(`${node.hostname} to hold every record`, async () => {
      const page = await ask(`${url}/Data?from=latest&consistency=local`);
      const { endOffset } = page.body as { endOffset: number };
      return endOffset > Math.max(...acknowledged.keys()) ? true : undefined;
    });
    const held = new Map((await readAll(url)).map((record) => [record.offset, record.message]));
    for (const [offset, message] of acknowledged) expect(held.get(offset)).toBe(message);
  }
}

async function leadingContainer(): Promise<Container> {
  return until("the leader's container", async () => {
    const { leader } = await clusterStatus(gatewayUrl);
    return (await project.nodes()).find(({ hostname }) => hostname === leader?.name);
  });
}

function idsOf({ members }: Status): string[] {
  return members.map(({ id }) => id).sort();
}

/** Runs a command of `proglog-node` in a new container, as the manual does. */
async function runCommand(...words: readonly string[]): Promise<string> {
  return project.compose("run", "--rm", "-T", "proglog-node", ...words);
}

/** Runs `proglog` on the host. */
async function proglog(...words: readonly string[]): Promise<string> {
  return running().onHost(process.execPath, "bin/proglog.js", ...words);
}

async function runProgram(source: string): Promise<string> {
  return running().onHost(process.execPath, "--input-type=module", "--eval", source);
}

/** The first block of code on a page that contains a text. */
function blockOf(page: string, text: string): string {
  const blocks = readFileSync(join(repository, page), "utf8").split(/^```\w*\n/m);
  return present(
    blocks.find((block, at) => at % 2 === 1 && block.includes(text)),
    text,
  );
}

/** Runs the README's program and the command. A prefix gives the program new logs. */
async function expectHostCanConnect(prefix = "user"): Promise<void> {
  const program = blockOf("README.md", "new Client(").replaceAll('"user-', `"${prefix}-`);
  expect(await runProgram(program)).toBe("Welcome, ada@example.com\n");
  expect(await proglog("status")).toMatch(/quorum {3}yes[^]*named logs/);
}

/** As with Docker Desktop, the host's gRPC packets to the nodes are lost while `work` runs. */
async function withoutRouteToNodes(work: () => Promise<void>): Promise<void> {
  const nodes = (await project.nodes()).map(({ address }) => address).join();
  const rule = ["OUTPUT", "-d", nodes, "-p", "tcp", "--dport", "8400", "-j", "DROP"];
  await running().onHost("iptables", "--insert", ...rule);
  try {
    await work();
    const counters = await running().onHost("iptables", "--list", "OUTPUT", "-nvx");
    expect(counters).toMatch(/^ *[1-9]\d* +\d+ DROP/m);
  } finally {
    await running().onHost("iptables", "--delete", ...rule);
  }
}

describe("the image", () => {
  test("contains the package and its production dependencies, and nothing else", async () => {
    const list =
      "const { readdirSync: ls } = require('fs'); console.log(JSON.stringify([ls('/app'), ls('/app/node_modules')]))";
    const output = await running().docker([
      "run",
      "--rm",
      "--entrypoint",
      "node",
      "proglog",
      "-e",
      list,
    ]);
    const [files, modules] = JSON.parse(output) as [string[], string[]];
    expect(files.sort()).toEqual(
      [
        "LICENSE",
        "bin",
        "dist",
        "healthy.js",
        "healthy.sh",
        "node_modules",
        "package.json",
        "proto",
      ].sort(),
    );
    expect(modules).toContain("level");
    for (const tool of ["typescript", "vitest", "eslint", "esbuild"])
      expect(modules).not.toContain(tool);
  });

  test("runs as an unprivileged user on a read-only root file system", async () => {
    const look =
      "const fs = require('fs'); const may = (path) => { try { fs.writeFileSync(path + '/x', ''); return true; } catch { return false; } };" +
      "console.log(JSON.stringify([process.getuid(), may('/app'), may('/tmp'), may('/data')]))";
    const words = ["run", "--rm", "--read-only", "--cap-drop", "ALL", "--entrypoint", "node"];
    const output = await running().docker([...words, "proglog", "-e", look]);
    expect(JSON.parse(output)).toEqual([1000, false, false, true]);
  });

  test("doesn't start a node that anybody could use, unless it's told to", async () => {
    const run = running().docker(["run", "--rm", "proglog"]);
    await expect(run).rejects.toThrow("--allow-unauthenticated");
  });

  test("runs a single node, which stops when asked to", async () => {
    const open = ["--env", "PROGLOG_ALLOW_UNAUTHENTICATED=true"];
    const id = await running().docker(["run", "--detach", "--read-only", ...open, "proglog"]);
    const address = await running().docker([
      ...["inspect", "--format", "{{.NetworkSettings.IPAddress}}", id],
    ]);
    const url = await running().reach(address, 5000);
    await until("an append", async () =>
      (await post(url, { message: 1 }, { timeoutMs: 2_000 })).status === 201 ? true : undefined,
    );
    await running().docker(["stop", "--time", "30", id]);
    const code = await running().docker(["inspect", "--format", "{{.State.ExitCode}}", id]);
    expect(code).toBe("0");
    await running().docker(["rm", "--volumes", id]);
  });
});

describe(chosen.name, () => {
  test("builds the image once for all services", async () => {
    const { services } = parse(await project.compose("config")) as {
      services: Record<string, { readonly image: string; readonly build?: object }>;
    };
    const all = Object.values(services);
    expect(new Set(all.map(({ image }) => image))).toEqual(new Set([composeImage]));
    expect(all.filter(({ build }) => build !== undefined)).toHaveLength(1);
  });

  test("starts three nodes and a gateway that accepts writes from the host", async () => {
    await project.scale(3);
    const firstSteps = blockOf("docs/operate/compose.md", "curl").replace(/^docker .*/, "");
    expect(await running().onHost("sh", "-ec", firstSteps)).toContain('{"offset":0,');
    gatewayUrl = await running().reach("127.0.0.1", 5000);
    await untilMembers(3, 3);
    await append(1000, "first", 16);
    await project.untilHealthy();
    await untilAllHoldAll();
  });

  test("serves the README's program and the command on the host", async () => {
    await expectHostCanConnect();
  });

  test("has both commands on the PATH of its containers", async () => {
    const exec = ["exec", "-T", "proglog-node"];
    expect(await project.compose(...exec, "proglog", "status")).toContain("quorum   yes");
    expect(await project.compose(...exec, "proglog-node", "slots")).toContain("/slots/slot-");
  });

  test("scales up under load, and new nodes serve every record", async () => {
    await underLoad(async () => {
      await project.scale(5);
      await untilMembers(5, 5);
    });
    await untilAllHoldAll();
  });

  test("keeps accepting writes after the leader's container is killed, and takes the container back", async () => {
    const leader = await leadingContainer();
    await running().docker(["kill", leader.id]);
    expect(await untilWritten("after the kill")).toBeLessThan(5_000);
    await append(50, "without the leader");
    await running().docker(["start", leader.id]);
    await untilMembers(5, 5);
    await untilAllHoldAll();
  });

  test("serves a host that can't reach the nodes, even if the leader is killed", async () => {
    const leader = await leadingContainer();
    const counter = `
      import { execSync } from "node:child_process";
      import { Client } from "proglog";
      const client = new Client({ servers: ["127.0.0.1:8400"] });
      const log = client.log("counts", { create: { keys: true }, json: true });
      for (let nth = 0; nth < 6; nth += 1) {
        if (nth === 3) execSync("docker kill ${leader.id}");
        await client.transaction(async (tx) => {
          tx.produce(log, ((await tx.last(log, "n"))?.data ?? 0) + 1, { key: "n" });
        });
      }
      for await (const { data } of log.consume()) process.stdout.write(String(data));
      await client.close();`;
    await withoutRouteToNodes(async () => {
      expect(await runProgram(counter)).toBe("123456");
      await expectHostCanConnect("desktop");
    });
    await running().docker(["start", leader.id]);
    await untilAllHoldAll();
  });

  test("keeps accepting writes while a container is paused", async () => {
    const leader = await leadingContainer();
    await running().docker(["pause", leader.id]);
    try {
      await append(50, "while paused");
    } finally {
      await running().docker(["unpause", leader.id]);
    }
    await untilAllHoldAll();
  });

  test("brings a container that was disconnected up to date", async () => {
    const [first] = (await project.nodes()).filter(({ service }) => service === "proglog-node");
    const id = first?.id ?? "";
    await running().docker(["network", "disconnect", "log_default", id]);
    await append(50, "while disconnected");
    await running().docker(["network", "connect", "--alias", "proglog-node", "log_default", id]);
    await untilAllHoldAll();
  });

  test("scales down under load, and the remaining nodes are the whole cluster", async () => {
    await underLoad(async () => {
      await project.scale(3);
      await untilMembers(3, 3);
    });
    await untilAllHoldAll();
    // Two nodes are a quorum of the current members, but not of the earlier ones.
    const [first] = (await project.nodes()).filter(({ service }) => service === "proglog-node");
    await running().docker(["pause", first?.id ?? ""]);
    try {
      await append(20, "with two of three");
    } finally {
      await running().docker(["unpause", first?.id ?? ""]);
    }
    await untilAllHoldAll();
  });

  test("has the same cluster and log after all containers are stopped and started", async () => {
    const before = await clusterStatus(gatewayUrl);
    await project.compose("stop");
    const codes = await Promise.all(
      (await project.containers()).map(async ({ id }) =>
        running().docker(["inspect", "--format", "{{.State.ExitCode}}", id]),
      ),
    );
    expect(codes).toEqual(codes.map(() => "0"));
    await project.compose("start");
    const after = await untilMembers(3, 3);
    expect(after.clusterId).toBe(before.clusterId);
    expect(idsOf(after)).toEqual(idsOf(before));
    await append(20, "after the start");
    await untilAllHoldAll();
  });

  test("has the same members and log after down and up", async () => {
    const before = await clusterStatus(gatewayUrl);
    await project.compose("down");
    await project.scale(3);
    expect(idsOf(await untilMembers(3, 3))).toEqual(idsOf(before));
    await append(20, "after down and up");
    await untilAllHoldAll();
  });

  test("comes back with one of three replicas, and deletes the slots of the others", async () => {
    const { clusterId } = await clusterStatus(gatewayUrl);
    await project.compose("down");
    await project.scale(1);
    const after = await untilMembers(1, 1);
    expect(after.clusterId).toBe(clusterId);
    await append(20, "after the rescue");
    await expectHostCanConnect("single");
    await untilAllHoldAll();
    const listed = await until("one slot to be left", async () => {
      const lines = (await runCommand("slots")).trim().split("\n");
      return lines.length === 1 ? lines[0] : undefined;
    });
    expect(listed).toContain(`node ${idsOf(after).join()}, cluster ${clusterId}`);
  });

  test("scales to 3, 5, 1 and 3, and goes through down and up, without a refusal", async () => {
    const { clusterId } = await clusterStatus(gatewayUrl);
    for (const step of [3, 5, 1, 3, "down"] as const) {
      if (step === "down") await project.compose("down");
      const count = step === "down" ? 3 : step;
      await project.scale(count);
      expect((await untilMembers(count, count)).clusterId).toBe(clusterId);
      await append(10, `after ${step}`);
      const logs = await project.compose("logs", "--no-color");
      expect(logs).not.toMatch(/--join leads|allow-unauthenticated|There is no option/);
    }
    await project.untilHealthy();
    await untilAllHoldAll();
  });

  test.each([1, 7])("forms one cluster of %i nodes at its first start", async (count) => {
    await project.compose("down", "--volumes", "--timeout", "20");
    acknowledged.clear();
    await project.scale(count);
    await untilMembers(count, Math.min(count, 5));
    await append(50, `of ${count}`);
    await untilAllHoldAll();
    const clusters: (string | null)[] = [];
    for (const { address } of await project.nodes()) {
      clusters.push((await clusterStatus(await running().reach(address, 5000))).clusterId);
    }
    expect(new Set(clusters).size).toBe(1);
  });

  test("scales down from seven to one without losing a record", async () => {
    await underLoad(async () => {
      await project.scale(1);
      await untilMembers(1, 1);
    });
    await untilAllHoldAll();
  });
});

describe("a cluster from before the slots, as the manual upgrades and secures it", () => {
  let directory = "";
  let client: TlsParts;
  let secured: Project;
  let tunnel: Tunnel | undefined;

  beforeAll(async () => {
    if (reason !== undefined) return;
    directory = mkdtempSync(join(tmpdir(), "proglog-compose-"));
    const authority = await TestAuthority.make();
    client = await authority.client();
    const { ca, cert, key } = await authority.node();
    const files = { "ca.pem": ca, "localhost.pem": cert, "localhost-key.pem": key };
    for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
    chmodSync(directory, 0o755);
    const page = readFileSync(join(repository, "docs/operate/compose.md"), "utf8");
    const [, shown = ""] = /```yaml\n( *x-tls: [^]*?)```/.exec(page) ?? [];
    const override = join(directory, "override.yml");
    writeFileSync(override, shown.replace("./tls:", `${directory}:`));
    secured = new Project(running(), "log", override);
  });

  afterAll(() => {
    tunnel?.close();
    if (directory !== "") rmSync(directory, { recursive: true, force: true });
  });

  test("moves into the volume, and leaves no records in the old ones", async () => {
    await project.compose("down", "--volumes", "--timeout", "20");
    acknowledged.clear();
    // As in 0.8.0, each replica keeps its node in an anonymous volume.
    const withoutSlots = join(directory, "without-slots.yml");
    const services = { "proglog-node": { environment: { PROGLOG_SLOTS_DIR: "" } } };
    writeFileSync(withoutSlots, JSON.stringify({ services }));
    await new Project(running(), "log", withoutSlots).scale(3);
    gatewayUrl = await running().reach("127.0.0.1", 5000);
    const before = await untilMembers(3, 3);
    await append(50, "in plain text");

    await project.compose("up", "-d", "--no-build", "--scale", "proglog-node=3");
    expect(idsOf(await untilMembers(3, 3))).toEqual(idsOf(before));
    await untilAllHoldAll();
    const list = "console.log(require('fs').readdirSync('/data').join())";
    for (const { id } of await project.nodes()) {
      expect(await running().docker(["exec", id, "node", "-e", list])).toBe("lock,raft");
    }
  });

  test("turns TLS on in new containers, which stay healthy", async () => {
    const before = await clusterStatus(gatewayUrl);
    project = secured;
    await project.compose(
      "up",
      "-d",
      "--no-build",
      "--renew-anon-volumes",
      "--scale",
      "proglog-node=3",
    );
    const url = await running().reach("127.0.0.1", 5000);
    tunnel = await Tunnel.open(() => dial(url, client));
    gatewayUrl = tunnel.url;
    const after = await untilMembers(3, 3);
    expect(after.clusterId).toBe(before.clusterId);
    expect(idsOf(after)).toEqual(idsOf(before));
    await project.untilHealthy();
    expect((await ask(`${url}/Data?offset=0`)).status).toBe(401);
    await append(50, "with TLS");
    const held = new Map((await readAll(gatewayUrl)).map((record) => [record.offset, record]));
    for (const [offset, message] of acknowledged) expect(held.get(offset)?.message).toBe(message);
  });

  test("runs proglog on the host with a client's certificate, but not without one", async () => {
    const flags = (["ca", "cert", "key"] as const).flatMap((part) => {
      const path = join(directory, `client-${part}.pem`);
      writeFileSync(path, client[part]);
      return [`--tls-${part}`, path];
    });
    expect(await proglog("status", ...flags)).toContain("100 records");
    await expect(proglog("status", ...flags.slice(0, 2))).rejects.toThrow("certificate");
  });

  test("runs proglog in a container with the node's certificate", async () => {
    const command = ["node", "/app/bin/proglog.js", "status"];
    const output = await project.compose("exec", "-T", "proglog-node", ...command);
    expect(output).toContain("100 records");
  });
});

describe("an access file", () => {
  let directory = "";
  const asAdmin = ["--token", tokenOf("admin"), "--no-discovery"];

  beforeAll(() => {
    directory = mkdtempSync(join(tmpdir(), "proglog-compose-"));
    chmodSync(directory, 0o755);
    writeFileSync(join(directory, "access.json"), JSON.stringify(accessContent));
  });

  afterAll(() => rmSync(directory, { recursive: true, force: true }));

  /** Starts a new cluster, and gives the file to these services. */
  async function startWith(...names: readonly string[]): Promise<void> {
    await new Project(running(), "log").compose("down", "--volumes", "--timeout", "20");
    const environment = { PROGLOG_ACCESS_FILE: "/access/access.json" };
    const service = { environment, volumes: [`${directory}:/access:ro`] };
    const override = join(directory, "override.yml");
    const services = Object.fromEntries(names.map((name) => [name, service]));
    writeFileSync(override, JSON.stringify({ services }));
    project = new Project(running(), "log", override);
    await project.scale(3);
    gatewayUrl = await running().reach("127.0.0.1", 5000);
    const read = async () => ask(`${gatewayUrl}/Data?from=0`, { headers: bearer("read") });
    await until("a read", async () => (await read()).status === 200 || undefined);
    expect((await ask(`${gatewayUrl}/Data?from=0`)).status).toBe(401);
  }

  test("on all services protects both ports of the gateway", async () => {
    await startWith("gateway", "proglog-node");
    await proglog("produce", "hello", ...asAdmin);
    expect(await proglog("consume", ...asAdmin)).toContain("hello");
    await expect(proglog("status")).rejects.toThrow("requires a token");
    expect(await project.logs()).not.toContain("rpc-proxy-");
  });

  test("on the gateway alone closes its gRPC port, and says why", async () => {
    await startWith("gateway");
    await expect(proglog("status", "--timeout", "2s")).rejects.toThrow();
    expect(await project.logs()).toMatch(/Protect the nodes.*PROGLOG_RPC_PROXY_ADDR=/);
  });

  test("on the gateway alone causes no error once the variable turns the port off", async () => {
    await project.composeWith({ PROGLOG_RPC_PROXY_ADDR: "" }, "up", "-d", "--no-build", "gateway");
    await project.untilHealthy();
    await expect(proglog("status", "--timeout", "2s")).rejects.toThrow();
    const logs = await project.compose("logs", "--no-color", "gateway");
    expect(logs).toContain("gateway-started");
    expect(logs).not.toMatch(/rpc-proxy-|rpcProxyAddr/);
  });
});
