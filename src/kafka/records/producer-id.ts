/**
 * InitProducerId: gives an idempotent producer its id. Any node answers, even without a leader,
 * because nothing is stored until the producer appends.
 *
 * An id has 52 random bits, below a tag of 11 bits that stands for the cluster. So the leader can
 * recognize a producer that has moved here, and that counts on from its former cluster (ADR-0033).
 *
 * Version 2 is flexible. Version 3 adds the producer's former id and epoch, which only transactions
 * need: every request gets a new id. Versions 1 and 4 only change throttling and errors.
 */
import { crc32 } from "node:zlib";

import { api } from "../api.ts";
import type { Api } from "../api.ts";
import { codes } from "../wire/codes.ts";
import { fixed, int16, int32, int64, nullableString, since, struct } from "../wire/types.ts";
import { refusedTransaction } from "./batch-decoder.ts";
import type { RecordParts } from "./partitions.ts";

const randomBits = 52n;
const tagMax = 2 ** 11 - 1;
/** Apache Kafka counts its ids up from 0, so they stay below this. */
const countedIdsEnd = 2n ** 32n;

/** The tag 0 names no cluster. Stored ids of this cluster may have it too. */
function tagOf(clusterId: string | null): bigint {
  return clusterId === null ? 0n : BigInt(1 + (crc32(clusterId) % tagMax));
}

/** True if an id comes from Apache Kafka or from another cluster. False if that isn't certain. */
export function isForeignId(id: bigint, clusterId: string | null): boolean {
  const tag = id >> randomBits;
  return tag === 0n ? id < countedIdsEnd : tag !== tagOf(clusterId);
}

export function initProducerIdApi({ random, brokers }: RecordParts): Api {
  return api({
    key: 22,
    name: "InitProducerId",
    versions: [0, 4],
    flexibleFrom: 2,
    request: struct({
      transactionalId: nullableString,
      timeoutMs: fixed(int32),
      producerId: fixed(since(3, int64)),
      epoch: fixed(since(3, int16)),
    }),
    response: struct({
      throttleMs: fixed(int32),
      errorCode: int16,
      // The halves of an int64, which has more bits than a number.
      idHigh: int32,
      idLow: int32,
      epoch: int16,
    }),
    handle({ transactionalId }) {
      if (transactionalId !== null)
        return { errorCode: refusedTransaction().code, idHigh: -1, idLow: -1, epoch: -1 };
      const uuid = random.uuid();
      const id =
        (tagOf(brokers.clusterId) << randomBits) |
        BigInt(`0x${uuid.slice(0, 1)}${uuid.slice(-12)}`);
      const [idHigh, idLow] = [Number(id >> 32n), Number(BigInt.asIntN(32, id))];
      return { errorCode: codes.none, idHigh, idLow, epoch: 0 };
    },
  });
}
