/**
 * The headers of requests and responses. On a connection, each message has its size in front, as an
 * i32.
 *
 * | message  | header                                                                |
 * | -------- | --------------------------------------------------------------------- |
 * | request  | i16 key, i16 version, i32 correlation id, client id, tags if flexible |
 * | response | i32 correlation id, tags if flexible                                  |
 *
 * The client id always has an i16 length. A response of ApiVersions never has tags in its header,
 * because the client doesn't know yet which versions the broker has.
 */
import { MalformedError, Reader } from "./reader.ts";
import type { Layout } from "./reader.ts";
import type { Type } from "./types.ts";
import { Writer } from "./writer.ts";

export const produceKey = 0;
export const apiVersionsKey = 18;

/** The part of an API that the codec uses. */
export interface Tables<Request = unknown, Response = unknown> {
  readonly key: number;
  /** Kafka's name, such as `Produce`. */
  readonly name: string;
  /** The first and the last version that are offered. */
  readonly versions: readonly [number, number];
  /** The first flexible version; undefined if all versions are plain. */
  readonly flexibleFrom?: number;
  readonly request: Type<Request>;
  readonly response: Type<Response>;
}

export interface Decoded<Api extends Tables> {
  readonly api: Api;
  readonly version: number;
  readonly correlationId: number;
  readonly clientId: string;
  readonly request: unknown;
  /** The number of items in all lists of the request. */
  readonly itemCount: number;
}

function layoutOf({ flexibleFrom = Infinity }: Tables, version: number): Layout {
  return { version, isFlexible: version >= flexibleFrom };
}

/**
 * Reads a request without its size. Bytes after its end are ignored, because librdkafka sends some.
 * An unknown version of ApiVersions keeps its number, and is read as version 0.
 *
 * @throws MalformedError for bad bytes, and for an API or a version that isn't offered.
 */
export function decodeRequest<Api extends Tables>(
  bytes: Buffer,
  apis: ReadonlyMap<number, Api>,
): Decoded<Api> {
  const header = new Reader(bytes, { version: 0, isFlexible: false });
  const key = header.int16();
  const version = header.int16();
  const correlationId = header.int32();
  const clientId = header.take(Math.max(0, header.length(2))).toString();
  const api = apis.get(key);
  if (api === undefined) throw new MalformedError(`The API ${key} isn't supported.`);
  const isOffered = version >= api.versions[0] && version <= api.versions[1];
  if (!isOffered && key !== apiVersionsKey) {
    throw new MalformedError(`Version ${version} of ${api.name} isn't supported.`);
  }
  const body = new Reader(bytes, layoutOf(api, isOffered ? version : 0), header.at);
  body.skipTags();
  const request = api.request.read(body);
  return { api, version, correlationId, clientId, request, itemCount: body.itemCount };
}

/** The pieces of a response, with its size. @throws RangeError if it's too large. */
export function encodeResponse(
  { api, version, correlationId }: Pick<Decoded<Tables>, "api" | "version" | "correlationId">,
  response: unknown,
): Buffer[] {
  const writer = new Writer(layoutOf(api, version <= api.versions[1] ? Math.max(0, version) : 0));
  writer.int32(0);
  writer.int32(correlationId);
  if (api.key !== apiVersionsKey) writer.endTags();
  api.response.write(writer, response);
  const pieces = writer.finish();
  pieces[0]?.writeInt32BE(bytesOf(pieces) - 4);
  return pieces;
}

export function bytesOf(pieces: readonly Buffer[]): number {
  return pieces.reduce((sum, piece) => sum + piece.length, 0);
}
