/**
 * `proglog members`: lists, adds, removes, promotes and demotes members.
 *
 * The leader decides whether a change is safe. Only the arguments are checked here.
 */
import type { Argv } from "yargs";

import { UsageError } from "../../../common/usage-error.ts";
import { isAddress } from "../../../wire/addresses.ts";
import type { SplitArguments } from "../../proglog-node/node-flags.ts";
import type { Session, RunCommand, ProglogCommand } from "../command.ts";
import { exitCodes } from "../exit-codes.ts";
import { isOn } from "../flags.ts";
import { leavingNamed, memberLines, memberNamed, removalNote } from "./member-lines.ts";

type Action =
  | { readonly type: "list" }
  | { readonly type: "add"; readonly rpcAddr: string }
  | { readonly type: "remove" | "promote" | "demote"; readonly called: string };

export const membersCommand: ProglogCommand = {
  usage: "members [action] [member]",
  summary: "List or change the members",
  examples: [
    ["proglog members", "list the members"],
    ["proglog members add 10.0.0.4:8400", "add the node at this address, as a learner"],
    ["proglog members promote n4", "make a caught-up learner a voter"],
    ["proglog members demote n4", "make a member a learner until you promote it"],
    ["proglog members remove n4", "remove a member, even if it is dead"],
  ],
  actions: ["list", "add", "remove", "promote", "demote"],
  addFlags: (yargs: Argv) =>
    yargs
      .positional("action", { type: "string", describe: "list, add, remove, promote or demote" })
      .positional("member", {
        type: "string",
        describe: "Name or id of a member. For add: the node's gRPC address",
      })
      .option("json", {
        boolean: true,
        describe: "Print the members, or the changed one, as JSON",
      }),
  plan: (split) => {
    const action = actionOf(split);
    return talkOf(action, isOn(split, "json"));
  },
};

/** @throws UsageError */
function actionOf(split: SplitArguments): Action {
  const { action: type, member } = split;
  if (type === undefined || type === "list") {
    if (member === undefined) return { type: "list" };
    throw new UsageError("members list shows all members; don't name one.");
  }
  if (type !== "add" && type !== "remove" && type !== "promote" && type !== "demote") {
    const range = "list, add, remove, promote or demote";
    throw new UsageError(`Unknown action ${JSON.stringify(type)} for members; use ${range}.`);
  }
  if (typeof member !== "string") {
    const what = type === "add" ? "the node's gRPC address" : "a member's name or id";
    throw new UsageError(`members ${type} needs ${what}.`);
  }
  if (type !== "add") return { type, called: member };
  if (isAddress(member)) return { type, rpcAddr: member };
  throw new UsageError(`members add needs an address, host:port, not ${JSON.stringify(member)}.`);
}

function talkOf(action: Action, isJsonPrinted: boolean): RunCommand {
  switch (action.type) {
    case "list":
      return async (session) => list(isJsonPrinted, session);
    case "add":
      return async (session) => add(action.rpcAddr, isJsonPrinted, session);
    case "remove":
    case "promote":
    case "demote":
      return async (session) => change(action, isJsonPrinted, session);
  }
}

async function list(isJsonPrinted: boolean, session: Session): Promise<number> {
  const { client, output, stopping, timeoutMs } = session;
  const { members } = await client.cluster.status({ timeoutMs, signal: stopping });
  const lines = isJsonPrinted ? [JSON.stringify(members)] : memberLines(members);
  for (const line of lines) await output.line(line);
  return exitCodes.done;
}

async function add(rpcAddr: string, isJsonPrinted: boolean, session: Session): Promise<number> {
  const { client, output, stopping, timeoutMs } = session;
  const options = { timeoutMs, signal: stopping };
  const { members } = await client.cluster.status(options);
  const member = await client.cluster.addMember(rpcAddr, options);
  const { id, name } = member;
  const isKnown = members.some((known) => known.id === id && known.rpcAddr === member.rpcAddr);
  const text = `${isKnown ? "kept" : "added"} ${name} (${id})`;
  await output.line(isJsonPrinted ? JSON.stringify(member) : text);
  if (isKnown) session.context.complain(`Nothing changed: ${name} is already a member.`);
  return exitCodes.done;
}

async function change(
  { type, called }: Extract<Action, { readonly called: string }>,
  isJsonPrinted: boolean,
  session: Session,
): Promise<number> {
  const { client, output, stopping, timeoutMs } = session;
  const options = { timeoutMs, signal: stopping };
  const { members } = await client.cluster.status(options);
  const find = type === "remove" ? leavingNamed : memberNamed;
  const found = find(members, called);
  const { id, name, rpcAddr, httpAddr } = found;
  if (type === "remove") session.context.complain(removalNote(found));
  const { cluster } = client;
  if (type === "remove") await cluster.removeMember(id, options);
  else if (type === "promote") await cluster.promoteMember(id, options);
  else await cluster.demoteMember(id, options);
  const member = { id, name, rpcAddr, httpAddr };
  const text = `${type}d ${name} (${id})`;
  await output.line(isJsonPrinted ? JSON.stringify(member) : text);
  return exitCodes.done;
}
