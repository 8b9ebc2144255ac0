/**
 * The APIs that write and read records. Only the leader serves them, except for InitProducerId,
 * which any node answers.
 */
import type { Api } from "../api.js";
import { epochEndApi } from "./epoch-end.js";
import { fetchApi } from "./fetch.js";
import { listOffsetsApi } from "./list-offsets.js";
import type { RecordParts } from "./partitions.js";
import { produceApi } from "./produce.js";
import { initProducerIdApi } from "./producer-id.js";

export type { RecordServices } from "./partitions.js";

export function recordApis(parts: RecordParts): readonly Api[] {
  return [produceApi, initProducerIdApi, fetchApi, listOffsetsApi, epochEndApi].map((make) =>
    make(parts),
  );
}
