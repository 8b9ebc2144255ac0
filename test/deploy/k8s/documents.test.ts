/**
 * The `helm` and `kubectl` commands of the documents, run by a shell against a real API server.
 *
 * A block with `helm install` starts in a new namespace. The blocks after it work on its release.
 */
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { beforeEach, expect, test } from "vitest";

import { filesUnder, read } from "../../repo/tidy/tree.ts";
import { skipWithout } from "../../support/needs.ts";
import { EmptyRelease } from "./empty-release.ts";
import { repository } from "./helm.ts";
import type { PodSpec } from "./manifests.ts";
import { whyNoKubernetes } from "./programs.ts";

beforeEach((context) => {
  skipWithout(context, "kubernetes", whyNoKubernetes());
});

const page = "docs/operate/kubernetes.md";

function commandsIn(text: string): string[] {
  return [...text.matchAll(/^ *((?:helm|kubectl) .+)$/gm)].map(([, command = ""]) => command);
}

/** The commands of the page, in one list for each install. */
const stories: string[][] = [];
for (const [block] of read(page).matchAll(/^( *)```sh\n[^]*?^\1```$/gm)) {
  if (block.includes("helm install")) stories.push([]);
  // Turning TLS on starts from an open release.
  if (block.includes("tls.secretName=log-tls --set tls.mode=accept"))
    stories.push(["helm install log deploy/helm/proglog --set allowUnauthenticated=true"]);
  stories.at(-1)?.push(...commandsIn(block));
}

/** A release whose directory has the chart, and the files that the commands name. */
async function prepare(): Promise<EmptyRelease> {
  const release = await EmptyRelease.prepare();
  const { directory } = release.namespace;
  symlinkSync(join(repository, "deploy"), join(directory, "deploy"));
  mkdirSync(join(directory, "certs"));
  for (const [, file = ""] of read(page).matchAll(/--from-file=(?:\S+=)?(\S+)/g)) {
    writeFileSync(join(directory, file), "text");
  }
  return release;
}

/** Runs a command, and waits until the controllers have done what follows from it. */
async function follow(release: EmptyRelease, command: string): Promise<void> {
  const { namespace } = release;
  const [, forwarded] = /^kubectl port-forward service\/(\S+)/.exec(command) ?? [];
  const [, pod, container] = /^kubectl (?:exec|logs) (\S+) --container (\S+)/.exec(command) ?? [];
  // These commands need a real kubelet, so only their names are checked.
  if (forwarded !== undefined) {
    await namespace.get(`services/${forwarded}`);
    return;
  }
  if (pod !== undefined) {
    const { initContainers = [], containers } = (await namespace.get<PodSpec>(`pods/${pod}`)).spec;
    expect([...initContainers, ...containers].map(({ name }) => name)).toContain(container);
    return;
  }
  // Only a claim that has a volume can grow.
  for (const { metadata } of await namespace.list("persistentvolumeclaims")) {
    const bound = { status: { phase: "Bound" } };
    if (metadata.deletionTimestamp !== undefined) continue;
    await namespace.call("PATCH", `persistentvolumeclaims/${metadata.name}/status`, bound);
  }
  const [, deleted] = /^kubectl delete pod (\S+)/.exec(command) ?? [];
  if (deleted !== undefined) {
    // kubectl 1.34 can wait forever if a pod is replaced at once, as it is here:
    // https://github.com/kubernetes/kubernetes/issues/135562
    await release.replacing(deleted, () => namespace.shell(`${command} --wait=false`));
    return;
  }
  const gateway = command.startsWith("helm install") ? " --set gateway.enabled=true" : "";
  await namespace.shell(command + gateway);
  const hasSet = (await namespace.list("statefulsets")).length > 0;
  if (hasSet && !command.includes("OnDelete")) await namespace.untilRolledOut();
}

function section(heading: string): string[] {
  return commandsIn(read(page).split(`# ${heading}\n`)[1]?.split("\n#")[0] ?? "");
}

test("all Helm commands of the documents are among those that run here", () => {
  const pages = filesUnder(".").filter((path) => path.endsWith(".md"));
  const all = pages.flatMap((path) => commandsIn(read(path)));
  const helm = all.filter((command) => command.startsWith("helm"));
  expect(helm.length).toBeGreaterThan(15);
  expect(stories.flat()).toEqual(expect.arrayContaining(helm));
});

test.each(stories.map((commands, at) => [at + 1, commands] as const))(
  "install %i works, and so do the commands after it",
  async (_, commands) => {
    const release = await prepare();
    for (const command of commands) await follow(release, command);
    const history = await release.namespace.list("secrets?labelSelector=owner=helm");
    const isLeft = !commands.includes("helm uninstall log");
    expect(history.some(({ metadata }) => metadata.labels?.["status"] === "deployed")).toBe(isLeft);
  },
);

test("the steps that turn TLS off work with cert-manager", async () => {
  const release = await prepare();
  const { namespace } = release;
  await namespace.install({ "tls.issuerRef.name": "log-authority" });
  await namespace.untilRolledOut();
  const modes = [];
  for (const command of section("Turn off TLS")) {
    await follow(release, command);
    const [node] = (await namespace.statefulSet()).spec.template.spec.containers;
    modes.push(node?.env?.find(({ name }) => name === "PROGLOG_TLS")?.value ?? "off");
  }
  expect([...new Set(modes)]).toEqual(["accept", "off"]);
  expect(await namespace.list("certificates")).toEqual([]);
});

test("the steps that grow the volumes keep the pods, and new pods get the new size", async () => {
  const release = await prepare();
  const { namespace } = release;
  await namespace.install();
  await namespace.untilRolledOut();
  const before = await release.ids();
  for (const command of section("Grow the volumes")) await follow(release, command);
  await namespace.upgrade({ replicas: 4 });
  await namespace.untilRolledOut();
  expect((await release.ids()).slice(0, 3)).toEqual(before);
  const claim = { spec: { resources: { requests: { storage: "20Gi" } } } };
  expect(await namespace.list("persistentvolumeclaims")).toMatchObject([
    claim,
    claim,
    claim,
    claim,
  ]);
});
