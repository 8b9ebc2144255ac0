/** The chart, and the real `helm` that renders it. */
import { join } from "node:path";

import { parseAllDocuments } from "yaml";

import type { Manifest } from "./manifests.ts";
import { run } from "./programs.ts";
import type { Result } from "./programs.ts";

export const repository = join(import.meta.dirname, "../../..");
export const chartDirectory = join(repository, "deploy", "helm", "proglog");
/** The API server's version for which the chart is rendered. */
const kubernetesVersion = "1.34.0";

/** Runs helm to its end, without a cluster. */
export async function helm(...words: readonly string[]): Promise<Result> {
  return run("helm", words, { env: { KUBECONFIG: "/nonexistent" } });
}

/** Most tests use a release without access settings. */
export const open = { allowUnauthenticated: true };

/** Values as flags. They are written as JSON, so that helm doesn't take a string for a number. */
export function valueFlags(values: Readonly<Record<string, unknown>>): string[] {
  return Object.entries(values).flatMap(([path, value]) => [
    "--set-json",
    `${path}=${JSON.stringify(value)}`,
  ]);
}

/**
 * The objects that `helm install RELEASE` would create. Throws if helm fails or a document is
 * invalid.
 */
export async function render(
  release: string,
  values: Readonly<Record<string, unknown>> = {},
  version = kubernetesVersion,
  { chart = chartDirectory, flags = [] as readonly string[] } = {},
): Promise<Manifest[]> {
  const where = ["--namespace", "default", "--kube-version", version];
  const words = [
    "template",
    release,
    chart,
    ...where,
    ...flags,
    ...valueFlags({ ...open, ...values }),
  ];
  const { code, output, complaint } = await helm(...words);
  if (code !== 0) throw new Error(`helm ${words.join(" ")}: ${complaint}`);
  return parseAllDocuments(output).flatMap((document) => {
    const fault = [...document.errors, ...document.warnings][0];
    if (fault !== undefined) throw fault;
    const manifest = document.toJS() as Manifest | null;
    return manifest === null ? [] : [manifest];
  });
}
