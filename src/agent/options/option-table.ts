/**
 * All options of a node and of a gateway, one row each.
 *
 * A row is the only place that knows an option's default, range and description. The row's key is
 * also the key in the options file. The names of the flag and of the environment variable are
 * derived from the key. The types of the options, `--help`, docs/reference/options.md and the
 * schema of the Helm chart come from the rows, so run `npm run gen` after a change.
 */
import { logLevels } from "../../observability/logger.ts";
import { memoryBytesMin, memoryFor } from "./memory.ts";
import { gibibyte, kibibyte, mebibyte } from "./option-kinds.ts";
import type { OptionRows } from "./option-kinds.ts";

const identity = {
  nodeName: {
    kind: "name",
    help: "Name to show in logs and status. It doesn't have to be unique.",
    default: ({ hostname }) => nameFromHost(hostname),
    defaultText: "the host's name",
    isForGateways: true,
  },
  tag: {
    kind: "tags",
    help: "Tags to show in the status, such as `zone=eu-1`. The leader spreads voters over zones.",
    default: () => ({}),
    defaultText: "none",
  },
  dataDir: {
    kind: "path",
    help: "Directory for the node's data. Only one process can use it at a time.",
    default: "./proglog-data",
  },
  slotsDir: {
    kind: "path",
    help: "Directory in which each node locks a slot. A node in `--data-dir` moves there.",
    default: undefined,
    defaultText: "off",
  },
  httpAddr: {
    kind: "listenAddress",
    examplePort: 5000,
    help: "Address to listen on for HTTP. Port 0 takes any free port.",
    default: "127.0.0.1:5000",
    isForGateways: true,
  },
  rpcAddr: {
    kind: "listenAddress",
    examplePort: 8400,
    help: "Address to listen on for gRPC (clients and other nodes). Port 0 takes any free port.",
    default: "127.0.0.1:8400",
  },
  rpcProxyAddr: {
    kind: "listenAddress",
    examplePort: 8400,
    help: "Address at which a gateway accepts gRPC connections, and passes them to a member.",
    default: undefined,
    defaultText: "off",
    isForGateways: true,
  },
  kafkaAddr: {
    kind: "listenAddress",
    examplePort: 9092,
    help: "Address to listen on for Kafka clients. Set it on every node, or on none.",
    default: undefined,
    defaultText: "off",
  },
  probeAddr: {
    kind: "listenAddress",
    examplePort: 5099,
    help: "Another address for `/livez` and `/readyz`, where a flood of requests can't delay them.",
    default: undefined,
    defaultText: "off",
    isForGateways: true,
  },
  advertiseHttpAddr: {
    kind: "address",
    help: "HTTP address at which others reach this node.",
    default: undefined,
    defaultText: "the address it listens on, or the host's own if it listens on all",
  },
  advertiseRpcAddr: {
    kind: "address",
    help: "gRPC address at which others reach this node.",
    default: undefined,
    defaultText: "the address it listens on, or the host's own if it listens on all",
  },
  advertiseKafkaAddr: {
    kind: "address",
    help: "Address at which Kafka clients reach this node.",
    default: undefined,
    defaultText: "the address it listens on, or the host's own if it listens on all",
  },
} as const satisfies OptionRows;

const cluster = {
  join: {
    kind: "addresses",
    help: "gRPC addresses of any members, separated by commas. A DNS name may resolve to several.",
    default: [],
    isForGateways: true,
  },
  bootstrap: {
    kind: "boolean",
    help: "Form a new cluster alone if the data directory is empty.",
    default: ({ join = [] }) => join.length === 0,
    defaultText: "true without `--join`",
  },
  formation: {
    kind: "boolean",
    help: "Form a new cluster with other new nodes if `--join` leads to no cluster.",
    default: ({ join = [], bootstrap }) => join.length > 0 && bootstrap === undefined,
    defaultText: "true with `--join`, if `--bootstrap` isn't set",
  },
  formationSettleMs: {
    kind: "duration",
    help: "How long all new nodes must know of each other before they form a cluster.",
    default: 2000,
    range: [100, 600_000],
  },
  voters: {
    kind: "integer",
    help: "Maximum number of voters (odd). Further members copy the log and serve reads.",
    default: 5,
    range: [1, 9],
    isOdd: true,
  },
  leaderZone: {
    kind: "tagValue",
    help: "Prefer a healthy voter with this `zone` tag as the leader.",
    default: undefined,
  },
  leaveOnTerminate: {
    kind: "boolean",
    help: "Leave the cluster when the node stops, unless all members are stopping.",
    default: false,
  },
  deadServerAfter: {
    kind: "duration",
    isInSeconds: true,
    help: "Remove a member that is unreachable for this long, if safe; 0 disables removal.",
    default: 0,
    range: [0, 31_536_000],
  },
  followerWrites: {
    kind: "word",
    help: "On a node that isn't the leader, redirect writes to the leader or forward them.",
    default: ({ accessFile, tlsCert }) =>
      accessFile === undefined && tlsCert === undefined ? "redirect" : "forward",
    defaultText: "`redirect`, or `forward` with `--access-file` or `--tls-cert`",
    words: ["redirect", "forward"],
  },
  allowOrigin: {
    kind: "origins",
    help: "Web origins allowed to use this node (CORS). `*` lets any origin read.",
    default: () => [],
    defaultText: "none",
    isForGateways: true,
  },
  electionTimeoutMs: {
    kind: "duration",
    help: "Time without a heartbeat before an election starts. Use 10 times `--heartbeat-ms`.",
    default: 600,
    range: [100, 60_000],
  },
  heartbeatMs: {
    kind: "duration",
    help: "Interval between the leader's heartbeats.",
    default: 60,
    range: [10, 12_000],
  },
} as const satisfies OptionRows;

const security = {
  accessFile: {
    kind: "path",
    help: "Permissions by token, JWT issuer or certificate. Use the same file on every node.",
    default: undefined,
    isForGateways: true,
  },
  allowUnauthenticated: {
    kind: "boolean",
    help: "Listen beyond loopback without an access file or required TLS, open to everybody.",
    default: false,
    isForGateways: true,
  },
  allowHost: {
    kind: "hosts",
    help: "Public names to answer to over HTTP, if there is no access file or required TLS.",
    default: () => [],
    defaultText: "none",
    isForGateways: true,
  },
  tlsCert: {
    kind: "pem",
    help: "Certificate of this node, PEM. It must have the DNS name `node.proglog`.",
    default: undefined,
    isForGateways: true,
  },
  tlsKey: {
    kind: "pem",
    help: "Private key of the certificate, PEM.",
    default: undefined,
    isForGateways: true,
  },
  tlsCa: {
    kind: "pem",
    help: "CA certificates for verifying nodes and clients, PEM.",
    default: undefined,
    isForGateways: true,
  },
  tls: {
    kind: "word",
    help: "TLS mode for all ports: plaintext only, plaintext and TLS, or TLS only.",
    default: ({ tlsCert }) => (tlsCert === undefined ? "off" : "require"),
    defaultText: "`require` with `--tls-cert`, or `off`",
    words: ["off", "accept", "require"],
    isForGateways: true,
  },
} as const satisfies OptionRows;

const limits = {
  maxRecordBytes: {
    kind: "bytes",
    help: "Largest record, with its key and headers.",
    default: mebibyte,
    range: [kibibyte, 16 * mebibyte],
    isForGateways: true,
  },
  segmentBytes: {
    kind: "bytes",
    help: "Size of a segment of the commit log. It's fixed when the cluster is formed.",
    default: 64 * mebibyte,
    range: [mebibyte, gibibyte],
  },
  raftLogFileBytes: {
    kind: "bytes",
    help: "Size of each Raft log file.",
    default: 16 * mebibyte,
    range: [mebibyte, 256 * mebibyte],
  },
  raftLogKeepBytes: {
    kind: "bytes",
    help: "Bytes of the Raft log to keep for followers that are behind.",
    default: 64 * mebibyte,
    range: [0, 64 * gibibyte],
  },
  checkpointBytes: {
    kind: "bytes",
    help: "Bytes of new log entries between two checkpoints.",
    default: 32 * mebibyte,
    range: [mebibyte, 16 * gibibyte],
  },
  memoryBytes: {
    kind: "bytes",
    help: "Memory budget for sizing buffers, caches and heap growth; 0 assumes no limit.",
    default: ({ memoryBytes = 0 }) => memoryBytes,
    defaultText: "the container's limit, or `0`",
    range: [memoryBytesMin, 64 * 1024 * gibibyte],
    orZero: true,
    isForGateways: true,
  },
  tailCacheBytes: {
    kind: "bytes",
    help: "Bytes of the newest records to keep in memory.",
    default: (sizes) => memoryFor("tailCache", sizes),
    defaultText: "`8MiB`, or less with `--memory-bytes`",
    range: [0, 4 * gibibyte],
  },
  pendingBytesMax: {
    kind: "bytes",
    help: "Maximum bytes of appends in flight. Further ones fail with `overloaded`.",
    default: (sizes) => memoryFor("pendingAppends", sizes),
    defaultText: "`64MiB`, or less with `--memory-bytes`",
    range: [mebibyte, 4 * gibibyte],
  },
  diskFreeBytesMin: {
    kind: "bytes",
    help: "Free disk space below which writes fail with `disk-full`.",
    default: 64 * mebibyte,
    range: [0, 1024 * gibibyte],
  },
  retentionBytes: {
    kind: "bytes",
    help: "Minimum bytes of records to keep; 0 keeps everything. Use the same value on every node.",
    default: 0,
    range: [mebibyte, 1024 * 1024 * gibibyte],
    orZero: true,
  },
  retentionMs: {
    kind: "duration",
    help: "Age at which records are deleted; 0 keeps everything. Use the same value on every node.",
    default: 0,
    range: [1000, 315_360_000_000],
    orZero: true,
  },
  logsMax: {
    kind: "integer",
    help: "Maximum number of named logs. The leader checks it when a log is created.",
    default: 1000,
    range: [0, 10_000],
  },
  compress: {
    kind: "boolean",
    help: "Keep sealed segments compressed. The setting may differ between nodes.",
    default: false,
  },
  compressBytesPerSecond: {
    kind: "bytes",
    help: "Compression rate limit. Appends count against it, but leave at least an eighth.",
    default: 32 * mebibyte,
    range: [1024, gibibyte],
  },
  compactionBytesPerSecond: {
    kind: "bytes",
    help: "Rate at which the leader reads logs for compaction and erasure.",
    default: 32 * mebibyte,
    range: [1024, gibibyte],
  },
  compactionMemoryBytes: {
    kind: "bytes",
    help: "Memory for keys during compaction. With too little, compaction needs several passes.",
    default: (sizes) => memoryFor("compaction", sizes),
    defaultText: "`64MiB`, or less with `--memory-bytes`",
    range: [mebibyte, 4 * gibibyte],
  },
  scrubBytesPerSecond: {
    kind: "bytes",
    help: "Rate at which segments are checked for damage; 0 turns the checks off.",
    default: 4 * mebibyte,
    range: [0, gibibyte],
  },
  scrubRestMs: {
    kind: "duration",
    help: "Pause after all segments have been checked.",
    default: 600_000,
    range: [0, 604_800_000],
  },
  repair: {
    kind: "word",
    help:
      "Repair damage from other members, refuse to start (`manual`), " +
      "or start even alone (`tolerate`).",
    default: "auto",
    words: ["auto", "manual", "tolerate"],
  },
  repairBytesPerSecond: {
    kind: "bytes",
    help: "Rate at which a damaged segment is repaired.",
    default: 32 * mebibyte,
    range: [mebibyte, gibibyte],
  },
  snapshotBytesPerSecond: {
    kind: "bytes",
    help: "Total rate at which the node sends snapshots.",
    default: 48 * mebibyte,
    range: [mebibyte, gibibyte],
  },
  httpConnectionsMax: {
    kind: "integer",
    help: "Maximum number of HTTP connections. A gateway's gRPC connections count too.",
    default: 4096,
    range: [1, 65_536],
    isForGateways: true,
  },
  kafkaConnectionsMax: {
    kind: "integer",
    help: "Maximum number of Kafka client connections.",
    default: 2048,
    range: [1, 65_536],
  },
  kafkaPartitions: {
    kind: "integer",
    help: "Default partitions of a topic that Kafka clients create. Use one value on all nodes.",
    default: 1,
    range: [1, 10_000],
  },
  kafkaAutoCreate: {
    kind: "boolean",
    help: "Let Kafka clients create a topic just by using it. Use one value on all nodes.",
    default: true,
  },
  streamsMax: {
    kind: "integer",
    help: "Maximum open streams of each kind: reads, followers, filtered followers and writers.",
    default: 1024,
    range: [1, 65_536],
    isForGateways: true,
  },
  requestTimeoutMs: {
    kind: "duration",
    help: "Timeout for requests that don't set their own.",
    default: 10_000,
    range: [100, 600_000],
    isForGateways: true,
  },
} as const satisfies OptionRows;

const bucket = {
  bucket: {
    kind: "bucket",
    help: "Bucket for the continuous backup and for old segments, such as `s3://name/prefix`.",
    default: undefined,
    defaultText: "off",
  },
  bucketEndpoint: {
    kind: "url",
    help: "Address of the bucket's server, if it isn't AWS.",
    default: undefined,
  },
  bucketRegion: {
    kind: "name",
    help: "Region of the bucket.",
    default: undefined,
    defaultText: "`AWS_REGION`, or `us-east-1` with an endpoint",
  },
  bucketVirtualHosted: {
    kind: "boolean",
    help: "Put the bucket's name in front of the endpoint's host name, instead of into the path.",
    default: false,
  },
  bucketCacheBytes: {
    kind: "bytes",
    help: "Cache size for bucket reads.",
    default: (sizes) => memoryFor("bucketCache", sizes),
    defaultText: "`64MiB`, or less with `--memory-bytes`",
    range: [4 * mebibyte, 16 * gibibyte],
  },
  bucketBytesPerSecond: {
    kind: "bytes",
    help: "Upload rate of segments and bases. Appends can use up to three quarters of it.",
    default: 128 * mebibyte,
    range: [1024, 16 * gibibyte],
  },
  backupIntervalMs: {
    kind: "duration",
    help: "How long the leader collects entries before it uploads them.",
    default: 1000,
    range: [10, 3_600_000],
  },
  backupKeepMs: {
    kind: "duration",
    help: "How far back a restore from the bucket can go. 0 turns the backup off, and deletes it.",
    default: 604_800_000,
    range: [0, 3650 * 86_400_000],
  },
} as const satisfies OptionRows;

const running = {
  config: {
    kind: "path",
    help: "Options file, JSON or YAML.",
    default: undefined,
    isForGateways: true,
    isNotInFile: true,
  },
  logLevel: {
    kind: "word",
    help: "Lowest level of events to log.",
    default: "info",
    words: logLevels,
    isForGateways: true,
  },
  metricsSeriesMax: {
    kind: "integer",
    help: "Maximum number of per-log and per-queue metric series.",
    default: 2000,
    range: [0, 100_000],
  },
  otlpEndpoint: {
    kind: "url",
    help: "OpenTelemetry collector to send traces to, such as `http://127.0.0.1:4318`.",
    default: undefined,
    isForGateways: true,
    sharedNames: ["OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", "OTEL_EXPORTER_OTLP_ENDPOINT"],
  },
  shutdownTimeoutMs: {
    kind: "duration",
    help: "Timeout for graceful shutdown, which finishes requests and hands over leadership.",
    default: 10_000,
    range: [100, 600_000],
    isForGateways: true,
  },
} as const satisfies OptionRows;

/** The options under their headings, in the order of `--help` and docs/reference/options.md. */
export const optionGroups = {
  "Identity and addresses": identity,
  Cluster: cluster,
  "TLS and permissions": security,
  "Log and limits": limits,
  Bucket: bucket,
  Running: running,
} as const;

export const optionTable = {
  ...identity,
  ...cluster,
  ...security,
  ...limits,
  ...bucket,
  ...running,
} as const;

/** Turns a host name into a valid node name. */
function nameFromHost(hostname: string): string {
  const name = hostname.replace(/[^A-Za-z0-9._-]/g, "-").replace(/^[^A-Za-z0-9]+/, "");
  return name === "" ? "node" : name.slice(0, 63);
}
