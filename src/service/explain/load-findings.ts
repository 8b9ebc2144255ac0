/**
 * The findings about overload: a saturated leader, forgotten idempotency keys, and refused streams.
 *
 * Only the leader reports the first two, so that an explanation has each of them once.
 */
import { loadWindowMs } from "../../observability/loop-load.ts";
import type { KeyMemory } from "../../state-machine/producers.ts";
import { timeText } from "./types.ts";
import type { Finding, NamedMember } from "./types.ts";

/** What a node knows about its load. */
export interface LoadFacts {
  /** The share of the recent time in which the event loop was busy. */
  readonly busyShare: number;
  readonly keys: KeyMemory;
}

/** Above this share, requests mostly wait for each other. */
const busyShareMax = 0.9;
/** A program that restarts, or a caller that backs off, can take this long to repeat an append. */
const keyAgeMsMin = 600_000;

/** Explains the load of the leader. */
export function explainLoad({ busyShare, keys }: LoadFacts, leader: NamedMember): Finding[] {
  const findings: Finding[] = [];
  if (busyShare > busyShareMax) {
    findings.push({
      code: "leader-saturated",
      severity: "warning",
      member: leader,
      detail:
        `The event loop of the leader ${leader.name} was busy for ` +
        `${Math.round(busyShare * 100)} % of the last ${timeText(loadWindowMs)}, so requests wait.`,
      action:
        "Append in batches, move readers to other nodes, or give the leader a faster, dedicated " +
        "CPU core. If that isn't enough, divide the logs among several clusters.",
    });
  }
  if (keys.hasForgotten && keys.oldestAgeMs < keyAgeMsMin) {
    findings.push({
      code: "keys-forgotten",
      severity: "warning",
      member: null,
      detail:
        `Idempotency keys are forgotten after ${timeText(keys.oldestAgeMs)}, because the cluster ` +
        `remembers only the newest ${keys.count}. A retry after that time appends a duplicate.`,
      action:
        "In the busiest programs, use one key for each batch, or a producer with an id. To " +
        "prevent duplicates permanently, use ifUnchanged.",
    });
  }
  return findings;
}

/** Explains why consumers wait. @param kinds The kinds of streams that the member has refused. */
export function explainStreams(kinds: readonly string[], member: NamedMember): Finding[] {
  if (kinds.length === 0) return [];
  const which = kinds.join(" and ");
  const detail = `${member.name} has too many open streams for ${which}, so new ones wait.`;
  const action =
    "Raise --streams-max, and for HTTP also --http-connections-max. Or move readers to gateways.";
  return [{ code: "streams-full", severity: "warning", member, detail, action }];
}
