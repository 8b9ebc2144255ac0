/**
 * The APIs that write and read records. Only the leader serves them, except for InitProducerId,
 * which any node answers.
 */
import type { Api, ApiParts } from "../api.js";
import { fetchApi } from "./fetch.js";
import { listOffsetsApi } from "./list-offsets.js";
import type { RecordServices } from "./partitions.js";
import { initProducerIdApi, produceApi } from "./produce.js";

export type { RecordServices } from "./partitions.js";

export function recordApis(parts: ApiParts<RecordServices>): readonly Api[] {
  return [produceApi(parts), initProducerIdApi(parts), fetchApi(parts), listOffsetsApi(parts)];
}
