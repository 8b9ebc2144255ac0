/**
 * The bucket port: objects in S3 or in a store like it, so that a simulator can replace the store.
 *
 * Keys are relative to the prefix in the bucket's address, so no call can reach beyond it. A call
 * makes one try, and has no time limit of its own. A call that has failed or was aborted may still
 * take effect, at any later time. So a key is never used again for other bytes.
 */

/**
 * Why a call failed.
 *
 * - `not-found`: the bucket has no such object, or the object ends before the range starts.
 * - `refused`: a wrong address, wrong credentials, a missing right or a wrong clock.
 * - `full`: the store has no free space, or a quota is used up.
 * - `unavailable`: anything that may pass by itself, such as a timeout or throttling.
 */
export type BucketFault = "not-found" | "refused" | "full" | "unavailable";

/** A failed call. The message says what a person should look at, and never has credentials. */
export class BucketError extends Error {
  override readonly name = "BucketError";
  readonly fault: BucketFault;

  constructor(fault: BucketFault, message: string) {
    super(message);
    this.fault = fault;
  }
}

/** The store is slow or overloaded, which says nothing about the object that was asked for. */
export class BusyStore extends BucketError {
  constructor(message: string) {
    super("unavailable", message);
  }
}

/** The credentials have expired or can't be loaded. Something may be about to renew them. */
export class StaleCredentials extends BucketError {
  constructor(message: string) {
    super("refused", message);
  }
}

/** The store has removed the objects of a call, except for these, which may be locked. */
export class KeptObjects extends BucketError {
  readonly keys: readonly string[];

  /** @param first Why the first one is kept. */
  constructor(first: BucketError, keys: readonly string[]) {
    super(first.fault, first.message);
    this.keys = keys;
  }
}

export function isNotFound(error: unknown): boolean {
  return error instanceof BucketError && error.fault === "not-found";
}

export interface ByteRange {
  readonly position: number;
  /** At least 1. */
  readonly bytes: number;
}

export interface ListedObject {
  readonly key: string;
  readonly bytes: number;
}

export interface ListRequest {
  readonly prefix: string;
  /** Only keys that come after this one. */
  readonly after?: string | undefined;
  /** The `next` of the page before. */
  readonly page?: string | undefined;
  /**
   * True to list each folder below the prefix once, as a key that ends with `/` and has 0 bytes.
   */
  readonly isShallow?: boolean | undefined;
}

export interface ListPage {
  /** By rising key. A page may be empty even if more follow. */
  readonly objects: readonly ListedObject[];
  readonly next: string | undefined;
}

/** The most keys that one call removes. */
export const removeCountMax = 1000;

/** Each method throws a BucketError, or the reason of its signal. */
export interface Bucket {
  /** `s3://name/prefix`, without a slash at the end. */
  readonly address: string;
  /** True once the store's answers have shown that it keeps the versions of deleted objects. */
  readonly keepsVersions?: boolean;
  /** Stores the buffers as one object, whole or not at all. They must not change afterwards. */
  put(key: string, buffers: readonly Buffer[], signal: AbortSignal): Promise<void>;
  /** Reads an object, or a range of it. The result is shorter only at the object's end. */
  get(key: string, range: ByteRange | undefined, signal: AbortSignal): Promise<Buffer>;
  list(request: ListRequest, signal: AbortSignal): Promise<ListPage>;
  copy(from: string, to: string, signal: AbortSignal): Promise<void>;
  /** Removes at most `removeCountMax` objects. A missing one is no error. @throws KeptObjects */
  remove(keys: readonly string[], signal: AbortSignal): Promise<void>;
}

/** Goes through all pages of a listing. */
export async function* listAll(
  bucket: Pick<Bucket, "list">,
  request: Omit<ListRequest, "page">,
  signal: AbortSignal,
): AsyncGenerator<ListedObject, void, undefined> {
  let page: string | undefined;
  do {
    const { objects, next } = await bucket.list({ ...request, page }, signal);
    yield* objects;
    page = next;
  } while (page !== undefined);
}

/** Removes any number of objects, in their order. @throws KeptObjects after all were tried. */
export async function removeAll(
  bucket: Pick<Bucket, "remove">,
  keys: readonly string[],
  signal: AbortSignal,
): Promise<void> {
  const kept: KeptObjects[] = [];
  for (let from = 0; from < keys.length; from += removeCountMax) {
    await bucket.remove(keys.slice(from, from + removeCountMax), signal).catch((error: unknown) => {
      if (!(error instanceof KeptObjects)) throw error;
      kept.push(error);
    });
  }
  if (kept[0] === undefined) return;
  throw new KeptObjects(
    kept[0],
    kept.flatMap((error) => error.keys),
  );
}
