/**
 * `proglog transfer-leader`: makes another voter the leader, and prints its name. The command waits
 * until a node names the new leader, so that the next command finds that leader.
 */
import type { Argv } from "yargs";

import { sleep } from "../../../common/clock.ts";
import { ProglogError } from "../../../common/errors.ts";
import type { LeaderHint } from "../../../common/errors.ts";
import type { Session, ProglogCommand } from "../command.ts";
import { exitCodes } from "../exit-codes.ts";
import { isOn } from "../flags.ts";
import { memberNamed } from "./member-lines.ts";

const pollMs = 50;

export const transferLeaderCommand: ProglogCommand = {
  usage: "transfer-leader [member]",
  summary: "Make another member the leader",
  examples: [
    ["proglog transfer-leader", "the voter that is furthest ahead"],
    ["proglog transfer-leader n2", "this voter"],
  ],
  addFlags: (yargs: Argv) =>
    yargs
      .positional("member", { type: "string", describe: "Name or id of a voter" })
      .option("json", { boolean: true, describe: "Print the new leader as JSON" }),
  plan: (split) => {
    const { member } = split;
    const called = typeof member === "string" ? member : undefined;
    return async (session) => transfer(called, isOn(split, "json"), session);
  },
};

async function transfer(
  called: string | undefined,
  isJsonPrinted: boolean,
  session: Session,
): Promise<number> {
  const { client, output, stopping, timeoutMs } = session;
  const options = { timeoutMs, signal: stopping };
  const { members, leader: former } = await client.cluster.status(options);
  const id = called === undefined ? undefined : memberNamed(members, called).id;
  let unconfirmed: ProglogError | undefined;
  try {
    await client.cluster.transferLeader(id, options);
  } catch (error) {
    // A busy member may need more than an election timeout to take over.
    if (!(error instanceof ProglogError) || error.code !== "outcome-unknown") throw error;
    unconfirmed = error;
  }
  const leader = await newLeader(session, former?.id, unconfirmed);
  if (id !== undefined && leader.id !== id) {
    const detail = `The leader has handed over, but ${leader.name} leads now. Try again.`;
    throw unconfirmed ?? new ProglogError("unavailable", detail);
  }
  const { name, id: leaderId } = leader;
  await output.line(isJsonPrinted ? JSON.stringify({ leader }) : `${name} leads (${leaderId})`);
  return exitCodes.done;
}

/**
 * Waits until a node names the new leader. That happens shortly after the transfer.
 *
 * @throws ProglogError `unconfirmed`, if it's given and no new leader is named in time.
 */
async function newLeader(
  session: Session,
  formerId: string | undefined,
  unconfirmed: ProglogError | undefined,
): Promise<LeaderHint> {
  const { client, clock, stopping, timeoutMs } = session;
  const deadlineMs = clock.now() + timeoutMs;
  while (clock.now() < deadlineMs) {
    const leftMs = Math.max(1, deadlineMs - clock.now());
    const { leader } = await client.cluster.status({ timeoutMs: leftMs, signal: stopping });
    if (leader !== null && leader.id !== formerId) return leader;
    await sleep(clock, pollMs, stopping);
  }
  const detail = "The leader has handed over, but no node reported the new leader in time.";
  throw unconfirmed ?? new ProglogError("outcome-unknown", detail);
}
