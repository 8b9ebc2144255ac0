/**
 * Serves `grpc.health.v1.Health` for probes.
 *
 * The status is SERVING while `/readyz` reports that the node is ready. Callers can't fill the
 * memory, because the service keeps nothing but open streams, and the number of streams is limited.
 */
import { status } from "@grpc/grpc-js";
import type { Server, ServerWritableStream } from "@grpc/grpc-js";

import type { Clock, Timer } from "../../common/clock.ts";
import {
  HealthCheckResponse_ServingStatus,
  HealthService,
} from "../../gen/grpc/health/v1/health.ts";
import type {
  HealthCheckRequest,
  HealthCheckResponse,
  HealthServer,
} from "../../gen/grpc/health/v1/health.ts";
import type { CallGate } from "./call-gate.ts";

/** The service name for liveness probes. Its status is SERVING even while the node isn't ready. */
const liveName = "liveness";
/** The names that have a health status. The empty name stands for the whole server. */
const names = [
  ...["", "readiness", liveName],
  ...["log.v1.Log", "cluster.v1.ClusterService", "raft.v1.Raft"],
];
/** How often the node checks for a change of status while there are callers of Watch. */
const watchMs = 500;

type WatchCall = ServerWritableStream<HealthCheckRequest, HealthCheckResponse>;

export interface HealthParts {
  readonly clock: Clock;
  /** True if `/readyz` reports that the node is ready. */
  readonly isReady: () => boolean;
}

/** The health service of a server. It answers NOT_SERVING until `setServing(true)`. */
export class Health {
  readonly #parts: HealthParts;
  #isServing = false;
  /** The open streams, with the last status that was sent on each. */
  readonly #watching = new Map<WatchCall, HealthCheckResponse_ServingStatus>();
  #timer: Timer | undefined;

  constructor(server: Server, gate: CallGate, parts: HealthParts) {
    this.#parts = parts;
    const service: HealthServer = {
      check: ({ request }, answer) => {
        if (names.includes(request.service)) answer(null, this.#statusOf(request.service));
        else answer({ code: status.NOT_FOUND, details: "There is no service with this name." });
      },
      watch: (call) => {
        this.#watch(call);
      },
      list: (_call, answer) => {
        const statuses = names.map((name) => [name, this.#statusOf(name)] as const);
        answer(null, { statuses: Object.fromEntries(statuses) });
      },
    };
    server.addService(HealthService, gate.guard(HealthService, service));
  }

  setServing(isServing: boolean): void {
    this.#isServing = isServing;
    this.#tellAll();
  }

  #statusOf(name: string): HealthCheckResponse {
    const isServing = this.#isServing && (name === liveName || this.#parts.isReady());
    const { SERVING, NOT_SERVING } = HealthCheckResponse_ServingStatus;
    return { status: isServing ? SERVING : NOT_SERVING };
  }

  /**
   * Sends the status now and whenever it changes. The status of an unknown service never changes.
   */
  #watch(call: WatchCall): void {
    if (!names.includes(call.request.service)) {
      call.write({ status: HealthCheckResponse_ServingStatus.SERVICE_UNKNOWN });
      return;
    }
    for (const end of ["cancelled", "finish"]) call.once(end, () => this.#watching.delete(call));
    this.#watching.set(call, HealthCheckResponse_ServingStatus.UNKNOWN);
    this.#tellAll();
  }

  /**
   * Sends each watching caller the status, if it differs from the last one sent. Repeats this at
   * intervals, while anyone watches.
   */
  #tellAll(): void {
    this.#timer?.cancel();
    for (const [call, told] of this.#watching) {
      const now = this.#statusOf(call.request.service);
      if (now.status === told) continue;
      this.#watching.set(call, now.status);
      call.write(now);
    }
    if (!this.#isServing || this.#watching.size === 0) return;
    this.#timer = this.#parts.clock.setTimer(watchMs, () => {
      this.#tellAll();
    });
  }
}
