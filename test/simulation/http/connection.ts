/**
 * A connection to a node's real HTTP server, without a socket. Its bytes travel over the simulated
 * network, in a `SimulatedStream`.
 *
 * Node's HTTP parser and streams need only `nextTick` and promises, so all that follows from some
 * bytes happens in the step in which they arrive. The timeouts of sockets aren't simulated.
 */
import { Duplex } from "node:stream";

import type { NodeCore } from "../../../src/agent/node-core.ts";
import { httpOptions } from "../../../src/agent/options/gateway-options.ts";
import { assert } from "../../../src/common/assert.ts";
import { WorkBudget } from "../../../src/common/work-budget.ts";
import { HttpServer } from "../../../src/http/server.ts";
import { silentLogger } from "../../../src/observability/logger.ts";
import { SimulatedStream } from "../../../src/testing/simulated/stream.ts";
import type { StreamParts } from "../../../src/testing/simulated/stream.ts";
import type { World } from "../world.ts";

/** A link that loses messages also cuts answers off at any byte, as a proxy can. */
const breaksPerLoss = 3;

/** A node's process gets its server with its first request. */
const servers = new WeakMap<NodeCore, HttpServer>();

function serverOf(world: World, host: string, core: NodeCore): HttpServer {
  const known = servers.get(core);
  if (known !== undefined) return known;
  const clock = world.network.endpoint(host)?.process;
  assert(clock !== undefined, "a request arrives at a running node");
  const { logs, call, cluster, streamRefusals } = core;
  const error = (fields: { readonly error?: unknown }, event: string): void => {
    world.fail("assertion", `${host} reports ${event}: ${String(fields.error)}`);
  };
  const server = new HttpServer({
    logs,
    call,
    cluster,
    streamRefusals,
    clock,
    budget: new WorkBudget(clock),
    busy: clock.busy,
    logger: { ...silentLogger, error },
    options: httpOptions(world.optionsOf(host, false)),
  });
  servers.set(core, server);
  return server;
}

/** The bytes that one end has written since the other end last heard from it. */
interface Written {
  readonly bytes: Buffer;
  readonly isLast: boolean;
}

/** One end of a connection. Its buffer has no limit, because the logs of a run are small. */
class End extends Duplex {
  readonly #written: Buffer[] = [];
  #wake = (): void => undefined;

  override _read(): void {
    // Bytes are pushed when they arrive.
  }

  override _write(bytes: Buffer, _encoding: string, done: () => void): void {
    this.#written.push(Buffer.from(bytes));
    this.#wake();
    done();
  }

  override _final(): void {
    this.destroy();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#wake();
    done(error);
  }

  async written(): Promise<Written> {
    if (this.#written.length === 0 && !this.destroyed)
      await new Promise<void>((resolve) => (this.#wake = resolve));
    // Bytes that are written in one go travel together, which saves steps.
    await new Promise((resolve) => process.nextTick(resolve));
    return { bytes: Buffer.concat(this.#written.splice(0)), isLast: this.destroyed };
  }
}

/**
 * Opens a connection for one request, which must be written in one go.
 *
 * @param to `method` decides how often such a request is held up (late-requests.ts).
 */
export function connect(
  world: World,
  from: StreamParts,
  to: { readonly host: string; readonly method: string },
): Duplex {
  const { random } = world.network;
  const [near, far] = [new End(), new End()];
  const stream = new SimulatedStream(from, to.host);
  const exchange = async (): Promise<void> => {
    const request = await near.written();
    if (request.isLast) return;
    near.once("close", () => {
      if (!far.destroyed) stream.tell(() => far.destroy());
    });
    let answer = await stream.ask(async (core) => {
      if (!far.destroyed) serverOf(world, to.host, core).accept(far);
      far.push(request.bytes);
      return far.written();
    }, to.method);
    while (!near.destroyed) {
      if (random.chance(breaksPerLoss * world.network.faults.lossRate)) {
        world.inject("broken-answer", to.host, `${to.method} of ${from.host}`);
        near.push(answer.bytes.subarray(0, random.integer(0, answer.bytes.length)));
        break;
      }
      near.push(answer.bytes);
      if (answer.isLast) break;
      answer = await stream.ask(async () => far.written(), "pull");
    }
    near.push(null);
  };
  exchange().catch((error: unknown) => near.destroy(error as Error));
  return near;
}
