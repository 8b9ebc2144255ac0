/**
 * Runs the examples of the guides on webhooks and log shippers with the real senders, on a cluster
 * with TLS and tokens. Only addresses, paths and tokens are replaced.
 */
import { createHmac } from "node:crypto";
import { existsSync } from "node:fs";

import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { TestContext } from "vitest";

import { ask } from "../../support/cluster/http-client.ts";
import { briefly, until } from "../../support/cluster/poll.ts";
import { freePort } from "../../support/cluster/ports.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { skipWithout } from "../../support/needs.ts";
import { bearer, tokenOf } from "../../support/security/tokens.ts";
import { example, startFixture } from "./fixture.ts";

const [syslogNg, nginx] = ["/usr/sbin/syslog-ng", "/usr/sbin/nginx"];
const patiently = { timeout: 60_000, interval: 100 };
let site: Awaited<ReturnType<typeof startFixture>>;

beforeAll(async () => {
  site = await startFixture();
  await site.run(example("logs create github") + example("logs create app-logs"), site.adminEnv);
  site.save("events.ndjson", '\ufeff{"user":"ada"}\r\n{"user":"bob"}\r\n');
  site.save(
    "app.mjs",
    'import pino from "pino"; const log = pino(); for (const user of ["ada", "bob"]) log.info({ user });',
  );
});
afterAll(async () => site.close());
showLogsOnFailure(() => site.cluster);

function needPackages(context: TestContext): void {
  skipWithout(context, "registry", site.hasPackages ? undefined : "no registry can be reached");
}

describe.each(["follower", "gateway"] as const)("through a %s", (kind) => {
  test.for(["events.ndjson", "pino-http-send", "winston", "cloudevents"])(
    "the example with %s stores each event as JSON",
    async (word, context) => {
      needPackages(context);
      const from = await site.client.log("app-logs").endOffset();
      const text = site.addressed(example(word), await site.urlOf(kind));
      site.save("sender.mjs", text);
      await site.run(text.startsWith("import") ? "node sender.mjs" : text);
      const records = await site.records("app-logs", from);
      expect(records.map((one) => [one.isJson, /"user":"(\w+)"/.exec(one.text())?.[1]])).toEqual([
        [true, "ada"],
        [true, "bob"],
      ]);
    },
  );

  test.each(["raw", "lines"])(
    "a redelivery with body=%s may have a new signature",
    async (mode) => {
      const url = `${await site.urlOf(kind)}/Data?body=${mode}&idempotencyHeader=id&keepHeaders=sig`;
      const offset = await site.client.endOffset();
      const deliver = async (body: string, own: object) => {
        const headers = { ...bearer("write"), id: `${kind}-${mode}`, ...own };
        return ask(url, { method: "POST", headers, body, follow: false });
      };
      expect(await deliver("a\nb", { sig: "1" })).toMatchObject({ status: 201 });
      for (const own of [{ sig: "1" }, { sig: "longer" }, {}])
        expect(await deliver("a\nb", own)).toMatchObject({
          status: 200,
          body: { offset, duplicate: true },
        });
      expect(await deliver("a\nc", { sig: "2" })).toMatchObject({
        body: { code: "sequence-reused" },
      });
      const signatures = (await site.records("default", offset)).map(
        ({ headers }) => headers["sig"],
      );
      expect(signatures).toEqual(mode === "raw" ? ["1"] : ["1", "1"]);
    },
  );
});

test("the pipe from pino outlasts a line of plain text", async (context) => {
  needPackages(context);
  const from = await site.client.log("app-logs").endOffset();
  const text = site.addressed(example("| proglog produce"));
  await site.run(text.replace("node app.mjs", "(echo Listening; node app.mjs)"));
  const [plain, ...events] = await site.records("app-logs", from);
  expect(plain?.text()).toBe("Listening");
  expect(events.map((one) => one.json())).toMatchObject([{ user: "ada" }, { user: "bob" }]);
});

test("a provider's token writes only its log, and a redelivery is stored once", async () => {
  const command = site.addressed(example("x-github-delivery: 1"), await site.urlOf("follower"));
  expect(await site.run(command)).toMatch(/^\{"offset":\d+,"timestamp":"[^"]+"\}$/);
  expect(await site.run(command)).toContain('"duplicate":true');
  expect(await site.run(command.replace("/github/", "/stripe/"))).toContain("permission-denied");
});

async function startProxy(): Promise<string> {
  const address = `127.0.0.1:${await freePort()}`;
  const server = site.addressed(example("upstream")).replace("listen 443", `listen ${address}`);
  const paths = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map(
    (kind) => `${kind}_temp_path ${kind};`,
  );
  const alone = "daemon off; master_process off; pid nginx.pid; events {}";
  site.save("nginx.conf", `${alone} http { access_log off; ${paths.join("")} ${server} }`);
  site.start(nginx, ["-p", site.directory, "-c", "nginx.conf", "-e", "stderr"]);
  await until("nginx to answer", async () => ask(`https://${address}`));
  return `https://${address}`;
}

test("behind the proxy, a worker that is an hour late accepts only signed webhooks", async (context) => {
  needPackages(context);
  skipWithout(context, "nginx", existsSync(nginx) ? undefined : "nginx isn't installed");
  const url = await startProxy();
  const body = `${JSON.stringify({ id: "evt_1", object: "event", action: "geöffnet" }, null, 2)}\n`;
  const sign = (text: string) => createHmac("sha256", "secret").update(text).digest("hex");
  const post = async (path: string, own: Record<string, string>, text = body) => {
    const headers = { "content-type": "application/json", ...own };
    return (await ask(`${url}${path}`, { method: "POST", headers, body: text })).status;
  };
  const github = async (id: string, signed: string) =>
    post("/github?delayMs=999999", {
      "x-github-delivery": id,
      "x-github-event": id,
      "x-hub-signature-256": `sha256=${sign(signed)}`,
    });
  expect([await github("forged", ""), await github("real", body)]).toEqual([201, 201]);
  const thin = JSON.stringify({ id: "evt_2", object: "v2.core.event" });
  // A replay of an old request, a delivery, a redelivery, and a thin event.
  for (const [ageSeconds, text] of [
    [900, body],
    [10, body],
    [0, body],
    [0, thin],
  ] as const) {
    const time = Math.floor(Date.now() / 1000) - ageSeconds;
    const signature = `t=${time},v1=${sign(`${time}.${text}`)}`;
    expect(await post("/stripe", { "stripe-signature": signature }, text)).toBe(201);
  }
  expect([await post("/Data", {}), (await ask(`${url}/github`)).status]).toEqual([404, 405]);

  const late = "const { now } = Date; Date.now = () => now() + 3_600_000;";
  site.save("worker.mjs", late + site.addressed(example("verifyStripe")));
  const env = { TOKEN: "REPLACE-worker-token", GITHUB_SECRET: "secret", STRIPE_SECRET: "secret" };
  const printed = site.start(process.execPath, ["worker.mjs"], env);
  await expect.poll(printed, patiently).toBe("GitHub: real geöffnet\n");
  const queue = site.client.log("stripe").queue("handlers");
  const jobs = async () => Promise.all([0, 1, 2, 3].map(async (offset) => queue.job(offset)));
  await expect
    .poll(jobs, patiently)
    .toMatchObject([
      { state: "dead" },
      { outcome: "done" },
      { outcome: "done" },
      { outcome: "done" },
    ]);
  expect((await site.records("stripe-events")).map(({ key }) => key).sort()).toEqual([
    "evt_1",
    "evt_2",
  ]);
});

function startSyslogNg(name: string, url: string): void {
  const destination = site.addressed(example("d_proglog"), url).replace("TOKEN", tokenOf("write"));
  const source = `source { file("${site.save(`${name}.txt`, "")}" flags(no-parse) follow-freq(0.1)); };`;
  const log = `log { ${source} destination(d_proglog); flags(flow-control); };`;
  const path = site.save(`${name}.conf`, `@version: 3.38\n${destination}${log}`);
  const files = ["-f", path, "-R", `${path}.state`, "-p", `${path}.pid`, "-c", `${path}.ctl`];
  site.start(syslogNg, ["--foreground", "--stderr", "--no-caps", ...files]);
}

test("if the leader is killed, syslog-ng loses no line, and each webhook is stored once", async (context) => {
  skipWithout(context, "syslog", existsSync(syslogNg) ? undefined : "syslog-ng isn't installed");
  const leader = await site.cluster.leader();
  const urls = { follower: await site.urlOf("follower"), gateway: await site.urlOf("gateway") };
  const from = await site.client.log("app-logs").endOffset();
  await site.client.createLog("hooks");
  await site.client.createLog("events");
  for (const [name, url] of Object.entries(urls)) startSyslogNg(name, url);
  const ids: string[] = [];
  const answers: ReturnType<typeof ask>[] = [];
  const send = async (): Promise<void> => {
    for (let round = 0; round < 30; round += 1) {
      for (const [name, url] of Object.entries(urls)) {
        const id = `${name}-${ids.length}`;
        ids.push(id);
        site.save(`${name}.txt`, `${id}\n`, "a");
        const request = { method: "POST", headers: { ...bearer("write"), id }, body: id };
        const target = `${url}/logs/hooks/data?body=raw&idempotencyHeader=id`;
        answers.push(ask(target, { ...request, follow: false }));
        answers.push(ask(`${url}/logs/events/data?body=raw`, { ...request, follow: false }));
      }
      await briefly(15);
    }
  };
  const lines = async () => {
    const records = await site.records("app-logs", from);
    return new Set(records.map((one) => (one.json() as { message: string }).message));
  };
  await send();
  await expect.poll(lines, patiently).toEqual(new Set(ids));
  // The leader hangs first, so that it certainly dies with unanswered appends.
  leader.stop();
  await send();
  await leader.kill9();
  await send();
  expect((await Promise.all(answers)).filter(({ status }) => status >= 300)).toEqual([]);
  for (const log of ["hooks", "events"])
    expect((await site.records(log)).map((one) => one.text()).sort()).toEqual(ids.toSorted());
  await expect.poll(lines, patiently).toEqual(new Set(ids));
});
