/** Makes calls and appends in bulk, to fill a node before a measurement. */
import { countRecords, encodeRecords } from "../../../src/common/record.ts";
import type { LogClient } from "../../../src/gen/log/v1/log.ts";
import { produceBatchMethod, separate } from "../../../src/wire/log-codec.ts";
import type { BatchRequest } from "../../../src/wire/log-codec.ts";

export type Batch = Omit<BatchRequest, "id" | "count" | "timeoutMs">;

export const mebibyte = 1024 * 1024;
/** Long enough for a machine that is busy with other work. */
export const patienceMs = 300_000;
export const empty = Buffer.alloc(0);
export const oneRecord = encodeRecords([{ value: Buffer.from("x") }]);

/** Appends over one ProduceBatch stream. Each inner list is one message. */
export async function produceMessages(
  client: LogClient,
  messages: readonly (readonly Batch[])[],
): Promise<void> {
  const { path, requestSerialize, responseDeserialize } = produceBatchMethod;
  const call = client.makeBidiStreamRequest(path, requestSerialize, responseDeserialize);
  let id = 0;
  for (const message of messages) {
    const together = message.map((batch) => {
      id += 1;
      return { ...batch, id, count: countRecords(batch.records, Infinity), timeoutMs: 0 };
    });
    const [first] = together;
    call.write(first !== undefined && together.length === 1 ? first : { together });
  }
  call.end();
  for await (const message of call as AsyncIterable<ReturnType<typeof responseDeserialize>>) {
    for (const answer of separate(message)) {
      if ("error" in answer) throw new Error(`${answer.error.code}: ${answer.error.detail}`);
      id -= 1;
    }
  }
  if (id > 0) throw new Error(`${id} batches have no answer`);
}

/** Makes a list of `count` items. */
export function times<T>(count: number, item: (at: number) => T): T[] {
  return Array.from({ length: count }, (_, at) => item(at));
}

/** Runs `work` for each number below `count`, with at most `atOnce` calls under way. */
export async function inParallel(
  { count, atOnce }: { readonly count: number; readonly atOnce: number },
  work: (at: number) => Promise<unknown>,
): Promise<void> {
  let next = 0;
  const worker = async (): Promise<void> => {
    while (next < count) await work(next++);
  };
  await Promise.all(times(atOnce, worker));
}
