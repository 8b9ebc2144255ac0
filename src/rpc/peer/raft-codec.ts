/**
 * A hand-written protobuf codec for Raft messages, `raft.v1.ExchangeRequest`.
 *
 * Any other protobuf codec can read and write the same bytes. This codec copies entries once when
 * encoding and never when decoding, whereas a generated codec copies them five times. This codec
 * also refuses malformed input that a generated decoder accepts: a field of the wrong type, two
 * messages in one, or a number above 2^53-1.
 *
 * A message doesn't contain its sender and receiver, because the stream's handshake names them.
 * Invariants: decodeMessage(encodeMessage(m)) equals m. For any bytes, decodeMessage either returns
 * a well-formed message or throws a ProglogError.
 *
 *     ExchangeRequest: 1 group (always 0), 2 term, one Raft message in its field of the oneof
 *     (`memberFields`), 12 the sender's time and 13 the cluster's. The fields of a Raft message are
 *     varints, numbered from 1 in the order of `valuesOf`. Only field 5 of an append request is
 *     different: the frames of its entries, as bytes.
 */
import { assertNever, assertSafe } from "../../common/assert.ts";
import { ProglogError } from "../../common/errors.ts";
import { fitnesses } from "../../raft/message.ts";
import type {
  AppendEntriesRequest,
  AppendEntriesResponse,
  Entry,
  Message,
  NodeId,
} from "../../raft/message.ts";
import { decodeEntries, encodeEntries } from "../../replica/entry-frame.ts";
import type { TimedMessage } from "../../replica/transport.ts";
import {
  FieldReader,
  FieldWriter,
  fieldBytes,
  lengthFieldBytes,
  presentLengthFieldBytes,
} from "../../wire/protobuf.ts";

/** The two ends of a stream, from its handshake. */
export interface Ends {
  readonly from: NodeId;
  readonly to: NodeId;
}

type MessageType = Message["type"];
type Writable<T> = { -readonly [Name in keyof T]: T[Name] };

const groupField = 1;
const termField = 2;
const wallField = 12;
const clusterField = 13;
const framesField = 5;
const noFrames = Buffer.alloc(0);

/** The field number of each member of the oneof. */
const memberFields: Readonly<Record<MessageType, number>> = {
  voteRequest: 3,
  voteResponse: 4,
  appendRequest: 5,
  appendResponse: 6,
  snapshotOffer: 7,
  snapshotResponse: 8,
  readIndexRequest: 9,
  readIndexResponse: 10,
  timeoutNow: 11,
};
const memberTypes = new Map(
  Object.entries(memberFields).map(([type, field]) => [field, type as MessageType]),
);

/** The number of varint fields in each member. */
const varintCounts: Readonly<Record<MessageType, number>> = {
  voteRequest: 5,
  voteResponse: 4,
  appendRequest: 6,
  appendResponse: 7,
  snapshotOffer: 3,
  snapshotResponse: 3,
  readIndexRequest: 1,
  readIndexResponse: 3,
  timeoutNow: 0,
};

/** Encodes a message into a buffer of exactly the right size. */
export function encodeMessage(message: TimedMessage): Buffer {
  // A clock may be set to any time.
  const wallMs = Math.max(0, message.wallMs ?? 0);
  const clusterMs = Math.max(0, message.clusterMs ?? 0);
  const values = valuesOf(message);
  const frames = message.type === "appendRequest" ? encodeEntries(message.entries) : [];
  const framesBytes = frames.reduce((sum, frame) => sum + frame.length, 0);
  let memberBytes = lengthFieldBytes(framesBytes);
  for (const value of values) memberBytes += safeFieldBytes(value);

  const writer = new FieldWriter(
    safeFieldBytes(message.term) +
      presentLengthFieldBytes(memberBytes) +
      safeFieldBytes(wallMs) +
      safeFieldBytes(clusterMs),
  );
  writer.varintField(termField, message.term);
  writer.startBytesField(memberFields[message.type], memberBytes);
  for (const [index, value] of values.entries()) writer.varintField(index + 1, value);
  if (framesBytes > 0) writer.startBytesField(framesField, framesBytes);
  for (const frame of frames) writer.append(frame);
  writer.varintField(wallField, wallMs);
  writer.varintField(clusterField, clusterMs);
  return writer.finish();
}

function safeFieldBytes(value: number): number {
  assertSafe(value, "a number in a Raft message");
  return fieldBytes(value);
}

/**
 * Encodes messages, and reuses the bytes if an append request equals the previous one.
 *
 * A leader sends the same entries to every follower in the same turn, and the encoded message
 * doesn't contain the receiver. Encoding the message for each follower would copy every record
 * again.
 */
export class MessageEncoder {
  #last: { readonly request: AppendEntriesRequest; readonly wire: Buffer } | undefined;

  encode(message: TimedMessage): Buffer {
    if (message.type !== "appendRequest" || message.entries.length === 0 || "wallMs" in message) {
      return encodeMessage(message);
    }
    if (this.#last !== undefined && isSameAppend(this.#last.request, message)) {
      return this.#last.wire;
    }
    const wire = encodeMessage(message);
    this.#last = { request: message, wire };
    return wire;
  }
}

function isSameAppend(one: AppendEntriesRequest, other: AppendEntriesRequest): boolean {
  return (
    one.term === other.term &&
    one.prevIndex === other.prevIndex &&
    one.prevTerm === other.prevTerm &&
    one.commitIndex === other.commitIndex &&
    one.round === other.round &&
    one.isFailing === other.isFailing &&
    one.entries.length === other.entries.length &&
    one.entries.every((entry, ordinal) => entry === other.entries[ordinal])
  );
}

/** The varint fields of a message, from field 1 on. A boolean is 0 or 1. */
function valuesOf(message: Message): number[] {
  const flag = Number;
  switch (message.type) {
    case "voteRequest": {
      const { lastIndex, lastTerm, preVote, transfer, isUnfit = false } = message;
      return [lastIndex, lastTerm, flag(preVote), flag(transfer), flag(isUnfit)];
    }
    case "voteResponse": {
      const { granted, preVote, slowLeaders = 0, spareBytes = -1 } = message;
      return [flag(granted), flag(preVote), slowLeaders, spareBytes + 1];
    }
    case "appendRequest": {
      const { prevIndex, prevTerm, commitIndex, round, isFailing = false } = message;
      // A 0 isn't written, so it leaves its number to the frames.
      return [prevIndex, prevTerm, commitIndex, round, 0, flag(isFailing)];
    }
    case "appendResponse": {
      const { rejected, index, conflictTerm, conflictIndex, round, spareBytes = -1 } = message;
      const fitness = message.fitness === undefined ? 0 : fitnesses.indexOf(message.fitness) + 1;
      return [flag(rejected), index, conflictTerm, conflictIndex, round, spareBytes + 1, fitness];
    }
    case "snapshotOffer":
      return [message.index, message.snapshotTerm, message.round];
    case "snapshotResponse":
      return [flag(message.rejected), message.index, message.round];
    case "readIndexRequest":
      return [message.readId];
    case "readIndexResponse":
      return [message.readId, message.index, flag(message.rejected)];
    case "timeoutNow":
      return [];
    default:
      return assertNever(message, "message");
  }
}

/**
 * Decodes a message. The data of its entries are views of `wire`, so the buffer must not be reused.
 *
 * @throws ProglogError `invalid-request` with the reason if the bytes are malformed.
 */
export function decodeMessage(wire: Buffer, ends: Ends): TimedMessage {
  const reader = new FieldReader(wire);
  let term = 0;
  let [wallMs, clusterMs] = [0, 0];
  let member: { readonly type: MessageType; readonly reader: FieldReader } | undefined;
  for (let field = reader.nextField(); field !== 0; field = reader.nextField()) {
    const type = memberTypes.get(field);
    if (field === groupField) {
      if (reader.safeInteger("group") !== 0) throw refusal("it is for an unknown Raft group");
    } else if (field === termField) {
      term = reader.safeInteger("term");
    } else if (field === wallField) {
      wallMs = reader.safeInteger("wall_ms");
    } else if (field === clusterField) {
      clusterMs = reader.safeInteger("cluster_ms");
    } else if (type !== undefined) {
      if (member !== undefined) throw refusal("it contains two messages");
      member = { type, reader: reader.message() };
    } else {
      reader.skip();
    }
  }
  if (member === undefined) throw refusal("it contains no message of a known type");
  const message = readMember(member.reader, member.type, { term, ...ends });
  return wallMs === 0 ? message : { ...message, wallMs, ...(clusterMs > 0 && { clusterMs }) };
}

function readMember(
  reader: FieldReader,
  type: MessageType,
  head: Ends & { term: number },
): Message {
  const varintCount = varintCounts[type];
  const values = new Array<number>(varintCount).fill(0);
  let frames: Buffer = noFrames;
  for (let field = reader.nextField(); field !== 0; field = reader.nextField()) {
    if (type === "appendRequest" && field === framesField) frames = reader.bytes();
    else if (field <= varintCount) values[field - 1] = reader.safeInteger("A number");
    else reader.skip();
  }
  return messageOf(type, values, frames, head);
}

/** Builds a message from its fields, the reverse of `valuesOf`. */
function messageOf(
  type: MessageType,
  values: readonly number[],
  frames: Buffer,
  head: Ends & { readonly term: number },
): Message {
  const [a = 0, b = 0, c = 0, d = 0, e = 0, f = 0] = values;
  const { from, to, term } = head;
  switch (type) {
    case "voteRequest":
      return {
        from,
        to,
        term,
        type,
        lastIndex: a,
        lastTerm: b,
        preVote: c !== 0,
        transfer: d !== 0,
        ...(e !== 0 && { isUnfit: true }),
      };
    case "voteResponse":
      return {
        from,
        to,
        term,
        type,
        granted: a !== 0,
        preVote: b !== 0,
        ...(c > 0 && { slowLeaders: c }),
        ...(d > 0 && { spareBytes: d - 1 }),
      };
    case "appendRequest": {
      const position = { prevIndex: a, prevTerm: b, term };
      const entries = checkedEntries(frames, position);
      const request = {
        from,
        to,
        term,
        type,
        prevIndex: a,
        prevTerm: b,
        entries,
        commitIndex: c,
        round: d,
      };
      return f === 0 ? request : { ...request, isFailing: true };
    }
    case "appendResponse":
      return appendResponseOf(values, head);
    case "snapshotOffer":
      return { from, to, term, type, index: a, snapshotTerm: b, round: c };
    case "snapshotResponse":
      return { from, to, term, type, rejected: a !== 0, index: b, round: c };
    case "readIndexRequest":
      return { from, to, term, type, readId: a };
    case "readIndexResponse":
      return { from, to, term, type, readId: a, index: b, rejected: c !== 0 };
    case "timeoutNow":
      return { from, to, term, type };
    default:
      return assertNever(type, "message type");
  }
}

function appendResponseOf(
  values: readonly number[],
  { from, to, term }: Ends & { readonly term: number },
): AppendEntriesResponse {
  const [rejected = 0, index = 0, conflictTerm = 0, conflictIndex = 0, round = 0] = values;
  const [, , , , , spareBytesPlusOne = 0, fitness = 0] = values;
  const answer: Writable<AppendEntriesResponse> = {
    from,
    to,
    term,
    type: "appendResponse",
    rejected: rejected !== 0,
    index,
    round,
    conflictTerm,
    conflictIndex,
  };
  if (spareBytesPlusOne > 0) answer.spareBytes = spareBytesPlusOne - 1;
  if (fitness > 0) answer.fitness = fitnesses[fitness - 1] ?? "unfit";
  return answer;
}

/**
 * Decodes entries and checks that they can be part of a Raft log: their indexes have no gaps, and
 * their terms never decrease or exceed the sender's.
 */
function checkedEntries(
  frames: Buffer,
  position: { readonly prevIndex: number; readonly prevTerm: number; readonly term: number },
): Entry[] {
  const entries = decodeEntries(frames);
  if (entries === undefined) throw refusal("the frame of an entry is damaged");
  let index = position.prevIndex;
  let term = position.prevTerm;
  for (const entry of entries) {
    if (entry.index !== index + 1) throw refusal("its entries aren't consecutive");
    if (entry.term < term || entry.term > position.term) {
      throw refusal("the term of an entry is below the one before it or above the sender's");
    }
    ({ index, term } = entry);
  }
  return entries;
}

function refusal(reason: string): ProglogError {
  return new ProglogError("invalid-request", `A Raft message is malformed: ${reason}.`);
}
