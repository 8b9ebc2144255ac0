/** Runs the configurations of docs/operate/proxies.md in nginx, while the leader fails. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, writeFileSync } from "node:fs";
import { request } from "node:https";
import { join } from "node:path";
import { Readable } from "node:stream";

import { expect, onTestFailed, onTestFinished, test } from "vitest";

import { Client } from "../../../src/client/client.ts";
import { HttpClient } from "../../../src/client/http.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { briefly, inTime, report, until } from "../../support/cluster/poll.ts";
import { freePort } from "../../support/cluster/ports.ts";
import { skipWithout } from "../../support/needs.ts";
import { TestAuthority } from "../../support/security/certificates.ts";
import { longestToken } from "../../support/security/provider.ts";
import { blockWith } from "../documents/blocks.ts";

const host = "log.example.com";
const nginx = "/usr/sbin/nginx";
/** The nodes are open, and ignore it. But it must pass through nginx. */
const token = await longestToken();

/** Starts nginx with the page's text that contains `part`. Only addresses and paths differ. */
async function startNginx({ directory, nodes }: TestCluster, part = "ngx_stream_module") {
  const { ca, cert, key } = await (await TestAuthority.make()).node({ names: [host] });
  const [http, rpc] = [`127.0.0.1:${await freePort()}`, `127.0.0.1:${await freePort()}`];
  const temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"]
    .map((kind) => `${kind}_temp_path ${kind};`)
    .join("");
  const text = blockWith("docs/operate/proxies.md", "nginx", part)
    .replace(/10\.0\.0\.(\d):(\d+)/g, (_, nth, port) =>
      String(nodes[Number(nth) - 1]?.[port === "5000" ? "httpAddr" : "rpcAddr"]),
    )
    .replace("listen 443", `listen ${http}`)
    .replace("listen 8443", `listen ${rpc}`)
    .replace("\nhttp {", `\nhttp { access_log off; ${temporary}`)
    .replaceAll("/etc/ssl", directory);
  const files = { "nginx.conf": text, [`${host}.crt`]: cert, [`${host}.key`]: key };
  for (const [name, content] of Object.entries(files))
    writeFileSync(join(directory, name), content);
  const alone = "daemon off; master_process off; pid nginx.pid;";
  const child = spawn(nginx, ["-p", directory, "-c", "nginx.conf", "-e", "stderr", "-g", alone]);
  const ended = once(child, "exit");
  let errors = "";
  child.stderr.on("data", (data) => (errors += String(data)));
  onTestFailed(() => report(errors.slice(-4000)));
  onTestFinished(async () => {
    child.kill("SIGKILL");
    await ended;
  });
  return { ca, http, rpc };
}

/** The global `fetch` can't be given an authority. This one also follows no redirect. */
function fetchTrusting(ca: string): typeof fetch {
  return async (input, init) => {
    const asked = new Request(input, init);
    const body = Buffer.from(await asked.arrayBuffer());
    const options = { method: asked.method, headers: Object.fromEntries(asked.headers) };
    const signal = init?.signal ?? undefined;
    return new Promise((resolve, reject) => {
      const sent = request(asked.url, { ...options, ca, servername: host }, (answer) => {
        const { statusCode: status = 0, headers } = answer;
        const stream = status === 204 ? null : (Readable.toWeb(answer) as ReadableStream);
        resolve(new Response(stream, { status, headers: headers as Record<string, string> }));
      });
      signal?.addEventListener("abort", () => sent.destroy());
      sent.on("error", reject).end(body);
    });
  };
}

/** Appends numbers, follows them, and runs a job for each, which appends a result. */
async function startWork(client: Client | HttpClient, name: string) {
  for (const log of [name, `${name}-results`]) await client.createLog(log);
  const [jobs, results] = [client.log(name), client.log(`${name}-results`)];
  const seen = { appended: 0, followed: [] as string[], done: new Set<string>() };
  const stopping = new AbortController();
  const worker = jobs.queue("q").work(async (job) => {
    await results.produce(job.text(), { after: job as never });
    seen.done.add(job.text());
  });
  const follow = async (): Promise<void> => {
    for await (const record of jobs.consume({ follow: true })) seen.followed.push(record.text());
  };
  const append = async (): Promise<void> => {
    for (; !stopping.signal.aborted; seen.appended += 1) {
      await jobs.produce(String(seen.appended));
      await briefly(200);
    }
  };
  const appending = append();
  // The follower ends with its client.
  const failed = Promise.all([follow(), appending]);
  failed.catch(() => undefined);
  const reach = async (count: number) => {
    const isThere = () => Math.min(seen.followed.length, seen.done.size) >= count || undefined;
    await Promise.race([failed, until(`${count} jobs over ${name}`, async () => isThere())]);
  };
  return {
    goesOn: async () => reach(seen.appended + 2),
    async check() {
      stopping.abort();
      await appending;
      await reach(seen.appended);
      await worker.close();
      const all = Array.from({ length: seen.appended }, (_, nth) => String(nth));
      const stored: string[] = [];
      for await (const record of results.consume()) stored.push(record.text());
      expect([seen.followed, stored.toSorted()]).toEqual([all, all.toSorted()]);
      expect(await jobs.endOffset()).toBe(all.length);
    },
  };
}

test("both clients go on through nginx while the leader is killed and frozen", async (context) => {
  const isThere = [nginx, "/usr/lib/nginx/modules/ngx_stream_module.so"].every(existsSync);
  skipWithout(context, "nginx", isThere ? undefined : "install nginx and libnginx-mod-stream");
  const cluster = await TestCluster.start();
  onTestFinished(async () => cluster.close());
  const { ca, http, rpc } = await startNginx(cluster);
  const clients = {
    grpc: new Client({ servers: [rpc], discovery: false, tlsCa: ca, tlsServerName: host, token }),
    http: new HttpClient({ servers: [`https://${http}`], fetch: fetchTrusting(ca), token }),
  };
  for (const client of Object.values(clients)) onTestFinished(async () => client.close());
  const works = [await startWork(clients.grpc, "grpc"), await startWork(clients.http, "http")];
  const goOn = async (): Promise<number[]> => {
    const startMs = performance.now();
    const tookMs = (): number => Math.round(performance.now() - startMs);
    return Promise.all(works.map(async (work) => work.goesOn().then(tookMs)));
  };
  for (const fault of ["frozen", "killed"]) {
    await inTime(`work after the leader is ${fault}`, 10_000, async () => {
      await goOn();
      const leader = await cluster.leader();
      if (fault === "frozen") leader.stop();
      else await leader.kill9();
      const tookMs = await goOn();
      report(`leader ${fault}: gRPC and HTTP go on after ${tookMs.join(" and ")} ms`);
      if (fault === "frozen") leader.cont();
      else leader.restart();
      await cluster.untilVoters(3);
      return Math.max(...tookMs);
    });
  }
  for (const work of works) await work.check();
}, 240_000);

/** Starts 500 loops: some with a cursor, some for all records, and most for one key. */
async function startLoops(client: Client) {
  const chats = client.log("chats", { create: { keys: true } });
  const keys = Array.from({ length: 10 }, (_, nth) => `chat-${nth}`);
  const sent: { key: string; value: string }[] = [];
  const loops = Array.from({ length: 500 }, (_, nth) => ({
    key: nth < 50 ? undefined : keys[nth % keys.length],
    seen: [] as string[],
  }));
  await chats.endOffset();
  const ended = Promise.race(
    loops.map(async ({ key, seen }, nth) => {
      if (nth < 3) {
        for await (const record of chats.consume({ cursor: `c${nth}`, follow: true })) {
          if (record.key === keys.at(-1)) await record.commit();
          seen.push(record.text());
        }
      } else {
        for await (const record of chats.consume({ ...(key && { key }), follow: true }))
          seen.push(record.text());
      }
      throw new Error("A loop has ended.");
    }),
  );
  // The loops end with their client.
  ended.catch(() => undefined);
  return {
    async goesOn() {
      const records = keys.map((key, nth) => ({ key, value: String(sent.length + nth) }));
      sent.push(...records);
      await chats.produceBatch(records);
      const due = loops.map(({ key }) =>
        sent.filter((one) => (key ?? one.key) === one.key).map(({ value }) => value),
      );
      const isThere = () => loops.every(({ seen }, nth) => seen.at(-1) === due[nth]?.at(-1));
      await Promise.race([ended, until("all loops", async () => isThere() || undefined)]);
      expect(loops.map(({ seen }) => seen)).toEqual(due);
    },
  };
}

test("500 loops and a worker go on through grpc_pass while two of five nodes fail", async (context) => {
  skipWithout(context, "nginx", existsSync(nginx) ? undefined : "install nginx");
  const cluster = await TestCluster.start({ nodeCount: 5 });
  onTestFinished(async () => cluster.close());
  const { ca, rpc } = await startNginx(cluster, "worker_rlimit_nofile");
  const options = { servers: [rpc], discovery: false, tlsCa: ca, tlsServerName: host };
  {
    await using withToken = new Client({ ...options, token });
    expect(await withToken.endOffset()).toBe(0);
  }
  const client = new Client(options);
  onTestFinished(async () => client.close());
  const [work, loops] = [await startWork(client, "jobs"), await startLoops(client)];
  await Promise.all([work.goesOn(), loops.goesOn()]);
  const leader = await cluster.leader();
  const follower = cluster.nodes.find((node) => node !== leader);
  const startMs = performance.now();
  follower?.stop();
  await leader.kill9();
  const sinceMs = (): number => Math.round(performance.now() - startMs);
  const tookMs = await Promise.all([work, loops].map(async (one) => one.goesOn().then(sinceMs)));
  report(`the worker and all loops go on after ${tookMs.join(" and ")} ms`);
  await loops.goesOn();
  await work.check();
  follower?.cont();
}, 240_000);
