/**
 * Stands in for the scheduler and kubelet in one namespace. It starts the pods that the API server
 * has, reports whether they are ready, and stops those that are deleted.
 *
 * The real controllers decide which pods there are. What runs a pod is up to the caller.
 */
import { briefly } from "../../support/cluster/poll.ts";
import { ApiError } from "./api-server.ts";
import type { StoredPod } from "./manifests.ts";
import type { Namespace } from "./namespace.ts";

export interface RunningPod {
  readonly phase: string;
  readonly isReady: boolean;
  /** Since when it's ready, if not since a moment ago. */
  readonly readySince?: Date;
  /** Stops it in good order. */
  delete(): Promise<void>;
  /** Removes it as if its host had vanished. */
  lose(): Promise<void>;
}

export class Kubelet<T extends RunningPod> {
  /** The pods that were stopped in good order, with their names, in the order of their ends. */
  readonly stopped: (readonly [string, T])[] = [];
  readonly #namespace: Namespace;
  readonly #start: (pod: StoredPod) => Promise<T>;
  readonly #running = new Map<string, T>();
  /** The work that is under way, by the name of the pod. */
  readonly #steps = new Map<string, Promise<void>>();
  /** Names of pods that get no host. */
  readonly #homeless = new Set<string>();
  /** Ids of the pods that have been started. */
  readonly #started = new Set<string>();
  readonly #loop: Promise<void>;
  #isOver = false;

  constructor(namespace: Namespace, start: (pod: StoredPod) => Promise<T>) {
    this.#namespace = namespace;
    this.#start = start;
    this.#loop = this.#watch();
  }

  /** The running pods, by name. */
  get pods(): ReadonlyMap<string, T> {
    return this.#running;
  }

  /** Removes a pod as if its host had vanished. Its successor has no host until `recover`. */
  async lose(name: string): Promise<void> {
    this.#homeless.add(name);
    await this.#steps.get(name);
    const running = this.#running.get(name);
    this.#running.delete(name);
    await running?.lose();
    await this.#namespace.call("DELETE", `pods/${name}`, { gracePeriodSeconds: 0 });
  }

  recover(name: string): void {
    this.#homeless.delete(name);
  }

  async close(): Promise<void> {
    this.#isOver = true;
    await this.#loop;
    const loseAll = async (): Promise<unknown> =>
      Promise.all([...this.#running.values()].map(async (pod) => pod.lose()));
    // This ends hooks that wait. A step may start one more pod meanwhile.
    await loseAll();
    if (this.#steps.size > 0) await Promise.all(this.#steps.values()).then(loseAll);
  }

  async #watch(): Promise<void> {
    while (!this.#isOver) {
      for (const pod of await this.#namespace.list<StoredPod>("pods")) {
        const { name } = pod.metadata;
        if (this.#steps.has(name) || this.#homeless.has(name)) continue;
        const step = this.#step(pod).catch(ignoreOutdated);
        this.#steps.set(
          name,
          step.finally(() => this.#steps.delete(name)),
        );
      }
      await briefly(100);
    }
  }

  async #step(pod: StoredPod): Promise<void> {
    const { name, uid, deletionTimestamp } = pod.metadata;
    const path = `pods/${name}`;
    if (deletionTimestamp !== undefined) {
      const running = this.#running.get(name);
      await running?.delete();
      if (running !== undefined) this.stopped.push([name, running]);
      this.#running.delete(name);
      await this.#namespace.call("DELETE", path, { gracePeriodSeconds: 0, preconditions: { uid } });
      return;
    }
    if (pod.spec.nodeName === undefined) {
      const binding = { metadata: { name, uid }, target: { name: "host" } };
      await this.#namespace.call("POST", `${path}/binding`, binding);
    }
    if (!this.#started.has(uid)) {
      // A pod that has ended is deleted without a grace period.
      await this.#running.get(name)?.lose();
      this.#running.set(name, await this.#start(pod));
      this.#started.add(uid);
    }
    const running = this.#running.get(name);
    if (running !== undefined) await this.#report(pod, running);
  }

  async #report(pod: StoredPod, running: T): Promise<void> {
    const { phase, isReady, readySince = new Date() } = running;
    if (pod.status.phase === phase && isReportedReady(pod) === isReady) return;
    const ready = { type: "Ready", status: isReady ? "True" : "False" };
    const status = { phase, conditions: [{ ...ready, lastTransitionTime: readySince }] };
    const { name, uid } = pod.metadata;
    await this.#namespace.call("PATCH", `pods/${name}/status`, { metadata: { uid }, status });
  }
}

/** True if the API server says that the pod is ready. */
export function isReportedReady({ status }: StoredPod): boolean {
  return (status.conditions ?? []).some(
    ({ type, status }) => type === "Ready" && status === "True",
  );
}

/** The pod has changed since it was listed, or lacks a volume. The next round tries again. */
function ignoreOutdated(error: unknown): void {
  if (!(error instanceof ApiError && [404, 409, 422].includes(error.status))) throw error;
}
