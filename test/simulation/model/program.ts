/**
 * A program with the package's own client. It does several things at once, and keeps using old
 * objects for logs, as a program that runs for a long time would.
 */
import { setMaxListeners } from "node:events";

import type { ClientLog } from "../../../src/client/grpc/client-log.ts";
import { InternalClient } from "../../../src/client/client.ts";
import type { Client } from "../../../src/client/client.ts";
import { ProcessKeepAlive } from "../../../src/client/core/support/process-keep-alive.ts";
import { HttpClient } from "../../../src/client/http.ts";
import { sleep } from "../../../src/common/clock.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import type { CallEndpoint } from "../../../src/testing/simulated/call-endpoint.ts";
import { SimulatedChannels } from "../../../src/testing/simulated/channel.ts";
import { SimulatedProcess } from "../../../src/testing/simulated/process.ts";
import { simulatedFetch } from "../http/fetch.ts";
import type { Call } from "./call.ts";
import { GatewayChannels } from "./careless/gateways.ts";
import type { Scene } from "./feature.ts";
import { Handle } from "./handle.ts";
import type { ModelPlan } from "./plan.ts";
import { SharingChannels } from "./sharing-channels.ts";

export class Program {
  readonly name: string;
  readonly plan: ModelPlan;
  readonly random: SeededRandom;
  readonly client: Client;
  /** True if `client` is really an `HttpClient`. That lacks some calls, such as `producer`. */
  readonly usesHttp: boolean;
  readonly #appendsInFlightMax: number;
  readonly #scene: Scene;
  readonly #slowness: SeededRandom;
  readonly #process: SimulatedProcess;
  readonly #handles = new Map<ClientLog, Handle>();
  readonly #stopping = new AbortController();
  #childCount = 0;

  /**
   * @param name Its host, and after a slash the number of a further process there.
   * @param onlyHost The only node that the program knows. By default, it knows all.
   */
  constructor(scene: Scene, plan: ModelPlan, name: string, onlyHost?: string) {
    const { simulation } = scene.world;
    const { seed } = scene.world.plan;
    this.name = name;
    this.plan = plan;
    this.random = new SeededRandom(seed, `program ${name}`);
    this.usesHttp = new SeededRandom(seed, `protocol of ${name}`).chance(plan.httpRate);
    this.#appendsInFlightMax = this.random.pick([1, 2, 5, 5]);
    this.#scene = scene;
    this.#slowness = new SeededRandom(seed, `slow calls of ${name}`);
    this.#process = new SimulatedProcess(simulation);
    setMaxListeners(0, this.#stopping.signal);
    this.client = this.#connect(onlyHost);
  }

  #connect(onlyHost: string | undefined): Client {
    const { name, plan } = this;
    const { world } = this.#scene;
    const { seed, clients } = world.plan;
    const hosts = onlyHost === undefined ? world.nodes.map(({ host }) => host) : [onlyHost];
    const from = { network: world.network, host: name.replace(/\/.*/, ""), process: this.#process };
    const options = {
      // The model reads single partitions on purpose.
      onWarning: () => undefined,
      clock: this.#process,
      random: new SeededRandom(seed, `client of ${name}`),
      deliveryTimeoutMs: clients.timeoutMs * this.random.pick([2, 6]),
      readTimeoutMs: clients.timeoutMs * 2,
    };
    if (this.usesHttp) {
      const servers = hosts.map((host) => `http://${host}:5000`);
      const fetch = simulatedFetch(world, from);
      return withoutProcess(
        () => new HttpClient({ ...options, ...plan.careless?.http, servers, fetch }),
      ) as unknown as Client;
    }
    const hold = new ProcessKeepAlive();
    hold.release();
    const shares = new SeededRandom(seed, `streams of ${name}`).chance(0.5);
    const direct = shares ? SharingChannels : SimulatedChannels;
    const channels = new (plan.careless?.hasGateways === true ? GatewayChannels : direct)(from);
    return new InternalClient(
      {
        ...options,
        servers: hosts.map((host) => `${host}:8400`),
        discovery: onlyHost === undefined,
        requestTimeoutMs: clients.timeoutMs,
        appendsInFlightMax: this.#appendsInFlightMax,
        batchRecordsMax: this.random.pick([plan.hasPipelines === true ? 4096 : 1, 3, 4096]),
        ...plan.careless?.grpc,
      },
      { channels, hold, attend: async (work) => work },
    );
  }

  get isStopped(): boolean {
    return this.#stopping.signal.aborted;
  }

  /** Ends all loops and pauses. Other calls go on. */
  stop(): void {
    this.#stopping.abort(ended);
  }

  /** Starts another process on the same host. */
  spawn(): Program {
    this.#childCount += 1;
    return new Program(this.#scene, this.plan, `${this.name}/${this.#childCount}`);
  }

  /** Runs work in another process, which is stopped with this one. */
  async withChild(work: (child: Program) => Promise<void>): Promise<void> {
    const child = this.spawn();
    this.#stopping.signal.addEventListener("abort", () => child.stop());
    await work(child);
    child.die();
  }

  /** Ends the process. Its calls never end. */
  die(): void {
    this.#process.end();
  }

  /** Spends processor time, during which the process does nothing else. */
  compute(ms: number): void {
    this.#process.compute(ms);
  }

  /** Draws how long a function of the program waits for another service: rarely, but for seconds. */
  slowCallMs(): number {
    return this.#slowness.chance(0.02) ? this.#slowness.between(500, 4000) : 0;
  }

  /** Lets the process stand still until `thaw`. */
  freeze(): void {
    this.#process.pause();
  }

  thaw(): void {
    this.#process.resume();
  }

  /** Returns a signal that aborts after some time, or when the program is stopped. */
  signalFor(ms: number): AbortSignal {
    const ending = new AbortController();
    void this.pause(ms).then(() => ending.abort(ended));
    return ending.signal;
  }

  /** Waits for some time, or until the program is stopped. */
  async pause(ms: number): Promise<void> {
    await sleep(this.#process, ms, this.#stopping.signal).catch((error: unknown) => {
      if (error !== ended) throw error;
    });
  }

  /**
   * Returns any log's object. Sometimes it is one that the program got earlier, or one for a log
   * that is missing.
   */
  anyHandle(): Handle {
    const { random, plan } = this;
    if (this.#handles.size > 0 && random.chance(0.1)) {
      return random.pick([...this.#handles.values()].slice(-4));
    }
    const live = plan.logNames.filter((name) => this.#scene.ledger.liveLog(name) !== undefined);
    const names = live.length > 0 && random.chance(0.95) ? live : plan.logNames;
    return this.handle(random.pick(names), { create: random.chance(plan.createRate) });
  }

  handle(name: string, options = { create: false }): Handle {
    const open = (): ClientLog => this.client.log(name, options);
    const api = this.usesHttp ? withoutProcess(open) : open();
    const label = `${this.name}'s object ${this.#handles.size + 1} for ${name}`;
    const named = { name: name.replace(/~0$/, ""), label };
    const handle = this.#handles.get(api) ?? new Handle(this.#scene, api, named);
    this.#handles.set(api, handle);
    return handle;
  }

  /** Runs a function at a node, without the package's client. @throws ProglogError */
  async reach<T>(host: string, waitMs: number, work: (at: CallEndpoint) => Promise<T>): Promise<T> {
    const { network, plan } = this.#scene.world;
    const caller = {
      host: this.name.replace(/\/.*/, ""),
      process: this.#process,
      timeoutMs: plan.clients.timeoutMs + waitMs,
      lost: () => new ProglogError("outcome-unknown", `${host} did not answer.`),
    };
    return network.call(caller, host, async (at) => work(at as CallEndpoint));
  }

  /** Follows a call that has just been made. An error that no fault explains fails the run. */
  begin<T>(what: string, work: Promise<T>): Call<T> {
    const { ledger, world } = this.#scene;
    const end = (text: string): void => {
      call.endedAt = ledger.now;
      world.note(this.name, "call", `${what}, from step ${call.beganAt}: ${text}`);
    };
    const succeed = (value: T): void => {
      call.answer = { value };
      end(value === undefined ? "done" : JSON.stringify(value));
    };
    const fail = (error: unknown): void => {
      if (!(error instanceof ProglogError) || error.code === "internal") throw error;
      // Such a refusal is the model's own mistake, and would leave a feature untested.
      if (/^(\S+: )?Option \w+ is undefined/.test(error.message)) throw error;
      world.checkRefusal(error);
      call.error = error;
      end(`${error.code}, ${String(error.outcome)}: ${error.message}`);
    };
    const ended = work.then(succeed, fail);
    const call: Call<T> = { beganAt: ledger.now, endedAt: Infinity, ended };
    return call;
  }

  /** Like `begin`, and waits until the call has ended. */
  async call<T>(what: string, work: Promise<T>): Promise<Call<T>> {
    const call = this.begin(what, work);
    await call.ended;
    return call;
  }
}

/**
 * An `HttpClient` names the workers of each log after the real host and process. Those names get
 * into entries, so a seed would give another run each time.
 */
function withoutProcess<T>(make: () => T): T {
  const real = process;
  Reflect.set(globalThis, "process", undefined);
  try {
    return make();
  } finally {
    globalThis.process = real;
  }
}

/** What a call throws if the program ends it. It says nothing about the call's effect. */
const ended = new ProglogError("outcome-unknown", "The program has ended the call.");
