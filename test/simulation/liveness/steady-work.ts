/** A program that keeps appending and running jobs, with a client's default timeouts. */
import { InternalClient } from "../../../src/client/client.ts";
import type { Client } from "../../../src/client/client.ts";
import { ProcessKeepAlive } from "../../../src/client/core/support/process-keep-alive.ts";
import { sleep } from "../../../src/common/clock.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import { SimulatedChannels } from "../../../src/testing/simulated/channel.ts";
import type { SimulatedProcess } from "../../../src/testing/simulated/process.ts";
import type { World } from "../world.ts";

const intervalMs = 700;
const kinds = ["append", "conditional append", "job"] as const;
type Kind = (typeof kinds)[number];

export class SteadyWork {
  readonly #world: World;
  readonly #clock: SimulatedProcess;
  /** When each kind of work last succeeded. */
  readonly #doneMs = new Map<Kind, number>();

  constructor(world: World, clock: SimulatedProcess) {
    this.#world = world;
    this.#clock = clock;
  }

  /** Resolves once each kind has succeeded. New calls never wait for earlier ones. */
  async start(): Promise<void> {
    const clock = this.#clock;
    const client = steadyClient(this.#world, clock);
    const jobs = client.log("jobs", { create: {} });
    const keys = client.log("keys", { create: { keys: true } });
    const onError = (): void => undefined;
    jobs.queue("q", { leaseMs: 5000 }).work(() => this.#note("job"), { onError });
    const send = (nth: number): void => {
      const key = `k${nth}`;
      void this.#follow("append", jobs.produce(Buffer.alloc(500)));
      const condition = { key, ifUnchanged: { [key]: null } };
      void this.#follow("conditional append", keys.produce("x", condition));
      clock.setTimer(intervalMs, () => send(nth + 1));
    };
    send(0);
    while (this.#doneMs.size < kinds.length) await sleep(clock, intervalMs);
  }

  /** Fails the run at a longer gap, counted from now. */
  async watch(terms: { readonly gapMsMax: number; readonly forMs: number }): Promise<void> {
    const clock = this.#clock;
    for (const kind of kinds) this.#note(kind);
    for (const endMs = clock.now() + terms.forMs; clock.now() < endMs;) {
      await sleep(clock, intervalMs);
      for (const [kind, doneMs] of this.#doneMs) {
        if (clock.now() - doneMs <= terms.gapMsMax) continue;
        this.#world.violate(
          "R-E14",
          `A healthy majority served no ${kind} in ${terms.gapMsMax} ms.`,
        );
      }
    }
    this.#world.count("majorities that served beside faults");
  }

  #note(kind: Kind): void {
    this.#doneMs.set(kind, this.#clock.now());
  }

  async #follow(kind: Kind, call: Promise<unknown>): Promise<void> {
    try {
      await call;
      this.#note(kind);
    } catch (error) {
      if (!(error instanceof ProglogError) || error.code === "internal") throw error;
      this.#world.checkRefusal(error);
      this.#world.note("steady", "call", `${kind}: ${error.code}: ${error.message}`);
    }
  }
}

/** A client with default options, which reaches all nodes. */
export function steadyClient(
  world: World,
  clock: SimulatedProcess,
  purpose = "steady work",
): Client {
  const { network, nodes } = world;
  const hold = new ProcessKeepAlive();
  hold.release();
  const servers = nodes.map(({ host }) => `${host}:8400`);
  const channels = new SimulatedChannels({ network, host: "steady", process: clock });
  return new InternalClient(
    { servers, clock, random: world.randomOfCluster(purpose) },
    { channels, hold, attend: async (work) => work },
  );
}
