/** A release on the shared API server, in whose pods nothing runs. It ends with the test. */
import { onTestFinished } from "vitest";

import { until } from "../../support/cluster/poll.ts";
import { Kubelet, isReportedReady } from "./kubelet.ts";
import type { RunningPod } from "./kubelet.ts";
import type { StoredPod } from "./manifests.ts";
import { Namespace, setName } from "./namespace.ts";

export class EmptyRelease {
  readonly namespace: Namespace;
  readonly kubelet: Kubelet<RunningPod>;
  /** Ids of the pods that aren't ready. */
  readonly #down = new Set<string>();

  private constructor(namespace: Namespace) {
    this.namespace = namespace;
    this.kubelet = new Kubelet(namespace, async (pod) => this.#start(pod));
  }

  /** Nothing is installed yet. */
  static async prepare(): Promise<EmptyRelease> {
    const release = new EmptyRelease(await Namespace.create());
    onTestFinished(async () => {
      await release.kubelet.close();
      release.namespace.close();
    });
    return release;
  }

  /** Lets these pods fail their readiness probes. Their successors are ready again. */
  async fail(...ordinals: readonly number[]): Promise<void> {
    for (const ordinal of ordinals) {
      const path = `pods/${setName}-${ordinal}`;
      this.#down.add((await this.namespace.get(path)).metadata.uid);
      await until(`${path} not to be ready`, async () =>
        isReportedReady(await this.namespace.call("GET", path)) ? undefined : true,
      );
    }
  }

  /** Runs a step that deletes a pod, and waits until its successor is ready. */
  async replacing(name: string, step: () => Promise<unknown>): Promise<void> {
    const { uid } = (await this.namespace.get(`pods/${name}`)).metadata;
    await step();
    const isSuccessor = (pod: StoredPod): boolean =>
      pod.metadata.name === name && pod.metadata.uid !== uid && isReportedReady(pod);
    const look = async () => (await this.namespace.list<StoredPod>("pods")).find(isSuccessor);
    await until(`a successor of ${name}`, look, { timeoutMs: 180_000, everyMs: 150 });
  }

  /** The ids of the nodes' pods, by ordinal. */
  async ids(): Promise<string[]> {
    const pods = await this.namespace.list("pods?labelSelector=app.kubernetes.io/component=node");
    return pods.map(({ metadata }) => metadata.uid);
  }

  /** Pods have long been ready, so nobody waits for minReadySeconds. Hooks succeed. */
  #start({ metadata, spec }: StoredPod): RunningPod {
    const down = this.#down;
    const end = async (): Promise<void> => undefined;
    return {
      phase: spec.restartPolicy === "Never" ? "Succeeded" : "Running",
      get isReady() {
        return !down.has(metadata.uid);
      },
      readySince: new Date("2000-01-01"),
      delete: end,
      lose: end,
    };
  }
}
