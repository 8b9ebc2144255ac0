/**
 * Upgrades and drains on a real API server with its controllers: from the charts of earlier
 * releases, while pods are down, and after scaling by hand.
 */
import { join } from "node:path";

import { beforeEach, describe, expect, test } from "vitest";

import { until } from "../../support/cluster/poll.js";
import { skipWithout } from "../../support/needs.js";
import { EmptyRelease } from "./empty-release.js";
import { chartDirectory } from "./helm.js";
import type { StoredPod } from "./manifests.js";
import { setName } from "./namespace.js";
import { whyNoKubernetes } from "./programs.js";

beforeEach((context) => {
  skipWithout(context, "kubernetes", whyNoKubernetes());
});

/** The chart as it was released. */
function chartOf(version: string): string {
  return join(import.meta.dirname, "releases", `${version}.tgz`);
}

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

const next = { "image.tag": "next" };

describe.each([
  ["0.1.0", "proglog:0.1.0"],
  ["0.2.0", "proglog:0.1.0"],
  ["0.3.0", "proglog:0.3.0"],
  ["0.4.0", "proglog:0.4.0"],
  ["0.11.0", "proglog:0.11.0"],
])("a release with the chart of %s", (version, image) => {
  test("upgrades with its old values, keeps its volumes, and can go back", async () => {
    const values = { "gateway.enabled": true, "networkPolicy.enabled": true, accessSecret: "a" };
    const release = await installed(values, chartOf(version));
    const { namespace } = release;
    const claims = await namespace.list("persistentvolumeclaims");
    await namespace.upgrade({ "monitoring.dashboard.enabled": true });
    await namespace.untilRolledOut();
    expect(await imagesOf(release)).toEqual(Array(3).fill("proglog:0.12.0"));
    expect(await namespace.list("persistentvolumeclaims")).toEqual(claims);
    expect(await namespace.list("networkpolicies")).toHaveLength(2);
    const { metadata } = await namespace.get(`configmaps/${setName}-dashboard`);
    expect(metadata.labels).toMatchObject({ grafana_dashboard: "1" });
    await namespace.run(["helm", "rollback", "log"]);
    await namespace.untilRolledOut();
    expect(await imagesOf(release)).toEqual(Array(3).fill(image));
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
    expect(await imagesOf(release)).toEqual(["proglog:next", "proglog:0.12.0", "proglog:0.12.0"]);
    await namespace.upgrade(resume);
    await namespace.untilRolledOut();
    expect(await imagesOf(release)).toEqual(Array(3).fill("proglog:next"));
  });

  test("the upgrade from 0.2.0 is refused too", async () => {
    const release = await installed({}, chartOf("0.2.0"));
    await release.kubelet.lose(`${setName}-1`);
    const upgrade = release.namespace.run(["helm", "upgrade", "log", chartDirectory]);
    await expect(upgrade).rejects.toThrow(`aren't ready: ${setName}-1.`);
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

describe("scaling", () => {
  test("by hand doesn't fail the next upgrades, and they keep the size", async () => {
    const release = await installed({}, chartOf("0.2.0"));
    const { namespace } = release;
    await namespace.kubectl("scale", `statefulset/${setName}`, "--replicas=5");
    await namespace.untilRolledOut();
    await namespace.run(["helm", "upgrade", "log", chartDirectory]);
    await namespace.untilRolledOut();
    expect(await namespace.upgrade(next)).toContain("scaled to 5 by hand");
    await namespace.untilRolledOut();
    expect(await imagesOf(release)).toEqual(Array(5).fill("proglog:next"));
  });

  test("to 0 by hand never lets the first pod form a cluster without asking the others", async () => {
    const { namespace } = await installed();
    await namespace.kubectl("scale", `statefulset/${setName}`, "--replicas=0");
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
