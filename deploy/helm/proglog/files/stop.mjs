/**
 * Delays the stop of a node while the quorum depends on it. Runs as the preStop hook of the node:
 *
 *     node stop.mjs WAIT_SECONDS PAUSE_SECONDS
 *
 * The controller of a StatefulSet with `Parallel` replaces a pod even if pods with lower numbers
 * are down. From Kubernetes 1.37, it instead deletes all unavailable old pods at once, such as those
 * that briefly had no leader. The node keeps running until this hook ends, and the other members
 * still reach it.
 *
 * The program waits for at most WAIT_SECONDS. Then it pauses, so that Services stop sending requests
 * to the pod, and DNS learns the address of a pod that has just returned. It doesn't look again
 * after the pause: if all pods stop together, each would wait for the first one to come back.
 */
import { lookup } from "node:dns/promises";
import { readFileSync } from "node:fs";
import http from "node:http";
import https from "node:https";
import { json } from "node:stream/consumers";
import { setTimeout as pause } from "node:timers/promises";

const askTimeoutMs = 10_000;
const askCountMax = 3;
const lookEveryMs = 250;
/** A voter may be this many looks behind the leader, and an election may take this many. */
const patienceLookCount = 20;
/** The time that a node needs to stop, and the others need to notice it. */
const noticeSeconds = 10;

const [waitSeconds, pauseSeconds] = process.argv.slice(2).map(Number);
const {
  PROGLOG_HTTP_ADDR: httpAddr = "",
  PROGLOG_JOIN: joinAddr = "",
  PROGLOG_TLS_CERT: certFile,
  PROGLOG_TLS_KEY: keyFile,
  PROGLOG_TLS_CA: caFile,
  STATUS_TOKEN: token = "",
} = process.env;

/** Shows the node its own certificate or, without TLS, the token. */
function credentials() {
  if (certFile === undefined) {
    return token === "" ? {} : { headers: { authorization: `Bearer ${token.trim()}` } };
  }
  const [cert, key, ca] = [certFile, keyFile, caFile].map((file) => readFileSync(file));
  // The file may name only an intermediate authority.
  return { cert, key, ca, servername: "node.proglog", allowPartialTrustChain: true };
}

/** The answer of this pod's node to `GET /cluster`. */
async function clusterStatus() {
  const [scheme, { get }] = certFile === undefined ? ["http", http] : ["https", https];
  const url = `${scheme}://127.0.0.1:${httpAddr.split(":").at(-1)}/cluster`;
  const options = { agent: false, signal: AbortSignal.timeout(askTimeoutMs), ...credentials() };
  const answer = await new Promise((resolve, reject) => {
    get(url, options, resolve).on("error", reject);
  });
  const body = await json(answer);
  if (answer.statusCode !== 200) throw new Error(`${answer.statusCode} ${body.detail}`);
  return body;
}

/**
 * A busy node may miss a request, and the quorum may need it all the same.
 *
 * Throws if the node is gone or hangs. Returns any other error, such as a refusal: a node keeps its
 * old certificate if the file is replaced by a bad one, but this program has only the file.
 */
async function askPatiently(askCount = 1) {
  try {
    return await clusterStatus();
  } catch (error) {
    if (error.code !== "ECONNREFUSED" && error.name !== "AbortError") return error;
    if (askCount === askCountMax) throw error;
    await pause(lookEveryMs);
    return askPatiently(askCount + 1);
  }
}

/** True if the other voters are a quorum that has the entries up to `index`, or never can be. */
function isSpare({ node, members }, index) {
  const voters = members.filter(({ voter }) => voter);
  const others = voters.filter(({ id }) => id !== node.id);
  if (others.length === voters.length || voters.length < 3) return true;
  const running = others.filter(({ alive, matchIndex }) => alive && (matchIndex ?? -1) >= index);
  return running.length > voters.length / 2;
}

/** True if there is no quorum or a voter is down, as opposed to a voter that only lags. */
function isDegraded({ quorum, members }) {
  return !quorum || members.some(({ voter, alive }) => voter && !alive);
}

/**
 * How long the node must stay spare after the cluster recovers. Several hooks may have waited for
 * that moment, and would stop their nodes together. So they take turns in the order of the ids, and
 * each sees the previous node stop before its own turn comes.
 */
function turnMs({ node, members }) {
  const earlier = members.filter(({ id, voter }) => voter && id < node.id);
  return earlier.length * (pauseSeconds + noticeSeconds) * 1000;
}

/** After `helm uninstall`, the set has no name in DNS, and no missing pod will return. */
async function isUninstalled() {
  return lookup(joinAddr.replace(/:\d+$/, "")).then(
    () => false,
    ({ code }) => code === "ENOTFOUND",
  );
}

async function untilSpare() {
  let recent = [];
  let obstacle = "";
  let takesTurns = false;
  let neededAt = 0;
  while (performance.now() < waitSeconds * 1000) {
    const status = await askPatiently();
    if (status instanceof Error) {
      obstacle = `the node can't be asked (${status.message})`;
    } else {
      obstacle = "other voters are still missing";
      recent = [...recent, status].slice(-patienceLookCount);
      const isLost = recent.filter(({ quorum }) => !quorum).length === patienceLookCount;
      if (isLost) return;
      if (!isSpare(status, recent[0].commitIndex)) {
        takesTurns ||= isDegraded(status);
        neededAt = performance.now();
      } else if (takesTurns && performance.now() - neededAt < turnMs(status)) {
        obstacle = "other nodes may still stop first";
      } else {
        return;
      }
    }
    if (await isUninstalled()) return;
    await pause(lookEveryMs);
  }
  if (waitSeconds > 0) throw new Error(`${obstacle} after ${waitSeconds} s`);
}

try {
  await untilSpare();
} catch (error) {
  // Kubernetes shows this in the event FailedPreStopHook, and stops the node all the same.
  process.stderr.write(`The node stops, although the quorum may need it: ${error.message}\n`);
  process.exitCode = 1;
}
await pause(pauseSeconds * 1000);
