/**
 * Writes the answer to a plain request, with the same bytes as node:http would (ADR-0034).
 *
 * Invariant: no header's value can break its line.
 */
import { STATUS_CODES, validateHeaderValue } from "node:http";
import type { OutgoingHttpHeaders } from "node:http";

import type { Clock } from "../../common/clock.js";
import type { Reply } from "../exchange.js";

const printableLine = /^[ -~]*\r\n$/;

/** Makes the lines of an answer's head. Most are the same as in the answer before. */
export class HeadLines {
  readonly keepAlive: string;
  readonly #clock: Clock;
  /** The latest line of each header. The names come from our own code, so there are few. */
  readonly #latest = new Map<string, { value: unknown; line: string }>();
  #second = NaN;
  #date = "";

  constructor(clock: Clock, keepAliveToldMs: number) {
    this.#clock = clock;
    const seconds = String(Math.floor(keepAliveToldMs / 1000));
    this.keepAlive = `Connection: keep-alive\r\nKeep-Alive: timeout=${seconds}\r\n`;
  }

  /** @throws TypeError as node:http does, if the value can't be in a header. */
  header(name: string, value: OutgoingHttpHeaders[string]): string {
    const latest = this.#latest.get(name);
    if (latest !== undefined && latest.value === value) return latest.line;
    const line = `${name}: ${String(value)}\r\n`;
    if (!printableLine.test(line)) validateHeaderValue(name, String(value));
    this.#latest.set(name, { value, line });
    return line;
  }

  get date(): string {
    const second = Math.floor(this.#clock.wallNow() / 1000);
    if (second !== this.#second) {
      this.#second = second;
      this.#date = `Date: ${new Date(second * 1000).toUTCString()}\r\n`;
    }
    return this.#date;
  }
}

export class PlainReply implements Reply {
  statusCode = 200;
  headersSent = false;
  /** True once the answer has been given to the socket. */
  writableEnded = false;
  writableFinished = false;
  /** True if the answer says that the connection closes. */
  isLast = false;
  readonly #lines: HeadLines;
  readonly #write: (answer: string | Buffer) => void;
  #head = "";
  #onClose: (() => void) | undefined;

  constructor(lines: HeadLines, write: (answer: string | Buffer) => void) {
    this.#lines = lines;
    this.#write = write;
  }

  writeHead(status: number, headers: OutgoingHttpHeaders): void {
    let head = `HTTP/1.1 ${String(status)} ${STATUS_CODES[status] ?? "unknown"}\r\n`;
    for (const name in headers) head += this.#lines.header(name, headers[name]);
    this.isLast = headers["Connection"] === "close";
    this.#head = `${head}${this.#lines.date}${this.isLast ? "" : this.#lines.keepAlive}\r\n`;
    this.statusCode = status;
    this.headersSent = true;
  }

  end(body: string | Buffer = ""): void {
    this.writableEnded = true;
    const head = this.#head;
    const isText = typeof body === "string";
    this.#write(isText ? head + body : Buffer.concat([Buffer.from(head, "latin1"), body]));
  }

  on(_event: "close", listener: () => void): void {
    this.#onClose = listener;
  }

  /** Reports that the socket has sent the answer. */
  finish(): void {
    this.writableFinished = true;
    this.#onClose?.();
  }
}
