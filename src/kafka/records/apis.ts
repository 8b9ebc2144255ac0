/**
 * The APIs that write and read records. Only the leader serves them, except for InitProducerId,
 * which any node answers.
 */
import type { Api } from "../api.ts";
import { epochEndApi } from "./epoch-end.ts";
import { fetchApi } from "./fetch.ts";
import { listOffsetsApi } from "./list-offsets.ts";
import type { RecordParts } from "./partitions.ts";
import { produceApi } from "./produce.ts";
import { initProducerIdApi } from "./producer-id.ts";

export type { RecordServices } from "./partitions.ts";

export function recordApis(parts: RecordParts): readonly Api[] {
  return [produceApi, initProducerIdApi, fetchApi, listOffsetsApi, epochEndApi].map((make) =>
    make(parts),
  );
}
