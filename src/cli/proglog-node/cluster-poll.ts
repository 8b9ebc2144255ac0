/**
 * Asks the nodes of a local cluster over HTTP whether they have formed a cluster.
 *
 * Answers can be incomplete while the nodes start, and can come from another program that uses the
 * port. So every field is checked.
 */
import { once } from "node:events";
import { get } from "node:http";
import type { IncomingMessage } from "node:http";
import { get as getSecurely } from "node:https";
import { json } from "node:stream/consumers";

import type { Clock } from "../../common/clock.ts";
import { quorumCount } from "../../raft/index.ts";
import type { TlsFiles } from "../../wire/tls/tls-files.ts";
import type { ChildNode } from "./child-node.ts";

/** A cluster that is complete. */
export interface Formed {
  /** The name of the leader. */
  readonly leader: string;
  readonly voters: number;
}

interface Status {
  readonly leader: string | undefined;
  readonly names: readonly string[];
  readonly voterNames: readonly string[];
}

/** The fields of `GET /cluster` that are used here, unchecked. */
interface Body {
  readonly leader?: unknown;
  readonly quorum?: unknown;
  readonly members?: unknown;
}

/** How the command proves that it may see the cluster. */
export interface Credentials {
  /** For nodes with an access file. */
  readonly token: string | undefined;
  /** For nodes that use TLS. */
  readonly tls: TlsFiles | undefined;
}

const answerTimeoutMs = 1000;

/**
 * Asks all running nodes once.
 *
 * @param votersMin Minimum number of voters in a complete cluster.
 * @returns The cluster, or a sentence that says what is still missing.
 */
export async function formedCluster(
  nodes: readonly ChildNode[],
  votersMin: number,
  clock: Clock,
  credentials: Credentials,
): Promise<Formed | string> {
  const running = nodes.filter((node) => node.isRunning);
  // Ask only nodes that are serving. Until a node serves, another program could answer at its
  // address.
  const answers = await Promise.all(
    running.map(async (node) =>
      node.isServing ? ask(node.httpAddr, clock, credentials) : undefined,
    ),
  );
  const silent = running.filter((_, at) => answers[at] === undefined);
  if (silent.length > 0) return `No answer yet from ${silent.map(({ name }) => name).join(", ")}.`;
  const [first] = answers;
  const leader = first?.leader;
  if (first === undefined || leader === undefined) {
    const knowing = answers.find((answer) => answer?.voterNames.length !== 0);
    return tooFewRun(nodes, knowing?.voterNames ?? []) ?? "There is no leader yet.";
  }
  if (answers.some((answer) => answer?.leader !== leader))
    return "The nodes don't agree on a leader yet.";
  const missing = running.filter(({ name }) => !first.names.includes(name));
  if (missing.length > 0) return `Not members yet: ${missing.map(({ name }) => name).join(", ")}.`;
  const voters = first.voterNames.length;
  if (voters < votersMin) return `Only ${String(voters)} of ${String(votersMin)} nodes vote now.`;
  return { leader, voters };
}

/**
 * Returns a sentence for the user if too few voters are running to elect a leader, because waiting
 * longer won't help then. Otherwise returns undefined.
 */
function tooFewRun(nodes: readonly ChildNode[], voterNames: readonly string[]): string | undefined {
  const running = nodes.filter(({ isRunning, name }) => isRunning && voterNames.includes(name));
  const needed = quorumCount(voterNames.length);
  if (voterNames.length === 0 || running.length >= needed) return undefined;
  const ordinals = voterNames.map((name) => Number(/^node-(\d+)$/.exec(name)?.[1] ?? 0));
  const count = Math.max(...ordinals);
  const remedy =
    count > nodes.length
      ? `Press Ctrl-C and start all of them with --nodes ${String(count)}.`
      : "Press Ctrl-C and start them again.";
  const verb = running.length === 1 ? "is" : "are";
  return (
    `Only ${String(running.length)} of ${String(voterNames.length)} voters ${verb} running, but ` +
    `a leader needs ${String(needed)}. ${remedy}`
  );
}

async function ask(
  httpAddr: string,
  clock: Clock,
  { token, tls }: Credentials,
): Promise<Status | undefined> {
  const late = new AbortController();
  const timer = clock.setTimer(answerTimeoutMs, () => {
    late.abort(new Error("no answer in time"));
  });
  try {
    const headers = token === undefined ? {} : { authorization: `Bearer ${token}` };
    const options = { ...tls?.options, headers, signal: late.signal, agent: false };
    const request =
      tls === undefined
        ? get(`http://${httpAddr}/cluster`, options)
        : getSecurely(`https://${httpAddr}/cluster`, options);
    // The request also emits an error if the answer breaks off. That error can be ignored, because
    // reading the body then fails as well.
    request.on("error", () => undefined);
    const [answer] = (await once(request, "response")) as [IncomingMessage];
    const body = await json(answer);
    return answer.statusCode === 200 ? statusOf(body) : undefined;
  } catch {
    // The node isn't listening yet, or another program has answered. The next poll asks again.
    return undefined;
  } finally {
    timer.cancel();
  }
}

function statusOf(body: unknown): Status | undefined {
  const { leader, quorum, members } = fieldsOf(body) as Body;
  if (!Array.isArray(members)) return undefined;
  const fields = members.map(fieldsOf);
  const { name } = fieldsOf(leader) as { readonly name?: unknown };
  return {
    leader: quorum === true && typeof name === "string" ? name : undefined,
    names: fields.map((member) => String(member["name"])),
    voterNames: fields
      .filter((member) => member["voter"] === true)
      .map((member) => String(member["name"])),
  };
}

function fieldsOf(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null ? { ...value } : {};
}
