/** The APIs that write and read records. */
import type { Api, ApiParts } from "../api.js";

/** What these APIs need of a node. */
export type RecordServices = object;

export function recordApis(_parts: ApiParts<RecordServices>): readonly Api[] {
  return [];
}
