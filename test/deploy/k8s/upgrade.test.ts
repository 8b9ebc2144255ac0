/**
 * Upgrades and drains on a real API server with its controllers: from the last release and
 * from older ones, while pods are down, and after scaling by hand.
 */
import { copyFileSync, cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { beforeEach, describe, expect, test } from "vitest";

import { until } from "../../support/cluster/poll.ts";
import { skipWithout } from "../../support/needs.ts";
import { EmptyRelease } from "./empty-release.ts";
import { chartDirectory, open, valueFlags } from "./helm.ts";
import type { StoredPod } from "./manifests.ts";
import { setName } from "./namespace.ts";
import { whyNoKubernetes } from "./programs.ts";

beforeEach((context) => {
  skipWithout(context, "kubernetes", whyNoKubernetes());
});

const releases = join(import.meta.dirname, "releases");
/** The chart of the last release, as it was released. */
const lastChart = join(releases, "0.13.0.tgz");

async function installed(
  values: Readonly<Record<string, unknown>> = {},
  chart = chartDirectory,
): Promise<EmptyRelease> {
  const release = await EmptyRelease.prepare();
  await release.namespace.install(values, chart);
  await release.namespace.untilRolledOut();
  return release;
}

async function imagesOf({ namespace }: EmptyRelease): Promise<string[]> {
  const path = "pods?labelSelector=app.kubernetes.io/component=node";
  const pods = await namespace.list<StoredPod>(path);
  return pods.flatMap(({ spec }) => spec.containers.map(({ image }) => image));
}

const set = `statefulset/${setName}`;
const next = { "image.tag": "next" };
const features = { "gateway.enabled": true, "networkPolicy.enabled": true, accessSecret: "a" };

test("the last release upgrades with its values, keeps its volumes, and can go back", async () => {
  const release = await installed(features, lastChart);
  const { namespace } = release;
  const claims = await namespace.list("persistentvolumeclaims");
  await namespace.upgrade(next);
  await namespace.untilRolledOut();
  expect(await imagesOf(release)).toEqual(Array(3).fill("proglog:next"));
  expect(await namespace.list("persistentvolumeclaims")).toEqual(claims);
  await namespace.run(["helm", "rollback", "log"]);
  await namespace.untilRolledOut();
  expect(await imagesOf(release)).toEqual(Array(3).fill("proglog:0.13.0"));
});

describe("an older release", () => {
  /** Installs a chart with the version and the values of the first one, which wrote no annotations. */
  async function installedFirst(values: Readonly<Record<string, unknown>>): Promise<EmptyRelease> {
    const release = await EmptyRelease.prepare();
    const { namespace } = release;
    await namespace.run(["tar", "-xzf", lastChart, "-C", namespace.directory]);
    const chart = join(namespace.directory, "proglog");
    copyFileSync(join(releases, "0.1.0-values.yaml"), join(chart, "values.yaml"));
    const description = join(chart, "Chart.yaml");
    writeFileSync(description, readFileSync(description, "utf8").replaceAll("0.13.0", "0.1.0"));
    await namespace.install(values, chart);
    await namespace.kubectl("annotate", set, "proglog/replicas-", "proglog/rollout-");
    await namespace.untilRolledOut();
    return release;
  }

  test("upgrades only while all nodes are stopped, and keeps its values and volumes", async () => {
    const release = await installedFirst(features);
    const { namespace } = release;
    const claims = await namespace.list("persistentvolumeclaims");
    await expect(namespace.upgrade(next)).rejects.toThrow(/--replicas=0.* scale back to 3/);
    await namespace.kubectl("scale", set, "--replicas=0");
    await namespace.untilRolledOut();
    await namespace.upgrade({ ...next, "monitoring.dashboard.enabled": true });
    await namespace.kubectl("scale", set, "--replicas=3");
    await namespace.untilRolledOut();
    expect(await imagesOf(release)).toEqual(Array(3).fill("proglog:next"));
    expect(await namespace.list("persistentvolumeclaims")).toEqual(claims);
    expect(await namespace.list("networkpolicies")).toHaveLength(2);
    const { metadata } = await namespace.get(`configmaps/${setName}-dashboard`);
    expect(metadata.labels).toMatchObject({ grafana_dashboard: "1" });
    await namespace.upgrade({ "image.tag": "later" });
    await namespace.untilRolledOut();
    expect(await imagesOf(release)).toEqual(Array(3).fill("proglog:later"));
  });

  test("isn't told to scale to 0 if that would delete its volumes", async () => {
    const { namespace } = await installedFirst({ "persistence.retention.whenScaled": "Delete" });
    const refusal = await namespace.upgrade(next).catch(String);
    expect(refusal).toContain("would delete every volume");
    expect(refusal).not.toContain("--replicas=0");
  });
});

describe("while a pod is down", () => {
  test("an update is refused, other changes aren't, and the pod can be updated alone", async () => {
    const release = await installed();
    const { namespace } = release;
    const before = await release.ids();
    await release.fail(0);
    await expect(namespace.upgrade(next)).rejects.toThrow(`aren't ready: ${setName}-0.`);
    await namespace.upgrade({ "networkPolicy.enabled": true });
    await namespace.upgrade({ ...next, updateStrategy: "OnDelete" });
    const resume = { updateStrategy: "RollingUpdate" };
    await expect(namespace.upgrade(resume)).rejects.toThrow(`aren't ready: ${setName}-0.`);
    expect(await release.ids()).toEqual(before);
    // kubectl can wait forever if the successor, which has the same name, comes very quickly.
    await namespace.kubectl("delete", "pod", `${setName}-0`, "--wait=false");
    await until("the first pod to be back", async () =>
      (await namespace.statefulSet()).status.availableReplicas === 3 ? true : undefined,
    );
    expect(await imagesOf(release)).toEqual(["proglog:next", "proglog:0.14.0", "proglog:0.14.0"]);
    await namespace.upgrade(resume);
    await namespace.untilRolledOut();
    expect(await imagesOf(release)).toEqual(Array(3).fill("proglog:next"));
  });

  test.each([
    { replicas: 3, down: [2] },
    { replicas: 3, down: [0, 1, 2] },
    { replicas: 5, down: [0] },
  ])("an update that takes no quorum goes on: $down of $replicas", async ({ replicas, down }) => {
    const release = await installed({ replicas });
    await release.fail(...down);
    await release.namespace.upgrade(next);
    await release.namespace.untilRolledOut();
    expect(await imagesOf(release)).toEqual(Array(replicas).fill("proglog:next"));
  });
});

describe("with the rule for Kubernetes 1.37, which replaces all unavailable pods at once", () => {
  /** Upgrades with a copy of the chart that applies this rule to the tests' older server too. */
  async function upgrade(
    { namespace }: EmptyRelease,
    values: Readonly<Record<string, unknown>>,
  ): Promise<string> {
    const chart = join(namespace.directory, "proglog");
    cpSync(chartDirectory, chart, { recursive: true });
    const file = join(chart, "templates", "_update.tpl");
    writeFileSync(file, readFileSync(file, "utf8").replace(">=1.37.0-0", ">=1.0.0-0"));
    const command = ["helm", "upgrade", "log", chart, "--reuse-values"];
    return namespace.run([...command, ...valueFlags(values)]);
  }

  /** Reports that these pods became ready a minute ago. */
  async function recovered({ namespace }: EmptyRelease, ...ordinals: number[]): Promise<void> {
    const lastTransitionTime = new Date(Date.now() - 60_000);
    const status = { conditions: [{ type: "Ready", status: "True", lastTransitionTime }] };
    for (const ordinal of ordinals) {
      await namespace.call("PATCH", `pods/${setName}-${ordinal}/status`, { status });
    }
  }

  const slow = { ...next, minReadySeconds: 3600 };

  test("an update is refused until the quorum has been ready for minReadySeconds", async () => {
    const release = await installed();
    await recovered(release, 0, 2);
    await expect(upgrade(release, slow)).rejects.toThrow(`: ${setName}-0, ${setName}-2. Try`);
    await upgrade(release, next);
    await release.namespace.untilRolledOut();
  });

  test("pods that aren't ready count too, unless no pod is ready", async () => {
    const release = await installed();
    await recovered(release, 1);
    await upgrade(release, slow);
    await release.namespace.untilRolledOut();
    await release.fail(1, 2);
    const later = { "image.tag": "later" };
    await expect(upgrade(release, later)).rejects.toThrow(`: ${setName}-1, ${setName}-2. Try`);
    await release.fail(0);
    await upgrade(release, later);
  });

  test("an older server's updates don't wait for minReadySeconds", async () => {
    const release = await installed();
    await recovered(release, 0, 1, 2);
    await release.namespace.upgrade(slow);
  });
});

describe("scaling", () => {
  test("by hand doesn't fail the next upgrades, and they keep the size", async () => {
    const release = await installed({}, lastChart);
    const { namespace } = release;
    await namespace.kubectl("scale", set, "--replicas=5");
    await namespace.untilRolledOut();
    await namespace.run(["helm", "upgrade", "log", chartDirectory, ...valueFlags(open)]);
    await namespace.untilRolledOut();
    expect(await namespace.upgrade(next)).toContain("scaled to 5 by hand");
    await namespace.untilRolledOut();
    expect(await imagesOf(release)).toEqual(Array(5).fill("proglog:next"));
  });

  test("to 0 by hand never lets the first pod form a cluster without asking the others", async () => {
    const { namespace } = await installed();
    await namespace.kubectl("scale", set, "--replicas=0");
    await namespace.upgrade(next);
    expect((await namespace.statefulSet()).spec.replicas).toBe(0);
    const { data } = await namespace.get(`configmaps/${setName}-formation`);
    expect(JSON.parse(data?.["settings.json"] ?? "")).toMatchObject({ replicas: 3 });
  });

  test("down is refused while the quorum needs the pods", async () => {
    const release = await installed();
    const { namespace } = release;
    await expect(namespace.upgrade({ replicas: 1 })).rejects.toThrow(`${setName}-1, ${setName}-2`);
    // The pod of a removed member isn't ready.
    await release.fail(1, 2);
    await namespace.upgrade({ replicas: 1 });
    await namespace.untilRolledOut();
    expect(await release.ids()).toHaveLength(1);
  });
});

test("a drain can evict pods while none is ready", async () => {
  const release = await installed();
  const { namespace } = release;
  await release.fail(0, 1, 2);
  await until("the budget to count no healthy pod", async () => {
    const path = `poddisruptionbudgets/${setName}`;
    const { status } = await namespace.get<unknown, { currentHealthy: number }>(path);
    return status.currentHealthy === 0 ? true : undefined;
  });
  const name = `${setName}-0`;
  const eviction = { apiVersion: "policy/v1", kind: "Eviction", metadata: { name } };
  const answer = await namespace.call("POST", `pods/${name}/eviction`, eviction);
  expect(answer).toMatchObject({ status: "Success" });
});
