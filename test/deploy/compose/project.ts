/**
 * One compose project on a test's engine: runs Compose as a person types it, and inspects the
 * containers.
 */
import { until } from "../../support/cluster/poll.ts";
import { tell } from "./engine.ts";
import type { Engine } from "./engine.ts";
import { chosen } from "./programs.ts";

export interface Container {
  readonly id: string;
  readonly service: string;
  readonly hostname: string;
  /** Address in the project's network. Empty if the container isn't connected to it. */
  readonly address: string;
  readonly state: string;
  /** undefined without a health check. */
  readonly health: string | undefined;
}

interface Inspected {
  readonly Id: string;
  readonly Config: { readonly Hostname: string; readonly Labels: Readonly<Record<string, string>> };
  readonly State: { readonly Status: string; readonly Health?: { readonly Status: string } };
  readonly NetworkSettings: {
    readonly Networks: Readonly<Record<string, { readonly IPAddress: string }>>;
  };
}

export class Project {
  readonly #engine: Engine;
  readonly #name: string;
  readonly #files: readonly string[];

  /** @param override A file that adds to the shipped one. */
  constructor(engine: Engine, name: string, override?: string) {
    this.#engine = engine;
    this.#name = name;
    this.#files = override === undefined ? [] : ["-f", "docker-compose.yml", "-f", override];
  }

  /** Runs Compose with the shipped file. */
  async compose(...words: readonly string[]): Promise<string> {
    return this.composeWith({}, ...words);
  }

  /** Runs Compose in a shell that has these variables. */
  async composeWith(
    variables: Readonly<Record<string, string>>,
    ...words: readonly string[]
  ): Promise<string> {
    const command = [...chosen.command, ...this.#files, "-p", this.#name, ...words];
    return tell(command, { env: { ...this.#engine.env, ...chosen.env, ...variables } });
  }

  /** Starts the project with this many replicas of `proglog-node`. */
  async scale(replicaCount: number): Promise<void> {
    const scale = ["--scale", `proglog-node=${replicaCount}`];
    await this.compose("up", "-d", "--no-build", "--no-recreate", ...scale);
  }

  async containers(): Promise<Container[]> {
    const label = `label=com.docker.compose.project=${this.#name}`;
    const ids = await this.#engine.docker(["ps", "--all", "--quiet", "--filter", label]);
    if (ids === "") return [];
    const found = JSON.parse(await this.#engine.docker(["inspect", ...ids.split("\n")]));
    return (found as Inspected[]).map(({ Id, Config, State, NetworkSettings }) => ({
      id: Id,
      service: Config.Labels["com.docker.compose.service"] ?? "",
      hostname: Config.Hostname,
      address: Object.values(NetworkSettings.Networks)[0]?.IPAddress ?? "",
      state: State.Status,
      health: State.Health?.Status,
    }));
  }

  /** The containers that run nodes. */
  async nodes(): Promise<Container[]> {
    return (await this.containers()).filter(({ service }) => service !== "gateway");
  }

  async untilHealthy(): Promise<void> {
    await until(
      "all containers to be healthy",
      async () => {
        const ill = (await this.containers()).filter(({ health }) => health !== "healthy");
        if (ill.length > 0) throw new Error(JSON.stringify(ill));
        return true;
      },
      { timeoutMs: 120_000, everyMs: 500 },
    );
  }

  /** The last output of all containers. */
  async logs(): Promise<string> {
    return this.compose("logs", "--no-color", "--tail=60").catch(String);
  }
}
