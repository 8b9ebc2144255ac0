/**
 * Says what a command waits for while it makes no progress, even without a terminal. It's for the
 * waits that `--timeout` doesn't end. A line isn't repeated, because such a wait may last for days.
 */
import type { Finding } from "../../common/api/cluster-status.ts";
import { sleep } from "../../common/clock.ts";
import type { Session } from "./command.ts";
import type { Progress } from "./progress.ts";
import { escapeLine } from "./queues/lines.ts";

const lookMs = 5000;

interface Wait {
  /** Follows the words "Waiting for". */
  readonly what: string;
  /** The codes of the findings that may be the cause, besides those of the severity `error`. */
  readonly causes: RegExp;
  /** How far the work has come. Work that fails and starts again doesn't get further. */
  readonly reached?: () => number;
  readonly progress?: Progress;
}

/** Settles as the work does. */
export async function waitingFor<T>(session: Session, wait: Wait, work: Promise<T>): Promise<T> {
  const ended = new AbortController();
  watch(session, wait, ended.signal).catch((error: unknown) => {
    if (!ended.signal.aborted) throw error;
  });
  return work.finally(() => ended.abort());
}

async function watch(session: Session, wait: Wait, signal: AbortSignal): Promise<never> {
  const told = new Set<string>();
  const tell = (subject: string, line: string): void => {
    if (told.has(subject) || signal.aborted) return;
    told.add(subject);
    wait.progress?.hide();
    session.context.complain(escapeLine(line));
  };
  for (let furthest = 0; ;) {
    await sleep(session.clock, lookMs, signal);
    const before = furthest;
    furthest = Math.max(furthest, wait.reached?.() ?? 0);
    if (furthest > before) continue;
    tell("", `Waiting for ${wait.what}.`);
    for (const { code, severity, member, detail, action } of await findingsOf(session, signal)) {
      if (severity !== "error" && !wait.causes.test(code)) continue;
      tell(`${code} ${member?.id ?? ""}`, `${code}: ${detail} ${action}`);
    }
  }
}

async function findingsOf(
  { client, timeoutMs }: Session,
  signal: AbortSignal,
): Promise<readonly Finding[]> {
  try {
    return (await client.cluster.explain({ timeoutMs, signal })).findings;
  } catch {
    // The user may lack the permission, and the work itself reports a cluster that is down.
    return [];
  }
}
