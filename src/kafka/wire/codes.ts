/**
 * Kafka's error codes, and which of them stands for which of our errors.
 *
 * Clients decide by the code alone whether to retry, so a code is chosen by what it makes them do.
 * retried-codes.ts narrows the temporary codes down for each API.
 */
import { ProglogError } from "../../common/errors.ts";
import type { ErrorCode } from "../../common/errors.ts";

export const codes = {
  unknownServerError: -1,
  none: 0,
  offsetOutOfRange: 1,
  corruptMessage: 2,
  unknownTopicOrPartition: 3,
  leaderNotAvailable: 5,
  notLeaderOrFollower: 6,
  requestTimedOut: 7,
  brokerNotAvailable: 8,
  messageTooLarge: 10,
  offsetMetadataTooLarge: 12,
  networkException: 13,
  coordinatorLoadInProgress: 14,
  coordinatorNotAvailable: 15,
  notCoordinator: 16,
  invalidTopic: 17,
  recordListTooLarge: 18,
  notEnoughReplicas: 19,
  notEnoughReplicasAfterAppend: 20,
  invalidRequiredAcks: 21,
  illegalGeneration: 22,
  inconsistentGroupProtocol: 23,
  invalidGroupId: 24,
  unknownMemberId: 25,
  invalidSessionTimeout: 26,
  rebalanceInProgress: 27,
  invalidCommitOffsetSize: 28,
  topicAuthorizationFailed: 29,
  groupAuthorizationFailed: 30,
  clusterAuthorizationFailed: 31,
  invalidTimestamp: 32,
  unsupportedSaslMechanism: 33,
  illegalSaslState: 34,
  unsupportedVersion: 35,
  topicAlreadyExists: 36,
  invalidPartitions: 37,
  invalidReplicationFactor: 38,
  invalidReplicaAssignment: 39,
  invalidConfig: 40,
  notController: 41,
  invalidRequest: 42,
  unsupportedForMessageFormat: 43,
  policyViolation: 44,
  outOfOrderSequenceNumber: 45,
  duplicateSequenceNumber: 46,
  invalidProducerEpoch: 47,
  transactionalIdAuthorizationFailed: 53,
  securityDisabled: 54,
  kafkaStorageError: 56,
  saslAuthenticationFailed: 58,
  unknownProducerId: 59,
  nonEmptyGroup: 68,
  groupIdNotFound: 69,
  fetchSessionIdNotFound: 70,
  fencedLeaderEpoch: 74,
  unknownLeaderEpoch: 75,
  unsupportedCompressionType: 76,
  offsetNotAvailable: 78,
  memberIdRequired: 79,
  groupMaxSizeReached: 81,
  fencedInstanceId: 82,
  electionNotNeeded: 84,
  groupSubscribedToTopic: 86,
  invalidRecord: 87,
  unstableOffsetCommit: 88,
  resourceNotFound: 91,
  unknownTopicId: 100,
  mismatchedEndpointType: 114,
  unsupportedEndpointType: 115,
} as const;

export type CodeName = keyof typeof codes;

/** A refusal that only Kafka's protocol has a code for. */
export class KafkaError extends Error {
  override readonly name = "KafkaError";
  readonly code: number;

  constructor(code: CodeName, detail: string = code) {
    super(detail);
    this.code = codes[code];
  }
}

/**
 * The role in which a client asks the node: the leader of a partition, the coordinator of a group,
 * or the controller, which changes topics. Each has its own codes for "ask another broker".
 */
export type Role = "partition" | "coordinator" | "controller";

type Row = CodeName | Readonly<Record<Role, CodeName>>;

const byRole = (partition: CodeName, coordinator: CodeName, controller: CodeName): Row => ({
  partition,
  coordinator,
  controller,
});

const elsewhere = byRole("notLeaderOrFollower", "notCoordinator", "notController");
const later = byRole("requestTimedOut", "coordinatorLoadInProgress", "requestTimedOut");
const denied = byRole(
  "topicAuthorizationFailed",
  "groupAuthorizationFailed",
  "topicAuthorizationFailed",
);

const codeTable: Readonly<Partial<Record<ErrorCode, Row>>> = {
  "not-leader": elsewhere,
  unavailable: elsewhere,
  "cannot-confirm": elsewhere,
  "no-leader": byRole("notLeaderOrFollower", "coordinatorNotAvailable", "notController"),
  "no-quorum": byRole("notEnoughReplicas", "coordinatorNotAvailable", "notController"),
  "outcome-unknown": byRole("requestTimedOut", "coordinatorNotAvailable", "requestTimedOut"),
  overloaded: later,
  "unsafe-change": "policyViolation",
  "too-many-logs": "policyViolation",
  unauthenticated: denied,
  "permission-denied": denied,
  "invalid-request": byRole("invalidRecord", "invalidRequest", "invalidRequest"),
  "record-too-large": "messageTooLarge",
  "offset-out-of-range": "offsetOutOfRange",
  "offset-trimmed": "offsetOutOfRange",
  "unknown-log": "unknownTopicOrPartition",
  "disk-full": byRole("kafkaStorageError", "coordinatorNotAvailable", "kafkaStorageError"),
  "data-damaged": "kafkaStorageError",
};

/** The two fields with which responses report an error. */
export interface Failure {
  readonly errorCode: number;
  readonly errorMessage: string | null;
}

export const noFailure: Failure = { errorCode: codes.none, errorMessage: null };

/**
 * Kafka's code and a message for a KafkaError or a ProglogError.
 *
 * @throws Any other error, because it's a bug. The connection logs it and closes.
 */
export function failureOf(error: unknown, role: Role): Failure {
  if (error instanceof KafkaError) return { errorCode: error.code, errorMessage: error.message };
  if (!(error instanceof ProglogError)) throw error;
  const row = codeTable[error.code] ?? "unknownServerError";
  const name = typeof row === "string" ? row : row[role];
  return { errorCode: codes[name], errorMessage: error.message };
}
