/**
 * A node's gRPC server. It serves the log, membership, health and reflection, and the services that
 * the agent adds for peers, all on one port.
 *
 * Invariants: everything that a client can make grow has a limit (options.ts). `close()` ends
 * within its timeout and leaves no sockets or timers behind.
 */
import { createServer } from "node:net";

import { Server, ServerCredentials } from "@grpc/grpc-js";

import type { Call } from "../../common/api/operations.ts";
import { BusySignal } from "../../common/busy-signal.ts";
import type { Clock } from "../../common/clock.ts";
import { ProglogError } from "../../common/errors.ts";
import { errorText } from "../../common/realms.ts";
import type { WorkBudget } from "../../common/work-budget.ts";
import type { Logger } from "../../observability/logger.ts";
import type { Tracer } from "../../observability/tracing.ts";
import type { AuthServices } from "../../security/auth-context.ts";
import type { ClusterService } from "../../service/api.ts";
import type { Context } from "../../service/handlers.ts";
import type { LogSources } from "../../service/log-sources.ts";
import { ReaderMemory } from "../../service/readers/reader-memory.ts";
import type { ClusterBackups } from "../../service/logs/cluster-backups.ts";
import type { StreamRefusals } from "../../service/records/stream-permits.ts";
import { formatAddress } from "../../wire/addresses.ts";
import type { Address } from "../../wire/addresses.ts";
import type { TlsFiles } from "../../wire/tls/tls-files.ts";
import { TlsListener } from "../../wire/tls/tls-listener.ts";
import { addClusterService } from "../cluster-service.ts";
import { addLogService, servedConsume } from "../log/log-service.ts";
import { addOperations } from "../operations.ts";
import { resolveRpcOptions } from "../options.ts";
import type { GivenRpcOptions, RpcOptions } from "../options.ts";
import { accessInterceptor, Admissions } from "./access-check.ts";
import { CallGate } from "./call-gate.ts";
import { ConnectionLimit } from "./connection-limit.ts";
import { listenersOf } from "./grpc-internals.ts";
import { Health } from "./health.ts";
import { allowResets, enlargeServerWindow, serverChannelOptions } from "./http2-window.ts";
import { dropLongDeadlines } from "./long-deadlines.ts";
import { partialMessageInterceptor } from "./partial-messages.ts";
import { addReflection } from "./reflection.ts";

export interface RpcServerSettings extends LogSources, AuthServices {
  readonly cluster: ClusterService;
  /** Runs the operations. */
  readonly call: Call<Context>;
  /** Without it, the server doesn't send backups. */
  readonly backups?: ClusterBackups;
  readonly clock: Clock;
  readonly budget: WorkBudget;
  /** Without it, only the server's own event loop counts. */
  readonly busy?: BusySignal;
  readonly logger: Pick<Logger, "info" | "warn" | "error">;
  readonly options: GivenRpcOptions;
  /** Without it, calls aren't traced. */
  readonly tracer?: Tracer | undefined;
  /** Without it, the server only speaks plain text. */
  readonly tls?: TlsFiles | undefined;
  /** Hears of streams beyond the limit. */
  readonly streamRefusals?: StreamRefusals;
  /** Adds further services, such as Raft for the peers. */
  readonly addServices?: (server: Server) => void;
}

export class RpcServer {
  readonly #server: Server;
  readonly #gate: CallGate;
  readonly #health: Health;
  readonly #clock: Clock;
  readonly #logger: RpcServerSettings["logger"];
  readonly #options: RpcOptions;
  readonly #port: TlsListener;
  #closed: Promise<void> | undefined;

  /** @throws ProglogError `invalid-request` if an option is out of range. */
  constructor(settings: RpcServerSettings) {
    const { cluster, clock, logger, access } = settings;
    const options = resolveRpcOptions(settings.options);
    this.#clock = clock;
    this.#logger = logger;
    this.#options = options;
    this.#port = new TlsListener({
      tls: settings.tls,
      protocol: "h2",
      clock,
      onRefused: (address, reason) => logger.warn({ address, reason }, "rpc-connection-refused"),
    });
    const admissions = new Admissions(settings);
    const extras = {
      admissions,
      busy: settings.busy ?? new BusySignal(clock),
      streamRefusals: settings.streamRefusals,
      tracer: settings.tracer,
      budget: settings.budget,
    };
    this.#gate = new CallGate(options, logger, () => cluster.identify(), extras);
    this.#server = new Server({
      ...serverChannelOptions(options),
      // Clients hold back calls beyond this limit. The limit is higher than `streamsMax`, so that a
      // stream that exceeds `streamsMax` still reaches the server and gets an error.
      "grpc.max_concurrent_streams": options.streamsMax + options.callsPerConnectionMax,
      interceptors: [
        partialMessageInterceptor(options.partialBytesMax, clock, (fields) =>
          logger.warn({ fields }, "rpc-limits-missing"),
        ),
        ...(access === undefined ? [] : [accessInterceptor(this.#port, admissions)]),
      ],
    });
    allowResets(this.#server);
    const readers = new ReaderMemory(clock, options.readerMemoryBytes);
    const parts = { ...settings, options, readers, gate: this.#gate };
    addOperations(this.#server, { ...parts, shared: [servedConsume(parts)] });
    addLogService(this.#server, parts);
    addClusterService(this.#server, cluster, this.#gate, settings.backups);
    this.#health = new Health(this.#server, this.#gate, {
      clock,
      isReady: () => cluster.readiness().ready,
    });
    addReflection(this.#server, this.#gate);
    settings.addServices?.(this.#server);
  }

  /** The number of open streams. */
  get streams(): number {
    return this.#gate.streams;
  }

  /**
   * Starts to listen. Port 0 stands for any free port. The health service answers NOT_SERVING until
   * `setServing(true)`.
   *
   * @throws ProglogError `unavailable` that names the address if it can't be bound.
   */
  async listen(host: string, port: number): Promise<Address> {
    const address = formatAddress({ host, port });
    const bound = await this.#bind({ host, port }).catch((error: unknown) => {
      const message = errorText(error);
      throw new ProglogError("unavailable", bindFailure(message, address), { cause: error });
    });
    enlargeServerWindow(this.#server, this.#clock, (reason) =>
      this.#logger.warn({ reason }, "rpc-small-window"),
    );
    const { connectionsMax } = this.#options;
    const limit = new ConnectionLimit(connectionsMax, (socket) => {
      this.#port.noteFull(socket, connectionsMax);
    });
    for (const listener of listenersOf(this.#server)) {
      this.#port.attach(listener);
      limit.attach(listener);
      dropLongDeadlines(listener);
    }
    this.#logger.info({ host, port: bound }, "rpc-listening");
    return { host, port: bound };
  }

  async #bind({ host, port }: Address): Promise<number> {
    // Try the address first, because grpc-js writes to stderr if it can't bind.
    if (port !== 0) await tryBind({ host, port });
    return await new Promise<number>((resolve, reject) => {
      const address = formatAddress({ host, port });
      const credentials = ServerCredentials.createInsecure();
      this.#server.bindAsync(address, credentials, (error, boundPort) => {
        if (error === null) resolve(boundPort);
        else reject(error);
      });
    });
  }

  /** With false, the health service answers NOT_SERVING even if the node is ready. */
  setServing(serving: boolean): void {
    if (this.#closed === undefined) this.#health.setServing(serving);
  }

  /**
   * Stops the server. The health service answers NOT_SERVING, streams end with `unavailable`, and
   * calls in flight may finish. After `closeTimeoutMs`, or `withinMs` if that's less, the remaining
   * calls are cut off. It's safe to call this method again.
   */
  close(withinMs = Infinity): Promise<void> {
    this.#closed ??= this.#close(Math.min(withinMs, this.#options.closeTimeoutMs));
    return this.#closed;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #close(timeoutMs: number): Promise<void> {
    this.#health.setServing(false);
    this.#gate.close();
    this.#port.close();
    await new Promise<void>((resolve) => {
      const timer = this.#clock.setTimer(timeoutMs, () => {
        this.#logger.warn({ streams: this.#gate.streams }, "rpc-close-cut-calls");
        this.#server.forceShutdown();
        resolve();
      });
      this.#server.tryShutdown(() => {
        timer.cancel();
        // grpc-js keeps idle sessions open until this call.
        this.#server.forceShutdown();
        resolve();
      });
    });
  }
}

/** Rejects with the reason if the address can't be bound. */
async function tryBind({ host, port }: Address): Promise<void> {
  const probe = createServer();
  await new Promise<void>((resolve, reject) => {
    probe.once("error", reject);
    probe.listen({ host, port }, () => probe.close(() => resolve()));
  });
}

function bindFailure(message: string, address: string): string {
  if (message.includes("EADDRINUSE")) {
    return `The gRPC address ${address} is in use; free it or choose another address.`;
  }
  if (message.includes("EACCES")) {
    return `This user may not bind the gRPC address ${address}; choose port 1024 or higher.`;
  }
  if (message.includes("EADDRNOTAVAIL") || message.includes("ENOTFOUND")) {
    return `The gRPC address ${address} isn't an address of this host.`;
  }
  return `The gRPC address ${address} can't be bound: ${message}.`;
}
