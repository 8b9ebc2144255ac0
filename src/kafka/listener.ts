/**
 * The server for Kafka's protocol (ADR-0033). It accepts connections, and owns what they share: the
 * APIs and the memory. A node loads this module only if it has `--kafka-addr`.
 */
import { once } from "node:events";
import { createServer } from "node:net";
import type { Server, Socket } from "node:net";

import type { Clock, Timer } from "../common/clock.ts";
import { ProglogError } from "../common/errors.ts";
import { LogThrottle } from "../common/log-throttle.ts";
import type { Random } from "../common/random.ts";
import type { WorkBudget } from "../common/work-budget.ts";
import type { Logger } from "../observability/logger.ts";
import type { Tracer } from "../observability/tracing.ts";
import type { AuthServices } from "../security/auth-context.ts";
import { waitFor } from "../service/waiting.ts";
import type { TlsFiles } from "../wire/tls/tls-files.ts";
import { TlsListener } from "../wire/tls/tls-listener.ts";
import type { NewTopics } from "./admin/parts.ts";
import { supportedApis } from "./api-versions.ts";
import type { KafkaServices } from "./api-versions.ts";
import type { KafkaLimits } from "./api.ts";
import { Brokers } from "./brokers.ts";
import type { BrokerSources } from "./brokers.ts";
import { Connection } from "./connection.ts";
import type { CloseCause, ConnectionParts } from "./connection.ts";
import { SharedMemory } from "./memory.ts";
import { Session } from "./session.ts";
import { Unavailability } from "./unavailability.ts";
import type { UnavailabilitySources } from "./unavailability.ts";

export interface KafkaListenerParts extends UnavailabilitySources, AuthServices {
  readonly services: KafkaServices;
  readonly members: BrokerSources;
  readonly tls: TlsFiles | undefined;
  readonly limits: KafkaLimits;
  readonly newTopics: NewTopics;
  readonly connectionsMax: number;
  /** The shared memory for requests other than Produce, and as much for answers. */
  readonly sharedBytes: number;
  readonly clock: Clock;
  readonly budget: WorkBudget;
  readonly random: Random;
  readonly logger: Logger;
  readonly tracer: Tracer | undefined;
  /** Counts a request. */
  readonly onRequest: (api: string) => void;
}

const mebibyte = 1024 * 1024;
/** Kafka's limit for a request. Some clients fill their Produce requests up to it. */
const produceBytesMax = 100 * mebibyte;
const checkEveryMs = 1000;
const absentDetail = "The node has no leader, or is far behind it. Clients must use another node.";

export class KafkaListener {
  readonly #parts: KafkaListenerParts;
  readonly #shared: ConnectionParts;
  readonly #server: Server;
  readonly #tls: TlsListener;
  readonly #throttle: LogThrottle;
  readonly #unavailability: Unavailability;
  readonly #connections = new Set<Connection>();
  readonly #stopping = new AbortController();
  #timer: Timer | undefined;

  constructor(parts: KafkaListenerParts) {
    const { clock, limits, tls, onRequest, sharedBytes } = parts;
    this.#parts = parts;
    this.#throttle = new LogThrottle(clock);
    this.#unavailability = new Unavailability(parts, clock);
    const brokers = new Brokers(parts.members);
    const transport = tls === undefined ? "PLAINTEXT" : "SSL";
    const protocol = parts.access === undefined ? transport : `SASL_${transport}`;
    this.#shared = {
      apis: supportedApis({ ...parts, brokers, protocol, stopping: this.#stopping.signal }),
      requestMemory: {
        produce: new SharedMemory(sharedBytes / 2),
        hugeProduce: new SharedMemory(Math.min(produceBytesMax, 2 * sharedBytes)),
        other: new SharedMemory(sharedBytes),
      },
      answerMemory: new SharedMemory(sharedBytes),
      // A request with too large a batch should get an answer that says so.
      produceBytesMax: Math.max(produceBytesMax, limits.appendBytesMax + mebibyte),
      lane: parts.budget.lane("kafka-calls"),
      handlerLane: parts.budget.lane("kafka-handlers"),
      clock,
      onRequest,
      onClose: (cause, detail, host) => this.#report(cause, detail, host),
    };
    const options = { allowHalfOpen: true, noDelay: true, keepAlive: true };
    this.#server = createServer({ ...options, keepAliveInitialDelay: 60_000 }, (socket) => {
      this.#accept(socket);
    });
    this.#server.maxConnections = parts.connectionsMax;
    this.#server.on("drop", (dropped) => {
      const detail =
        `The node has ${parts.connectionsMax} connections, as many as --kafka-connections-max ` +
        "and its limit on open files allow.";
      this.#report("overloaded", detail, dropped?.remoteAddress ?? "unknown");
    });
    this.#tls = new TlsListener({
      tls,
      protocol: "kafka",
      clock,
      onRefused: (address, reason) => this.#report("unauthenticated", reason, address),
    });
    this.#tls.attach(this.#server);
    this.#server.prependListener("connection", (socket) => this.#resetIfAbsent(socket));
  }

  get connectionCount(): number {
    return this.#connections.size;
  }

  /** The bytes of the shared memory that are in use. */
  get heldBytes(): number {
    const { requestMemory, answerMemory } = this.#shared;
    const all = [...Object.values(requestMemory), answerMemory];
    return all.reduce((sum, { usedBytes }) => sum + usedBytes, 0);
  }

  async listen(host: string, port: number): Promise<void> {
    await once(this.#server.listen(port, host), "listening");
    this.#server.on("error", (error) => this.#report("failed", error.message, "unknown"));
    this.#check();
  }

  /** Answers the requests in flight, for at most `drainMsMax`, and closes all connections. */
  async close(drainMsMax: number): Promise<void> {
    this.#timer?.cancel();
    this.#server.close();
    this.#tls.close();
    const connections = [...this.#connections];
    const closed = Promise.all(connections.map(async (connection) => connection.closed));
    for (const connection of connections) connection.stop();
    this.#stopping.abort(new ProglogError("unavailable", "The node is stopping."));
    await waitFor(this.#parts.clock, closed, { timeoutMs: drainMsMax });
    for (const connection of connections) connection.destroy();
    await closed;
  }

  /** kafkajs tries its next address after a reset, but not after an orderly close. */
  #resetIfAbsent(socket: Socket): void {
    if (!this.#unavailability.check()) return;
    this.#report("unready", absentDetail, socket.remoteAddress ?? "unknown");
    socket.on("error", () => undefined).resetAndDestroy();
  }

  #accept(socket: Socket): void {
    const host = socket.remoteAddress ?? "";
    const session = new Session(this.#parts, this.#tls.callerOf(socket), host);
    const connection = new Connection(socket, host, session, this.#shared);
    this.#connections.add(connection);
    void connection.closed.then(() => this.#connections.delete(connection));
  }

  /** One timer serves all connections, so that requests don't need any. */
  #check(): void {
    const { clock } = this.#parts;
    const isAbsent = this.#unavailability.check();
    for (const connection of this.#connections) {
      if (isAbsent) connection.fail("unready", absentDetail);
      else connection.check(clock.now());
    }
    this.#timer = clock.setTimer(checkEveryMs, () => this.#check());
  }

  #report(cause: CloseCause, reason: string, address: string): void {
    if (!this.#throttle.isDue(reason)) return;
    this.#parts.logger.warn({ cause, reason, address }, "kafka-connection-closed");
  }
}
