/**
 * A running release turns on TLS and tokens, by the steps of docs/operate/kubernetes.md. Clients
 * write meanwhile. The pods run on a real Docker engine, as in cluster.test.ts.
 */
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from "vitest";

import { ask } from "../../support/cluster/http-client.ts";
import { until } from "../../support/cluster/poll.ts";
import { skipWithout } from "../../support/needs.ts";
import { TestAuthority } from "../../support/security/certificates.ts";
import type { TlsParts } from "../../support/security/certificates.ts";
import { whyNoEngine } from "../compose/engine.ts";
import { Load } from "./load.ts";
import { setName } from "./namespace.ts";
import type { Namespace } from "./namespace.ts";
import type { Pod } from "./pod.ts";
import { whyNoKubernetes } from "./programs.ts";
import { Release } from "./release.ts";

const reason = whyNoEngine() ?? whyNoKubernetes();
beforeEach((context) => {
  skipWithout(context, "docker", whyNoEngine());
  skipWithout(context, "kubernetes", whyNoKubernetes());
});

/** These waits take minutes in production, but only seconds here. */
const plain = {
  "image.tag": "latest",
  preStopSeconds: 1,
  minReadySeconds: 2,
  "probes.startup.periodSeconds": 1,
  "probes.readiness.periodSeconds": 1,
};

let release: Release;
let namespace: Namespace;
let client: TlsParts;
const load = new Load();

beforeAll(async () => {
  if (reason !== undefined) return;
  release = await Release.prepare();
  namespace = release.namespace;
  const authority = await TestAuthority.make();
  client = await authority.client("orders.example");
  const { ca, cert, key } = await authority.node();
  const stringData = { "ca.crt": ca, "tls.crt": cert, "tls.key": key };
  await namespace.call("POST", "secrets", { metadata: { name: "certificate" }, stringData });
  await namespace.call("POST", "secrets", { metadata: { name: "tokens" } });
});

afterEach(async ({ task }) => {
  await load.end();
  if (task.result?.state !== "fail" || release === undefined) return;
  for (const pod of release.pods()) process.stderr.write(`${pod.name}: ${await pod.log()}\n`);
});

afterAll(async () => {
  await release?.close();
});

async function setTokens(isEnforced: boolean): Promise<void> {
  const tokens = [
    { name: "nodes", right: "node", token: "0b5a6e2c41d94f7d8f0c8a6d2e7b9135" },
    { name: "test", right: "read", token: "e6d0a94b2c8f4713957b1ce5d8a03f24" },
    { name: "orders", right: "write", certificate: "orders.example" },
  ];
  const file = JSON.stringify({ enforce: isEnforced, tokens });
  const stringData = { "access.yaml": file, token: "e6d0a94b2c8f4713957b1ce5d8a03f24" };
  await namespace.call("PATCH", "secrets/tokens", { stringData });
}

/** Checks that a pod's own copy has every acknowledged record. */
async function check(pod: Pod): Promise<void> {
  await load.check(await release.podUrl(pod, client));
}

/** Upgrades under writes, and checks that the pods were replaced in order, and stopped safely. */
async function update(values: Readonly<Record<string, unknown>>, url: string): Promise<void> {
  const stoppedCount = release.kubelet.stopped.length;
  load.start(url, 2);
  await namespace.upgrade(values);
  await namespace.untilRolledOut();
  await load.end();
  const stopped = release.kubelet.stopped.slice(stoppedCount);
  expect(stopped.map(([name, { hookFailure }]) => [name, hookFailure])).toEqual(
    [2, 1, 0].map((ordinal) => [`${setName}-${ordinal}`, undefined]),
  );
  await load.append(url, 20);
  for (const pod of release.pods()) await check(pod);
}

test("accepts TLS and plain text after the first update", async () => {
  await namespace.install(plain);
  await namespace.untilRolledOut();
  await setTokens(false);
  const values = { accessSecret: "tokens", "tls.secretName": "certificate", "tls.mode": "accept" };
  await update(values, await release.serviceUrl(setName));
});

test("requires TLS and a certificate or token after the second update", async () => {
  await setTokens(true);
  await update({ "tls.mode": "require" }, await release.serviceUrl(setName, client));
  for (const pod of release.pods()) {
    expect((await ask(`${pod.url}/Data?offset=0`)).status).toBe(401);
  }
});

test("the chart's own test, its gateways and its hook use the certificate", async () => {
  await namespace.upgrade({ "gateway.enabled": true, "gateway.replicas": 1 });
  expect(await namespace.run(["helm", "test", "log"])).toMatch(/Phase: +Succeeded/);
  const gateway = await until("the gateway to be ready", async () =>
    release.pods("gateway").find(({ isReady }) => isReady),
  );
  await check(gateway);
  expect(await release.pod(0).exec("node", "/stop/stop.mjs", "60", "0")).toBe("");
});

test("a first pod that lost its volume finds the cluster, and takes its place again once its old member is removed", async () => {
  await release.loseVolume(0);
  await until("the first pod to join", async () =>
    (await release.pod(0).initLog()).includes("There is cluster") ? true : undefined,
  );
  const command = ["node", "/app/bin/proglog.js", "members", "remove", "log-proglog-0"];
  await until("the lost member to be removed", async () => {
    await release.pod(1).exec(...command);
    return true;
  });
  await namespace.untilRolledOut();
  await check(release.pod(0));
});
