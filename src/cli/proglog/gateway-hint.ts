/**
 * Explains why nobody answers over gRPC, if an address is that of a gateway or a node's HTTP port.
 *
 * It asks only the addresses that the user has given, with the same secrets as a gRPC call.
 */
import { get as getPlain } from "node:http";
import { get as getSecure } from "node:https";
import type { IncomingMessage } from "node:http";

import { parseStatus } from "../../common/api/cluster-status.ts";
import type { Clock } from "../../common/clock.ts";
import type { Secrets } from "../../wire/credentials.ts";

const waitMs = 2000;
const answerBytesMax = 1024 * 1024;

/** Returns a sentence that names the members, or undefined if no address answers over HTTP. */
export async function gatewayHint(
  servers: readonly string[],
  secrets: Secrets,
  clock: Clock,
): Promise<string | undefined> {
  const late = new AbortController();
  const timer = clock.setTimer(waitMs, () => late.abort());
  const hints = servers.map(async (address) => {
    // Without an answer there is no hint, and the caller reports its own error.
    const members = await membersAt(address, secrets, late.signal).catch(() => []);
    if (members.length === 0) return undefined;
    const what = `${address} is an HTTP address, of a gateway or a node, and a backup needs gRPC`;
    return `${what}. Use --server ${members.join(",")}`;
  });
  const found = await Promise.all(hints);
  timer.cancel();
  return found.find((hint) => hint !== undefined);
}

async function membersAt(
  address: string,
  { token, tls, serverName }: Secrets,
  signal: AbortSignal,
): Promise<string[]> {
  const bearer = typeof token === "object" ? await token.token() : token;
  const options = {
    ...tls?.options,
    ...(serverName !== undefined && { servername: serverName }),
    agent: false,
    headers: bearer === undefined ? {} : { authorization: `Bearer ${bearer}` },
    signal,
  };
  const [get, scheme] =
    (tls ?? serverName) === undefined ? [getPlain, "http"] : [getSecure, "https"];
  const answer = await new Promise<IncomingMessage>((resolve, reject) => {
    get(`${scheme}://${address}/cluster`, options, resolve).on("error", reject);
  });
  let text = "";
  for await (const piece of answer.setEncoding("utf8")) {
    text += String(piece);
    if (text.length > answerBytesMax) return [];
  }
  return parseStatus(text).members.map(({ rpcAddr }) => rpcAddr);
}
