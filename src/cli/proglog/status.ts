/**
 * `proglog status`: shows the leader, the members and how far each member is behind. This is the
 * leader's view. Without a leader, the command shows what one node knows. `--explain` says what is
 * wrong and what to do.
 */
import type { Argv } from "yargs";

import type { ClusterStatus, Explanation } from "../../common/api/cluster-status.ts";
import type { BucketStatus, MemberStatus, NamedMember } from "../../common/api/cluster-status.ts";
import type { LogDescription } from "../../common/api/log-description.ts";
import { memberLabel } from "../../common/api/member-label.ts";
import { atMost } from "../../common/api/record-count.ts";
import { counted, countedEntries, timeText } from "../../service/explain/types.ts";
import type { Session, ProglogCommand } from "./command.ts";
import { exitCodes } from "./exit-codes.ts";
import { isOn } from "./flags.ts";
import { escapeLine } from "./queues/lines.ts";
import { memberLines } from "./members/member-lines.ts";

/** How long the status waits for the list of logs, and an explanation for that of members. */
const listMsMax = 2000;
/** A busy node is always a few entries behind. */
const behindCountMin = 100;

export const statusCommand: ProglogCommand = {
  usage: "status",
  summary: "Show the members and the leader",
  examples: [
    ["proglog status", "the leader, the members, and how far each is behind"],
    ["proglog status --json", "the same as JSON, as in GET /cluster"],
    ["proglog status --explain", "what is wrong, and what to do"],
  ],
  addFlags: (yargs: Argv) =>
    yargs
      .option("explain", { boolean: true, describe: "Say what is wrong, and what to do" })
      .option("json", {
        boolean: true,
        describe: "Print the JSON of GET /cluster, or of GET /cluster/explain",
      }),
  plan: (split) => {
    const isJsonPrinted = isOn(split, "json");
    return async (session) =>
      isOn(split, "explain")
        ? showExplanation(isJsonPrinted, session)
        : showStatus(isJsonPrinted, session);
  },
};

async function showStatus(isJsonPrinted: boolean, session: Session): Promise<number> {
  const { client, output, stopping, timeoutMs } = session;
  const status = await client.cluster.status({ timeoutMs, signal: stopping });
  const lines = isJsonPrinted
    ? [JSON.stringify(status)]
    : [...summaryLines(status, await allLogs(status, session)), "", ...memberLines(status.members)];
  for (const line of lines) await output.line(line);
  return exitCodes.done;
}

/** All logs, or undefined if the cluster can't list them now. */
async function allLogs(
  { leader }: ClusterStatus,
  { client, stopping, timeoutMs }: Session,
): Promise<LogDescription[] | undefined> {
  if (leader === null) return undefined;
  const limits = { timeoutMs: Math.min(timeoutMs, listMsMax), signal: stopping };
  // The status is needed most when the cluster is in trouble, so it's shown without the list too.
  return client.logs(limits).catch(() => undefined);
}

async function showExplanation(isJsonPrinted: boolean, session: Session): Promise<number> {
  const { client, output, stopping, timeoutMs } = session;
  const explanation = await client.cluster.explain({ timeoutMs, signal: stopping });
  const lines = isJsonPrinted
    ? [JSON.stringify(explanation)]
    : explanationLines(explanation, await membersForLabels(explanation, session));
  for (const line of lines) await output.line(line);
  return exitCodes.done;
}

/** An explanation lacks the members' addresses, so this fetches them if two have the same name. */
async function membersForLabels(
  { node, asked }: Explanation,
  { client, stopping, timeoutMs }: Session,
): Promise<readonly MemberStatus[]> {
  const names = [node.name, ...asked.map(({ member }) => member.name)];
  if (new Set(names).size === names.length) return [];
  const limits = { timeoutMs: Math.min(timeoutMs, listMsMax), signal: stopping };
  // The explanation is still useful with bare names.
  const status = await client.cluster.status(limits).catch(() => undefined);
  return status?.members ?? [];
}

/** Formats an explanation: each finding is followed by what to do about it. */
export function explanationLines(
  explanation: Explanation,
  members: readonly MemberStatus[] = [],
): string[] {
  const { summary, findings, refusals, ifStopped, leader, bucket } = explanation;
  const label = (member: NamedMember): string => memberLabel(member, members);
  const opening =
    leader !== null && summary.startsWith(`${leader.name} leads`)
      ? label(leader) + summary.slice(leader.name.length)
      : summary;
  const lines = [opening, ...(bucket === undefined ? [] : [bucketLine(bucket)])];
  for (const { severity, code, detail, action, member } of findings) {
    lines.push("", escapeLine(`${severity}: ${detail} (${code})`));
    if (member !== null && label(member) !== member.name) lines.push(`  Member: ${label(member)}`);
    if (action !== "") lines.push(`  ${action}`);
  }
  if (leader === null && refusals.length > 0) lines.push("", "Votes refused in the last minute:");
  for (const { candidate, voter, reason, count, preVote } of leader === null ? refusals : []) {
    const what = preVote ? "a pre-vote" : "a vote";
    const why = reason ?? `only ${label(voter)} knows why`;
    lines.push(`  ${label(voter)} refused ${label(candidate)} ${what} (${count}x): ${why}`);
  }
  if (ifStopped.length > 0) lines.push("", "If one more member stopped now:");
  for (const { member, detail } of ifStopped) lines.push(`  ${label(member)}: ${detail}`);
  return lines;
}

function bucketLine({ address, backupLagMs, pendingBytes }: BucketStatus): string {
  const lag = backupLagMs === 0 ? "up to date" : `${timeText(backupLagMs ?? 0)} behind`;
  const backup = backupLagMs === null ? "The leader reports no backup." : `The backup is ${lag}.`;
  const pending = pendingBytes ? ` ${pendingBytes} bytes of segments aren't uploaded yet.` : "";
  return escapeLine(`The bucket is ${address}. ${backup}${pending}`);
}

function summaryLines(status: ClusterStatus, logs: LogDescription[] | undefined): string[] {
  const named = logs?.filter(({ id }) => id !== 0);
  const most = atMost(logs?.filter(({ id }) => id === 0) ?? []);
  const { clusterId, term, leader, quorum, readOnly, startOffset, endOffset, source } = status;
  const count = endOffset - startOffset;
  const place = count === 0 ? "" : `, offsets ${String(startOffset)} to ${String(endOffset - 1)}`;
  const lines = [
    `cluster  ${clusterId ?? "none yet"}`,
    `leader   ${leader === null ? "none" : memberLabel(leader, status.members)}, in term ${term}`,
    `quorum   ${quorum ? "yes" : "no"}${readOnly ? "; writes are refused" : ""}`,
    `log      ${named?.length === 0 ? "" : "default: "}${most}${counted(count, "record")}${place}`,
  ];
  if (named !== undefined && named.length > 0) {
    const sum = named.reduce((all, log) => all + log.endOffset - log.startOffset, 0);
    const records = `${atMost(named)}${counted(sum, "record")}`;
    lines.push(`         ${counted(named.length, "named log")}: ${records}`);
  }
  const node = memberLabel(status.node, status.members);
  const left = status.commitIndex - status.appliedIndex;
  if (left >= behindCountMin) {
    const entries = countedEntries(left);
    lines.push(`behind   ${node} has ${entries} left to apply, so its record counts are too low`);
  }
  if (source === "local" && leader?.id !== status.node.id) {
    lines.push(`source   only ${node}, which gets no answer from a leader`);
  }
  return lines;
}
