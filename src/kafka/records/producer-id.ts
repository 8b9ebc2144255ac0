/**
 * InitProducerId: gives an idempotent producer its id. Any node answers, even without a leader,
 * because nothing is stored until the producer appends.
 *
 * Version 2 is flexible. Version 3 adds the producer's former id and epoch, which only transactions
 * need: every request gets a new id. Versions 1 and 4 only change throttling and errors.
 */
import { api } from "../api.js";
import type { Api } from "../api.js";
import { codes } from "../wire/codes.js";
import { fixed, int16, int32, int64, nullableString, since, struct } from "../wire/types.js";
import { refusedTransaction } from "./batch-decoder.js";
import type { RecordParts } from "./partitions.js";

export function initProducerIdApi({ random }: RecordParts): Api {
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
    response: struct({ throttleMs: fixed(int32), errorCode: int16, id: int64, epoch: int16 }),
    handle({ transactionalId }) {
      if (transactionalId !== null)
        return { errorCode: refusedTransaction().code, id: -1, epoch: -1 };
      // 52 random bits.
      const uuid = random.uuid();
      const id = Number.parseInt(uuid.slice(0, 1) + uuid.slice(-12), 16);
      return { errorCode: codes.none, id, epoch: 0 };
    },
  });
}
