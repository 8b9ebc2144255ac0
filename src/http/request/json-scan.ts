/**
 * Checks that UTF-8 bytes are JSON, and copies them without the space between tokens.
 *
 * JSON.parse can't do this job. It builds every value in one long step, it turns 9007199254740993
 * into ...992 and 1.0 into 1, and not every version of Node.js says where a fault is.
 */
import type { Steps } from "../../common/work-budget.js";

/** Maximum number of nested arrays and objects, including the outermost. */
export const jsonDepthMax = 64;

/** Where a text stops being JSON. Lines and columns count from 1, as in editors. */
export interface JsonFault {
  readonly kind: "syntax" | "end" | "depth";
  readonly line: number;
  readonly column: number;
}

/**
 * Gets each name and value of the two outermost lists or objects, when its text is complete.
 *
 * @param depth 1 for the outermost.
 */
export interface JsonVisitor {
  name(depth: number, compact: Buffer, start: number, end: number): void;
  value(depth: number, compact: Buffer, start: number, end: number): void;
}

const stepBytes = 32 * 1024;
/** A visitor may decode each name and value, which takes much longer than to scan it. */
const stepVisits = 1024;
/** The cost of a step, in the units of `WorkBudget`. */
const stepWork = 200;

const [quote, comma, colon, backslash] = [0x22, 0x2c, 0x3a, 0x5c];
const [openBracket, closeBracket, openBrace, closeBrace] = [0x5b, 0x5d, 0x7b, 0x7d];
const words = ["true", "false", "null"].map((word) => Buffer.from(word));
const escapes = new Set(Buffer.from('"\\/bfnrt'));
/** Takes a compact text that nobody reads. */
const scratch = Buffer.alloc(64);
const hexDigits = new Set(Buffer.from("0123456789abcdefABCDEF"));

/** @returns The same JSON on one line, which may be `bytes` itself, or its first fault. */
export function* scanJson(bytes: Buffer, visitor?: JsonVisitor): Steps<Buffer | JsonFault> {
  const scan = new Scan(bytes, visitor);
  while (scan.step()) yield stepWork;
  return scan.result();
}

/**
 * Checks a short text at once. For many short lines, that is much quicker than `scanJson`.
 *
 * @returns Undefined if the text needs more than one step.
 */
export function isShortJson(bytes: Buffer): boolean | undefined {
  if (bytes.length > stepBytes) return undefined;
  // A buffer of its own would cost more than copying a very short text that has no spaces.
  const scan = new Scan(bytes, undefined, bytes.length <= scratch.length ? scratch : bytes);
  scan.step();
  return scan.isValid;
}

class Scan {
  readonly #bytes: Buffer;
  readonly #visitor: JsonVisitor | undefined;
  /** The same as `#bytes` up to the first space, because most JSON has none. */
  #compact: Buffer;
  #at = 0;
  #length = 0;
  #next: "value" | "name" | "colon" | "comma" = "value";
  #isInString = false;
  /** The bracket that closes each open list or object. */
  readonly #closers: number[] = [];
  /** Where the latest name or value of each depth starts in `#compact`. */
  readonly #starts: number[] = [];
  #fault: JsonFault["kind"] | undefined;
  #line = 1;
  #lineStart = 0;
  #visitCount = 0;

  constructor(bytes: Buffer, visitor: JsonVisitor | undefined, compact = bytes) {
    this.#bytes = bytes;
    this.#visitor = visitor;
    this.#compact = compact;
  }

  /** @returns True if there is more to do. */
  step(): boolean {
    const stop = Math.min(this.#bytes.length, this.#at + stepBytes);
    this.#visitCount = 0;
    while (this.#at < stop && this.#visitCount < stepVisits) {
      if (this.#isInString ? this.#string(stop) : this.#token()) continue;
      this.#fault ??= "syntax";
      return false;
    }
    return this.#at < this.#bytes.length;
  }

  get isValid(): boolean {
    return this.#next === "comma" && this.#closers.length === 0 && this.#fault === undefined;
  }

  result(): Buffer | JsonFault {
    if (this.isValid) {
      return this.#compact === this.#bytes ? this.#bytes : this.#compact.subarray(0, this.#length);
    }
    const column = this.#bytes.toString("utf8", this.#lineStart, this.#at).length + 1;
    return { kind: this.#fault ?? "end", line: this.#line, column };
  }

  /** Passes a space, a token, or the start of a string. @returns False at a fault. */
  #token(): boolean {
    const byte = this.#bytes[this.#at];
    if (byte === 0x20 || byte === 0x0a || byte === 0x0d || byte === 0x09) {
      if (this.#compact === this.#bytes) {
        this.#compact = Buffer.allocUnsafe(this.#bytes.length);
        this.#bytes.copy(this.#compact, 0, 0, this.#length);
      }
      this.#at += 1;
      if (byte === 0x0a) [this.#line, this.#lineStart] = [this.#line + 1, this.#at];
      return true;
    }
    const [next, depth] = [this.#next, this.#closers.length];
    const closer = depth === 0 ? undefined : this.#closers[depth - 1];
    // A closing bracket is its opening bracket plus 2.
    if (
      byte === closer &&
      (next === "comma" || this.#compact[this.#length - 1] === (byte ?? 0) - 2)
    ) {
      this.#closers.pop();
      return this.#copy(1) && this.#ended("value");
    }
    if (next === "colon" || next === "comma") {
      this.#next = next === "comma" && closer === closeBrace ? "name" : "value";
      const isExpected = depth > 0 && byte === (next === "colon" ? colon : comma);
      return isExpected && this.#copy(1);
    }
    this.#starts[depth] = this.#length;
    this.#isInString = byte === quote;
    if (this.#isInString) return this.#copy(1);
    return next === "value" && this.#value(byte);
  }

  #value(byte: number | undefined): boolean {
    if (byte !== openBrace && byte !== openBracket) {
      const bytes = numberLength(this.#bytes, this.#at) || wordLength(this.#bytes, this.#at);
      return this.#copy(bytes) && this.#ended("value");
    }
    this.#next = byte === openBrace ? "name" : "value";
    if (this.#closers.push(byte === openBrace ? closeBrace : closeBracket) <= jsonDepthMax) {
      return this.#copy(1);
    }
    this.#fault = "depth";
    return false;
  }

  /** Passes the plain bytes of a string, and then an escape or the closing quote. */
  #string(stop: number): boolean {
    const [bytes, start] = [this.#bytes, this.#at];
    let at = start;
    let byte = bytes[at] ?? 0;
    while (byte >= 0x20 && byte !== quote && byte !== backslash && ++at < stop)
      byte = bytes[at] ?? 0;
    this.#copy(at - start);
    if (at === stop) return true;
    if (byte === backslash) return this.#copy(escapeLength(bytes, at));
    this.#isInString = false;
    return byte === quote && this.#copy(1) && this.#ended(this.#next === "name" ? "name" : "value");
  }

  /** @returns False if there is nothing to copy. */
  #copy(count: number): boolean {
    const [from, to, at, length] = [this.#bytes, this.#compact, this.#at, this.#length];
    if (to !== from) {
      if (count > 48) from.copy(to, length, at, at + count);
      else for (let nth = 0; nth < count; nth += 1) to[length + nth] = from[at + nth] ?? 0;
    }
    this.#at += count;
    this.#length += count;
    return count > 0;
  }

  #ended(what: keyof JsonVisitor): true {
    const depth = this.#closers.length;
    this.#next = what === "name" ? "colon" : "comma";
    if (this.#visitor !== undefined && (depth === 1 || depth === 2)) {
      this.#visitCount += 1;
      this.#visitor[what](depth, this.#compact, this.#starts[depth] ?? 0, this.#length);
    }
    return true;
  }
}

/** This function and the next two return 0 if there is no such token at the position. */
function numberLength(bytes: Buffer, start: number): number {
  const first = bytes[start] === 0x2d ? start + 1 : start;
  let end = bytes[first] === 0x30 ? first + 1 : digitsEnd(bytes, first, start);
  if (end === start) return 0;
  if (bytes[end] === 0x2e) end = digitsEnd(bytes, end + 1, end);
  if (bytes[end] !== 0x65 && bytes[end] !== 0x45) return end - start;
  const hasSign = bytes[end + 1] === 0x2b || bytes[end + 1] === 0x2d;
  return digitsEnd(bytes, end + (hasSign ? 2 : 1), end) - start;
}

function wordLength(bytes: Buffer, start: number): number {
  const word = words.find((known) => known[0] === bytes[start]) ?? [];
  for (let at = 1; at < word.length; at += 1) if (word[at] !== bytes[start + at]) return 0;
  return word.length;
}

function escapeLength(bytes: Buffer, start: number): number {
  if (bytes[start + 1] !== 0x75) return escapes.has(bytes[start + 1] ?? 0) ? 2 : 0;
  for (let at = 2; at < 6; at += 1) if (!hexDigits.has(bytes[start + at] ?? 0)) return 0;
  return 6;
}

function digitsEnd(bytes: Buffer, start: number, ifNone: number): number {
  let at = start;
  while ((bytes[at] ?? 0) >= 0x30 && (bytes[at] ?? 0) <= 0x39) at += 1;
  return at === start ? ifNone : at;
}
