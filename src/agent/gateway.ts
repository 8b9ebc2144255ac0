/**
 * Builds and runs a standalone gateway. It has the same HTTP server as a node, but gets all data
 * from the members. It can also pass gRPC connections on to them.
 *
 * A gateway has no data directory, no identity and no vote. It starts even if no member answers.
 * `/readyz` says whether it has found the members and the leader.
 */
import { connect } from "node:net";

import type { KnownCluster } from "../client/core/servers/cluster-rules.ts";
import { Channels } from "../client/grpc/channel.ts";
import type { LeaderHint } from "../common/errors.ts";
import { BusySignal } from "../common/busy-signal.ts";
import { systemBudget, systemClock, systemRandom } from "../common/system.ts";
import { formatTraceparent } from "../common/traceparent.ts";
import { gatewayCall } from "../gateway/call.ts";
import { GatewayCluster } from "../gateway/cluster.ts";
import { GatewayLogs } from "../gateway/logs.ts";
import { GatewayMembers } from "../gateway/members.ts";
import { RpcProxy } from "../gateway/rpc-proxy.ts";
import { HttpServer } from "../http/server.ts";
import { GatewayMetrics } from "../observability/gateway-metrics.ts";
import type { Logger } from "../observability/logger.ts";
import { GrpcPeerCalls } from "../rpc/peer/peer-calls.ts";
import { MembershipHistory } from "../service/cluster/membership-history.ts";
import type { MembershipView } from "../service/cluster/membership-history.ts";
import { MembershipWatch, remoteView } from "../service/cluster/membership-watch.ts";
import { formatAddress } from "../wire/addresses.ts";
import type { Address } from "../wire/addresses.ts";
import { probeAnonymously } from "../wire/anonymous-probe.ts";
import { logEvents } from "./membership-log.ts";
import { appendBytesMax, membershipLookMs } from "./node-core.ts";
import { shareOpenFiles } from "./open-files.ts";
import type { FileShares } from "./open-files.ts";
import { bindable, listenAt } from "./options/addressing.ts";
import { httpOptions } from "./options/gateway-options.ts";
import type { GatewayOptions } from "./options/gateway-options.ts";
import { mebibyte } from "./options/option-kinds.ts";
import type { RunningGateway } from "./running-gateway.ts";
import { openSecurity, watchCertificate } from "./security.ts";
import type { Security } from "./security.ts";
import { lastSpansMs, openTracer } from "./tracer.ts";

/**
 * The `traceparent` that tells members not to trace a call. If a gateway sends traces but doesn't
 * trace a particular request, it adds this header to its calls for that request. Otherwise, members
 * would start traces that lack the gateway's part.
 */
const untraced = formatTraceparent({
  traceId: "1".padStart(32, "0"),
  spanId: "1".padStart(16, "0"),
  isSampled: false,
});
/** Maximum bytes that a member sends ahead of a slow reader. */
const readerWindowBytes = 256 * 1024;

/**
 * Starts a gateway. Resolves when it answers requests, which may be before it has found a member.
 *
 * @throws StartError with the cause and the remedy in one line.
 */
export async function startGateway(
  options: GatewayOptions,
  logger: Logger,
): Promise<RunningGateway> {
  const [clock, budget] = [systemClock, systemBudget];
  const files = shareOpenFiles(wantedFiles(options), logger);
  const security = openSecurity(options, clock, logger);
  await security.verify();
  const { guard, tls, credentials, accessFacts } = security;
  const tracer = await openTracer(options, clock, logger);
  const { nodeName } = options;
  const history = new MembershipHistory(clock.wallNow());
  history.onEvent(logEvents(logger));
  let formerClosed: Promise<unknown> = Promise.resolve();
  // Nothing that the gateway knows about one cluster is true of another, so it starts over.
  const onReplaced = (standing: KnownCluster): void => {
    formerClosed = Promise.all([formerClosed, served.close()]);
    served = serveCluster(parts, standing);
    http.switchTo(served.services);
    served.start();
  };
  const isTraced = tracer !== undefined;
  const busy = new BusySignal(clock);
  const parts = { options, logger, busy, credentials, accessFacts, history, onReplaced, isTraced };
  let served = serveCluster(parts);
  const metrics = new GatewayMetrics(() => {
    const { count, answeringCount, hasQuorum, endOffset, leader } = served.members;
    const certificateExpiresMs = tls?.validity.toMs;
    const own = { certificateExpiresMs, accessProblemCount: security.accessProblemCount() };
    const hasLeader = leader !== undefined;
    const rpcConnectionCount = proxy.connectionCount;
    return { count, answeringCount, hasQuorum, endOffset, hasLeader, rpcConnectionCount, ...own };
  });
  const http = new HttpServer({
    ...served.services,
    metrics: async () => metrics.text(),
    clock,
    budget,
    busy,
    logger,
    ...guard,
    tls,
    tracer,
    options: { ...httpOptions(options), connectionsMax: files.http },
  });
  const proxy: RpcProxy = newProxy(() => served.members, { http, security, logger });
  const stopWatching = watchCertificate(security, clock, logger);
  const stopAccess = await security.watchAccess();
  let closed: Promise<void> | undefined;
  const close = async (): Promise<void> => {
    stopWatching();
    // Requests in flight still need the connections to the members, so close HTTP first.
    await http.close();
    stopAccess();
    await Promise.all([proxy.close(), served.close(), formerClosed, tracer?.close(lastSpansMs)]);
  };
  try {
    const httpAddr = await listen("--http-addr", http, options.httpAddr);
    const rpcProxyAddr =
      options.rpcProxyAddr && (await listen("--rpc-proxy-addr", proxy, options.rpcProxyAddr));
    const probes = { listen: http.listenForProbes.bind(http) };
    if (options.probeAddr !== undefined) await listen("--probe-addr", probes, options.probeAddr);
    served.start();
    return { name: nodeName, httpAddr, rpcProxyAddr, close: async () => (closed ??= close()) };
  } catch (error) {
    await close();
    throw error;
  }
}

function newProxy(
  members: () => GatewayMembers,
  { http, security, logger }: { http: HttpServer; security: Security; logger: Logger },
): RpcProxy {
  const { access } = security.guard;
  return new RpcProxy({
    members,
    admit: http.admit.bind(http),
    connect,
    isProtected: () => access?.rules.refusesAnonymous === true,
    probe: (rpcAddr) => probeAnonymously(rpcAddr, systemClock),
    clock: systemClock,
    logger,
  });
}

/** A proxied connection takes a second file, for its socket to the member. */
function wantedFiles({ httpConnectionsMax: http, rpcProxyAddr }: GatewayOptions): FileShares {
  return { http, rpc: rpcProxyAddr === undefined ? 0 : http, kafka: 0, logs: 0 };
}

/** Starts a server, and returns its address with the actual port. @throws StartError */
async function listen(
  flag: string,
  server: { listen(host: string, port: number): Promise<Address> },
  address: string,
): Promise<string> {
  return formatAddress(await listenAt(flag, await bindable(address), server.listen.bind(server)));
}

interface ServingParts extends Pick<Security, "credentials" | "accessFacts"> {
  readonly options: GatewayOptions;
  readonly logger: Logger;
  readonly busy: BusySignal;
  readonly history: MembershipHistory;
  readonly isTraced: boolean;
  readonly onReplaced: (standing: KnownCluster) => void;
}

/** Makes the parts of a gateway that belong to one cluster. */
function serveCluster(parts: ServingParts, standing?: KnownCluster) {
  const { options, logger, credentials, accessFacts, history, isTraced, onReplaced } = parts;
  const { nodeName, join, requestTimeoutMs } = options;
  const clock = systemClock;
  const messageBytesMax = Math.max(8 * mebibyte, appendBytesMax(options) + mebibyte);
  const clusterId = (): string | null => members.clusterId;
  const calls = { clock, clusterId, credentials, onBusy: parts.busy.hear };
  const peers = new GrpcPeerCalls({ ...calls, options: { messageBytesMax } });
  const limits = { messageBytesMax, windowBytes: readerWindowBytes };
  const traceparent = (): string | undefined => (isTraced ? untraced : undefined);
  const channels = new Channels({
    ...calls,
    limits,
    traceparent,
    isGateway: true,
    isMember: (address) => members.servers.isOwnAddress(address),
  });
  const ports = { channels, clock, budget: systemBudget, random: systemRandom };
  const onLeaderLost = ({ rpcAddr }: LeaderHint): void => void peers.leaveIfSilent(rpcAddr);
  const members: GatewayMembers = new GatewayMembers({
    ...ports,
    join,
    standing,
    logger,
    hasRpcProxy: options.rpcProxyAddr !== undefined,
    onLeaderLost,
    onReplaced,
  });
  const cluster = new GatewayCluster({ members, peers, name: nodeName, history, accessFacts });
  const look = async (): Promise<MembershipView | undefined> => remoteView(cluster);
  const watch = new MembershipWatch({ look, history, clock, lookMs: membershipLookMs });
  const logs = new GatewayLogs({ ...ports, members, peers, nodeName, requestTimeoutMs });
  return {
    members,
    services: { logs, cluster, call: gatewayCall({ logs, cluster, members, peers }) },
    start(): void {
      members.start();
      watch.start();
    },
    async close(): Promise<void> {
      watch.stop();
      members.close();
      await Promise.all([peers.close(), channels.close()]);
    },
  };
}
