/**
 * How clients name producers: by a producer id with sequences, or by an idempotency key, which
 * stands for a single append. An id and a key can't clash in the log, because each kind has its own
 * prefix there.
 */
import { ProglogError } from "../../common/errors.ts";
import { producerIdBytesMax } from "../../state-machine/command.ts";
import { epochOf, epochSequences } from "../../state-machine/kafka/sequences.ts";
import { gaplessPrefix, keyPrefix } from "../../state-machine/producers.ts";
import type { ProducerSequence } from "../../state-machine/producers.ts";

export type { ProducerSequence } from "../../state-machine/producers.ts";

const namePrefix = "p/";
const prefixBytes = 2;
/**
 * Control characters, halves of a surrogate pair, and the replacement character (for invalid
 * UTF-8).
 */
const unwritable = /[\p{Cc}\p{Cs}\ufffd]/u;
/** Maximum length of an id or key, in bytes of UTF-8. */
export const producerNameBytesMax = producerIdBytesMax - prefixBytes;

/** A producer with an id. @throws ProglogError invalid-request */
export function namedProducer(id: string, sequence: number): ProducerSequence {
  checkSequence(sequence);
  checkName("producerId", id);
  return { id: namePrefix + id, sequence };
}

/**
 * The producer of the single append that has this idempotency key.
 *
 * @throws ProglogError invalid-request
 */
export function keyedProducer(key: string): ProducerSequence {
  checkName("Idempotency-Key", key);
  return { id: keyPrefix + key, sequence: 0 };
}

/**
 * An idempotent Kafka producer. It's called "gapless" because its sequences must be consecutive.
 *
 * @throws ProglogError invalid-request
 */
export function gaplessProducer(
  id: number | bigint,
  epoch: number,
  firstSequence: number,
): ProducerSequence {
  if (epoch < 0 || firstSequence < 0) {
    throw new ProglogError(
      "invalid-request",
      "A producer's epoch and sequence must be integers of at least 0.",
    );
  }
  const sequence = epoch * epochSequences + firstSequence;
  checkSequence(sequence);
  return { id: gaplessPrefix + String(id), sequence };
}

/** Why an append of a gapless producer was refused; undefined if it failed for another reason. */
export function gaplessFault(
  error: ProglogError,
  { sequence }: ProducerSequence,
): "gap" | "old-epoch" | undefined {
  const next = error.fields["nextSequence"];
  if (error.code !== "sequence-too-old" || typeof next !== "number") return undefined;
  return epochOf(next) > epochOf(sequence) ? "old-epoch" : "gap";
}

/**
 * A producer that another node relays for a client. Its id already has a prefix.
 *
 * @throws ProglogError invalid-request unless `namedProducer` or `keyedProducer` could have
 *   returned this producer.
 */
export function relayedProducer(id: string, sequence: number): ProducerSequence {
  checkSequence(sequence);
  const isKey = id.startsWith(keyPrefix);
  const isKnown = isKey ? sequence === 0 : id.startsWith(namePrefix);
  if (!isKnown) {
    throw new ProglogError("invalid-request", "A relayed producer's id must have its prefix.");
  }
  checkName("A relayed producer's name", id.slice(prefixBytes));
  return { id, sequence };
}

/**
 * The fields of a request that identify its producer. `producerId` and `sequence` must be given
 * together.
 */
interface ProducerFields {
  readonly producerId?: string | undefined;
  readonly sequence?: number | undefined;
  readonly isChained?: boolean | undefined;
  readonly since?: number | undefined;
  readonly idempotencyKey?: string | undefined;
}

/**
 * Reads the producer of a request.
 *
 * @param read Converts the id to the producer's id in the log, which has a prefix. A client sends
 *   the id without this prefix, and a relaying node sends it with the prefix.
 * @throws ProglogError `invalid-request`.
 */
export function producerFrom(
  { producerId, sequence, since, idempotencyKey, isChained }: ProducerFields,
  read: (id: string, sequence: number) => ProducerSequence,
): ProducerSequence | undefined {
  if (idempotencyKey !== undefined) {
    if (producerId === undefined) return { since, ...keyedProducer(idempotencyKey) };
    throw new ProglogError(
      "invalid-request",
      "Give either producer_id or idempotency_key, not both.",
    );
  }
  if (producerId === undefined && sequence === undefined) return undefined;
  if (producerId === undefined) {
    throw new ProglogError("invalid-request", "A sequence needs a producer_id.");
  }
  if (sequence === undefined) {
    throw new ProglogError("invalid-request", "A producer_id needs a sequence.");
  }
  const producer = read(producerId, sequence);
  if (isChained !== undefined) return { since, isChained, ...producer };
  return since === undefined ? producer : { since, ...producer };
}

function checkSequence(sequence: number): void {
  if (Number.isSafeInteger(sequence) && sequence >= 0) return;
  throw new ProglogError("invalid-request", "A sequence must be an integer from 0 to 2^53-1.");
}

function checkName(what: string, name: string): void {
  if (unwritable.test(name)) {
    throw new ProglogError(
      "invalid-request",
      `${what} must be a string without control characters.`,
    );
  }
  const bytes = Buffer.byteLength(name);
  if (bytes >= 1 && bytes <= producerNameBytesMax) return;
  const limit = String(producerNameBytesMax);
  throw new ProglogError("invalid-request", `${what} must be a string of 1 to ${limit} bytes.`);
}
