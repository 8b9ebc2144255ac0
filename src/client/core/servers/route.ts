/**
 * Finds the server for each try of one call, and says how long to pause after a failure. Unary
 * calls and the appends of a producer all use it.
 *
 * A read goes to one server after another, and pauses only once all have failed. Pauses stay short
 * for about as long as it takes to replace a crashed leader, and then double.
 */
import type { ErrorCode, ProglogError } from "../../../common/errors.ts";
import { backoffMs } from "../../../common/random.ts";
import { isUnanswered, silent } from "../support/errors.ts";
import { readRules, withRetries } from "./retries.ts";
import type { Deadline, Route, Try } from "./retries.ts";
import type { Health } from "./health.ts";
import type { Servers } from "./servers.ts";

/**
 * - `call` and `append` go to the leader, which saves a hop and knows the newest state.
 * - `read` and `page` go to any server. A page fails once every server has had a fault.
 */
type RouteKind = "call" | "append" | "read" | "page";

interface RouteOptions {
  /** The server for the first try. Its answer then says nothing about its speed for records. */
  readonly first?: string | undefined;
  /** True if every server would give this error. By default, that is any that isn't retryable. */
  readonly isFinal?: (error: ProglogError) => boolean;
}

const backoff = { baseMs: 50, maxMs: 1000, quickTries: 12 };
/** A producer has only one route, so it can afford to look more often for a new leader. */
const appendMaxMs = 400;
/** But each of its tries may carry megabytes. */
const appendPressure = { baseMs: 200, maxMs: 2000 };
/** If a node names another leader, the client goes there at once, this often in a row. */
const promptTries = 3;
/** A node that may be cut off from the leader is avoided until the client knows who leads. */
const silentRelayMs = 1000;
/** How requests fail while a leader is replaced. After other errors, the pause doubles at once. */
const failoverCodes: ReadonlySet<ErrorCode | undefined> = new Set([
  ...(["not-leader", "no-leader", "no-quorum", "cannot-confirm"] as const),
  ...(["unavailable", "outcome-unknown", "unknown-log"] as const),
]);
const none: readonly string[] = [];

/** True if the error only says that this server can't serve a read, such as of a damaged record. */
export function isServerFault({ code }: ProglogError): boolean {
  return code === "data-damaged" || code === "internal";
}

/** True for the error of a node that works, but refuses work at the moment. */
export function isPressure({ code }: ProglogError): boolean {
  return code === "overloaded" || code === "disk-full";
}

export class ServerRoute implements Route {
  readonly health: Health;
  readonly isPatient: boolean;
  /** The servers at which the call has failed in this round. */
  tried = none;
  readonly #servers: Servers;
  readonly #kind: RouteKind;
  readonly #options: RouteOptions | undefined;
  /** The servers that have had a fault since the last other failure. */
  #faulty = none;
  #last: ProglogError | undefined;
  /** True if the last failure has raised the question who leads. */
  #isInDoubt = false;
  #hasHint = false;

  constructor(servers: Servers, kind: RouteKind, options?: RouteOptions) {
    this.#servers = servers;
    this.#kind = kind;
    this.#options = options;
    this.health = servers.health;
    this.isPatient = !servers.isPinged;
  }

  get #isRead(): boolean {
    return this.#kind === "read" || this.#kind === "page";
  }

  next(limits: Deadline): string | Promise<string> {
    const usual = this.#kind === "append" ? "lastLeader" : "leader";
    const need = this.#isRead ? "anyone" : this.#isInDoubt ? "news" : usual;
    return this.#servers.prepare(limits, need)?.then(() => this.#choose()) ?? this.#choose();
  }

  #choose(): string {
    const first = this.#last === undefined ? this.#options?.first : undefined;
    if (first !== undefined) return first;
    return this.#servers[this.#isRead ? "readTarget" : "writeTarget"](this.tried);
  }

  note(address: string, error: ProglogError | undefined, waitedMs = 0): void {
    const servers = this.#servers;
    const isAnswered = error === undefined || this.#isFinal(error);
    if (isAnswered && this.#isRead && this.#options?.first === undefined)
      this.health.of(address).noteRead(waitedMs, servers.clock.now());
    this.#last = error;
    this.#isInDoubt = this.#hasHint = false;
    this.tried = isAnswered ? none : [...this.tried, address];
    servers.failure = isAnswered ? undefined : error;
    if (error === undefined) servers.succeeded(address, !this.#isRead);
    if (isAnswered) return;
    const hint = this.#isRead ? undefined : error.leader?.rpcAddr;
    this.#hasHint = hint !== undefined && hint !== address && servers.learnLeader(hint);
    if (this.#hasHint) return;
    this.#isInDoubt = !isPressure(error);
    if (error.code === "overloaded") servers.moveOn(address);
    else if (this.#isRead || isUnanswered(error)) servers.failed(address, error);
    // The leader's own timeout, or a log that it lacks, is no reason to send other calls elsewhere.
    else if (address === servers.leader && !failsAsLeader(error)) return;
    else servers.passOver(address, error.code === "outcome-unknown" ? silentRelayMs : undefined);
  }

  #isFinal(error: ProglogError): boolean {
    if (this.#options?.isFinal !== undefined) return this.#options.isFinal(error);
    if (this.#kind === "append" || (this.#kind === "page" && isServerFault(error))) return false;
    return !error.retryable && error.outcome !== "unknown";
  }

  /** For a page: true once every server has had a fault, and one of them has had another. */
  isHopeless(error: ProglogError): boolean | undefined {
    const address = this.tried.at(-1) ?? "";
    const isFault = this.#kind === "page" && isServerFault(error);
    const isOver = this.#faulty.includes(address) && this.#servers.areAll(this.#faulty);
    this.#faulty = isFault ? [...this.#faulty, address] : none;
    return isFault ? isOver : undefined;
  }

  pauseMs(attempt: number): number {
    const { random, choice } = this.#servers;
    const hasOther = choice.refusal === undefined && this.#servers.hasUntried(this.tried);
    if (!hasOther) this.tried = this.tried.slice(-1);
    if (this.#isRead && hasOther) return 0;
    const [last, isAppend] = [this.#last, this.#kind === "append"];
    // Over gRPC, it's only a hint. It's added, so that clients don't all return at once.
    const askedMs = this.isPatient && (isAppend || !hasOther) ? (last?.retryAfterMs ?? 0) : 0;
    if (last !== undefined && !failoverCodes.has(last.code))
      return askedMs + backoffMs(random, attempt, isAppend ? appendPressure : backoff);
    // If a connection with pings has failed, another node probably leads now.
    const isBroken = !this.isPatient && !this.#isRead && last !== undefined && isUnsettled(last);
    if (attempt < (this.#hasHint ? promptTries : Number(isBroken))) return 0;
    const limits = isAppend ? { ...backoff, maxMs: appendMaxMs } : backoff;
    return askedMs + backoffMs(random, Math.max(0, attempt - backoff.quickTries), limits);
  }
}

/** Reads from one server after another. @throws ProglogError; the signal's reason. */
export function askAny<T>(
  servers: Servers,
  limits: Deadline,
  ask: (server: string, one: Try) => Promise<T>,
): Promise<T> {
  const route = new ServerRoute(servers, "read");
  return withRetries({ clock: servers.clock, route, rules: readRules }, limits, ask);
}

/**
 * Makes the tries of a read overlap: each may last until the deadline, and the first answer wins.
 * The next server is asked once a try has taken `patienceMs`, and far longer than others there.
 */
export function overlapping<T>(
  { servers, route, patienceMs }: { servers: Servers; route: ServerRoute; patienceMs: number },
  ask: (server: string, one: Try) => Promise<T>,
): typeof ask {
  const { clock, health } = servers;
  const late: Promise<T>[] = [];
  return (server, { signal, deadlineMs, traceparent }) =>
    new Promise((resolve, reject) => {
      const sentMs = clock.now();
      const timeoutMs = Math.max(1, deadlineMs - sentMs);
      const asking = ask(server, { timeoutMs, signal, deadlineMs, traceparent });
      const check = (): void => {
        const leftMs = sentMs + health.of(server).patienceMs(clock.now()) - clock.now();
        if (leftMs > 0) timer = clock.setTimer(Math.ceil(leftMs), check);
        else if (servers.hasUntried([...route.tried, server])) {
          late.push(asking);
          reject(silent(server));
        }
      };
      let timer = clock.setTimer(Math.ceil(patienceMs), check);
      const succeed = (answer: T): void => {
        timer.cancel();
        resolve(answer);
      };
      asking.then(succeed, (error: unknown) => {
        timer.cancel();
        reject(error);
      });
      for (const earlier of late) earlier.then(succeed, () => undefined);
    });
}

function isUnsettled({ code }: ProglogError): boolean {
  return code === "unavailable" || code === "outcome-unknown";
}

function failsAsLeader({ code }: ProglogError): boolean {
  return code === "not-leader" || code === "no-leader" || code === "no-quorum";
}
