/**
 * A real API server of Kubernetes on loopback, with etcd and the controller manager.
 *
 * There's no scheduler and no kubelet: kubelet.ts stands in for both.
 */
import { spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { generateKeyPairSync, randomUUID } from "node:crypto";
import { once } from "node:events";
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";

import { until } from "../../support/cluster/poll.ts";
import { freePorts } from "../../support/cluster/ports.ts";
import { programPath, run } from "./programs.ts";

/** How an administrator reaches the server. */
export interface Access {
  readonly url: string;
  readonly token: string;
  /** The path of the server's certificate. */
  readonly certificate: string;
}

const controllers = [
  ...["statefulset", "deployment", "replicaset", "disruption"],
  ...["garbagecollector", "pvc-protection"],
];

/** An answer of the API server that isn't a success. */
export class ApiError extends Error {
  readonly status: number;

  constructor(status: number, message: string) {
    super(`${status}: ${message}`);
    this.status = status;
  }
}

/** Sends a request, and returns the object in the answer. @throws ApiError */
export async function callApi<T>(
  { url, token, certificate }: Access,
  method: string,
  path: string,
  body?: object,
): Promise<T> {
  const content = body === undefined ? "" : JSON.stringify(body);
  const headers = {
    authorization: `Bearer ${token}`,
    "content-type": method === "PATCH" ? "application/merge-patch+json" : "application/json",
    "content-length": Buffer.byteLength(content),
  };
  const signal = AbortSignal.timeout(60_000);
  const sent = request(url + path, { method, headers, signal, ca: readFileSync(certificate) });
  const [answer] = (await once(sent.end(content), "response")) as [IncomingMessage];
  const said = await text(answer);
  const { statusCode = 0 } = answer;
  if (statusCode >= 300) throw new ApiError(statusCode, said);
  return JSON.parse(said) as T;
}

/** Writes the file that KUBECONFIG names. */
export function writeConfig(path: string, access: Access, namespace = "default"): void {
  const cluster = { server: access.url, "certificate-authority": access.certificate };
  const config = {
    apiVersion: "v1",
    kind: "Config",
    "current-context": "test",
    contexts: [{ name: "test", context: { cluster: "test", user: "test", namespace } }],
    users: [{ name: "test", user: { token: access.token } }],
    clusters: [{ name: "test", cluster }],
  };
  writeFileSync(path, JSON.stringify(config), { mode: 0o600 });
}

export class ApiServer {
  readonly #directory = mkdtempSync(join(tmpdir(), "proglog-kubernetes-"));
  readonly #children: ChildProcess[] = [];

  async start(): Promise<Access> {
    const port = await freePorts(3);
    const access = {
      url: `https://127.0.0.1:${port}`,
      token: randomUUID(),
      certificate: this.#path("apiserver.crt"),
    };
    const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
    writeFileSync(this.#path("key"), privateKey.export({ type: "sec1", format: "pem" }));
    writeFileSync(this.#path("tokens"), `${access.token},admin,1,system:masters\n`);
    writeConfig(this.#path("config"), access);
    const [etcd, peer] = [`http://127.0.0.1:${port + 1}`, `http://127.0.0.1:${port + 2}`];
    this.#spawn("etcd", {
      "data-dir": "data",
      "unsafe-no-fsync": "true",
      "listen-client-urls": etcd,
      "advertise-client-urls": etcd,
      "listen-peer-urls": peer,
      "initial-advertise-peer-urls": peer,
      "initial-cluster": `default=${peer}`,
    });
    this.#spawn("kube-apiserver", {
      "etcd-servers": etcd,
      "bind-address": "127.0.0.1",
      "advertise-address": "127.0.0.1",
      "secure-port": String(port),
      "cert-dir": ".",
      "endpoint-reconciler-type": "none",
      "token-auth-file": "tokens",
      "service-account-key-file": "key",
      "service-account-signing-key-file": "key",
      "service-account-issuer": access.url,
      "service-cluster-ip-range": "10.96.0.0/16",
    });
    await this.#untilReady(access);
    this.#spawn("kube-controller-manager", {
      kubeconfig: "config",
      "secure-port": "0",
      "leader-elect": "false",
      "kube-api-qps": "200",
      controllers: controllers.join(),
    });
    return access;
  }

  /** Doesn't wait, so that it also works while the process exits. */
  close(): void {
    for (const child of this.#children.splice(0)) child.kill("SIGKILL");
    rmSync(this.#directory, { recursive: true, force: true, maxRetries: 5 });
  }

  async #untilReady(access: Access): Promise<void> {
    const path = "/api/v1/namespaces/default/services/kubernetes";
    await until("the API server", async () => callApi(access, "GET", path), {
      timeoutMs: 120_000,
    }).catch((cause: unknown) => {
      const logs = ["etcd", "kube-apiserver"].map((name) =>
        readFileSync(this.#path(`${name}.log`), "utf8").slice(-2000),
      );
      throw new Error(`the API server did not start\n${logs.join("\n")}`, { cause });
    });
    const words = ["create", "--filename", join(import.meta.dirname, "add-ons.yaml")];
    const env = { HOME: this.#directory, KUBECONFIG: this.#path("config") };
    const { code, complaint } = await run("kubectl", words, { env });
    if (code !== 0) throw new Error(complaint);
  }

  #path(name: string): string {
    return join(this.#directory, name);
  }

  #spawn(program: string, flags: Readonly<Record<string, string>>): void {
    const words = Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`);
    const log = openSync(this.#path(`${program}.log`), "w");
    const options = { cwd: this.#directory, env: { PATH: programPath } };
    this.#children.push(spawn(program, words, { ...options, stdio: ["ignore", log, log] }));
    closeSync(log);
  }
}
