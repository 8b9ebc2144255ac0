/** A producer whose appends are chained, and whose sequences the caller chooses. */
import { once } from "node:events";

import { credentials } from "@grpc/grpc-js";

import { encodeRecords } from "../../src/common/record.ts";
import { LogClient, ProduceBatchRequest } from "../../src/gen/log/v1/log.ts";
import type { ProduceBatchResponse } from "../../src/gen/log/v1/log.ts";

/** Appends one record to the default log. The first sequence is 1. */
export async function sendChained(
  rpcAddr: string,
  sequence: number,
): Promise<ProduceBatchResponse> {
  const stub = new LogClient(rpcAddr, credentials.createInsecure());
  const stream = stub.produceBatch();
  const records = encodeRecords([{ value: Buffer.from(`link ${sequence}`) }]);
  const terms = { producerId: "chain", sequence: BigInt(sequence), chained: sequence > 1 };
  try {
    stream.end({ ...ProduceBatchRequest.decode(Buffer.of()), id: 1n, records, count: 1, ...terms });
    const [[answer]] = await Promise.all([once(stream, "data"), once(stream, "end")]);
    return answer;
  } finally {
    stub.close();
  }
}
