/**
 * Deletes all objects of a cluster, and nothing else. It can be repeated after an interruption,
 * and its memory doesn't depend on the number of objects.
 */
import { removeCountMax } from "../../storage/bucket/bucket.ts";
import { basePartOf } from "../../storage/bucket/objects.ts";
import type { BucketCalls, ClusterObject } from "./bucket-calls.ts";

export interface Forgotten {
  readonly count: number;
  readonly bytes: number;
}

/** End markers are deleted first, so that an interruption leaves no base that seems complete. */
export async function forgetCluster(
  calls: BucketCalls,
  clusterId: string,
  onProgress?: (bytes: number) => void,
): Promise<Forgotten> {
  let [count, bytes] = [0, 0];
  const remove = async (start: string, matches: (name: string) => boolean): Promise<void> => {
    const waiting: ClusterObject[] = [];
    const flush = async (): Promise<void> => {
      await calls.remove(waiting.map(({ key }) => key));
      count += waiting.length;
      for (const object of waiting.splice(0)) bytes += object.bytes;
      onProgress?.(bytes);
    };
    for await (const object of calls.objectsOf(clusterId, start)) {
      if (matches(object.name)) waiting.push(object);
      if (waiting.length === removeCountMax) await flush();
    }
    if (waiting.length > 0) await flush();
  };
  await remove("bases/", (name) => basePartOf(name)?.part === "end");
  await remove("", () => true);
  return { count, bytes };
}
