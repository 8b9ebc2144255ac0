/** The chart does what operators expect of any chart. */
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { beforeEach, expect, onTestFinished, test } from "vitest";

import { skipWithout } from "../../support/needs.ts";
import { chartDirectory, render } from "./helm.ts";
import { allOf } from "./manifests.ts";
import type { Manifest, PodSpec, PodTemplate } from "./manifests.ts";
import { whyNoHelm } from "./programs.ts";

beforeEach((context) => {
  skipWithout(context, "helm", whyNoHelm());
});

/** The pods of the nodes, the gateways and the test. */
async function podsWith(values: object, flags: readonly string[] = []): Promise<PodSpec[]> {
  return podsIn(await render("log", { "gateway.enabled": true, ...values }, undefined, { flags }));
}

function podsIn(manifests: readonly Manifest[]): PodSpec[] {
  return ["StatefulSet", "Deployment", "Pod"]
    .flatMap((kind) => allOf(manifests, kind))
    .map(({ spec }) => (spec as { template?: PodTemplate }).template?.spec ?? (spec as PodSpec));
}

test("on OpenShift, no pod names a user or a group", async () => {
  const pods = await podsWith({}, ["--api-versions", "security.openshift.io/v1"]);
  const fields = ["fsGroupChangePolicy", "runAsNonRoot", "seccompProfile"];
  const found = pods.map(({ securityContext }) => Object.keys(securityContext).sort());
  expect(found).toEqual([fields, fields, fields]);
});

test("every pod gets the rights and the hosts of the values", async () => {
  const settings = {
    nodeSelector: { pool: "data" },
    tolerations: [{ key: "data", operator: "Exists" }],
    priorityClassName: "high",
    affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [] } },
  };
  const podSecurityContext = { runAsUser: 5000 };
  const containerSecurityContext = { runAsUser: 6000 };
  const pods = await podsWith({ ...settings, podSecurityContext, containerSecurityContext });
  const containers = [{ securityContext: containerSecurityContext }];
  const expected = { ...settings, securityContext: podSecurityContext, containers };
  expect(pods).toMatchObject([expected, expected, expected]);
  expect(pods[0]).toHaveProperty("affinity.podAntiAffinity");
});

test("gateways may run elsewhere, and are evicted one at a time", async () => {
  const values = { nodeSelector: { pool: "data" }, "gateway.nodeSelector": { pool: "web" } };
  const manifests = await render("log", { ...values, "gateway.enabled": true });
  const pools = ["data", "web", "data"].map((pool) => ({ nodeSelector: { pool } }));
  expect(podsIn(manifests)).toMatchObject(pools);
  expect(allOf(manifests, "PodDisruptionBudget")).toHaveLength(2);
});

test("the nodes' scratch volume doesn't hold up the cluster autoscaler", async () => {
  const [node] = await podsWith({});
  const scratch = node?.volumes?.flatMap(({ emptyDir }) => emptyDir ?? []);
  expect(scratch).toMatchObject([{ medium: "Memory" }]);
});

test("the bucket and an identity provider can each have a private authority", async () => {
  const bucket = { address: "s3://logs", caSecret: "authority" };
  const own = { name: "NODE_EXTRA_CA_CERTS", value: "/access/ca.pem" };
  const [node] = await podsWith({ bucket, extraEnv: [own] });
  const variables = node?.containers[0]?.env?.filter(({ name }) => name.includes("_CA_"));
  expect(variables).toEqual([{ name: "AWS_CA_BUNDLE", value: "/bucket/ca.crt" }, own]);
  const both = podsWith({ bucket, extraEnv: [own, { ...own, name: "AWS_CA_BUNDLE" }] });
  await expect(both).rejects.toThrow("bucket.caSecret needs");
});

test("a parent chart can have it several times, turn it off, and name a registry", async () => {
  const chart = mkdtempSync(join(tmpdir(), "proglog-parent-"));
  onTestFinished(() => rmSync(chart, { recursive: true }));
  cpSync(chartDirectory, join(chart, "charts", "proglog"), { recursive: true });
  const dependencies = ["orders", "auditLog", "unused"].map((alias) => {
    return { name: "proglog", version: ">0.0.0", alias, condition: `${alias}.enabled` };
  });
  const parent = { apiVersion: "v2", name: "shop", version: "1.0.0", dependencies };
  writeFileSync(join(chart, "Chart.yaml"), JSON.stringify(parent));
  const digest = `sha256:${"a".repeat(64)}`;
  const values = {
    global: { imageRegistry: "mirror.example", imagePullSecrets: ["pull"] },
    "auditLog.image": { repository: "own.example/proglog", tag: "a", digest },
    "orders.image.tag": "b",
    "orders.allowUnauthenticated": true,
    "auditLog.accessSecret": "tokens",
    "unused.enabled": false,
  };
  const manifests = await render("shop", values, undefined, { chart });
  const sets = allOf(manifests, "StatefulSet").map(({ metadata }) => metadata.name);
  expect(sets).toEqual(["shop-auditlog", "shop-orders"]);
  const images = [`own.example/proglog:a@${digest}`, "mirror.example/proglog:b"];
  expect(podsIn(manifests).slice(0, 2)).toMatchObject(
    images.map((image) => ({ imagePullSecrets: [{ name: "pull" }], containers: [{ image }] })),
  );
});
