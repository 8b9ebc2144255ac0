/**
 * The code for a batch that has failed. Clients act on the code alone:
 *
 * | code                           | the batch                  | the client                  |
 * | ------------------------------ | -------------------------- | --------------------------- |
 * | `REQUEST_TIMED_OUT`            | may be in the log          | sends it again              |
 * | `NOT_ENOUGH_REPLICAS`          | wasn't appended            | sends it again              |
 * | `NOT_LEADER_OR_FOLLOWER`       | wasn't appended            | looks for the leader first  |
 * | `OUT_OF_ORDER_SEQUENCE_NUMBER` | follows a gap, or is stale | starts a new epoch, or ends |
 *
 * `NOT_ENOUGH_REPLICAS_AFTER_APPEND` (topic-rules.ts) is for a batch that is in the log, but has
 * too few copies. The client sends it again.
 *
 * Invariant: `REQUEST_TIMED_OUT` is only for a batch that was proposed, because librdkafka then
 * expects the next sequence to be accepted.
 */
import { ProglogError } from "../../common/errors.ts";
import { gaplessFault } from "../../service/records/producer.ts";
import type { ProducerSequence } from "../../service/records/producer.ts";
import { codes, failureOf, KafkaError } from "../wire/codes.ts";
import type { Failure } from "../wire/codes.ts";

const faultCodes = {
  gap: "outOfOrderSequenceNumber",
  "old-epoch": "invalidProducerEpoch",
} as const;

/** Clients of earlier versions don't retry `KAFKA_STORAGE_ERROR`. */
const versionWithStorageError = 4;

/** The error for a batch that wasn't appended, and that this node may take later. */
export function retriableError(reason: string): KafkaError {
  return new KafkaError("notEnoughReplicas", `${reason} The batch wasn't appended. Retry.`);
}

/** @throws Any error that is a bug, as `failureOf` does. */
export function batchFailure(
  error: unknown,
  version: number,
  producer?: ProducerSequence,
): Failure {
  const failure = failureOf(error, "partition");
  if (!(error instanceof ProglogError)) return failure;
  const fault = producer && gaplessFault(error, producer);
  const isNewCode =
    failure.errorCode === codes.kafkaStorageError && version < versionWithStorageError;
  let { errorCode } = failure;
  if (fault !== undefined) errorCode = codes[faultCodes[fault]];
  else if (error.code === "overloaded") errorCode = codes.notEnoughReplicas;
  else if (isNewCode) errorCode = codes.notLeaderOrFollower;
  return { ...failure, errorCode };
}
