/**
 * A release on the shared API server, whose pods run on a Docker engine of its own.
 *
 * Volumes are directories on this machine. DNS and Services change without a delay.
 */
import { chmodSync, chownSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import type { TlsParts } from "../../support/security/certificates.ts";
import { Engine } from "../compose/engine.ts";
import { buildImage } from "../compose/images.ts";
import { Tunnel, dial } from "../compose/tunnel.ts";
import { Kubelet } from "./kubelet.ts";
import { selects } from "./manifests.ts";
import type { ServiceSpec, StoredPod, Volume } from "./manifests.ts";
import { Namespace, setName } from "./namespace.ts";
import { Pod, secretValue } from "./pod.ts";
import type { Secrets } from "./pod.ts";

const network = "cluster";

/** The zone of each node's host, by ordinal. */
export const zones = ["eu-1a", "eu-1b", "eu-1c"];

export class Release {
  readonly namespace: Namespace;
  readonly kubelet: Kubelet<Pod>;
  readonly #engine: Engine;
  readonly #tunnels: Tunnel[] = [];

  private constructor(namespace: Namespace, engine: Engine) {
    this.namespace = namespace;
    this.#engine = engine;
    this.kubelet = new Kubelet(namespace, async (pod) => this.#start(pod));
  }

  /** Nothing is installed yet. The engine has the image with the tags `latest` and `next`. */
  static async prepare(): Promise<Release> {
    const engine = await Engine.start();
    const [namespace] = await Promise.all([Namespace.create(), buildImage(engine)]);
    await engine.docker(["tag", "proglog", "proglog:next"]);
    await engine.docker(["network", "create", network]);
    return new Release(namespace, engine);
  }

  /** The running pods with this label `component`, by name. */
  pods(component = "node"): Pod[] {
    return [...this.kubelet.pods.values()]
      .filter(({ labels }) => labels["app.kubernetes.io/component"] === component)
      .sort((one, other) => one.name.localeCompare(other.name));
  }

  pod(ordinal: number): Pod {
    const pod = this.kubelet.pods.get(`${setName}-${ordinal}`);
    if (pod === undefined) throw new Error(`there is no pod ${ordinal}`);
    return pod;
  }

  /** Removes these pods as if their hosts had vanished, without hosts to replace them. */
  async lose(...ordinals: readonly number[]): Promise<void> {
    await Promise.all(ordinals.map(async (ordinal) => this.kubelet.lose(`${setName}-${ordinal}`)));
  }

  /** Removes a pod as if its disk had died, and lets its successor start on an empty one. */
  async loseVolume(ordinal: number): Promise<void> {
    await this.namespace.kubectl("delete", "pvc", `data-${setName}-${ordinal}`, "--wait=false");
    await this.lose(ordinal);
    this.recover(ordinal);
  }

  recover(...ordinals: readonly number[]): void {
    for (const ordinal of ordinals) this.kubelet.recover(`${setName}-${ordinal}`);
  }

  /**
   * The URL of a Service on this machine. Each connection goes to a random ready pod that the
   * Service selects, or is reset if no pod is ready.
   */
  async serviceUrl(name: string, tls?: TlsParts): Promise<string> {
    const { spec } = await this.namespace.get<ServiceSpec>(`services/${name}`);
    return this.#open(() => {
      const chosen = this.#readyPodOf(spec);
      return chosen === undefined ? undefined : dial(chosen.url, tls);
    });
  }

  /** A URL for plain text that leads to a pod that requires TLS. */
  async podUrl(pod: Pod, tls: TlsParts): Promise<string> {
    return this.#open(() => dial(pod.url, tls));
  }

  async close(): Promise<void> {
    for (const tunnel of this.#tunnels) tunnel.close();
    await this.kubelet.close();
    await this.#engine.close();
    this.namespace.close();
  }

  async #open(connect: Parameters<typeof Tunnel.open>[0]): Promise<string> {
    const tunnel = await Tunnel.open(connect);
    this.#tunnels.push(tunnel);
    return tunnel.url;
  }

  #readyPodOf({ selector }: ServiceSpec): Pod | undefined {
    const all = [...this.kubelet.pods.values()];
    const ready = all.filter((pod) => pod.isReady && selects(selector, pod.labels));
    return ready[Math.floor(Math.random() * ready.length)];
  }

  async #start(pod: StoredPod): Promise<Pod> {
    const { metadata, spec } = pod;
    const { name } = metadata;
    const secrets = await this.#secrets();
    const volumes = new Map<string, string>();
    for (const volume of spec.volumes ?? []) {
      volumes.set(volume.name, await this.#provide(pod, volume, secrets));
    }
    const suffix = `${this.namespace.name}.svc.cluster.local`;
    const domain = `${spec.subdomain ?? ""}.${suffix}`;
    const aliases = spec.subdomain === undefined ? [] : [domain, `${name}.${domain}`];
    const service = await this.namespace.get<ServiceSpec>(`services/${setName}`);
    const behind = this.#readyPodOf(service.spec);
    const hosts = new Map(behind === undefined ? [] : [[`${setName}.${suffix}`, behind.address]]);
    const zone = zones[Number(name.slice(setName.length + 1))];
    const place = { engine: this.#engine, network, zone, aliases, hosts };
    return Pod.create({ ...place, name, template: pod, volumes, secrets });
  }

  async #secrets(): Promise<Secrets> {
    const decoded = (data: Readonly<Record<string, string>> = {}): Record<string, string> =>
      Object.fromEntries(Object.entries(data).map(([key, value]) => [key, atob(value)]));
    const all = await this.namespace.list("secrets");
    return Object.fromEntries(all.map(({ metadata, data }) => [metadata.name, decoded(data)]));
  }

  /** Makes a volume as kubelet provides it: owned by root, and writable by the pod's group. */
  async #provide(pod: StoredPod, volume: Volume, secrets: Secrets): Promise<string> {
    const { name, configMap, emptyDir, secret, persistentVolumeClaim: claim } = volume;
    const owner =
      claim === undefined
        ? pod
        : await this.namespace.get(`persistentvolumeclaims/${claim.claimName}`);
    const path = join(this.namespace.directory, owner.metadata.uid, name);
    mkdirSync(path, { recursive: true });
    chownSync(path, 0, pod.spec.securityContext.fsGroup);
    chmodSync(path, claim === undefined ? 0o2777 : 0o2775);
    if (claim !== undefined) {
      mkdirSync(join(path, "lost+found"), { mode: 0o700, recursive: true });
    } else if (configMap !== undefined) {
      const { data = {} } = await this.namespace.get(`configmaps/${configMap.name}`);
      for (const [file, text] of Object.entries(data)) writeFileSync(join(path, file), text);
    } else if (secret !== undefined) {
      const { data = {} } = await this.namespace.get(`secrets/${secret.secretName}`);
      const all = Object.keys(data).map((key) => ({ key, path: key }));
      for (const { key, path: file } of secret.items ?? all) {
        writeFileSync(join(path, file), secretValue(secrets, secret.secretName, key));
      }
    } else if (emptyDir === undefined) {
      throw new Error(`${name}: the test doesn't support this kind of volume`);
    }
    return path;
  }
}
