/**
 * The bucket port on AWS's library for S3. Only this file imports the library, and the build
 * bundles it (ADR-0055).
 *
 * A good status alone never counts as success: S3 sends some errors with 200, and so does a web
 * server at a wrong address. Each call looks for the part of the answer that proves its effect.
 */
import { hash } from "node:crypto";
import { setMaxListeners } from "node:events";
import { Agent as HttpAgent } from "node:http";

import {
  CopyObjectCommand,
  DeleteObjectCommand,
  DeleteObjectsCommand,
  GetObjectCommand,
  ListObjectsV2Command,
  PutObjectCommand,
  S3Client,
} from "@aws-sdk/client-s3";
import type { ListObjectsV2Output, S3ClientConfig } from "@aws-sdk/client-s3";

import { unlessAborted, withTimeout } from "../../common/abort.ts";
import { assert } from "../../common/assert.ts";
import type { Clock } from "../../common/clock.ts";
import type { Lane } from "../../common/work-budget.ts";
import { bucketLimits } from "../../service/bucket/limits.ts";
import { BucketError, KeptObjects, removeCountMax } from "../../storage/bucket/bucket.ts";
import type {
  Bucket,
  ByteRange,
  ListedObject,
  ListPage,
  ListRequest,
} from "../../storage/bucket/bucket.ts";
import type { BucketAddress } from "./address.ts";
import { md5Of, receive, streamOf } from "./bodies.ts";
import { StoreAgent } from "./https-agent.ts";
import {
  bucketErrorOf,
  credentialsErrorOf,
  isUnknownCall,
  mayNeedNewCredentials,
  throwAboutBucket,
  unexpectedResponse,
} from "./s3-errors.ts";

export interface S3BucketParts {
  readonly address: BucketAddress;
  /** Where `copy` finds its objects. */
  readonly source: BucketAddress;
  readonly endpoint: string | undefined;
  readonly region: string | undefined;
  readonly isVirtualHosted: boolean;
  readonly clock: Clock;
  /** Gives time for hashing and sending. */
  readonly lane: Lane;
}

/**
 * The callers limit their requests. A shared limit here would let hanging reads hold up uploads.
 * An idle connection ends before servers usually end it, which would fail the next request.
 */
const pool = { keepAlive: true, maxSockets: Infinity, maxFreeSockets: 64, timeout: 10_000 };
/** The library's own requests for credentials have no signal, and all calls wait for them. */
const silenceMsMax = 120_000;
/**
 * A call waits this long for credentials, which may need a person's approval. A second later, its
 * caller's own timeout would blame the store.
 */
const credentialsMsMax = bucketLimits.requestMs - 1000;
/** Without DeleteObjects, this many objects are deleted at once. */
const singleDeletesMax = 32;

const ignore = (): void => undefined;
/** Without a logger, the library writes to the console. */
const silent = { trace: ignore, debug: ignore, info: ignore, warn: ignore, error: ignore };

/** Stores other than AWS mostly accept this region, whatever their own is. */
function regionFor({ endpoint, region }: S3BucketParts): string | undefined {
  const { AWS_REGION, AWS_DEFAULT_REGION } = process.env;
  const fallback = endpoint === undefined ? undefined : "us-east-1";
  return [region, AWS_REGION, AWS_DEFAULT_REGION].find(Boolean) ?? fallback;
}

function configOf(parts: S3BucketParts): S3ClientConfig & { ignoreCache: true } {
  const { endpoint, isVirtualHosted } = parts;
  const region = regionFor(parts);
  return {
    ...(endpoint !== undefined && { endpoint, forcePathStyle: !isVirtualHosted }),
    ...(region !== undefined && { region }),
    maxAttempts: 1,
    retryMode: "standard",
    defaultsMode: "standard",
    // Many stores don't know the newer checksums, or ignore them. All check Content-MD5.
    requestChecksumCalculation: "WHEN_REQUIRED",
    responseChecksumValidation: "WHEN_REQUIRED",
    expectContinueHeader: false,
    // Otherwise, a file of credentials would be read only once in the life of the process.
    ignoreCache: true,
    logger: silent,
    requestHandler: {
      httpAgent: new HttpAgent(pool),
      httpsAgent: new StoreAgent(pool, process.env, parts.endpoint),
      socketTimeout: silenceMsMax,
    },
  };
}

/** Replaces the CRC-32 that the library adds. Many stores demand Content-MD5 here. */
function withMd5(command: DeleteObjectsCommand): DeleteObjectsCommand {
  command.middlewareStack.add(
    (next) => async (call) => {
      const request = call.request as { headers: Record<string, string>; body: string };
      const kept = Object.entries(request.headers).filter(([name]) => !name.includes("-checksum-"));
      const md5 = hash("md5", request.body, "base64");
      request.headers = { ...Object.fromEntries(kept), "content-md5": md5 };
      return next(call);
    },
    { step: "build", priority: "low" },
  );
  return command;
}

/** The objects and folders of a page, with their whole keys. */
function listedIn(page: ListObjectsV2Output): ListedObject[] {
  // A server may ignore the request for encoded keys. AWS encodes a space as a plus.
  const decoded = (key = ""): string =>
    page.EncodingType === "url" ? decodeURIComponent(key.replaceAll("+", " ")) : key;
  return [
    ...(page.Contents ?? []).map(({ Key, Size = 0 }) => ({ key: decoded(Key), bytes: Size })),
    ...(page.CommonPrefixes ?? []).map(({ Prefix }) => ({ key: decoded(Prefix), bytes: 0 })),
  ];
}

interface S3Object {
  readonly Bucket: string;
  readonly Key: string;
}

export class S3Bucket implements Bucket {
  readonly address: string;
  readonly #own: BucketAddress;
  readonly #source: BucketAddress;
  readonly #lane: Lane;
  readonly #clock: Clock;
  readonly #config: S3ClientConfig;
  #client: S3Client;
  /** Shared by all calls that the store refuses meanwhile. */
  #renewing: Promise<void> | undefined;
  /** False once the store has deleted single objects after it has rejected DeleteObjects. */
  #hasBatchDelete = true;
  #hasVersionIds = false;
  /** Undefined until the store has deleted something. Once true, it stays, as the versions do. */
  #hasDeleteMarkers: boolean | undefined;

  constructor(parts: S3BucketParts) {
    this.address = parts.address.text;
    this.#own = parts.address;
    this.#source = parts.source;
    this.#lane = parts.lane;
    this.#clock = parts.clock;
    this.#config = configOf(parts);
    this.#client = new S3Client(this.#config);
  }

  /** A version id doesn't prove that deleted objects stay, so a deletion has the last word. */
  get keepsVersions(): boolean {
    return this.#hasDeleteMarkers ?? this.#hasVersionIds;
  }

  async put(key: string, buffers: readonly Buffer[], signal: AbortSignal): Promise<void> {
    await this.#call(signal, async (abortSignal) => {
      const command = new PutObjectCommand({
        ...this.#object(key),
        ContentLength: buffers.reduce((sum, { length }) => sum + length, 0),
        ContentMD5: await md5Of(buffers, this.#lane, abortSignal),
        Body: streamOf(buffers, this.#lane),
      });
      const { ETag, VersionId = "null" } = await this.#client.send(command, { abortSignal });
      if (ETag === undefined) throw unexpectedResponse("doesn't confirm the upload");
      this.#hasVersionIds ||= VersionId !== "null";
    });
  }

  async get(key: string, range: ByteRange | undefined, signal: AbortSignal): Promise<Buffer> {
    return this.#get(this.#object(key), range, signal);
  }

  async #get(object: S3Object, range: ByteRange | undefined, signal: AbortSignal): Promise<Buffer> {
    return this.#call(signal, async (abortSignal) => {
      const Range =
        range && `bytes=${String(range.position)}-${String(range.position + range.bytes - 1)}`;
      const command = new GetObjectCommand({ ...object, Range });
      const answer = await this.#client.send(command, { abortSignal });
      const body = answer.Body as AsyncIterable<Buffer>;
      const { ContentLength: contentLength, ContentRange: contentRange } = answer;
      if (answer.$metadata.httpStatusCode === 206 && contentRange === undefined) {
        throw unexpectedResponse("doesn't name its range");
      }
      return receive({ body, contentLength, contentRange }, range);
    });
  }

  async list(request: ListRequest, signal: AbortSignal): Promise<ListPage> {
    const { prefix, after = "", page, isShallow } = request;
    return this.#call(signal, async (abortSignal) => {
      const { Bucket, Key: Prefix } = this.#object(prefix);
      const command = new ListObjectsV2Command({
        Bucket,
        Prefix,
        EncodingType: "url",
        Delimiter: isShallow === true ? "/" : undefined,
        StartAfter: after === "" || page !== undefined ? undefined : this.#own.root + after,
        ContinuationToken: page,
      });
      const answer = await this.#client.send(command, { abortSignal }).catch(throwAboutBucket);
      // A listing that only seems complete would make objects look lost.
      if (answer.IsTruncated === undefined) throw unexpectedResponse("isn't a listing");
      const next = answer.IsTruncated ? (answer.NextContinuationToken ?? "") : undefined;
      if (next === "" || (next !== undefined && next === page)) {
        throw unexpectedResponse("has no valid continuation token");
      }
      const objects = listedIn(answer)
        .filter(({ key }) => key.startsWith(Prefix))
        .map(({ key, bytes }) => ({ key: key.slice(this.#own.root.length), bytes }))
        .filter(({ key }) => key > after)
        .sort((one, other) => (one.key < other.key ? -1 : 1));
      return { objects, next };
    });
  }

  async copy(from: string, to: string, signal: AbortSignal): Promise<void> {
    await this.#call(signal, async (abortSignal) => {
      const source = this.#object(from, this.#source);
      const CopySource = `${source.Bucket}/${source.Key}`
        .split("/")
        .map(encodeURIComponent)
        .join("/");
      const command = new CopyObjectCommand({ ...this.#object(to), CopySource });
      const sent = this.#client.send(command, { abortSignal });
      const { CopyObjectResult } = await sent.catch(async (error: unknown) => {
        // SeaweedFS answers like this if the source is missing. A read tells whether it is.
        const isUnclear = (error as Error).name === "InvalidArgument";
        if (isUnclear) await this.#get(source, { position: 0, bytes: 1 }, abortSignal);
        throw error;
      });
      if (CopyObjectResult?.ETag === undefined)
        throw unexpectedResponse("doesn't confirm the copy");
    });
  }

  async remove(keys: readonly string[], signal: AbortSignal): Promise<void> {
    assert(keys.length <= removeCountMax, "a call removes a limited number of objects");
    if (keys.length === 0) return;
    await this.#call(signal, async (abortSignal) => {
      try {
        if (this.#hasBatchDelete) {
          await this.#removeBatch(keys, abortSignal);
          return;
        }
      } catch (error) {
        if (!isUnknownCall(error)) throwAboutBucket(error);
      }
      await this.#removeEach(keys, abortSignal);
      this.#hasBatchDelete = false;
    });
  }

  async #removeBatch(keys: readonly string[], abortSignal: AbortSignal): Promise<void> {
    const Objects = keys.map((key) => ({ Key: this.#object(key).Key }));
    const command = withMd5(
      new DeleteObjectsCommand({ Bucket: this.#own.name, Delete: { Objects } }),
    );
    const { Deleted = [], Errors = [] } = await this.#client.send(command, { abortSignal });
    if (Deleted.length + Errors.length === 0)
      throw unexpectedResponse("doesn't confirm the deletion");
    for (const { DeleteMarker = false } of Deleted) this.#hasDeleteMarkers ||= DeleteMarker;
    const failed = Errors.find(({ Code }) => Code !== "NoSuchKey");
    if (failed === undefined) return;
    const missing = Errors.filter(({ Code }) => Code === "NoSuchKey");
    const gone = new Set([...Deleted, ...missing].map(({ Key }) => Key));
    throw new KeptObjects(
      bucketErrorOf({ name: failed.Code, $metadata: { httpStatusCode: 200 } }),
      keys.filter((key) => !gone.has(this.#object(key).Key)),
    );
  }

  async #removeEach(keys: readonly string[], abortSignal: AbortSignal): Promise<void> {
    setMaxListeners(Infinity, abortSignal);
    const failed = new Map<string, BucketError>();
    const remove = async (key: string): Promise<void> => {
      try {
        const command = new DeleteObjectCommand(this.#object(key));
        const { DeleteMarker = false } = await this.#client.send(command, { abortSignal });
        this.#hasDeleteMarkers ||= DeleteMarker;
      } catch (thrown) {
        const error = bucketErrorOf(thrown);
        if (error.fault === "not-found") return;
        // So many failures aren't about single objects.
        if (failed.set(key, error).size >= 4 * singleDeletesMax) throw thrown;
      }
    };
    for (let from = 0; from < keys.length; from += singleDeletesMax) {
      abortSignal.throwIfAborted();
      await Promise.all(keys.slice(from, from + singleDeletesMax).map(remove));
    }
    const [first] = failed.values();
    if (first !== undefined) throw new KeptObjects(first, [...failed.keys()]);
  }

  close(): void {
    this.#client.destroy();
  }

  #object(key: string, { name, root } = this.#own): S3Object {
    // Some servers resolve such a key, and would reach beyond the prefix.
    if (key.split("/").includes("..")) {
      throw new BucketError("refused", "An object key can't have '..' as a path segment.");
    }
    return { Bucket: name, Key: root + key };
  }

  /** A step of its own, because an error of STS looks like one of the store. */
  async #awaitCredentials(loading: Promise<unknown>, signal: AbortSignal): Promise<void> {
    const timeoutError = (): Error => Object.assign(new Error(), { code: "ETIMEDOUT" });
    const limit = { clock: this.#clock, timeoutMs: credentialsMsMax, timeoutError, signal };
    try {
      await withTimeout(limit, async () => loading);
    } catch (error) {
      signal.throwIfAborted();
      throw credentialsErrorOf(error);
    }
  }

  /** Loads the credentials again, because the store has refused them. */
  async #renewCredentials(): Promise<void> {
    const { credentials, requestHandler } = this.#client.config;
    // By itself, the library renews only credentials that expire. Those in a file don't.
    const { expiration } = await credentials({ forceRefresh: true });
    if (expiration === undefined || expiration.getTime() > this.#clock.wallNow()) return;
    // If STS fails, the library hides the error, returns the expired credentials, and doesn't ask
    // again for a minute. A new client has none to return, so it gets new ones or the error.
    const client = new S3Client({ ...this.#config, requestHandler });
    await client.config.credentials();
    this.#client = client;
  }

  /** Makes a call. If it fails or is aborted, its connection ends, even in the middle of a body. */
  async #call<Result>(
    signal: AbortSignal,
    run: (abortSignal: AbortSignal) => Promise<Result>,
  ): Promise<Result> {
    signal.throwIfAborted();
    // Many calls may share a signal, and Node.js would print a warning about that.
    setMaxListeners(Infinity, signal);
    const request = new AbortController();
    try {
      // The library doesn't look at its signal while it waits for credentials.
      await this.#awaitCredentials(this.#client.config.credentials(), signal);
      return await unlessAborted(run(request.signal), signal);
    } catch (error) {
      request.abort();
      signal.throwIfAborted();
      if (mayNeedNewCredentials(error)) {
        this.#renewing ??= this.#renewCredentials().finally(() => (this.#renewing = undefined));
        await this.#awaitCredentials(this.#renewing, signal);
      }
      throw bucketErrorOf(error);
    }
  }
}
