/**
 * The messages and the limits of `Calls`, the stream that frequent operations share (ADR-0083).
 * They are those of proto/log/v1/log.proto, but the codec doesn't copy requests and answers.
 *
 * An encoder writes a message with one item. Such messages can be joined into one.
 */
import { LogService } from "../gen/log/v1/log.ts";
import {
  fieldBytes,
  FieldReader,
  FieldWriter,
  lengthFieldBytes,
  presentLengthFieldBytes,
} from "./protobuf.ts";

export const callsPath = LogService.calls.path;

/** For one stream: the calls without an answer, and the size of a request and of a message. */
export const sharedMax = { calls: 1024, requestBytes: 16 * 1024, messageBytes: 64 * 1024 };

/** A `SharedCall`. Without a method, it cancels the call with its id. */
export interface CallItem {
  readonly id: number;
  readonly method: string;
  readonly request: Buffer;
  readonly timeoutMs: number;
  readonly traceparent: string;
  readonly isForwarded: boolean;
}

/** A `SharedAnswer`. Its `kind` is an `AnswerKind`, unless the node is of a later release. */
export interface AnswerItem {
  readonly id: number;
  readonly kind: number;
  readonly body: Buffer;
}

type Draft<Item> = { -readonly [Key in keyof Item]: Item[Key] };

export const noBytes: Buffer = Buffer.alloc(0);

export function cancellationOf(id: number): CallItem {
  return { id, method: "", request: noBytes, timeoutMs: 0, traceparent: "", isForwarded: false };
}

export function encodeCall(call: CallItem): Buffer {
  const { id, method, request, timeoutMs, traceparent } = call;
  const traceBytes = Buffer.byteLength(traceparent);
  const writer = itemWriter(
    fieldBytes(id) +
      lengthFieldBytes(method.length) +
      lengthFieldBytes(request.length) +
      fieldBytes(timeoutMs) +
      lengthFieldBytes(traceBytes) +
      fieldBytes(Number(call.isForwarded)),
  );
  writer.varintField(1, id);
  writer.textField(2, method, method.length);
  writer.bytesField(3, request);
  writer.varintField(4, timeoutMs);
  writer.textField(5, traceparent, traceBytes);
  writer.varintField(6, Number(call.isForwarded));
  return writer.finish();
}

/** @throws ProglogError `invalid-request` */
export function decodeCalls(wire: Buffer): CallItem[] {
  return itemsIn(wire, (reader) => {
    const call: Draft<CallItem> = cancellationOf(0);
    for (let field = reader.nextField(); field !== 0; field = reader.nextField()) {
      if (field === 1) call.id = reader.uint32("id");
      else if (field === 2) call.method = reader.lenientText();
      else if (field === 3) call.request = reader.bytes();
      else if (field === 4) call.timeoutMs = reader.uint32("timeout_ms");
      else if (field === 5) call.traceparent = reader.lenientText();
      else if (field === 6) call.isForwarded = reader.uint64() !== 0;
      else reader.skip();
    }
    return call;
  });
}

export function encodeAnswer({ id, kind, body }: AnswerItem): Buffer {
  const writer = itemWriter(fieldBytes(id) + fieldBytes(kind) + lengthFieldBytes(body.length));
  writer.varintField(1, id);
  writer.varintField(2, kind);
  writer.bytesField(3, body);
  return writer.finish();
}

/** A `CallsResponse` that has only the field `busy`. */
export const busyMark: Buffer = Buffer.from([2 << 3, 1]);

/** @param onBusy Called if the message has that mark. @throws ProglogError `invalid-request` */
export function decodeAnswers(wire: Buffer, onBusy?: () => void): AnswerItem[] {
  const read = (reader: FieldReader): AnswerItem => {
    const answer: Draft<AnswerItem> = { id: 0, kind: 0, body: noBytes };
    for (let field = reader.nextField(); field !== 0; field = reader.nextField()) {
      if (field === 1) answer.id = reader.uint32("id");
      else if (field === 2) answer.kind = reader.uint32("kind");
      else if (field === 3) answer.body = reader.bytes();
      else reader.skip();
    }
    return answer;
  };
  return itemsIn(wire, read, onBusy);
}

/** Joins buffers, without copying a single one. */
export function joined(parts: readonly Buffer[]): Buffer {
  return (parts.length === 1 ? parts[0] : undefined) ?? Buffer.concat(parts);
}

function itemWriter(bytes: number): FieldWriter {
  const writer = new FieldWriter(presentLengthFieldBytes(bytes));
  writer.startBytesField(1, bytes);
  return writer;
}

function itemsIn<Item>(
  wire: Buffer,
  read: (reader: FieldReader) => Item,
  onBusy?: () => void,
): Item[] {
  const reader = new FieldReader(wire);
  const items: Item[] = [];
  for (let field = reader.nextField(); field !== 0; field = reader.nextField()) {
    if (field === 1) items.push(read(reader.message()));
    else if (field !== 2 || onBusy === undefined) reader.skip();
    else if (reader.uint64() !== 0) onBusy();
  }
  return items;
}
