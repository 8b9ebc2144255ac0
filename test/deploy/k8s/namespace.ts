/**
 * A new namespace on the shared API server, under the Pod Security level `restricted`, and the
 * commands that work on the release `log` in it.
 */
import { randomBytes } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { until } from "../../support/cluster/poll.ts";
import { callApi, writeConfig } from "./api-server.ts";
import type { Access } from "./api-server.ts";
import { chartDirectory, open, valueFlags } from "./helm.ts";
import type { StatefulSetSpec, StatefulSetStatus, Stored } from "./manifests.ts";
import { run } from "./programs.ts";
import { starterVariable } from "./setup.ts";

export const setName = "log-proglog";

type Values = Readonly<Record<string, unknown>>;

/** The API groups of the kinds that the tests read, except for the core group. */
const groups: Readonly<Record<string, string>> = {
  statefulsets: "apps",
  deployments: "apps",
  poddisruptionbudgets: "policy",
  networkpolicies: "networking.k8s.io",
  certificates: "cert-manager.io",
};

export class Namespace {
  readonly name = `test-${randomBytes(4).toString("hex")}`;
  /** The working directory of the commands. */
  readonly directory = mkdtempSync(join(tmpdir(), "proglog-namespace-"));
  readonly #access: Access;

  private constructor(access: Access) {
    this.#access = access;
    writeConfig(join(this.directory, "config"), access, this.name);
  }

  static async create(): Promise<Namespace> {
    const answer = await fetch(process.env[starterVariable] ?? "");
    if (!answer.ok) throw new Error(await answer.text());
    const namespace = new Namespace((await answer.json()) as Access);
    const labels = {
      "pod-security.kubernetes.io/enforce": "restricted",
      "pod-security.kubernetes.io/warn": "restricted",
    };
    const metadata = { name: namespace.name, labels };
    await callApi(namespace.#access, "POST", "/api/v1/namespaces", { metadata });
    return namespace;
  }

  /** @param path Such as `pods` or `pods/NAME/status`. @throws ApiError */
  async call<T>(method: string, path: string, body?: object): Promise<T> {
    const group = groups[path.split("/")[0] ?? ""];
    const api = group === undefined ? "/api/v1" : `/apis/${group}/v1`;
    return callApi(this.#access, method, `${api}/namespaces/${this.name}/${path}`, body);
  }

  async get<Spec, Status = unknown>(path: string): Promise<Stored<Spec, Status>> {
    return this.call("GET", path);
  }

  async list<T = Stored>(kind: string): Promise<T[]> {
    return (await this.call<{ items: T[] }>("GET", kind)).items;
  }

  async statefulSet(): Promise<Stored<StatefulSetSpec, StatefulSetStatus>> {
    return this.get(`statefulsets/${setName}`);
  }

  /** Returns the program's output. Throws if it fails, or if the API server warns. */
  async run([program = "", ...words]: readonly string[], input = ""): Promise<string> {
    const cwd = this.directory;
    const env = { HOME: cwd, KUBECONFIG: join(cwd, "config") };
    const { code, output, complaint } = await run(program, words, { env, cwd, input });
    if (code !== 0 || /PodSecurity|unknown field|deprecated/.test(complaint)) {
      throw new Error(`${program} ${words.join(" ")}: ${complaint}`);
    }
    return output;
  }

  /** Runs a line of a document. If it hangs, the error names it. */
  async shell(line: string): Promise<string> {
    return this.run(["timeout", "--verbose", "180", "bash", "-o", "pipefail", "-c", line]);
  }

  async kubectl(...words: readonly string[]): Promise<string> {
    return this.run(["kubectl", ...words]);
  }

  async install(values: Values = {}, chart = chartDirectory): Promise<string> {
    return this.run(["helm", "install", "log", chart, ...valueFlags({ ...open, ...values })]);
  }

  /** Upgrades with `--reuse-values`. */
  async upgrade(values: Values = {}, ...flags: readonly string[]): Promise<string> {
    const words = ["helm", "upgrade", "log", chartDirectory, "--reuse-values", ...flags];
    return this.run([...words, ...valueFlags(values)]);
  }

  /**
   * Waits until the controller reports that the set has only pods that are up to date and
   * available.
   */
  async untilRolledOut(): Promise<void> {
    const ask = async (): Promise<true> => {
      const { metadata, spec, status } = await this.statefulSet();
      const counts = [status.replicas, status.updatedReplicas ?? 0, status.availableReplicas ?? 0];
      const isSeen = status.observedGeneration === metadata.generation;
      if (isSeen && counts.every((count) => count === spec.replicas)) return true;
      throw new Error(JSON.stringify(status));
    };
    await until("the rollout", ask, { timeoutMs: 180_000, everyMs: 150 });
  }

  /** The objects stay until the API server ends. */
  close(): void {
    rmSync(this.directory, { recursive: true, force: true });
  }
}
