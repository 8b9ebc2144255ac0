/**
 * How a program reaches the node that it takes for the leader. Requests go to the real handlers,
 * but aren't encoded. Each one can be lost, delayed or overtaken.
 */
import type { NodeCore } from "../../../../src/agent/node-core.ts";
import { ProglogError } from "../../../../src/common/errors.ts";
import type { Api } from "../../../../src/kafka/api.ts";
import { groupApis } from "../../../../src/kafka/groups/apis.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";
import type { CallEndpoint } from "../../../../src/testing/simulated/call-endpoint.ts";
import type { World } from "../../world.ts";
import type { Program } from "../program.ts";

/** Answers a request as a node's listener would. */
export type Serve = <Answer>(name: string, request: object) => Promise<Answer>;

const listeners = new WeakMap<NodeCore, readonly Api[]>();

function apisOf(world: World, { core, process }: CallEndpoint): readonly Api[] {
  const services = core();
  const known = listeners.get(services);
  if (known !== undefined) return known;
  const { replica } = services;
  const parts = {
    services,
    brokers: {
      isLeader: () => replica.isLeader,
      term: () => replica.term,
      leader: () => undefined,
    },
    clock: process,
    budget: replica.budget,
    random: new SeededRandom(world.plan.seed, `listener ${world.simulation.stepCount}`),
    stopping: new AbortController().signal,
  };
  const apis = groupApis(parts, world.plan.model?.kafka?.limits);
  listeners.set(services, apis);
  return apis;
}

export class Connection {
  readonly #world: World;
  readonly #program: Program;
  #host: string | undefined;

  constructor(world: World, program: Program) {
    this.#world = world;
    this.#program = program;
  }

  get isOpen(): boolean {
    return this.#host !== undefined;
  }

  /** Makes the next request look for the leader again. */
  close(): void {
    this.#host = undefined;
  }

  /** Runs a function at the node. @throws ProglogError */
  async run<T>(work: (core: NodeCore, serve: Serve) => Promise<T>, waitMs = 0): Promise<T> {
    const world = this.#world;
    const { random } = this.#program;
    // Metadata can be old, so deposed leaders are asked too.
    const leaders = world.nodes.filter(({ life }) => life?.core.replica.isLeader === true);
    this.#host ??= random.pick(leaders.length > 0 ? leaders : world.nodes).host;
    const closing = new AbortController();
    let server: CallEndpoint | undefined;
    try {
      return await this.#program.reach(this.#host, waitMs, async (at) => {
        server = at;
        return work(at.core(), async <Answer>(name: string, request: object) => {
          const api = apisOf(world, at).find((one) => one.name === name);
          const call = { ...anyCall, version: api?.versions[1] ?? 0, signal: closing.signal };
          return (await api?.handle(request, call)) as Answer;
        });
      });
    } catch (error) {
      // A gap is the answer of a working leader.
      if (error instanceof ProglogError && error.code === "sequence-too-old") throw error;
      this.close();
      if (random.chance(0.5)) server?.process.defer(() => closing.abort());
      throw error;
    }
  }
}

const anyCall = {
  clientId: "c",
  clientHost: "",
  may: () => true,
  proceed: () => undefined,
  reserve: async () => undefined,
  shareBytes: () => Infinity,
  turn: () => undefined,
};
