/**
 * Reads an issuer's public keys, from an address or a file. Time and size are limited. A redirect
 * is never followed, because it could lead away from TLS. Errors never quote the location or the
 * content.
 */
import { createReadStream } from "node:fs";
import { get as httpGet } from "node:http";
import type { IncomingMessage } from "node:http";
import { get as httpsGet } from "node:https";
import { resolve } from "node:path";

import { unlessAborted } from "../common/abort.ts";
import type { Clock } from "../common/clock.ts";
import { decodeText } from "../common/text/decode.ts";
import { isAddress } from "../security/access-content.ts";
import { StoreAgent } from "./bucket/https-agent.ts";

const timeoutMs = 5000;
/** If a proxy is the only way out, the name server may never answer. */
const lookupMsMax = 2000;
const bytesMax = 1024 * 1024;

interface KeySetParts {
  readonly clock: Clock;
  /** Where a relative path starts. */
  readonly directory: string;
}

/** @throws Error whose message is the reason. */
export async function readKeySet(jwks: string, { clock, directory }: KeySetParts): Promise<string> {
  const over = new AbortController();
  const { signal } = over;
  const timer = clock.setTimer(timeoutMs, () => over.abort(new Error("no answer came in time")));
  try {
    const source = isAddress(jwks)
      ? await unlessAborted(bodyAt(jwks, clock, signal), signal)
      : createReadStream(resolve(directory, jwks));
    return await unlessAborted(textOf(source), signal);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    throw new Error(code ?? message.replace(/\.$/, ""), { cause: error });
  } finally {
    timer.cancel();
    over.abort();
  }
}

async function bodyAt(
  address: string,
  clock: Clock,
  signal: AbortSignal,
): Promise<AsyncIterable<Uint8Array>> {
  const url = new URL(address);
  const lookup = new AbortController();
  const timer = clock.setTimer(lookupMsMax, () => lookup.abort());
  // The proxy is the bucket's, but the bucket's authorities must not vouch for an issuer.
  const agent = new StoreAgent({}, { ...process.env, AWS_CA_BUNDLE: "" }, address, lookup.signal);
  signal.addEventListener("abort", () => {
    timer.cancel();
    agent.destroy();
  });
  // Some firewalls refuse a request without a user agent.
  const headers = { accept: "*/*", "accept-encoding": "identity", "user-agent": "proglog" };
  const request =
    url.protocol === "https:"
      ? httpsGet(url, { headers, signal, agent })
      : httpGet(url, { headers, signal, agent: false });
  const answer = await new Promise<IncomingMessage>((take, fail) => {
    request.on("response", take).on("error", fail);
  });
  if (answer.statusCode === 200) return answer;
  throw new Error(`the answer has the status ${answer.statusCode ?? 0}`);
}

async function textOf(source: AsyncIterable<Uint8Array>): Promise<string> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of source) {
    bytes += chunk.length;
    if (bytes > bytesMax) throw new Error("the content is larger than 1 MiB");
    chunks.push(chunk);
  }
  return decodeText(Buffer.concat(chunks), "the content");
}
