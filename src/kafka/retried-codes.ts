/**
 * The codes that each API may send while the leader is missing, slow or deposed (ADR-0033).
 *
 * Handlers choose the code that describes what has happened. But clients retry different codes for
 * each API, and pass any other code to their program, which often ends. So every answer goes
 * through this table, which is based on Java's client 3.4 and 4, librdkafka 2 and kafkajs 2.2.
 *
 * librdkafka retries no admin call, and kafkajs only a few. So those handlers first wait for the
 * leader (leader-wait.ts), and their rows have what Java retries.
 */
import type { Api } from "./api.ts";
import { codes } from "./wire/codes.ts";
import type { CodeName } from "./wire/codes.ts";

const temporaryNames = [
  "leaderNotAvailable",
  "notLeaderOrFollower",
  "requestTimedOut",
  "coordinatorLoadInProgress",
  "coordinatorNotAvailable",
  "notCoordinator",
  "notEnoughReplicas",
  "notEnoughReplicasAfterAppend",
  "notController",
] as const satisfies readonly CodeName[];

type Temporary = (typeof temporaryNames)[number];

/** An API's first code also replaces all temporary codes that its row doesn't have. */
type Row = readonly Temporary[];

/** Without a code, the connection is closed, and the client sends its request again. */
const closes: Row = [];
const coordinator: Row = ["notCoordinator", "coordinatorNotAvailable", "coordinatorLoadInProgress"];

/** The APIs that aren't listed never depend on the leader. */
export const retriedCodes: Readonly<Partial<Record<string, Row>>> = {
  Produce: [
    "notLeaderOrFollower",
    "requestTimedOut",
    "notEnoughReplicas",
    "notEnoughReplicasAfterAppend",
  ],
  // Java's `poll()` throws after any other temporary code.
  Fetch: ["notLeaderOrFollower"],
  ListOffsets: ["notLeaderOrFollower", "leaderNotAvailable"],
  OffsetForLeaderEpoch: ["notLeaderOrFollower"],
  // Java's admin client retries this code only for a partition. metadata.ts deals with topics.
  Metadata: ["leaderNotAvailable"],
  FindCoordinator: ["coordinatorNotAvailable"],
  // Java 3.4 ends if SyncGroup or Heartbeat says that the coordinator is loading, and kafkajs
  // rejoins only after this code.
  JoinGroup: ["notCoordinator"],
  SyncGroup: ["notCoordinator"],
  Heartbeat: ["notCoordinator"],
  LeaveGroup: coordinator,
  OffsetCommit: coordinator,
  // Java up to 3.8 throws after COORDINATOR_NOT_AVAILABLE. After that code or NOT_COORDINATOR,
  // librdkafka doesn't ask again, and never starts to read the partitions.
  OffsetFetch: closes,
  OffsetDelete: coordinator,
  DescribeGroups: coordinator,
  DeleteGroups: coordinator,
  // Java fails the whole list after NOT_COORDINATOR.
  ListGroups: ["coordinatorNotAvailable"],
  // Kafka Connect ends a task after REQUEST_TIMED_OUT.
  CreateTopics: ["notController"],
  CreatePartitions: ["notController"],
  DeleteTopics: ["notController"],
  // Java 3.4 retries no code of these.
  DeleteRecords: closes,
  DescribeConfigs: closes,
  AlterConfigs: closes,
  IncrementalAlterConfigs: closes,
};

/** Makes an API keep to its row of the table. */
export function withRetriedCodes(api: Api): Api {
  const row = retriedCodes[api.name];
  if (row === undefined) return api;
  const unfit = new Set<unknown>(
    temporaryNames.filter((name) => !row.includes(name)).map((name) => codes[name]),
  );
  const [substitute] = row;
  return {
    ...api,
    async handle(request, call) {
      const answer = await api.handle(request, call);
      if (!hasCode(answer, unfit)) return answer;
      return substitute === undefined ? "close" : replaced(answer, unfit, codes[substitute]);
    },
  };
}

/** True if an answer, or any topic, partition or group in it, has one of these error codes. */
export function hasCode(part: unknown, wanted: ReadonlySet<unknown>): boolean {
  if (Array.isArray(part)) return part.some((item) => hasCode(item, wanted));
  if (!isStruct(part)) return false;
  return wanted.has(part["errorCode"]) || hasCode(Object.values(part), wanted);
}

function replaced(part: unknown, unfit: ReadonlySet<unknown>, errorCode: number): unknown {
  if (Array.isArray(part)) return part.map((item) => replaced(item, unfit, errorCode));
  if (!isStruct(part)) return part;
  return Object.fromEntries(
    Object.entries(part).map(([name, value]) => [
      name,
      name === "errorCode" && unfit.has(value) ? errorCode : replaced(value, unfit, errorCode),
    ]),
  );
}

function isStruct(part: unknown): part is Readonly<Record<string, unknown>> {
  return typeof part === "object" && part !== null && !ArrayBuffer.isView(part);
}
