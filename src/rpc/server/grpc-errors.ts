/**
 * Converts errors to what a gRPC server sends: a status, with `google.rpc` details in the trailer
 * `grpc-status-details-bin`. wire/call-errors.ts converts them back.
 *
 * An error that isn't in the error table is sent as `internal`, without its text.
 */
import { Metadata, status } from "@grpc/grpc-js";
import type { StatusObject } from "@grpc/grpc-js";

import { ProglogError } from "../../common/errors.ts";
import type { ErrorFields } from "../../common/errors.ts";
import type { Any } from "../../gen/google/protobuf/any.ts";
import { ErrorInfo, RetryInfo } from "../../gen/google/rpc/error_details.ts";
import { Status } from "../../gen/google/rpc/status.ts";
import type { ProduceError } from "../../gen/log/v1/log.ts";
import {
  detailTypePrefix,
  errorDomain,
  leaderKeys,
  retryAfterField,
  statusDetailsKey,
  takenToText,
} from "../../wire/described-error.ts";
import type { TextFields } from "../../wire/described-error.ts";

/** The delay before a retry, unless the error has its own. */
const retryAfterMsDefault = 1000;
/** Maximum number of characters of an error's text in a header, because HTTP/2 limits headers. */
const textLengthMax = 2048;
/**
 * For the message and the details, as they are sent. The clients for Java, Python and C++ accept
 * 8 KiB, including the other headers.
 */
const trailerBytesMax = 7 * 1024;
/** Ever shorter forms of an error. Programs compare its fields, so the message goes first. */
const shortForms = [
  { message: 512, field: textLengthMax },
  { message: 64, field: textLengthMax },
  { message: 64, field: 256 },
  { message: 64, field: 64 },
];

/** Shortens a text and replaces lone surrogates, which a header can't contain. */
function headerText(text: string): string {
  return Buffer.from(text.slice(0, textLengthMax)).toString();
}

function shortened(text: string, lengthMax: number): string {
  return text.length > lengthMax ? headerText(`${text.slice(0, lengthMax)}…`) : text;
}

function fieldsToText(fields: ErrorFields): TextFields {
  const text: TextFields = {};
  for (const [name, value] of Object.entries(fields)) {
    if (value === null || typeof value === "object") continue;
    text[name] = headerText(String(value));
  }
  return text;
}

function errorInfo(error: ProglogError, lengthMax: number): ErrorInfo {
  const metadata = fieldsToText(error.fields);
  metadata["retryable"] = String(error.retryable);
  if (error.outcome !== null) metadata["outcome"] = error.outcome;
  const { leader } = error;
  if (leader !== undefined) {
    for (const name of ["id", "name", "rpcAddr", "httpAddr"] as const) {
      metadata[leaderKeys[name]] = headerText(leader[name]);
    }
  }
  for (const [name, text] of Object.entries(metadata)) metadata[name] = shortened(text, lengthMax);
  Object.assign(metadata, takenToText(error, 2048));
  return { reason: error.code, domain: errorDomain, metadata };
}

function any(type: "ErrorInfo" | "RetryInfo", value: Uint8Array): Any {
  return { typeUrl: detailTypePrefix + type, value: Buffer.from(value) };
}

/**
 * The gRPC status of an error. Some errors have the status OK in the table, because the record is
 * committed. They become DEADLINE_EXCEEDED, because a failed call can't have the status OK.
 */
export function statusCode(error: ProglogError): status {
  // eslint-disable-next-line @typescript-eslint/no-unsafe-enum-assignment -- a number of the enum
  const code: status = error.grpc;
  return code === status.OK ? status.DEADLINE_EXCEEDED : code;
}

/** Converts an error to what a gRPC server sends. */
export function statusFrom(error: ProglogError): StatusObject {
  let message = headerText(error.message);
  let wire = detailsOf(error, message, textLengthMax);
  for (const form of shortForms) {
    if (encodeURI(message).length + (wire.length * 4) / 3 <= trailerBytesMax) break;
    message = shortened(message, form.message);
    wire = detailsOf(error, message, form.field);
  }
  const metadata = new Metadata();
  metadata.set(statusDetailsKey, Buffer.from(wire));
  return { code: statusCode(error), details: message, metadata };
}

function detailsOf(error: ProglogError, message: string, fieldLengthMax: number): Uint8Array {
  const details = [any("ErrorInfo", ErrorInfo.encode(errorInfo(error, fieldLengthMax)).finish())];
  if (error.retryable) {
    const delayMs = Math.max(0, error.retryAfterMs ?? retryAfterMsDefault);
    const seconds = Math.floor(delayMs / 1000);
    const nanos = Math.round((delayMs - seconds * 1000) * 1e6);
    const retryDelay = { seconds: BigInt(seconds), nanos };
    details.push(any("RetryInfo", RetryInfo.encode({ retryDelay }).finish()));
  }
  return Status.encode({ code: statusCode(error), message, details }).finish();
}

/** True if an error points to a bug, so that it must be logged with its stack. */
export function isUnexpected(thrown: unknown): boolean {
  return !(thrown instanceof ProglogError) || thrown.code === "internal";
}

/** Converts an error to the form that it has in the answer to a batch. */
export function produceErrorFrom(error: ProglogError): ProduceError {
  const { leader, retryAfterMs } = error;
  const fields = { ...fieldsToText(error.fields), ...takenToText(error) };
  if (retryAfterMs !== undefined) fields[retryAfterField] = String(Math.ceil(retryAfterMs));
  return {
    code: error.code,
    detail: headerText(error.message),
    retryable: error.retryable,
    outcome: error.outcome ?? "",
    fields,
    leader: leader === undefined ? undefined : { ...leader, isLeader: true, voter: true },
  };
}
