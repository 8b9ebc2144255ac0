/**
 * The metrics of a gateway, for Prometheus. They describe the cluster as the gateway sees it.
 *
 * A gateway doesn't count appends and records, because the nodes do that already. A test compares
 * docs/reference/metrics.md with this file.
 */
import { securityGauges, MetricsPage } from "./gauges.ts";
import type { AccessReading, GaugeTable } from "./gauges.ts";

/** The current state of the cluster, as the gateway sees it. */
export interface GatewayReading extends AccessReading {
  readonly count: number;
  readonly answeringCount: number;
  readonly hasLeader: boolean;
  readonly hasQuorum: boolean;
  readonly endOffset: number;
  readonly rpcConnectionCount: number;
  /** Undefined without TLS. */
  readonly certificateExpiresMs: number | undefined;
}

/** Every gauge: its name, its help text and how to read its value. */
export const gatewayGaugeTable: GaugeTable<GatewayReading> = {
  ...securityGauges,
  proglog_gateway_members: {
    help: "Members that the gateway knows.",
    read: ({ count }) => count,
  },
  proglog_gateway_members_answering: {
    help: "Members that answer the gateway.",
    read: ({ answeringCount }) => answeringCount,
  },
  proglog_gateway_members_count: {
    help: "Old name of proglog_gateway_members.",
    read: ({ count }) => count,
  },
  proglog_gateway_members_answering_count: {
    help: "Old name of proglog_gateway_members_answering.",
    read: ({ answeringCount }) => answeringCount,
  },
  proglog_gateway_has_leader: {
    help: "1 if the gateway knows a leader that answers.",
    read: ({ hasLeader }) => Number(hasLeader),
  },
  proglog_gateway_has_quorum: {
    help: "1 if a member that answers can reach a quorum.",
    read: ({ hasQuorum }) => Number(hasQuorum),
  },
  proglog_gateway_end_offset: {
    help: "Offset after the last record that the gateway knows of.",
    read: ({ endOffset }) => endOffset,
  },
  proglog_gateway_rpc_connections: {
    help: "Open connections to the gateway's gRPC port.",
    read: ({ rpcConnectionCount }) => rpcConnectionCount,
  },
};

export class GatewayMetrics extends MetricsPage<GatewayReading> {
  /** @param read Returns the current state of the cluster. Called at each scrape. */
  constructor(read: () => GatewayReading) {
    super(gatewayGaugeTable, read);
  }
}
