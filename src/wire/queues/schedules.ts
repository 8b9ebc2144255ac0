/**
 * Converts the calls about schedules to and from their gRPC messages. The service checks the
 * rules and the ranges of the values.
 */
import type * as api from "../../common/api/queues/schedules.ts";
import { ProglogError } from "../../common/errors.ts";
import type * as gen from "../../gen/log/v1/log.ts";
import { longFromWire, longToWire } from "./queues.ts";

export function putToWire(request: api.PutScheduleRequest): gen.PutScheduleRequest {
  const { value, json = false, headers = {}, everyMs } = request;
  return { ...request, everyMs: longToWire(everyMs), value: Buffer.from(value), json, headers };
}

export function putFromWire(wire: gen.PutScheduleRequest): api.PutScheduleRequest {
  return { ...wire, everyMs: longFromWire(wire.everyMs, "every_ms") };
}

export function scheduleToWire({ content: given, ...schedule }: api.ListedSchedule): gen.Schedule {
  const { everyMs, lastMs, lastOffset } = schedule;
  const last = { lastMs: longToWire(lastMs), lastOffset: longToWire(lastOffset) };
  const content = given && { ...given, value: Buffer.from(given.message, "base64") };
  return { ...schedule, everyMs: longToWire(everyMs), ...last, content };
}

export function scheduleFromWire(wire: gen.Schedule | undefined): api.ListedSchedule {
  if (wire === undefined) throw new ProglogError("invalid-request", "schedule is missing.");
  const { log, name, cron, timeZone, everyMs, key, nextMs } = wire;
  const rule = cron === undefined ? { everyMs: Number(everyMs) } : { cron, timeZone };
  const lastMs = longFromWire(wire.lastMs, "last_ms") ?? null;
  const lastOffset = longFromWire(wire.lastOffset, "last_offset") ?? null;
  const schedule = { log, name, ...rule, key, nextMs, lastMs, lastOffset };
  if (wire.content === undefined) return schedule;
  const { value, json, headers } = wire.content;
  return { ...schedule, content: { message: value.toString("base64"), json, headers } };
}
