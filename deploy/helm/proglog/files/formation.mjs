/**
 * Writes the options that differ between the nodes of the set: whether the node forms the cluster,
 * and its tags. Runs as an init container, before the node.
 *
 * Outside of Kubernetes, new nodes form a cluster with the nodes that DNS shows. Here that isn't
 * safe: a pod that lost its volume and starts before the others are scheduled would form a second
 * cluster. But in a StatefulSet, the name of each node is known even while the node isn't running.
 * So the chart turns the usual formation off, and this program lets a node form the cluster only if
 *
 * - the pod has ordinal 0 and an empty volume, and
 * - every other node of the set has answered that it doesn't belong to a cluster.
 *
 * A node that doesn't answer might have the log, so the program waits for it. In all other cases
 * the node joins.
 *
 * Invariant: no cluster is formed while any node of the set belongs to one.
 */
import { readFileSync, statSync, writeFileSync } from "node:fs";
import { lookup } from "node:dns/promises";
import http from "node:http";
import https from "node:https";
import { isIPv6 } from "node:net";
import { join } from "node:path";

const answerBytesMax = 1024 * 1024;
const askTimeoutMs = 2_000;
const pauseMs = 500;
const sayEveryMs = 10_000;

const {
  POD_NAME: podName = "",
  DOMAIN: domain = "",
  HTTP_PORT: port = "5000",
  DATA_DIRECTORY: dataDirectory = "/data",
  SETTINGS_FILE: settingsFile = "",
  OPTIONS_FILE: optionsFile = "",
  CA_FILE: caFile = "",
  TAGS: givenTags = "",
  ZONES: zones = "",
  POD_ZONE: podZone = "",
} = process.env;
const [, setName, ordinal] = /^(.+)-(\d+)$/.exec(podName) ?? [];
/**
 * With TLS, only answers from nodes count. The certificate of each node has this server name. The
 * file may name only an intermediate authority.
 */
const trust = { servername: "node.proglog", allowPartialTrustChain: true };
const tls = caFile === "" ? undefined : { ca: readFileSync(caFile), ...trust };
const [scheme, { get }] = tls === undefined ? ["http", http] : ["https", https];

// The first process of a container ignores signals that it doesn't handle.
for (const signal of ["SIGTERM", "SIGINT"]) process.on(signal, () => process.exit(1));

function say(text) {
  process.stdout.write(`${text}\n`);
}

/** Throws if the volume can't be read: it may not be empty. */
function hasIdentity() {
  try {
    statSync(join(dataDirectory, "identity.json"));
    return true;
  } catch (error) {
    if (error.code === "ENOENT") return false;
    throw error;
  }
}

/** The id of the node's cluster, null if it has none, undefined if it didn't answer. */
function clusterOf(host) {
  return new Promise((resolve) => {
    // This route needs no token, and it answers even if the node isn't ready.
    const url = `${scheme}://${isIPv6(host) ? `[${host}]` : host}:${port}/readyz?verbose`;
    const request = get(url, { agent: false, timeout: askTimeoutMs, ...tls }, (answer) => {
      let text = "";
      answer.setEncoding("utf8");
      answer.on("data", (part) => {
        text += part;
        if (text.length > answerBytesMax) request.destroy();
      });
      answer.on("end", () => {
        resolve(clusterIn(text));
      });
      answer.on("close", () => {
        resolve(undefined);
      });
    });
    request.on("timeout", () => {
      request.destroy();
    });
    request.on("error", () => {
      resolve(undefined);
    });
  });
}

function clusterIn(text) {
  try {
    const { ok, detail } = JSON.parse(text).checks.find(({ name }) => name === "cluster");
    if (ok === true) return detail;
    return ok === false ? null : undefined;
  } catch {
    return undefined;
  }
}

/** All addresses of the set. There may be more than `replicas`, if it was scaled by hand. */
async function addresses() {
  try {
    const found = await lookup(domain, { all: true });
    return found.map(({ address }) => address);
  } catch {
    return [];
  }
}

/** @returns Whether to form the cluster, or the nodes that must answer before that's known. */
async function look(others) {
  const answers = await Promise.all(others.map(clusterOf));
  const hidden = await Promise.all((await addresses()).map(clusterOf));
  const known = [...answers, ...hidden].find((answer) => typeof answer === "string");
  if (known !== undefined) {
    say(`There is cluster ${known}: this node joins it.`);
    return false;
  }
  if (answers.every((answer) => answer === null)) {
    say("No node of the set belongs to a cluster: this one forms it.");
    return true;
  }
  const silent = others.filter((_, at) => answers[at] === undefined);
  return { silent };
}

async function decide() {
  const { replicas, enabled } = JSON.parse(readFileSync(settingsFile, "utf8"));
  if (setName === undefined) throw new Error(`not the name of a pod of a set: "${podName}"`);
  if (hasIdentity()) {
    say("The volume has an identity: this node comes back as the same member.");
    return false;
  }
  if (ordinal !== "0" || !enabled) {
    say("This node joins the cluster of the set.");
    return false;
  }
  const others = Array.from(
    { length: replicas - 1 },
    (_, at) => `${setName}-${String(at + 1)}.${domain}`,
  );
  for (let saidAt = -sayEveryMs; ;) {
    const found = await look(others);
    if (typeof found === "boolean") return found;
    if (performance.now() - saidAt >= sayEveryMs) {
      saidAt = performance.now();
      say(`The volume is empty. Waiting for ${found.silent.join(", ")} to answer.`);
    }
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
  }
}

/** The tags that all nodes have, and this node's zone if it's known. */
function tags() {
  const given = givenTags.split(",").filter((tag) => tag.trim() !== "");
  const zone = zones.split(",")[ordinal] || podZone;
  const hasZone = given.some((tag) => tag.trim().startsWith("zone="));
  return hasZone || zone === "" ? given : [...given, `zone=${zone}`];
}

const bootstrap = await decide();
writeFileSync(optionsFile, JSON.stringify({ bootstrap, formation: false, tag: tags() }));
