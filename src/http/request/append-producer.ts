/**
 * Reads the producer of an append: an id with a sequence, or an Idempotency-Key. With a producer, a
 * retry is safe.
 *
 * Invariant: names that arrive as different bytes stay different. A name that isn't UTF-8 is
 * refused, because decoding it could make it equal to another client's name.
 */
import { isUtf8 } from "node:buffer";
import type { IncomingMessage } from "node:http";

import {
  keyedProducer,
  namedProducer,
  producerNameBytesMax,
} from "../../service/records/producer.ts";
import type { ProducerSequence } from "../../service/records/producer.ts";
import { integer } from "../openapi/description.ts";
import { producerId } from "../openapi/schemas.ts";
import { integerField, invalid, isText } from "./json-body.ts";
import type { Query } from "./query.ts";

/** The fields of a request that name its producer. */
interface ProducerFields {
  readonly producerId: string | undefined;
  readonly sequence: number | undefined;
  readonly idempotencyKey: string | undefined;
  readonly since: number | undefined;
}

const headerName = "Idempotency-Key";

/** The OpenAPI description of the header. */
export const idempotencyKey = {
  name: headerName,
  in: "header",
  description: "A new name for each append; a repeat with the same name adds nothing",
  schema: producerId,
} as const;

/**
 * The request's Idempotency-Key. Any quotes count as part of the key.
 *
 * @param name Another header that has the key, in lower case.
 * @throws ProglogError `invalid-request` if it is given twice, isn't UTF-8 or has a wrong length.
 */
export function idempotencyKeyOf(request: IncomingMessage, name = headerName): string | undefined {
  const lowerName = name === headerName ? "idempotency-key" : name;
  const value = request.headers[lowerName];
  if (typeof value !== "string") return undefined;
  if (request.headersDistinct[lowerName]?.length !== 1) {
    throw invalid(`The header ${name} is given twice.`, name);
  }
  // Node.js has decoded the header as Latin-1, but clients send UTF-8. This gets the bytes back.
  const bytes = Buffer.from(value, "latin1");
  if (!isUtf8(bytes)) throw invalid(`The header ${name} isn't UTF-8.`, name);
  const key = bytes.toString("utf8");
  checkBytes(name, key);
  return key;
}

/**
 * The producer that a JSON body names.
 *
 * @throws ProglogError `invalid-request` that names the wrong or missing field.
 */
export function producerOfFields(
  fields: Readonly<Record<string, unknown>>,
  idempotencyKey: string | undefined,
): ProducerSequence | undefined {
  const { producerId } = fields;
  if (producerId !== undefined && !isText(producerId)) {
    throw invalid("The field producerId must be a string.", "producerId");
  }
  const sequence = integerField("sequence", fields["sequence"], integer);
  const since = integerField("since", fields["since"], integer);
  return producerOf({ producerId, sequence, idempotencyKey, since });
}

/**
 * The producer that a query names.
 *
 * @throws ProglogError `invalid-request` that names the wrong or missing parameter.
 */
export function producerOfQuery(
  query: Query,
  idempotencyKey: string | undefined,
): ProducerSequence | undefined {
  const producerId = query.text("producerId");
  const [sequence, since] = [query.integer("sequence", integer), query.integer("since", integer)];
  return producerOf({ producerId, sequence, idempotencyKey, since });
}

function producerOf(fields: ProducerFields): ProducerSequence | undefined {
  const { since } = fields;
  const producer = namedIn(fields);
  if (since === undefined) return producer;
  if (producer !== undefined) return { ...producer, since };
  throw invalid(`The option "since" needs a producerId or the header ${headerName}.`, "producerId");
}

function namedIn(fields: ProducerFields): ProducerSequence | undefined {
  const { producerId, sequence, idempotencyKey } = fields;
  if (idempotencyKey !== undefined) {
    if (producerId === undefined && sequence === undefined) return keyedProducer(idempotencyKey);
    const what = `Give either producerId and sequence or the header ${headerName}, not both.`;
    throw invalid(what, headerName);
  }
  if (producerId === undefined && sequence === undefined) return undefined;
  if (producerId === undefined) {
    throw invalid(
      "A sequence needs a producerId, because it numbers that producer's appends.",
      "sequence",
    );
  }
  if (sequence === undefined) {
    throw invalid("A producerId needs a sequence, which numbers its appends.", "producerId");
  }
  checkBytes("producerId", producerId);
  return namedProducer(producerId, sequence);
}

function checkBytes(what: string, name: string): void {
  const bytes = Buffer.byteLength(name);
  if (bytes >= 1 && bytes <= producerNameBytesMax) return;
  throw invalid(`${what} must have 1 to ${String(producerNameBytesMax)} bytes.`, what);
}
