/**
 * Checks the values in calls about queues, whichever protocol has brought them. Each function
 * throws a ProglogError `invalid-request` that names the field.
 */
import type {
  JobSelection,
  PutQueueRequest,
  QueueSettings,
  SettleRequest,
  TakeRequest,
} from "../../common/api/queues.js";
import { queueDefaults, queueRanges } from "../../common/api/queues.js";
import { ProglogError } from "../../common/errors.js";
import { isCount } from "../../storage/checkpoint/rows.js";

const workerPattern = /^[^\p{Cc}\p{Cs}]{1,200}$/u;

function check(isRight: boolean, detail: string): void {
  if (!isRight) throw new ProglogError("invalid-request", detail);
}

/** A missing value passes. */
export function checkRange(
  range: keyof typeof queueRanges,
  value: unknown,
  field: string = range,
): void {
  const { minimum, maximum } = queueRanges[range];
  const isRight = value === undefined || (isCount(value) && value >= minimum && value <= maximum);
  check(isRight, `${field} must be an integer from ${minimum} to ${maximum}.`);
}

/** @returns The settings that have a value. */
export function checkPut({ settings, from = "earliest" }: PutQueueRequest): Partial<QueueSettings> {
  check(
    from === "earliest" || from === "latest" || isCount(from),
    "from must be earliest, latest or an offset.",
  );
  const given = Object.entries(settings).filter(([, value]) => value !== undefined);
  for (const [name, value] of given) {
    check(Object.hasOwn(queueDefaults, name), `A queue has no setting ${JSON.stringify(name)}.`);
    if (name === "order") check(value === "key" || value === "none", "order must be key or none.");
    else if (name === "paused") check(typeof value === "boolean", "paused must be true or false.");
    else checkRange(name as keyof typeof queueRanges, value);
  }
  return Object.fromEntries(given);
}

function checkWorker(name: string, field = "worker"): void {
  check(
    workerPattern.test(name),
    `${field} must be a string of 1 to 200 characters without line breaks.`,
  );
}

export function checkTake({
  worker,
  workerName = worker,
  max,
  waitMs,
  holding,
}: TakeRequest): void {
  checkWorker(worker);
  checkWorker(workerName, "workerName");
  checkRange("max", max);
  checkRange("waitMs", waitMs);
  checkRange("items", holding?.length, "The number of leases");
}

export function checkSettle({
  worker,
  done = [],
  failed = [],
  renew = [],
  release = [],
}: SettleRequest): void {
  checkWorker(worker);
  checkRange(
    "items",
    done.length + failed.length + renew.length + release.length,
    "The number of leases",
  );
  for (const { retryMs } of failed) checkRange("delayMs", retryMs, "retryMs");
}

export function checkSelection({ offsets = [] }: JobSelection): void {
  checkRange("items", offsets.length, "The number of offsets");
  check(offsets.every(isCount), "offsets must be integers from 0 to 2^53-1.");
}
