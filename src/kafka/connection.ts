/**
 * One connection of a Kafka client: reads requests, runs their handlers, and sends the answers in
 * the order of the requests.
 *
 * Invariants: a connection may hold `ownBytesMax` of requests, and about as much of answers.
 * Anything beyond that comes from the memory that all connections share. While it lacks memory, the
 * socket isn't read. Whatever a client sends, it can only end its own connection.
 */
import { setMaxListeners } from "node:events";
import type { Duplex } from "node:stream";

import { tokenLengthMax } from "../common/api/token-length.ts";
import type { Clock } from "../common/clock.ts";
import { ProglogError } from "../common/errors.ts";
import { isError } from "../common/realms.ts";
import { callWork } from "../common/work-budget.ts";
import type { Lane } from "../common/work-budget.ts";
import type { Api, KafkaCall } from "./api.ts";
import { CallAudit } from "./call-audit.ts";
import { Input } from "./input.ts";
import type { SharedMemory } from "./memory.ts";
import type { Session, SessionApi } from "./session.ts";
import { bytesOf, decodeRequest, encodeResponse, produceKey } from "./wire/messages.ts";
import type { Decoded } from "./wire/messages.ts";
import { MalformedError } from "./wire/reader.ts";

/** Why the node has closed a connection. */
export type CloseCause =
  "malformed" | "unauthenticated" | "revoked" | "slow" | "overloaded" | "unready" | "failed";

/** What all connections of a listener share. */
export interface ConnectionParts {
  readonly apis: ReadonlyMap<number, Api | SessionApi>;
  /** Each kind has a line of its own, so ordinary producers never wait behind the other kinds. */
  readonly requestMemory: Readonly<Record<"produce" | "hugeProduce" | "other", SharedMemory>>;
  readonly answerMemory: SharedMemory;
  readonly produceBytesMax: number;
  /** For reading requests. */
  readonly lane: Lane;
  /** For the work of handlers, so that small requests don't wait behind it. */
  readonly handlerLane: Lane;
  readonly clock: Clock;
  readonly onRequest: (api: string) => void;
  readonly onClose: (cause: CloseCause, detail: string, host: string) => void;
}

/** The largest request other than Produce. Such a request may wait for a long time. */
const requestBytesMax = 2 * 1024 * 1024;
/** The largest request of a caller that isn't known yet. It may carry a token. */
const greetingBytesMax = tokenLengthMax + 4 * 1024;
const ownBytesMax = 32 * 1024;
/** The memory for an item of a request's lists, with what its handler keeps about it. */
const itemBytes = 200;
/** The most requests of a connection whose answers haven't been sent. */
const underwayMax = 128;
/** The size of a request, and the key of its API. */
const startBytes = 6;

/** How long a connection may be in each state. */
const timeoutsMs = {
  unknown: 10_000,
  /** The client has closed its side. Requests that it has sent, as with `acks=0`, still run. */
  halfClosed: 5000,
  /** The client doesn't finish a request, or doesn't take an answer. */
  stalled: 60_000,
  /** The same, or its request waits, while other connections lack the memory that it holds. */
  inTheWay: 5000,
  idle: 600_000,
};

/** Each of these bytes of a request gives its client one more second to send the rest. */
const bytesPerSecondMin = 1024 * 1024;

/** A request, until its answer has been sent. */
interface Exchange {
  /** The shared memory that it holds. */
  sharedBytes: number;
  /** Undefined while the handler runs. */
  answer: readonly Buffer[] | "close" | undefined;
}

/** The memory that a request holds, until its handler has returned. */
interface Holding {
  readonly memory: SharedMemory;
  sharedBytes: number;
  sinceMs: number;
}

function isProduce(start: Buffer): boolean {
  return start.readInt16BE(4) === produceKey;
}

export class Connection {
  /** Resolves when the socket has closed. */
  readonly closed: Promise<void>;
  readonly #socket: Duplex;
  readonly #host: string;
  readonly #session: Session;
  readonly #parts: ConnectionParts;
  readonly #input: Input;
  readonly #ending = new AbortController();
  /** Exchanges whose answers haven't been handed to the socket, oldest first. */
  readonly #exchanges: Exchange[] = [];
  /** Answers that the socket has, but hasn't sent, oldest first. */
  readonly #sending: Exchange[] = [];
  #ownRequestBytes = 0;
  #unsentBytes = 0;
  /** Wakes the loop when an answer has been sent. */
  #wake: () => void = () => undefined;
  readonly #openedMs: number;
  /** When a request last arrived or an answer was last sent. */
  #activeMs: number;
  /** When the socket was last seen to make progress with the answers that it has. */
  #sentMs = 0;
  #receiving: Holding | undefined;
  /** The request whose handler runs. Produce isn't meant, because only the node makes it wait. */
  #waiting: Holding | undefined;
  #halfClosedMs = Infinity;
  #wasKnown = false;

  constructor(socket: Duplex, host: string, session: Session, parts: ConnectionParts) {
    this.#socket = socket;
    this.#host = host;
    this.#session = session;
    this.#parts = parts;
    this.#input = new Input(socket);
    this.#openedMs = this.#activeMs = parts.clock.now();
    setMaxListeners(0, this.#ending.signal);
    // An error closes the socket, and clients that go away are normal.
    socket.on("error", () => undefined);
    socket.once("end", () => {
      this.#halfClosedMs = parts.clock.now();
      this.#input.end();
    });
    this.closed = new Promise((resolve) => {
      socket.once("close", () => {
        session.auth.end();
        this.stop();
        while (this.#sending.length > 0) this.#sent();
        this.#flush();
        resolve();
      });
    });
    session.auth.onRevoked = ({ message }) => {
      parts.onClose("revoked", message, host);
      this.stop();
    };
    void this.#serve();
  }

  /** Starts no more requests, ends the waits of those in flight, and closes after their answers. */
  stop(): void {
    this.#ending.abort(new ProglogError("unavailable", "The connection is closing."));
    this.#input.end();
    this.#wake();
  }

  destroy(): void {
    this.#socket.destroy();
  }

  /** Closes the connection if it has been in its state for too long. */
  check(nowMs: number): void {
    const { answerMemory } = this.#parts;
    const { stalled, inTheWay } = timeoutsMs;
    const earnedMs = (1000 * this.#input.filledBytes) / bytesPerSecondMin;
    const receiving = this.#receiving && {
      ...this.#receiving,
      sinceMs: this.#receiving.sinceMs + earnedMs,
    };
    const isInTheWay = ({ memory, sharedBytes, sinceMs }: Holding): boolean =>
      sharedBytes > 0 && memory.isShort && nowMs - sinceMs > inTheWay;
    const holdsAnswers = [...this.#sending, ...this.#exchanges].some((one) => one.sharedBytes > 0);
    const sendMs = holdsAnswers && answerMemory.isShort ? inTheWay : stalled;
    if (!this.#wasKnown && nowMs - this.#openedMs > timeoutsMs.unknown && !this.#session.isKnown) {
      this.fail("unauthenticated", this.#session.refusal);
    } else if (receiving && (nowMs - receiving.sinceMs > stalled || isInTheWay(receiving))) {
      this.fail("slow", "The client didn't finish sending its request in time.");
    } else if (this.#waiting !== undefined && isInTheWay(this.#waiting)) {
      this.fail(
        "overloaded",
        "A large request is still waiting, and other requests need its memory.",
      );
    } else if (this.#sending.length > 0 && nowMs - this.#sentMs > sendMs) {
      this.fail("slow", "The client isn't reading its responses.");
    } else if (nowMs - this.#halfClosedMs > timeoutsMs.halfClosed) {
      this.destroy();
    } else if (this.#exchanges.length === 0 && nowMs - this.#activeMs > timeoutsMs.idle) {
      this.destroy();
    }
  }

  /** Closes the connection at once, and reports why. */
  fail(cause: CloseCause, detail: string): void {
    if (!this.#socket.destroyed) this.#parts.onClose(cause, detail, this.#host);
    this.destroy();
  }

  #failWith(error: unknown): void {
    if (error instanceof MalformedError) this.fail("malformed", error.message);
    else if (error === this.#ending.signal.reason) this.destroy();
    else this.fail("failed", isError(error) ? (error.stack ?? "") : String(error));
  }

  async #serve(): Promise<void> {
    const { signal } = this.#ending;
    try {
      while (!signal.aborted && this.#session.expects !== "end") {
        const underway = this.#exchanges.length + this.#sending.length;
        if (underway >= underwayMax || this.#unsentBytes > ownBytesMax) {
          await new Promise<void>((resolve) => (this.#wake = resolve));
        } else if (!(await this.#next())) break;
      }
      if (this.#session.isPutOff) {
        this.#parts.onClose("unready", this.#session.refusal, this.#host);
      } else if (this.#session.expects === "end") {
        this.#session.auth.note({ operation: "SaslAuthenticate" }, "unauthenticated");
        this.#parts.onClose("unauthenticated", this.#session.refusal, this.#host);
      }
    } catch (error) {
      if (error !== signal.reason) this.#failWith(error);
    }
    this.#exchanges.push({ sharedBytes: 0, answer: "close" });
    this.#flush();
  }

  /** Reads a request, and waits until the one after it may start. @returns False at the end. */
  async #next(): Promise<boolean> {
    const { requestMemory, clock, lane } = this.#parts;
    const { signal } = this.#ending;
    const start = await this.#input.read(startBytes);
    if (start === undefined) return false;
    const size = this.#sizeIn(start);
    const produceKind = size > requestBytesMax ? "hugeProduce" : "produce";
    const memory = requestMemory[isProduce(start) ? produceKind : "other"];
    const ownBytes = this.#ownRequestBytes + size > ownBytesMax ? 0 : size;
    if (ownBytes === 0) await memory.take(size, signal);
    this.#ownRequestBytes += ownBytes;
    const holding: Holding = { memory, sharedBytes: size - ownBytes, sinceMs: clock.now() };
    const release = (): void => {
      memory.give(holding.sharedBytes);
      this.#ownRequestBytes -= ownBytes;
      if (this.#waiting === holding) this.#waiting = undefined;
    };
    this.#receiving = holding;
    const bytes = await this.#input.read(size, start.subarray(4));
    this.#receiving = undefined;
    // Records are only sliced here. Other requests may have an item in each byte.
    await lane.take(callWork + (isProduce(start) ? Math.min(size / 1024, 500) : size / 64));
    if (bytes === undefined || signal.aborted) {
      release();
      return false;
    }
    this.#activeMs = holding.sinceMs = clock.now();
    if (!isProduce(start)) this.#waiting = holding;
    await new Promise<void>((proceed) => {
      void this.#run(bytes, holding, proceed).then(release).then(proceed);
    });
    return true;
  }

  /** @throws MalformedError */
  #sizeIn(start: Buffer): number {
    const size = start.readInt32BE(0);
    const { isKnown } = this.#session;
    this.#wasKnown ||= isKnown;
    const knownMax = isProduce(start) ? this.#parts.produceBytesMax : requestBytesMax;
    const sizeMax = isKnown ? knownMax : greetingBytesMax;
    if (size >= 2 && size <= sizeMax) return size;
    throw new MalformedError(`A request's size isn't between 2 and ${sizeMax} bytes.`);
  }

  async #run(bytes: Buffer, holding: Holding, proceed: () => void): Promise<void> {
    const { answerMemory } = this.#parts;
    const exchange: Exchange = { sharedBytes: 0, answer: undefined };
    this.#exchanges.push(exchange);
    const answer = await this.#answer(bytes, holding, exchange, proceed).catch((error: unknown) => {
      this.#failWith(error);
      return "close" as const;
    });
    if (answer === "close") this.stop();
    const size = answer === "close" ? 0 : bytesOf(answer);
    const needed = this.#unsentBytes + size > ownBytesMax ? size : 0;
    const more = needed - exchange.sharedBytes;
    if (more <= 0) answerMemory.give(-more);
    if (more <= 0 || answerMemory.overdraw(more)) exchange.sharedBytes = needed;
    else this.fail("overloaded", "Too many responses are waiting to be sent.");
    this.#unsentBytes += size;
    exchange.answer = answer;
    this.#flush();
  }

  async #answer(
    bytes: Buffer,
    holding: Holding,
    exchange: Exchange,
    proceed: () => void,
  ): Promise<readonly Buffer[] | "close"> {
    const session = this.#session;
    if (session.expects === "bare-token") {
      return (await session.authenticate(bytes)) === "accepted" ? [Buffer.alloc(4)] : "close";
    }
    const decoded = decodeRequest(bytes, this.#parts.apis);
    const { api, request, version } = decoded;
    this.#parts.onRequest(api.name);
    if ("greet" in api) {
      const greeting = await api.greet(request, session, version, this.#parts.clock.wallNow());
      return encodeResponse(decoded, greeting);
    }
    if (!session.isKnown) {
      session.expects = "end";
      return "close";
    }
    if (!this.#holdItems(holding, decoded.itemCount)) return "close";
    const audit = new CallAudit(session, api.name);
    const answer = await api.handle(request, this.#callOf(decoded, exchange, proceed, audit));
    audit.noteAnswer(answer);
    if (answer === "close") return answer;
    return answer === "silence" ? [] : encodeResponse(decoded, answer);
  }

  /** Counts the memory of a request's lists, which can be many times that of its bytes. */
  #holdItems(holding: Holding, itemCount: number): boolean {
    const bytes = itemCount * itemBytes;
    if (bytes <= ownBytesMax) return true;
    const fits = holding.memory.overdraw(bytes);
    if (fits) holding.sharedBytes += bytes;
    else this.fail("overloaded", "Too many requests with long lists are under way.");
    return fits;
  }

  #callOf(
    decoded: Decoded<Api | SessionApi>,
    exchange: Exchange,
    proceed: () => void,
    audit: CallAudit,
  ): KafkaCall {
    const { answerMemory, handlerLane } = this.#parts;
    const { signal } = this.#ending;
    return {
      version: decoded.version,
      clientId: decoded.clientId,
      clientHost: this.#host,
      signal,
      may: (right, topic) => audit.may(right, topic),
      noteChange: (...change) => audit.noteChange(...change),
      proceed,
      shareBytes: () => answerMemory.shareBytes,
      turn: (work) => handlerLane.take(work),
      async reserve(bytes) {
        const more = bytes - exchange.sharedBytes;
        if (more > 0) {
          answerMemory.give(exchange.sharedBytes);
          exchange.sharedBytes = 0;
          await answerMemory.take(bytes, signal);
        } else answerMemory.give(-more);
        exchange.sharedBytes = bytes;
      },
    };
  }

  /** Hands the socket the answers that are ready, as far as no earlier one is missing. */
  #flush(): void {
    const socket = this.#socket;
    for (let [next] = this.#exchanges; next?.answer !== undefined; [next] = this.#exchanges) {
      this.#exchanges.shift();
      if (this.#sending.push(next) === 1) this.#sentMs = this.#parts.clock.now();
      if (next.answer === "close") socket.end(() => socket.destroy());
      if (next.answer === "close" || next.answer.length === 0 || !socket.writable) {
        this.#sent(this.#sending.pop());
        continue;
      }
      // Answers that become ready together leave in one write.
      if (socket.writableCorked === 0) process.nextTick(() => socket.uncork());
      if (socket.writableCorked === 0) socket.cork();
      for (const piece of next.answer.slice(0, -1)) socket.write(piece);
      socket.write(next.answer.at(-1), () => this.#sent());
    }
  }

  #sent(exchange = this.#sending.shift()): void {
    if (exchange === undefined) return;
    const { answer = "close", sharedBytes } = exchange;
    const size = answer === "close" ? 0 : bytesOf(answer);
    this.#unsentBytes -= size;
    if (size > 0) this.#sentMs = this.#activeMs = this.#parts.clock.now();
    this.#parts.answerMemory.give(sharedBytes);
    this.#wake();
  }
}
