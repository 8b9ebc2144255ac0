/**
 * A client of a simulated cluster. It is the package's `Client` on the simulated network instead of
 * gRPC, and in virtual time.
 *
 * Everything it does is production code, so a program gets the same retries, order, deadlines and
 * errors as in production. The only addition: virtual time moves while a call is awaited.
 */
import { InternalClient } from "../client/client.ts";
import { ProcessKeepAlive } from "../client/core/support/process-keep-alive.ts";
import type { RecordLoop } from "../client/grpc/client-log.ts";
import type { ClientOptions } from "../client/grpc/options.ts";
import type { SeededRandom } from "./seeded-random.ts";
import { SimulatedChannels } from "./simulated/channel.ts";
import type { SimulatedNetwork } from "./simulated/network.ts";
import { SimulatedProcess } from "./simulated/process.ts";
import type { VirtualTime } from "./virtual-time.ts";

/**
 * The options of `Client`, without the clock and the random source, which the simulation provides.
 */
export type TestClientOptions = Partial<Omit<ClientOptions, "clock" | "random">>;

export interface TestClientParts {
  readonly time: VirtualTime;
  readonly network: SimulatedNetwork;
  readonly random: SeededRandom;
  /** The client's host on the network. */
  readonly host: string;
  /** The nodes' rpc addresses, used if the options don't set `servers`. */
  readonly servers: readonly string[];
  readonly onClose: () => void;
  /** Called before a request that may give a log a retention. */
  readonly onPutLog: () => void;
}

/** A `Client` on the simulated network. Create one with `cluster.client()`. */
export class TestClient extends InternalClient {
  /** The client's host on the network. */
  readonly host: string;
  readonly #parts: TestClientParts;
  readonly #process: SimulatedProcess;

  constructor(parts: TestClientParts, given: TestClientOptions) {
    const { time, network, random, host, servers } = parts;
    const process = new SimulatedProcess(time.simulation);
    const hold = new ProcessKeepAlive();
    // Waits take no real time, so nothing has to keep the program alive.
    hold.release();
    const onCall = (name: string): void => {
      if (name === "putLog") parts.onPutLog();
    };
    super(
      { ...given, servers: given.servers ?? servers, clock: process, random },
      {
        channels: new SimulatedChannels({ network, host, process, onCall }),
        hold,
        attend: async (work, kind) => time.wait(work, kind),
        attendHandler: (handle) => time.handlers.run(handle),
        attendLoop: (records, { follow = false }) => attended(records, time, follow),
      },
    );
    this.host = host;
    this.#parts = parts;
    this.#process = process;
  }

  override async close(): Promise<void> {
    await super.close();
    this.#process.end();
    this.#parts.onClose();
  }
}

/** Makes virtual time move while the program waits for the next record. */
function attended(records: RecordLoop, time: VirtualTime, follows: boolean): RecordLoop {
  const [next, leave] = [records.next.bind(records), records.return.bind(records)];
  const attend = async (): ReturnType<typeof next> =>
    time.wait(next(), follows ? "follow" : "operation");
  let leaveBody: (() => void) | undefined;
  return Object.assign(records, {
    next: async () => {
      leaveBody?.();
      try {
        const result = await attend();
        // The program may have called `next` several times at once.
        leaveBody?.();
        if (follows && result.done !== true) leaveBody = time.handlers.enterBody();
        return result;
      } catch (error) {
        void records.return();
        throw error;
      }
    },
    return: (...given: Parameters<typeof leave>) => {
      leaveBody?.();
      return leave(...given);
    },
  });
}
