import { crc32 } from "node:zlib";

import * as fc from "fast-check";
import { describe, expect, test } from "vitest";

import {
  allocateFrame,
  controlFrame,
  findFileId,
  frameAlignmentBytes,
  frameBody,
  frameBytes,
  frameBytesOf,
  frameHeaderBytes,
  frameKinds,
  framePreamble,
  framePreambleBytesMax,
  isBodyValid,
  isOfNewerVersion,
  readHeader,
  sealFrame,
  sealHeader,
  stampLocation,
  stampSlot,
} from "../../../src/storage/frame.ts";
import type { FrameHeader } from "../../../src/storage/frame.ts";

const fields = {
  kind: frameKinds.records,
  key: 0x0102030405,
  term: 0x1112131415,
  fileId: 0x2122232425,
  barrier: 0x3132333435,
  timestampMs: 0x018bcfe56800,
  count: 2,
};

function build(
  header: Partial<Omit<FrameHeader, "bodyCrc">>,
  preamble: Buffer,
  body: Buffer,
): Buffer {
  const frame = allocateFrame(preamble.length, body.length);
  preamble.copy(frame, frameHeaderBytes);
  body.copy(frame, frameHeaderBytes + preamble.length);
  const lengths = { preambleBytes: preamble.length, bodyBytes: body.length };
  sealFrame(frame, { ...fields, ...header, ...lengths });
  return frame;
}

/** True if a reader accepts the frame at the position. */
function isWhole(buffer: Buffer, position = 0): boolean {
  const header = readHeader(buffer, position);
  return header !== undefined && isBodyValid(buffer, position, header);
}

describe("a frame", () => {
  test("has the bytes that docs/internals/formats.md describes", () => {
    const frame = build({}, Buffer.from("pre"), Buffer.from("body"));
    const golden = [
      "9d0d683a", // CRC-32 of bytes 4..64 and of the preamble
      "01", // version
      "03", // kind: records
      "0003", // preamble bytes
      "00000004", // body bytes
      "dba80bb2", // CRC-32 of the body
      "0000000102030405", // key
      "0000001112131415", // term
      "0000002122232425", // file id
      "0000003132333435", // barrier
      "0000018bcfe56800", // timestamp
      "00000002", // count
      "00000000",
      "707265", // "pre"
      "626f6479", // "body"
      "00", // padding
    ];
    expect(frame.toString("hex")).toBe(golden.join(""));
    expect(frame.readUInt32BE(0)).toBe(crc32(frame.subarray(4, frameHeaderBytes + 3)));
    expect(frame.readUInt32BE(12)).toBe(crc32(Buffer.from("body")));
  });

  test("can be read at any position with the fields that were written", async () => {
    const text = fc.uint8Array({ maxLength: 300 }).map((bytes) => Buffer.from(bytes));
    const u53 = fc.maxSafeNat();
    const header = fc.record({
      kind: fc.constantFrom(...Object.values(frameKinds)),
      key: u53,
      term: u53,
      fileId: u53,
      barrier: u53,
      timestampMs: u53,
      count: fc.nat(0xffffffff),
      log: fc.nat(0xffffffff),
    });
    await fc.assert(
      fc.property(header, text, text, fc.nat(20), (wanted, preamble, body, units) => {
        const frame = build(wanted, preamble, body);
        const position = units * frameAlignmentBytes;
        const buffer = Buffer.concat([Buffer.alloc(position, 0xa5), frame, Buffer.from("more")]);
        const found = readHeader(buffer, position);
        if (found === undefined) throw new Error("no header was found");
        expect(found).toEqual({
          ...wanted,
          preambleBytes: preamble.length,
          bodyBytes: body.length,
          bodyCrc: crc32(body),
        });
        expect(isBodyValid(buffer, position, found)).toBe(true);
        expect(framePreamble(buffer, position, found).equals(preamble)).toBe(true);
        expect(frameBody(buffer, position, found).equals(body)).toBe(true);
        expect(frameBytesOf(found)).toBe(frame.length);
        expect(frame.length % frameAlignmentBytes).toBe(0);
      }),
    );
  });

  test("is refused after any single bit has flipped", () => {
    const frame = build({}, Buffer.from("preamble"), Buffer.from("the body of the frame"));
    const end = frameHeaderBytes + 8 + 21;
    const survivors: string[] = [];
    for (let bit = 0; bit < frame.length * 8; bit += 1) {
      const flipped = Buffer.from(frame);
      const at = bit >> 3;
      flipped[at] = (flipped[at] ?? 0) ^ (1 << (bit & 7));
      if (at < end && isWhole(flipped)) survivors.push(`byte ${String(at)} bit ${String(bit & 7)}`);
    }
    expect(survivors).toEqual([]);
  });

  test("is refused if it is cut at any byte", () => {
    const frame = build({}, Buffer.from("pre"), Buffer.from("a body"));
    for (let bytes = 0; bytes < frame.length; bytes += 1) {
      expect(isWhole(frame.subarray(0, bytes))).toBe(false);
    }
    expect(isWhole(frame)).toBe(true);
  });

  test("is never found in zeros or in noise", async () => {
    expect(readHeader(Buffer.alloc(4096), 0)).toBeUndefined();
    await fc.assert(
      fc.property(fc.uint8Array({ minLength: 64, maxLength: 256 }), (noise) => {
        const bytes = Buffer.from(noise);
        bytes[4] = 1;
        bytes[5] = frameKinds.records;
        expect(readHeader(bytes, 0)).toBeUndefined();
      }),
    );
  });

  test("keeps its body's checksum when its index, term and location are set", () => {
    const body = Buffer.from("never read again");
    const frame = build({}, Buffer.from("condition"), body);
    stampSlot(frame, 77, 8);
    stampLocation(frame, 5, 4096);
    expect(isWhole(frame)).toBe(true);
    expect(readHeader(frame, 0)).toMatchObject({
      key: 77,
      term: 8,
      fileId: 5,
      barrier: 4096,
      bodyCrc: crc32(body),
      count: fields.count,
    });
  });

  test("can't be written with a field that doesn't fit", () => {
    const none = Buffer.alloc(0);
    expect(() => build({ key: 2 ** 53 }, none, none)).toThrow("64-bit field");
    expect(() => build({ term: -1 }, none, none)).toThrow("64-bit field");
    expect(() => build({ barrier: 1.5 }, none, none)).toThrow("64-bit field");
    expect(() => allocateFrame(framePreambleBytesMax + 1, 0)).toThrow("preamble");
    expect(() => allocateFrame(0, 2 ** 27)).toThrow("body");
  });

  test("without preamble and body is only a header", () => {
    const frame = controlFrame(frameKinds.barrier, { key: 0, term: 0 }, Buffer.alloc(0));
    expect(frame.length).toBe(frameHeaderBytes);
    expect(frameBytes(0, 0)).toBe(frameHeaderBytes);
    expect(frameBytes(0, 1)).toBe(frameHeaderBytes + 8);
    expect(isWhole(frame)).toBe(true);
  });

  test("can have the largest preamble and the largest body, but not a byte more", () => {
    const [preambleBytes, bodyBytes] = [framePreambleBytesMax, 64 * 1024 * 1024];
    const frame = allocateFrame(preambleBytes, bodyBytes);
    sealHeader(frame, { ...fields, preambleBytes, bodyBytes }, 0);
    expect(readHeader(frame, 0)).toMatchObject({ preambleBytes, bodyBytes });
    sealHeader(frame, { ...fields, preambleBytes, bodyBytes: bodyBytes + 1 }, 0);
    expect(readHeader(frame, 0)).toBeUndefined();
  });

  test("is refused if any byte of its padding isn't zero", () => {
    for (let at = frameHeaderBytes + 1; at < frameBytes(0, 1); at += 1) {
      const frame = build({}, Buffer.alloc(0), Buffer.from("x"));
      frame[at] = 1;
      expect(isWhole(frame), `byte ${at}`).toBe(false);
    }
  });

  test("of an unknown version or kind is from a newer version only if its checksum matches", () => {
    for (const at of [4, 5]) {
      const frame = build({}, Buffer.from("preamble"), Buffer.alloc(0));
      expect(isOfNewerVersion(frame, 0)).toBe(false);
      frame[at] = 99;
      expect(isOfNewerVersion(frame, 0)).toBe(false);
      stampSlot(frame, 1, 1);
      expect([isOfNewerVersion(frame, 0), readHeader(frame, 0)]).toEqual([true, undefined]);
      expect(isOfNewerVersion(frame.subarray(0, 7), 0)).toBe(false);
    }
  });

  test("is found by its file id, even after the same bytes at a place where no frame starts", () => {
    const frame = build({}, Buffer.alloc(0), Buffer.alloc(0));
    const bytes = Buffer.concat([frame, Buffer.alloc(3), frame, Buffer.alloc(5), frame]);
    const found = [0, 1, 136, 137].map((from) => findFileId(bytes, from, fields.fileId));
    expect(found).toEqual([0, 136, 136, -1]);
  });
});
