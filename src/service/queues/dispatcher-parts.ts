/**
 * Builds the parts of one queue's dispatcher. Each gets only parts that were built before it, so
 * none calls back into the dispatcher, except to propose a change or to confirm the lead.
 */
import type { Clock } from "../../common/clock.ts";
import type { Random } from "../../common/random.ts";
import type { Logger } from "../../observability/logger.ts";
import type { Replica } from "../../replica/replica.ts";
import type { Alarm } from "./alarm.ts";
import type { AnswersParts } from "./answers.ts";
import { Answers } from "./answers.ts";
import type { BacklogParts } from "./backlog.ts";
import { Backlog } from "./backlog.ts";
import { Crashes } from "./crashes.ts";
import { EventFacts } from "./event-facts.ts";
import { Holders } from "./holders.ts";
import { Isolation } from "./isolation.ts";
import { JobChoice } from "./job-choice.ts";
import type { Lease } from "./leases.ts";
import { NewestOnly } from "./newest-only.ts";
import type { Processes } from "./processes.ts";
import type { Progress } from "./progress.ts";
import { Settlement } from "./settlement.ts";
import type { Successors } from "./successors.ts";
import { TakeCalls } from "./take-calls.ts";
import { Tasks } from "./tasks.ts";
import { Throttle } from "./throttle.ts";

/** What all dispatchers of a term share. */
export interface DispatcherParts extends Pick<
  BacklogParts,
  "reader" | "index" | "room" | "limits" | "inherited"
> {
  readonly replica: Replica;
  readonly clock: Clock;
  readonly random: Random;
  readonly processes: Processes;
  readonly progress: Progress;
  readonly successors: Successors;
  readonly logger: Pick<Logger, "warn">;
  /** Confirms that this node still leads. @throws ProglogError */
  readonly confirmLead: () => Promise<void>;
}

/** What a dispatcher gives to its parts. */
export interface OwnParts
  extends Pick<BacklogParts, "queue" | "change">, Pick<AnswersParts, "confirm" | "checkOpen"> {
  readonly alarm: Alarm;
}

/** What the leader knows about a queue's jobs and workers. */
export interface QueueMemory {
  readonly tasks: Tasks;
  readonly events: EventFacts;
  readonly backlog: Backlog;
  readonly newest: NewestOnly;
  readonly isolation: Isolation;
  readonly holders: Holders;
  readonly throttle: Throttle;
  readonly crashes: Crashes;
}

export interface RoundSteps {
  readonly calls: TakeCalls;
  readonly settlement: Settlement;
  readonly choice: JobChoice;
  readonly answers: Answers;
}

export function newQueueMemory(shared: DispatcherParts, own: OwnParts): QueueMemory {
  const { replica, reader, index, room, limits, inherited, clock, processes, progress } = shared;
  const { queue, change, alarm } = own;
  const leases = new Map<number, Lease>();
  const isHeld = (offset: number): boolean => leases.has(offset);
  const tasks = new Tasks(clock, alarm.soon);
  const events = new EventFacts({ replica, reader, clock, queue, change, leases });
  const backlog = new Backlog({
    replica,
    reader,
    index,
    room,
    limits,
    inherited,
    clock,
    queue,
    change,
    tasks,
    isHeld,
    onChange: alarm.soon,
    failUntried: async (jobs) => events.failUntried(jobs),
  });
  const newest = new NewestOnly({ replica, reader, clock, queue, tasks, backlog, isHeld });
  const isolation = new Isolation({ clock, queue, backlog, processes });
  const holders = new Holders({
    replica,
    clock,
    queue,
    change,
    alarm,
    leases,
    backlog,
    isolation,
    progress,
  });
  const throttle = new Throttle({ replica, clock, queue, change, tasks, holders });
  const crashes = new Crashes({ replica, queue, change, tasks, holders });
  return { tasks, events, backlog, newest, isolation, holders, throttle, crashes };
}

export function newRoundSteps(
  shared: DispatcherParts,
  own: OwnParts,
  memory: QueueMemory,
): RoundSteps {
  const { replica, reader, clock, random, progress } = shared;
  const { queue, change, confirm, checkOpen, alarm } = own;
  const { tasks, events, backlog, newest, isolation, holders, throttle, crashes } = memory;
  const calls = new TakeCalls({ clock, alarm, tasks });
  const choice = new JobChoice({
    clock,
    queue,
    alarm,
    calls,
    backlog,
    newest,
    holders,
    throttle,
    isolation,
  });
  const settlement = new Settlement({
    replica,
    reader,
    clock,
    random,
    queue,
    change,
    confirm,
    alarm,
    holders,
    backlog,
    events,
    progress,
  });
  const answers = new Answers({
    replica,
    reader,
    clock,
    queue,
    confirm,
    checkOpen,
    alarm,
    holders,
    backlog,
    throttle,
    crashes,
    choice,
  });
  return { calls, settlement, choice, answers };
}
