/**
 * Keeps a late request from undoing a later one (ADR-0038).
 *
 * A caller takes a ticket from the leader, and sends it with its change. Tickets are numbered, so a
 * call that begins after another has ended has the higher number, even if the other's request is
 * held up. All of this is in the leader's memory, and ends with its term. A ticket is
 * `cluster.term.number`, which `_log_endOffset` may follow.
 *
 * Invariants:
 * - The changes of one subject are made in the order of their tickets. A change that arrives out
 *   of order is refused. A change without a ticket gets one when it arrives.
 * - A change starts when the different changes before it have ended, so it sees what they did.
 * - A change starts only in the term of its ticket. If it then waits for anything before it
 *   proposes its entry, that wait must fail when the term ends, as `confirmLead` does.
 */
import { hash } from "node:crypto";

import { subjectOf, ticketOf } from "../common/api/operations.ts";
import type { In, Name, Out } from "../common/api/operations.ts";
import { ProglogError } from "../common/errors.ts";
import { refusalError } from "../replica/refusals.ts";
import type { Replica } from "../replica/replica.ts";
import { bindings } from "../wire/bindings.ts";
import { noLeaderError } from "./leader.ts";

/** Beyond this, the subjects that were changed longest ago are forgotten. */
const subjectsMax = 10_000;
/** Beyond this, the oldest cached answers are dropped, and their retries count as first tries. */
const answersMax = 1000;

/** The queue of changes to one subject, which is the resource that they modify. */
interface ChangeQueue {
  /** The highest ticket that was accepted. */
  newest: number;
  /** Identifies the change that had this ticket (see `changeOf`). */
  change: string;
  /** Resolves when that change may start. */
  start: Promise<unknown>;
  /** Resolves when all accepted changes have ended. */
  end: Promise<unknown>;
  /** How many of them haven't ended. */
  openCount: number;
  /** A change whose outcome is unknown may still be in the Raft log, up to this index. */
  unsureIndex: number;
}

/** What a leader knows about the tickets of one term. */
interface TermTickets {
  readonly term: number;
  /** The start of each ticket. A restored cluster has another id, so its tickets differ too. */
  prefix: string;
  /** The number of the last ticket. */
  issued: number;
  /** The highest ticket that a forgotten subject had. */
  floor: number;
  /** By the hash of the subject, least recently changed first. */
  readonly lines: Map<string, ChangeQueue>;
  /** The results of completed and in-flight changes, by ticket and change, oldest first. */
  readonly answers: Map<string, Promise<unknown>>;
}

/** A call that has reached the leader. */
interface TicketedChange<N extends Name> {
  readonly name: N;
  readonly request: In<N>;
  /** Aborts when the caller has gone. */
  readonly signal: AbortSignal | undefined;
}

export class Tickets {
  readonly #replica: Replica;
  #termTickets: TermTickets | undefined;

  constructor(replica: Replica) {
    this.#replica = replica;
  }

  /**
   * Issues a ticket. Leadership needn't be confirmed first, because a deposed leader's tickets
   * can't change anything.
   *
   * @param log If this log exists, the ticket also records its end offset.
   * @throws ProglogError `no-leader`, `no-quorum`
   */
  take(log?: string): string {
    const tickets = this.#currentTickets();
    tickets.issued += 1;
    const ticket = `${tickets.prefix}${tickets.issued}`;
    if (log === undefined) return ticket;
    const { logs, hasAppliedInTerm } = this.#replica;
    const { logTable } = this.#replica.state;
    if (!hasAppliedInTerm) {
      throw new ProglogError("no-leader", "The new leader hasn't caught up yet. Retry.");
    }
    const id = logTable.find(log);
    return id === undefined ? ticket : `${ticket}_${id}_${logs.boundsOf(id).endOffset}`;
  }

  /** The log's end offset as recorded in the request's ticket; Infinity if it isn't recorded. */
  endOffsetOf({ log, ticket = "" }: In<"changeJobs" | "trimLog">): number {
    const [, id, endOffset] = /_(\d+)_(\d+)$/.exec(ticket) ?? [];
    return Number(id) === this.#replica.state.logTable.find(log) ? Number(endOffset) : Infinity;
  }

  /**
   * Runs an operation, in the order of the tickets if it has a subject.
   *
   * @throws ProglogError `ticket-outdated`; what `run` throws.
   */
  inOrder<N extends Name>(call: TicketedChange<N>, run: () => Promise<Out<N>>): Promise<Out<N>> {
    const { name, request, signal } = call;
    const subject = subjectOf(name, request);
    const given = ticketOf(request);
    // Without a leader, the service checks the request, and then says why there is no leader.
    if (subject === undefined || (given === undefined && !this.#replica.isLeader)) return run();
    const tickets = this.#currentTickets();
    const ticket = given ?? this.take();
    const change = changeOf(name, request);
    const key = `${ticket} ${change}`;
    // The key includes the operation, so the answer has its type.
    const first = tickets.answers.get(key) as Promise<Out<N>> | undefined;
    if (first !== undefined) return first;
    const queue = accept(tickets, { subject, change }, numberOf(tickets, ticket));
    const answer = enqueue(queue, change, async () => this.#make({ tickets, queue, signal }, run));
    if (given !== undefined) remember(tickets, key, answer);
    return answer;
  }

  /** Runs a change that has reached the front of its queue. */
  async #make<T>(
    {
      tickets,
      queue,
      signal,
    }: { tickets: TermTickets; queue: ChangeQueue; signal: AbortSignal | undefined },
    run: () => Promise<T>,
  ): Promise<T> {
    const replica = this.#replica;
    if (this.#currentTickets() !== tickets) throw refusalError("leadership-lost");
    if (signal?.aborted === true)
      throw new ProglogError("unavailable", "The caller has disconnected.");
    if (replica.appliedIndex < queue.unsureIndex) {
      throw new ProglogError("unavailable", "An earlier change isn't committed yet. Retry.");
    }
    try {
      return await run();
    } catch (error) {
      const isUnsure = ProglogError.from(error).outcome === "unknown";
      if (isUnsure) queue.unsureIndex = replica.status().lastIndex;
      throw error;
    }
  }

  /** @throws ProglogError unless this node leads. */
  #currentTickets(): TermTickets {
    const { isLeader, term } = this.#replica;
    const { clusterId } = this.#replica.state;
    if (!isLeader) throw noLeaderError(this.#replica);
    const prefix = `${clusterId}.${term}.`;
    if (this.#termTickets?.term !== term) {
      this.#termTickets = {
        term,
        prefix,
        issued: 0,
        floor: 0,
        lines: new Map(),
        answers: new Map(),
      };
    }
    // A leader without a checkpoint learns its cluster's id only when it applies the first entry.
    this.#termTickets.prefix = prefix;
    return this.#termTickets;
  }
}

/** A fingerprint that all tries of a change share, even across protocols. */
function changeOf<N extends Name>(name: N, request: In<N>): string {
  const message = bindings[name].encodeRequest({ ...request, ticket: undefined });
  return `${name} ${hash("sha256", message, "base64")}`;
}

/** @throws ProglogError `ticket-outdated` unless this leader issued the ticket in this term. */
function numberOf({ prefix, issued }: TermTickets, ticket: string): number {
  const number = ticket.startsWith(prefix) ? Number.parseInt(ticket.slice(prefix.length), 10) : NaN;
  if (number <= issued) return number;
  throw new ProglogError("ticket-outdated", "The ticket isn't from the current leader.");
}

/** Notes the newest ticket of a subject. @throws ProglogError `ticket-outdated` */
function accept(
  tickets: TermTickets,
  { subject, change }: { subject: string; change: string },
  number: number,
): ChangeQueue {
  const key = hash("sha256", subject, "base64");
  const queue = tickets.lines.get(key) ?? newQueue(tickets.floor);
  // A change that has failed may be tried again with its ticket.
  const isInOrder = number > queue.newest || (number === queue.newest && change === queue.change);
  if (!isInOrder) throw outdated();
  queue.newest = number;
  tickets.lines.delete(key);
  if (tickets.lines.size >= subjectsMax) forgetOldest(tickets);
  tickets.lines.set(key, queue);
  return queue;
}

function newQueue(newest: number): ChangeQueue {
  const now = Promise.resolve();
  return { newest, change: "", start: now, end: now, openCount: 0, unsureIndex: 0 };
}

function forgetOldest(tickets: TermTickets): void {
  for (const [key, queue] of tickets.lines) {
    if (queue.openCount > 0) continue;
    tickets.floor = Math.max(tickets.floor, queue.newest);
    tickets.lines.delete(key);
    return;
  }
}

/**
 * Runs a change after the earlier ones. Equal changes in a row can't undo each other, so they run
 * together. Otherwise, workers that all create the same queue would wait for each other.
 */
async function enqueue<T>(queue: ChangeQueue, change: string, make: () => Promise<T>): Promise<T> {
  if (change !== queue.change) [queue.change, queue.start] = [change, queue.end];
  const made = queue.start.then(make);
  queue.openCount += 1;
  queue.end = Promise.allSettled([queue.end, made]).then(() => (queue.openCount -= 1));
  return made;
}

/** Caches the answer for retries, unless the change fails. */
function remember({ answers }: TermTickets, key: string, answer: Promise<unknown>): void {
  answers.set(key, answer);
  answer.catch(() => answers.delete(key));
  const [oldest] = answers.keys();
  if (answers.size > answersMax && oldest !== undefined) answers.delete(oldest);
}

function outdated(): ProglogError {
  const detail = "The ticket has already been used, or a later change was applied first.";
  return new ProglogError("ticket-outdated", detail);
}
