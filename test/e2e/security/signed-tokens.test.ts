/** JWTs at running nodes and gateways: keys, tokens in URLs, expiry and stream quotas. */
import { once } from "node:events";

import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";

import { ConsumeRequest, LogClient } from "../../../src/gen/log/v1/log.ts";
import { Client } from "../../../src/index.ts";
import { credentialsWith } from "../../../src/wire/credentials.ts";
import { acceptedFor, shopContent, shopToken } from "../../support/security/provider.ts";
import { tokenOf } from "../../support/security/tokens.ts";
import { ask, startGuarded } from "./guarded-cluster.ts";
import type { GuardedCluster } from "./guarded-cluster.ts";

let cluster: GuardedCluster;
const data = "/logs/chats/data";
const events = { headers: { accept: "text/event-stream" } };
const ann = { sub: "ann", proglog: { logs: ["chats"], keys: ["ann/*", "all"] } };

beforeAll(async () => {
  cluster = await startGuarded(shopContent);
  await cluster.admin.createLog("chats", { keys: true });
  for (const key of ["bob/1", "ann/1", "all", "all-bob"]) {
    await cluster.admin.log("chats").produce(`for ${key}`, { key, headers: { to: key } });
  }
});
afterAll(async () => cluster.close());

describe.each(["follower", "gateway"] as const)("at a %s", (server) => {
  test("a token with keys reads their records, and nothing of any other", async () => {
    const token = await shopToken(ann);
    const allowed = ["key=ann/1", "keyPrefix=ann/", "key=all&last=1", "key=all&to=4", "offset=1"];
    const refused = [
      "",
      "key=bob/1",
      "key=all-bob",
      "keyPrefix=all",
      "keyPrefix=ann",
      "keyPrefix=",
      "key=",
      "offset=0",
      "offset=3&wait=1s",
      "key=all&keyPrefix=b",
      "key=all&cursor=c",
      "contains=b&limit=1",
      "key=all&scan",
      "key=bob/1&limit=1",
      "limit=2",
    ];
    const odd = [
      "key=all&key=bob/1",
      "key=all&offset=0",
      "%6fffset=1",
      "limit=1",
      "limit=1&from=-1",
    ];
    for (const accept of ["application/json", "application/x-ndjson", "application/octet-stream"]) {
      for (const query of [...allowed, ...refused, ...odd]) {
        const answer = await ask(cluster[server], `${data}?${query}`, token, {
          headers: { accept },
        });
        const text = JSON.stringify([...answer.headers, await answer.text()]);
        expect(text, query).not.toContain("bob");
        if (allowed.includes(query)) expect(text, query).toContain("for a");
        if (refused.includes(query)) expect(answer.status, query).toBe(403);
      }
    }
  });

  test("an address may have only a JWT that expires soon, and only to read records", async () => {
    const [short, long] = [await shopToken(), await shopToken(acceptedFor(3_700_000))];
    const statusOf = async (path: string, token: string, header?: string) =>
      (await ask(cluster[server], `${path}?access_token=${token}`, header)).status;
    expect(await statusOf(data, short)).toBe(200);
    expect(await statusOf(data, long)).toBe(401);
    expect(await statusOf(data, tokenOf("read"))).toBe(401);
    expect(await statusOf("/logs", short)).toBe(401);
    expect(await statusOf(data, short, short)).toBe(400);
    expect(JSON.stringify(cluster.output)).not.toMatch(/eyJ|token-for-tests/);
  });
});

test("streams and waits end when their token expires", async () => {
  const token = await shopToken({ ...ann, ...acceptedFor(2500) });
  const streams = [cluster.leader, cluster.gateway].map(async (server) =>
    (await ask(server, `${data}?key=all&access_token=${token}`, undefined, events)).text(),
  );
  const waiting = ask(cluster.leader, `${data}?offset=4&wait=30s`, token);
  const client = new Client({
    servers: [cluster.leader.rpcAddr],
    token: await shopToken(acceptedFor(2500)),
  });
  onTestFinished(async () => client.close());
  const loop = client.log("chats").consume({ from: 3, follow: true });
  expect((await loop.next()).value).toMatchObject({ offset: 3 });
  await expect(loop.next()).rejects.toMatchObject({ code: "unauthenticated" });
  for (const text of await Promise.all(streams))
    expect(text).toMatch(/for all.*event: problem.*expired at/s);
  expect((await waiting).status).toBe(401);
});

test("the narrowed tokens of one user get a tenth of the streams", async () => {
  const open = async (sub: string) => {
    const init = { headers: { accept: "application/x-ndjson" } };
    const answer = await ask(
      cluster.leader,
      `${data}?key=all&follow`,
      await shopToken({ ...ann, sub }),
      init,
    );
    onTestFinished(async () => answer.body?.cancel());
    return answer;
  };
  const answers = [];
  for (const sub of ["eve", "eve", "eve", "eve", "max"]) answers.push(await open(sub));
  expect(answers.map(({ status }) => status)).toEqual([200, 200, 200, 429, 200]);
  await answers[0]?.body?.cancel();
  await expect.poll(async () => (await open("eve")).status).toBe(200);
});

test("the same holds for streams over gRPC", async () => {
  await cluster.admin.produce("first");
  const token = await shopToken({ proglog: { right: "read" } });
  const client = new LogClient(cluster.leader.rpcAddr, credentialsWith({ token }));
  onTestFinished(() => client.close());
  const open = async () => {
    const stream = client.consumeStream(ConsumeRequest.decode(Buffer.alloc(0)));
    onTestFinished(() => stream.cancel());
    await once(
      stream.on("error", () => undefined),
      "data",
    );
    return stream;
  };
  const [first] = await Promise.all([open(), open(), open()]);
  await expect(open()).rejects.toThrow("at most 3 streams");
  first.cancel();
  await expect.poll(async () => open().then(() => "open", String)).toBe("open");
});
