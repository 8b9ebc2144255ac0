/**
 * A faster codec for single-record messages whose record may have thousands of headers. The
 * generated codec takes a third of a second for the maximum number of headers.
 */
import { eachHeader, headerCountMax, recordWork } from "../common/record.ts";
import { ConsumeResponse, ProduceRequest, Record as WireRecord } from "../gen/log/v1/log.ts";
import { FieldReader, FieldWriter, lengthFieldBytes, presentLengthFieldBytes } from "./protobuf.ts";

/** If `headers` is there, the record's own headers are empty. */
export type SplitRequest = ProduceRequest & { readonly headers?: ReadonlyMap<string, string> };

const [produceRecordField, consumeRecordField, headersField] = [1, 2, 6];
/** Up to this size, and up to this work, the generated codec is quick enough. */
const [quickBytesMax, quickWorkMax] = [16 * 1024, 256];

/** @throws Error if the message is malformed. */
export function decodeSplitRequest(wire: Buffer): SplitRequest {
  if (wire.length <= quickBytesMax) return ProduceRequest.decode(wire);
  let record: Buffer | undefined;
  const rest = without(wire, produceRecordField, (reader) => (record = reader.bytes()));
  if (record === undefined) return ProduceRequest.decode(wire);
  const headers = new Map<string, string>();
  const bare = without(record, headersField, (reader) => {
    const entry = reader.message();
    // The record will be refused anyway.
    if (headers.size > headerCountMax) return;
    let [name, value] = ["", ""];
    for (let field = entry.nextField(); field !== 0; field = entry.nextField()) {
      if (field === 1) name = entry.lenientText();
      else if (field === 2) value = entry.lenientText();
      else entry.skip();
    }
    headers.set(name, value);
  });
  const request = { ...ProduceRequest.decode(rest), record: WireRecord.decode(bare) };
  return headers.size === 0 ? request : { ...request, headers };
}

/** Returns a message without the fields of one number, each of which `take` must read. */
function without(wire: Buffer, number: number, take: (reader: FieldReader) => unknown): Buffer {
  const reader = new FieldReader(wire);
  const kept: Buffer[] = [];
  let from = 0;
  for (let start = 0; start < wire.length; start = reader.position) {
    if (reader.nextField() !== number) {
      reader.skip();
      continue;
    }
    if (start > from) kept.push(wire.subarray(from, start));
    take(reader);
    from = reader.position;
  }
  return from === 0 ? wire : Buffer.concat([...kept, wire.subarray(from)]);
}

function workOf({ value, key, headers }: WireRecord): number {
  return recordWork({ value, key, headers });
}

export function encodeConsumeResponse({ record }: ConsumeResponse): Buffer {
  if (record === undefined || workOf(record) <= quickWorkMax) {
    return Buffer.from(ConsumeResponse.encode({ record }).finish());
  }
  const bare = WireRecord.encode({ ...record, headers: {} }).finish();
  const entries: { name: string; value: string; nameBytes: number; valueBytes: number }[] = [];
  let bytes = bare.length;
  eachHeader(record.headers, (value, name) => {
    const [nameBytes, valueBytes] = [Buffer.byteLength(name), Buffer.byteLength(value)];
    entries.push({ name, value, nameBytes, valueBytes });
    bytes += presentLengthFieldBytes(lengthFieldBytes(nameBytes) + lengthFieldBytes(valueBytes));
  });
  const writer = new FieldWriter(presentLengthFieldBytes(bytes));
  writer.startBytesField(consumeRecordField, bytes);
  writer.append(bare);
  for (const { name, value, nameBytes, valueBytes } of entries) {
    writer.startBytesField(
      headersField,
      lengthFieldBytes(nameBytes) + lengthFieldBytes(valueBytes),
    );
    writer.textField(1, name, nameBytes);
    writer.textField(2, value, valueBytes);
  }
  return writer.finish();
}
