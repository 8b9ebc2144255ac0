/**
 * Names the situation of a node: its role, what it waits for, and how the cluster has moved on
 * without it. The search continues from the situations that it has seen least often.
 */
import type { Member } from "../../../../src/raft/index.ts";
import { entryAt } from "./history.ts";
import type { Log } from "./history.ts";
import type { Host, Surroundings } from "./host.ts";

type Cluster = Pick<Surroundings, "hosts" | "history">;

export function situationOf({ id, process }: Host, cluster: Cluster): string {
  if (process === undefined) return "down";
  const { hosts, history } = cluster;
  const { role, term, leaderId } = process.core;
  if (!process.isFetching) {
    if (role === "leader") return `leader ${forksOf(process.log, term, cluster).join()}`;
    return `${role} ${process.isInstalling} ${process.waiting.length > 0}`;
  }
  const supporters = hosts.filter(
    ({ disk: { hardState } }) =>
      role !== "follower" && hardState.vote === id && hardState.term === term,
  );
  const supports = (voter: Member): boolean => supporters.some((host) => host.id === voter.id);
  const shortfall = history.voters.length - 2 * history.voters.filter(supports).length;
  const { log } = hosts.find((host) => host.id === leaderId)?.process ?? process;
  return [
    `${role} fetching`,
    supporters.length > 1,
    Math.max(-1, Math.min(shortfall, 2)),
    eraOf(log, term, cluster),
    process.voters.length > 4,
    leaderId !== null && forksOf(log, term, cluster)[0],
  ].join(" ");
}

/** How a term and its leader's log relate to the rest of the history. */
function eraOf(log: Log, term: number, { history }: Cluster): string {
  const last = history.committed.findLast((entry) => entry.term <= term);
  if (last !== undefined && last.index < log.length && log[last.index] !== last) return "overruled";
  if (term < history.termMax) return "old";
  return history.ledTerms.has(term) ? "led" : "open";
}

/**
 * Whether other disks end in rival entries, and whether those are newer than the entries that this
 * log has from earlier terms. Then how many of the latter are uncommitted, and whether a
 * configuration is.
 */
function forksOf(log: Log, term: number, { hosts, history }: Cluster): (number | boolean)[] {
  const inherited = log.findLast((entry) => entry.term < term) ?? entryAt(log, 0);
  const rivals = hosts
    .map(({ disk }) => entryAt(disk.log, -1))
    .filter((last) => log[last.index] !== last && last.term < term);
  const { length: committedCount } = history.committed;
  return [
    Number(rivals.length > 0) + Number(rivals.some((last) => last.term > inherited.term)),
    Math.max(0, Math.min(inherited.index + 1 - committedCount, 2)),
    log.slice(committedCount).some((entry) => entry.configuration),
  ];
}
