/**
 * Refuses requests whose headers ask for something that no route can do. Serving such a request
 * would store the wrong bytes, or ignore a condition.
 */
import type { IncomingMessage } from "node:http";

import { ProglogError } from "../../common/errors.ts";
import { invalid } from "./json-body.ts";

/** Node.js removes only the coding `chunked` from a body. RFC 9112 §6.1 asks for the status 501. */
export class TransferCodingError extends ProglogError {
  constructor() {
    super(
      "unsupported-media-type",
      "The only supported Transfer-Encoding is chunked. To compress, use Content-Encoding: gzip.",
    );
  }

  override get http(): number {
    return 501;
  }
}

/** The error for a request that no route may get. */
export function headRefusal(
  { headers, httpVersion }: IncomingMessage,
  isRead: boolean,
): ProglogError | undefined {
  if (headers.host === undefined && httpVersion === "1.1")
    return invalid("An HTTP/1.1 request needs the header Host.");
  const coding = headers["transfer-encoding"];
  if (coding !== undefined && coding.toLowerCase() !== "chunked") return new TransferCodingError();
  // RFC 9110 §13.1 forbids ignoring these, and nothing that can be written has an entity tag.
  if (isRead || (headers["if-match"] ?? headers["if-none-match"]) === undefined) return undefined;
  return invalid(
    "A write can't have If-Match or If-None-Match. For a conditional append, use expectedOffset " +
      "or ifUnchanged. For other changes, use a ticket.",
  );
}
