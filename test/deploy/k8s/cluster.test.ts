/**
 * The chart on a real API server, with its pods on a real Docker engine. The tests install, scale,
 * update and evict, and lose pods, hosts and a volume, while clients write.
 */
import { performance } from "node:perf_hooks";

import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from "vitest";

import { present } from "../../../src/common/assert.ts";
import { ask, clusterStatus } from "../../support/cluster/http-client.ts";
import type { Status } from "../../support/cluster/http-client.ts";
import { briefly, report, until } from "../../support/cluster/poll.ts";
import { skipWithout } from "../../support/needs.ts";
import { whyNoEngine } from "../compose/engine.ts";
import { Load } from "./load.ts";
import { setName } from "./namespace.ts";
import type { Namespace } from "./namespace.ts";
import type { Pod } from "./pod.ts";
import { whyNoKubernetes } from "./programs.ts";
import { Release, zones } from "./release.ts";

const reason = whyNoEngine() ?? whyNoKubernetes();
beforeEach((context) => {
  skipWithout(context, "docker", whyNoEngine());
  skipWithout(context, "kubernetes", whyNoKubernetes());
});

const livenessFailureThreshold = 3;
/** These waits take minutes in production, but only seconds here. */
const values = {
  "image.tag": "latest",
  "gateway.enabled": true,
  "gateway.replicas": 1,
  preStopSeconds: 1,
  // Longer than the leader takes to notice that a member is gone.
  minReadySeconds: 3,
  "probes.startup.periodSeconds": 1,
  "probes.liveness": {
    periodSeconds: 1,
    timeoutSeconds: 5,
    failureThreshold: livenessFailureThreshold,
  },
  "probes.readiness.periodSeconds": 1,
};

let release: Release;
let namespace: Namespace;
let serviceUrl = "";
let gatewayUrl = "";
const load = new Load();

beforeAll(async () => {
  if (reason !== undefined) return;
  release = await Release.prepare();
  namespace = release.namespace;
});

afterEach(async ({ task }) => {
  await load.end();
  if (task.result?.state !== "fail" || release === undefined) return;
  for (const pod of release.pods()) {
    process.stderr.write(`${pod.name}: ${await pod.initLog().catch(String)}\n`);
    process.stderr.write(`${await pod.log()}\n`);
  }
});

afterAll(async () => {
  await release?.close();
});

/** Waits until all nodes see this many members and voters, and a leader. */
async function untilMembers(memberCount: number, voterCount = memberCount): Promise<Status> {
  return until(
    `${memberCount} members, ${voterCount} voters`,
    async () => {
      const all = await Promise.all(release.pods().map(async ({ url }) => clusterStatus(url)));
      for (const status of all) {
        const voters = status.members.filter(({ voter }) => voter);
        const isSo =
          status.members.length === memberCount &&
          voters.length === voterCount &&
          status.leader !== null;
        if (!isSo) throw new Error(JSON.stringify(status));
      }
      expect(new Set(all.map(({ clusterId }) => clusterId)).size).toBe(1);
      return all[0];
    },
    { timeoutMs: 90_000, everyMs: 200 },
  );
}

/** Checks that every pod's own copy has every acknowledged record. */
async function checkAll(): Promise<void> {
  for (const pod of release.pods()) await load.check(pod.url);
}

/** Runs the documented command, as `kubectl exec` does. */
async function removeMember(from: number, ordinal: number): Promise<void> {
  const command = ["node", "/app/bin/proglog.js", "members", "remove"];
  await release.pod(from).exec(...command, `${setName}-${ordinal}`);
}

async function idsByName(): Promise<Record<string, string>> {
  const { members } = await clusterStatus(release.pod(0).url);
  return Object.fromEntries(members.map(({ name, id }) => [name, id]));
}

async function leadingOrdinal(): Promise<number> {
  return until("a leader", async () => {
    const name = (await clusterStatus(release.pod(0).url)).leader?.name;
    return name === undefined ? undefined : Number(name.slice(setName.length + 1));
  });
}

/** Checks that no container ended by itself or would have been killed by its liveness probe. */
async function checkNoRestarts(): Promise<void> {
  for (const pod of release.pods()) {
    const counts = [pod.name, await pod.restartCount(), pod.livenessKillCount];
    expect(counts).toEqual([pod.name, 0, 0]);
  }
}

/** Asks the API server to evict a pod, as a drain does. @throws ApiError 429 if it refuses. */
async function evict(ordinal: number): Promise<void> {
  const name = `${setName}-${ordinal}`;
  const eviction = { apiVersion: "policy/v1", kind: "Eviction", metadata: { name } };
  await namespace.call("POST", `pods/${name}/eviction`, eviction);
}

/** Waits until another pod has taken the place of this one, and is ready. */
async function untilReplaced(pod: Pod): Promise<void> {
  await until(`the successor of ${pod.name}`, async () => {
    const successor = release.kubelet.pods.get(pod.name);
    return successor !== pod && successor?.isReady === true ? true : undefined;
  });
}

async function checkGateway(): Promise<void> {
  await until("one gateway", async () => {
    const [gateway, ...others] = release.pods("gateway");
    return gateway?.isReady === true && others.length === 0 ? true : undefined;
  });
  await load.append(gatewayUrl, 50);
  await load.check(gatewayUrl);
}

test("an install forms one cluster of all nodes, each with its permanent name and its zone", async () => {
  await namespace.install(values);
  await namespace.untilRolledOut();
  const { members } = await untilMembers(3);
  const domain = `${setName}-headless.${namespace.name}.svc.cluster.local`;
  expect(members.map(({ name, rpcAddr, tags }) => [name, rpcAddr, tags]).sort()).toEqual(
    zones.map((zone, at) => [`${setName}-${at}`, `${setName}-${at}.${domain}:8400`, { zone }]),
  );
  expect(await release.pod(0).initLog()).toContain("this one forms it");
  expect(await release.pod(1).initLog()).toContain("joins the cluster");
  serviceUrl = await release.serviceUrl(setName);
  gatewayUrl = await release.serviceUrl(`${setName}-gateway`);
  await load.append(serviceUrl, 50);
  await checkGateway();
  await checkAll();
});

test("the chart's own test passes", async () => {
  expect(await namespace.run(["helm", "test", "log"])).toMatch(/Phase: +Succeeded/);
});

test("the set scales to five pods under writes, and back after two members are removed", async () => {
  load.start(serviceUrl, 3);
  await namespace.upgrade({ replicas: 5 });
  await namespace.untilRolledOut();
  await untilMembers(5);
  for (const ordinal of [4, 3]) await removeMember(0, ordinal);
  await namespace.upgrade({ replicas: 3 });
  await namespace.untilRolledOut();
  await load.end();
  await untilMembers(3);
  await checkAll();
  report(`scaling: ${load.summary()}`);
});

test("an update keeps the quorum if a pod is lost halfway, and loses no acknowledged record", async () => {
  const before = await idsByName();
  const stoppedCount = release.kubelet.stopped.length;
  const [second, third] = [release.pod(1), release.pod(2)];
  load.start(serviceUrl, 3);
  await namespace.upgrade({ "image.tag": "next" });
  await until("the third pod to stop", async () =>
    release.kubelet.pods.get(third.name) === third ? undefined : true,
  );
  await release.lose(0);
  await untilReplaced(third);
  await until("the controller to delete the second pod", async () => {
    return (await namespace.get(`pods/${second.name}`)).metadata.deletionTimestamp;
  });
  // The node would have stopped long before these writes end, if it only paused.
  const end = performance.now() + 4 * values.preStopSeconds * 1000;
  while (performance.now() < end) {
    await load.append(serviceUrl, 10);
    await briefly(200);
  }
  expect(await isAlive(second)).toBe(true);
  release.recover(0);
  await namespace.untilRolledOut();
  await load.end();
  const stopped = release.kubelet.stopped.slice(stoppedCount);
  const nodes = stopped.filter(([name]) => !name.includes("gateway"));
  expect(nodes.slice(0, 2).map(([name]) => name)).toEqual([third.name, second.name]);
  expect(nodes.flatMap(([, pod]) => pod.hookFailure ?? [])).toEqual([]);
  await untilMembers(3);
  expect(await idsByName()).toEqual(before);
  await checkNoRestarts();
  await checkGateway();
  await checkAll();
  report(`updating: ${load.summary()}`);
});

// Kubernetes 1.37 deletes old pods together if they briefly had no leader during an update.
test("pods that are deleted together stop in turn, once a missing one is back", async () => {
  const pods = [release.pod(0), release.pod(1)];
  const stoppedCount = release.kubelet.stopped.length;
  await release.lose(2);
  for (const { url } of pods) {
    await until("the loss to be noticed", async () => {
      const { quorum, members } = await clusterStatus(url);
      return quorum && members.some(({ alive }) => !alive) ? true : undefined;
    });
  }
  load.start(gatewayUrl, 1);
  await Promise.all(pods.map(async ({ name }) => namespace.call("DELETE", `pods/${name}`)));
  await load.append(gatewayUrl, 50);
  release.recover(2);
  const patient = { timeoutMs: 120_000 };
  const stopped = async () => release.kubelet.stopped[stoppedCount];
  const [, first] = await until("a pod to stop", stopped, patient);
  await untilReplaced(first);
  const second = present(
    pods.find((pod) => pod !== first),
    "the other pod",
  );
  expect(await isAlive(second)).toBe(true);
  await until(
    "the other pod to stop",
    async () => release.kubelet.stopped[stoppedCount + 1],
    patient,
  );
  await untilReplaced(second);
  await namespace.untilRolledOut();
  await load.end();
  expect(pods.flatMap(({ hookFailure }) => hookFailure ?? [])).toEqual([]);
  await checkAll();
  report(`deleting together: ${load.summary()}`);
});

test("evictions take one node at a time, even the leader", async () => {
  const before = await idsByName();
  const leader = await leadingOrdinal();
  const next = (leader + 1) % 3;
  load.start(serviceUrl, 2);
  for (const [ordinal, other] of [
    [leader, next],
    [next, leader],
  ] as const) {
    const pod = release.pod(ordinal);
    await until("the budget to allow an eviction", async () => evict(ordinal).then(() => true));
    await expect(evict(other)).rejects.toMatchObject({ status: 429 });
    await untilReplaced(pod);
    await namespace.untilRolledOut();
  }
  await load.end();
  expect(await idsByName()).toEqual(before);
  await checkNoRestarts();
  await checkAll();
});

test("a node without a quorum is alive but not ready, and all nodes return under their names", async () => {
  const before = await idsByName();
  const { clusterId } = await clusterStatus(release.pod(0).url);
  await release.lose(0, 1, 2);
  release.recover(0);
  await until("the first pod to be up", async () =>
    (await isAlive(release.pod(0))) ? true : undefined,
  );
  const first = release.pod(0);
  // If liveness depended on other nodes, half this number of probes would be enough to kill the
  // pod.
  await until("liveness probes", async () =>
    first.livenessProbeCount >= 2 * livenessFailureThreshold ? true : undefined,
  );
  expect(await isAlive(first)).toBe(true);
  expect(first.isReady).toBe(false);
  release.recover(1, 2);
  await namespace.untilRolledOut();
  expect((await untilMembers(3)).clusterId).toBe(clusterId);
  expect(await idsByName()).toEqual(before);
  await checkNoRestarts();
  await load.append(serviceUrl, 20);
  await checkAll();
});

async function isAlive(pod: Pod): Promise<boolean> {
  return (await ask(`${pod.url}/livez`, { timeoutMs: 2_000 })).status === 200;
}

test("the first pod never forms a second cluster, even with an empty volume", async () => {
  const { clusterId } = await clusterStatus(release.pod(1).url);
  const before = await idsByName();
  await release.loseVolume(0);
  await until("the first pod to be up", async () =>
    (await isAlive(release.pod(0))) ? true : undefined,
  );
  expect(await release.pod(0).initLog()).toContain(`There is cluster ${clusterId}`);
  // The lost node is still a member and a voter. The new one can't vote until the old one is
  // removed.
  await until("the lost member to be removed", async () => {
    await removeMember(1, 0);
    return true;
  });
  await namespace.untilRolledOut();
  expect((await untilMembers(3)).clusterId).toBe(clusterId);
  const after = await idsByName();
  expect(after[`${setName}-0`]).not.toBe(before[`${setName}-0`]);
  await load.append(serviceUrl, 20);
  await checkAll();
});
