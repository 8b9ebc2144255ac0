/**
 * Runs one pod of the chart on a test's Docker engine, and does with it what kubelet would
 * do, as far as the chart uses it.
 *
 * An idle container holds the pod's network and names. The init containers run next to it, one
 * after another, followed by the pod's only other container. Volumes are directories on this
 * machine, with the owner and mode that kubelet gives them. This process sends the probes.
 *
 * If a template needs something that isn't supported here, the test fails.
 */
import { performance } from "node:perf_hooks";
import { setTimeout as pause } from "node:timers/promises";

import { ask } from "../../support/cluster/http-client.ts";
import type { Engine } from "../compose/engine.ts";
import type { RunningPod } from "./kubelet.ts";
import type { Container, PodSpec, PodTemplate, Probe } from "./manifests.ts";

/** The contents of Secrets, by name and key. A pod gets what is there when it starts. */
export type Secrets = Readonly<Record<string, Readonly<Record<string, string>>>>;

/** The directories of a pod's volumes on this machine, by volume name. */
export type VolumePaths = ReadonlyMap<string, string>;

/** Kubelet ignores the health check of an image, and sends the probes instead. */
const startContainer = ["run", "--no-healthcheck"];

export interface PodParts {
  readonly engine: Engine;
  readonly network: string;
  readonly name: string;
  readonly template: PodTemplate;
  readonly volumes: VolumePaths;
  readonly secrets: Secrets;
  /** Names that resolve to the pod. */
  readonly aliases: readonly string[];
  /** Names that resolve to other addresses, as a Service's name does. */
  readonly hosts?: ReadonlyMap<string, string>;
  /** The zone of the pod's host, which Kubernetes shows as a label of the pod. */
  readonly zone?: string | undefined;
}

/** The value of a pod's field, such as metadata.name, for an environment variable. */
function fieldOf(path: string, { name, zone = "" }: Pick<PodParts, "name" | "zone">): string {
  if (path === "metadata.name") return name;
  if (path === "metadata.labels['topology.kubernetes.io/zone']") return zone;
  throw new Error(`the test doesn't support the field ${path}`);
}

/** @throws Error if the Secret doesn't have the key. The pod wouldn't start. */
export function secretValue(secrets: Secrets, name: string, key: string): string {
  const value = secrets[name]?.[key];
  if (value === undefined) throw new Error(`there is no ${key} in the Secret ${name}`);
  return value;
}

/**
 * The environment of a container, with fields, Secrets and `$(NAME)` references to earlier
 * variables resolved.
 */
function environmentOf(
  container: Container,
  pod: Pick<PodParts, "name" | "secrets" | "zone">,
): Map<string, string> {
  const environment = new Map<string, string>();
  for (const { name, value = "", valueFrom: { fieldRef, secretKeyRef } = {} } of container.env ??
    []) {
    let given = value;
    if (fieldRef !== undefined) given = fieldOf(fieldRef.fieldPath, pod);
    if (secretKeyRef !== undefined) {
      given = secretValue(pod.secrets, secretKeyRef.name, secretKeyRef.key);
    }
    environment.set(
      name,
      given.replace(/\$\((\w+)\)/g, (whole, earlier: string) => environment.get(earlier) ?? whole),
    );
  }
  return environment;
}

const units: Readonly<Record<string, number>> = { "": 1, Ki: 2 ** 10, Mi: 2 ** 20, Gi: 2 ** 30 };

/** Number of bytes in a quantity such as `512Mi`. */
function bytesOf(quantity: string): number {
  const [, count, unit = ""] = /^(\d+)([KMG]i)?$/.exec(quantity) ?? [];
  const factor = units[unit];
  if (count === undefined || factor === undefined) throw new Error(`invalid quantity: ${quantity}`);
  return Number(count) * factor;
}

/**
 * The arguments of `docker run` for a container of a pod, including the image and its arguments.
 */
function runWords(
  container: Container,
  { name, template, volumes, secrets, zone }: PodParts,
): string[] {
  const { securityContext: pod } = template.spec;
  const { securityContext: own, resources, volumeMounts = [], command, args = [] } = container;
  const words = ["--user", `${pod.runAsUser}:${pod.runAsGroup}`, "--group-add", `${pod.fsGroup}`];
  if (own.readOnlyRootFilesystem) words.push("--read-only");
  if (!own.allowPrivilegeEscalation) words.push("--security-opt", "no-new-privileges");
  for (const capability of own.capabilities.drop) words.push("--cap-drop", capability);
  const memory = resources?.limits?.["memory"];
  if (memory !== undefined) words.push("--memory", `${bytesOf(memory)}`);
  for (const [variable, value] of environmentOf(container, { name, secrets, zone })) {
    words.push("--env", `${variable}=${value}`);
  }
  for (const mount of volumeMounts) {
    const place = volumes.get(mount.name);
    if (place === undefined) throw new Error(`${name}: there is no volume ${mount.name}`);
    words.push("--volume", `${place}:${mount.mountPath}${mount.readOnly === true ? ":ro" : ""}`);
  }
  const [entrypoint, ...rest] = command ?? [];
  if (entrypoint !== undefined) words.push("--entrypoint", entrypoint);
  return [...words, container.image, ...rest, ...args];
}

export class Pod implements RunningPod {
  readonly name: string;
  readonly template: PodTemplate;
  /** How often kubelet would have restarted the container because of its liveness probe. */
  livenessKillCount = 0;
  /** How often the liveness probe was sent. */
  livenessProbeCount = 0;
  /** What the preStop hook said, if it failed. */
  hookFailure: string | undefined;
  readonly #parts: PodParts;
  readonly #container: Container;
  #address = "";
  #url = "";
  /** The URLs of the ports that probes may name. */
  readonly #portUrls = new Map<string | number, string>();
  #isReady = false;
  #phase = "Running";
  /** Aborted when the pod is deleted or lost. Ends the pause before the next probe. */
  readonly #end = new AbortController();
  #life: Promise<void> = Promise.resolve();
  #fault: Error | undefined;

  private constructor(parts: PodParts) {
    const [container, ...others] = parts.template.spec.containers;
    if (container === undefined || others.length > 0)
      throw new Error("a pod must have one container");
    this.#parts = parts;
    this.#container = container;
    this.name = parts.name;
    this.template = parts.template;
  }

  /**
   * Creates the pod, and returns as soon as it has an address. Its containers start by themselves.
   */
  static async create(parts: PodParts): Promise<Pod> {
    const pod = new Pod(parts);
    await pod.#openSandbox();
    pod.#life = pod.#live().catch((error: unknown) => {
      if (!pod.#isOver) pod.#fault = error as Error;
    });
    return pod;
  }

  get labels(): Readonly<Record<string, string>> {
    return this.template.metadata.labels ?? {};
  }

  get address(): string {
    return this.#address;
  }

  /** The URL of the pod's HTTP port on this machine. */
  get url(): string {
    return this.#url;
  }

  /** The pod's Ready condition. Throws if the pod couldn't be started. */
  get isReady(): boolean {
    if (this.#fault !== undefined) throw this.#fault;
    return this.#isReady && !this.#isOver;
  }

  get phase(): string {
    return this.#phase;
  }

  /** The output of the init container. */
  async initLog(): Promise<string> {
    const [first] = this.template.spec.initContainers ?? [];
    return this.#parts.engine.docker(["logs", `${this.name}.${first?.name ?? ""}`]);
  }

  async log(): Promise<string> {
    return this.#parts.engine.docker(["logs", "--tail", "60", this.#id]).catch(String);
  }

  /** Runs a command in the container, as `kubectl exec` does. */
  async exec(...words: readonly string[]): Promise<string> {
    return this.#parts.engine.docker(["exec", this.#id, ...words]);
  }

  /** How often the container ended by itself and was restarted. */
  async restartCount(): Promise<number> {
    const words = ["inspect", "--format", "{{.RestartCount}}", this.#id];
    return Number(await this.#parts.engine.docker(words));
  }

  /** Deletes the pod as Kubernetes does: preStop, SIGTERM, and SIGKILL after the grace period. */
  async delete(): Promise<void> {
    const begun = performance.now();
    await this.#endProbes();
    const preStop = this.#container.lifecycle?.preStop?.exec.command;
    if (preStop !== undefined) {
      await this.exec(...preStop).catch((error: unknown) => (this.hookFailure = String(error)));
    }
    const graceSeconds = this.template.spec.terminationGracePeriodSeconds ?? 30;
    const left = Math.max(2, graceSeconds - Math.round((performance.now() - begun) / 1000));
    await this.#parts.engine.docker(["stop", "--time", `${left}`, this.#id]).catch(() => undefined);
    await this.#remove();
  }

  /** Removes the pod as if its host had vanished. */
  async lose(): Promise<void> {
    await this.#endProbes();
    await this.#parts.engine.docker(["kill", this.#id]).catch(() => undefined);
    await this.#remove();
  }

  get #id(): string {
    return `${this.name}.${this.#container.name}`;
  }

  get #sandbox(): string {
    return `${this.name}.sandbox`;
  }

  async #openSandbox(): Promise<void> {
    const { engine, network, aliases, hosts = new Map<string, string>() } = this.#parts;
    const words = [...startContainer, "--detach", "--name", this.#sandbox, "--hostname", this.name];
    words.push("--network", network);
    for (const alias of aliases) words.push("--network-alias", alias);
    for (const [name, address] of hosts) words.push("--add-host", `${name}:${address}`);
    const idle = ["--entrypoint", "/bin/busybox", this.#container.image, "sleep", "100000"];
    await engine.docker([...words, ...idle]);
    const place = `{{(index .NetworkSettings.Networks "${network}").IPAddress}}`;
    this.#address = await engine.docker(["inspect", "--format", place, this.#sandbox]);
    for (const { name, containerPort } of this.#container.ports ?? []) {
      if (name !== "http" && name !== "probe") continue;
      this.#portUrls.set(name, await engine.reach(this.#address, containerPort));
    }
    this.#url = this.#portUrls.get("http") ?? "";
  }

  async #run(container: Container, how: readonly string[]): Promise<string> {
    const words = ["--name", `${this.name}.${container.name}`];
    words.push("--network", `container:${this.#sandbox}`);
    return this.#parts.engine.docker([
      ...startContainer,
      ...how,
      ...words,
      ...runWords(container, this.#parts),
    ]);
  }

  async #live(): Promise<void> {
    const spec: PodSpec = this.template.spec;
    for (const container of spec.initContainers ?? []) await this.#run(container, []);
    if (this.#isOver) return;
    if (spec.restartPolicy === "Never") {
      await this.#run(this.#container, []);
      this.#phase = "Succeeded";
      return;
    }
    // The engine's restarts are close enough to kubelet's: in place, with growing delays.
    await this.#run(this.#container, ["--detach", "--restart", "always"]);
    const { startupProbe, livenessProbe, readinessProbe } = this.#container;
    if (startupProbe !== undefined) await this.#untilStarted(startupProbe);
    const probing = [];
    if (livenessProbe !== undefined) probing.push(this.#watchLiveness(livenessProbe));
    if (readinessProbe !== undefined) probing.push(this.#watchReadiness(readinessProbe));
    await Promise.all(probing);
  }

  async #untilStarted(probe: Probe): Promise<void> {
    await this.#each(probe, (failureCount) => {
      if (failureCount >= probe.failureThreshold) throw new Error(`${this.name} did not start`);
      return failureCount > 0;
    });
  }

  async #watchLiveness(probe: Probe): Promise<void> {
    await this.#each(probe, (failureCount) => {
      this.livenessProbeCount += 1;
      if (failureCount > 0 && failureCount % probe.failureThreshold === 0) {
        this.livenessKillCount += 1;
      }
      return true;
    });
  }

  async #watchReadiness(probe: Probe): Promise<void> {
    await this.#each(probe, (failureCount) => {
      if (failureCount === 0) this.#isReady = true;
      if (failureCount >= probe.failureThreshold) this.#isReady = false;
      return true;
    });
  }

  /**
   * Sends a probe repeatedly, and tells `goOn` how many times in a row the probe has failed. Ends
   * when `goOn` returns false.
   */
  async #each(probe: Probe, goOn: (failureCount: number) => boolean): Promise<void> {
    let failureCount = 0;
    while (!this.#isOver) {
      const isFine = await this.#passes(probe);
      if (this.#isOver) return;
      failureCount = isFine ? 0 : failureCount + 1;
      if (!goOn(failureCount)) return;
      const { signal } = this.#end;
      await pause(probe.periodSeconds * 1000, undefined, { signal }).catch(() => undefined);
    }
  }

  /** Like kubelet, accepts any status from 200 to 399. */
  async #passes({ httpGet, timeoutSeconds }: Probe): Promise<boolean> {
    try {
      const options = { timeoutMs: timeoutSeconds * 1000, follow: false };
      const { status } = await ask(`${this.#portUrls.get(httpGet.port)}${httpGet.path}`, options);
      return status >= 200 && status < 400;
    } catch {
      return false;
    }
  }

  get #isOver(): boolean {
    return this.#end.signal.aborted;
  }

  async #endProbes(): Promise<void> {
    this.#end.abort();
    this.#isReady = false;
    const { engine } = this.#parts;
    // Removes the init containers instead of waiting for them.
    for (const { name } of this.template.spec.initContainers ?? []) {
      await engine.docker(["rm", "--force", `${this.name}.${name}`]).catch(() => undefined);
    }
    await this.#life;
  }

  async #remove(): Promise<void> {
    const inits = (this.template.spec.initContainers ?? []).map(({ name }) => name);
    const ids = inits.map((name) => `${this.name}.${name}`);
    const all = [...ids, this.#id, this.#sandbox];
    await this.#parts.engine.docker(["rm", "--force", "--volumes", ...all]).catch(() => undefined);
  }
}
