/** Helm and the programs of Kubernetes: where get-kubernetes.sh installs them, or in the path. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { delimiter, join } from "node:path";

const cache = process.env["XDG_CACHE_HOME"] ?? join(homedir(), ".cache");

/** The path for these programs. */
export const programPath = [join(cache, "proglog", "kubernetes", "bin"), process.env["PATH"]].join(
  delimiter,
);

function whyNo(...programs: readonly string[]): string | undefined {
  const places = programPath.split(delimiter);
  const missing = programs.filter((name) => !places.some((place) => existsSync(join(place, name))));
  if (missing.length === 0) return undefined;
  return `${missing.join(", ")}: not installed; run test/deploy/k8s/get-kubernetes.sh, which needs micromamba`;
}

/** The reason why this host can't render the chart, or undefined if it can. */
export function whyNoHelm(): string | undefined {
  return whyNo("helm");
}

/** The reason why this host can't install the chart, or undefined if it can. */
export function whyNoKubernetes(): string | undefined {
  return whyNo("helm", "kubectl", "etcd", "kube-apiserver", "kube-controller-manager");
}

export interface Result {
  readonly code: number | null;
  readonly output: string;
  readonly complaint: string;
}

export interface RunOptions {
  readonly env: Readonly<Record<string, string>>;
  readonly cwd?: string;
  readonly input?: string;
}

/**
 * Runs a program to its end. It doesn't get this machine's variables, so it knows no other cluster.
 */
export async function run(
  program: string,
  words: readonly string[],
  { env, cwd, input = "" }: RunOptions,
): Promise<Result> {
  const child = spawn(program, words, {
    cwd,
    env: { PATH: programPath, HOME: "/nonexistent", ...env },
  });
  let output = "";
  let complaint = "";
  child.stdout.setEncoding("utf8").on("data", (text: string) => (output += text));
  child.stderr.setEncoding("utf8").on("data", (text: string) => (complaint += text));
  // The program may end without reading its input.
  child.stdin.on("error", () => undefined).end(input);
  const [code] = (await once(child, "close")) as [number | null];
  return { code, output, complaint };
}
