/**
 * Checks that UTF-8 bytes are JSON, and copies them without the space between tokens.
 *
 * JSON.parse can't do this job. It builds every value in one long step, it turns 9007199254740993
 * into ...992 and 1.0 into 1, and it doesn't always say where a fault is.
 */
import type { Steps } from "../../common/work-budget.ts";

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

const quote = 0x22;
const comma = 0x2c;
const colon = 0x3a;
const backslash = 0x5c;
const openBracket = 0x5b;
const closeBracket = 0x5d;
const openBrace = 0x7b;
const closeBrace = 0x7d;
const words = ["true", "false", "null"].map((word) => Buffer.from(word));
const escapes = new Set(Buffer.from('"\\/bfnrt'));
const hexDigits = new Set(Buffer.from("0123456789abcdefABCDEF"));

/** @returns The same JSON on one line, which may be `bytes` itself, or its first fault. */
export function* scanJson(bytes: Buffer, visitor?: JsonVisitor): Steps<Buffer | JsonFault> {
  const scan = new Scan(bytes, visitor, true);
  while (scan.step()) yield stepWork;
  return scan.result();
}

/** Like `scanJson`, but without pauses. */
export function scanJsonAtOnce(bytes: Buffer): Buffer | JsonFault {
  const scan = new Scan(bytes, undefined, true);
  while (scan.step()) continue;
  return scan.result();
}

/**
 * Checks a short text at once, without copying it.
 *
 * @returns Undefined if the text needs more than one step.
 */
export function isShortJson(bytes: Buffer): boolean | undefined {
  if (bytes.length > stepBytes) return undefined;
  const scan = new Scan(bytes, undefined, false);
  scan.step();
  return scan.isValid;
}

/** The methods for tokens take a position, and return the next one, or that of a fault. */
class Scan {
  readonly #bytes: Buffer;
  readonly #visitor: JsonVisitor | undefined;
  readonly #needsCopy: boolean;
  /** The same as `#bytes` up to the first space, because most JSON has none. */
  #compact: Buffer;
  /** The bytes before this position are in `#compact`, except for `#spaceCount` spaces. */
  #copiedTo = 0;
  #spaceCount = 0;
  #at = 0;
  #next: "value" | "name" | "colon" | "comma" = "value";
  #isInString = false;
  /** True if the last token has opened a list or an object. */
  #isEmpty = false;
  /** The bracket that closes the innermost open list or object, or -1 if none is open. */
  #closer = -1;
  /** For each open list or object, the previous value of `#closer`. */
  readonly #outerClosers: number[] = [];
  /** For the visitor: where the latest name or value of each depth starts in `#compact`. */
  readonly #starts: number[] = [];
  #fault: JsonFault["kind"] | undefined;
  #line = 1;
  #lineStart = 0;
  #visitCount = 0;

  constructor(bytes: Buffer, visitor: JsonVisitor | undefined, needsCopy: boolean) {
    this.#bytes = bytes;
    this.#visitor = visitor;
    this.#needsCopy = needsCopy;
    this.#compact = bytes;
  }

  /** @returns True if there is more to do. */
  step(): boolean {
    const bytes = this.#bytes;
    const stop = Math.min(bytes.length, this.#at + stepBytes);
    this.#visitCount = 0;
    let at = this.#isInString ? this.#string(this.#at, stop) : this.#at;
    while (at < stop && this.#fault === undefined && this.#visitCount < stepVisits) {
      const byte = bytes[at] ?? 0;
      const next = this.#next;
      if (byte === quote && (next === "name" || next === "value")) {
        this.#begin(at);
        at = this.#string(at + 1, stop);
      } else if (byte === colon && next === "colon") {
        this.#next = "value";
        at += 1;
      } else if (byte === comma && next === "comma" && this.#closer >= 0) {
        this.#next = this.#closer === closeBrace ? "name" : "value";
        at += 1;
      } else if (byte === this.#closer && (next === "comma" || this.#isEmpty)) {
        this.#closer = this.#outerClosers.pop() ?? -1;
        this.#isEmpty = false;
        at = this.#end("value", at + 1);
      } else if (byte === 0x20 || byte === 0x0a || byte === 0x0d || byte === 0x09) {
        at = this.#space(byte, at);
      } else {
        at = next === "value" ? this.#value(byte, at) : this.#fail("syntax", at);
      }
    }
    this.#at = at;
    this.#copyUpTo(at);
    return this.#fault === undefined && at < bytes.length;
  }

  get isValid(): boolean {
    return this.#next === "comma" && this.#closer < 0 && this.#fault === undefined;
  }

  result(): Buffer | JsonFault {
    if (this.isValid) {
      if (this.#compact === this.#bytes) return this.#bytes;
      return this.#compact.subarray(0, this.#at - this.#spaceCount);
    }
    const column = this.#bytes.toString("utf8", this.#lineStart, this.#at).length + 1;
    return { kind: this.#fault ?? "end", line: this.#line, column };
  }

  /** Passes the rest of a string, or its part before `stop`. */
  #string(start: number, stop: number): number {
    const bytes = this.#bytes;
    for (let at = start; ;) {
      at = plainEnd(bytes, at, stop);
      this.#isInString = at >= stop;
      if (at >= stop) return at;
      if (bytes[at] === quote) return this.#end(this.#next === "name" ? "name" : "value", at + 1);
      const length = bytes[at] === backslash ? escapeLength(bytes, at) : 0;
      if (length === 0) return this.#fail("syntax", at);
      at += length;
    }
  }

  /** Passes a number, a word or an opening bracket. */
  #value(byte: number, at: number): number {
    this.#begin(at);
    if (byte !== openBrace && byte !== openBracket) {
      const length = numberLength(this.#bytes, at) || wordLength(this.#bytes, at);
      return length === 0 ? this.#fail("syntax", at) : this.#end("value", at + length);
    }
    if (this.#outerClosers.push(this.#closer) > jsonDepthMax) return this.#fail("depth", at);
    this.#closer = byte === openBrace ? closeBrace : closeBracket;
    this.#next = byte === openBrace ? "name" : "value";
    this.#isEmpty = true;
    return at + 1;
  }

  #space(byte: number, at: number): number {
    if (this.#needsCopy && this.#compact === this.#bytes) {
      this.#compact = Buffer.allocUnsafe(this.#bytes.length);
    }
    this.#copyUpTo(at);
    this.#copiedTo = at + 1;
    this.#spaceCount += 1;
    if (byte === 0x0a) {
      this.#line += 1;
      this.#lineStart = at + 1;
    }
    return at + 1;
  }

  #fail(kind: JsonFault["kind"], at: number): number {
    this.#fault = kind;
    return at;
  }

  #begin(at: number): void {
    this.#isEmpty = false;
    if (this.#visitor !== undefined)
      this.#starts[this.#outerClosers.length] = at - this.#spaceCount;
  }

  #end(what: keyof JsonVisitor, at: number): number {
    this.#next = what === "name" ? "colon" : "comma";
    if (this.#visitor !== undefined) this.#visit(this.#visitor, what, at);
    return at;
  }

  #visit(visitor: JsonVisitor, what: keyof JsonVisitor, end: number): void {
    const depth = this.#outerClosers.length;
    if (depth !== 1 && depth !== 2) return;
    this.#visitCount += 1;
    this.#copyUpTo(end);
    visitor[what](depth, this.#compact, this.#starts[depth] ?? 0, end - this.#spaceCount);
  }

  #copyUpTo(end: number): void {
    const source = this.#bytes;
    const target = this.#compact;
    if (target === source) return;
    const start = this.#copiedTo;
    const shift = this.#spaceCount;
    // A call of `copy` costs more than a short loop.
    if (end - start > 48) source.copy(target, start - shift, start, end);
    else for (let at = start; at < end; at += 1) target[at - shift] = source[at] ?? 0;
    this.#copiedTo = end;
  }
}

/** Passes the bytes of a string that stand for themselves. Most of a scan's time is spent here. */
function plainEnd(bytes: Buffer, start: number, stop: number): number {
  let at = start;
  for (; at < stop; at += 1) {
    const byte = bytes[at] ?? 0;
    if (byte === 0x22 || byte === 0x5c || byte < 0x20) break;
  }
  return at;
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
