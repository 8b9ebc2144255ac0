/**
 * The layers of src: which module may import which. No side effects: it takes files and returns
 * findings.
 *
 * A module is a directory under src. It may import only modules of lower layers, not those of its
 * own. Type imports count too. Some modules of Node and some packages are restricted as well. That
 * keeps the core pure, and the disk, the network and the clock are each used in one place.
 */
import { posix } from "node:path";

import ts from "typescript";

/** The layer of each module. Files directly under src are above all layers. */
export const layers: Readonly<Record<string, number>> = {
  gen: 0,
  common: 0,
  raft: 1,
  storage: 1,
  security: 1,
  wire: 1,
  observability: 1,
  client: 2,
  "state-machine": 2,
  dashboard: 3,
  replica: 3,
  service: 4,
  gateway: 5,
  membership: 5,
  http: 5,
  kafka: 5,
  restore: 5,
  rpc: 5,
  agent: 6,
  cli: 7,
  testing: 7,
};

/**
 * The folders of src/client/core, in layers from the bottom up. The engine ends with `typed`, and
 * features come after it. A folder may import only those of lower layers.
 */
export const clientLayers: readonly (readonly string[])[] = [
  ["support"],
  ["servers", "overload"],
  ["options"],
  ["writes"],
  ["calls"],
  ["appends", "consumers", "typed"],
  ["keys", "cleaning"],
  ["queues"],
  ["cursors"],
  ["logs"],
  ["transactions", "apply"],
  ["client"],
];

const top = "src";
const clientCore = "src/client/core/";

/** Modules that may import only these modules, whatever their layers. */
const allowedOnly: Readonly<Record<string, readonly string[]>> = {
  client: ["gen", "wire", "common"],
  dashboard: ["client", "common"],
  service: [
    "replica",
    "state-machine",
    "raft",
    "storage",
    "security",
    "observability",
    "wire",
    "common",
  ],
};

/** An import that only some files may have. */
interface Restriction {
  readonly imports: RegExp;
  readonly allowedIn: (path: string) => boolean;
  readonly reason: string;
}

function within(...prefixes: readonly string[]): (path: string) => boolean {
  return (path) => prefixes.some((prefix) => path.startsWith(prefix));
}

const restrictions: readonly Restriction[] = [
  {
    imports: /^[^.]/,
    allowedIn: (path) => !within("src/raft/")(path),
    reason: "the core imports nothing from outside src",
  },
  {
    // Checksums and hashes are pure functions, so the state machine may import them.
    imports: /^(?!node:(zlib|crypto)$)[^.]/,
    allowedIn: (path) => !within("src/state-machine/")(path),
    reason: "the state machine imports only checksums and hashes from outside src",
  },
  {
    imports: /^node:fs(\/|$)/,
    allowedIn: within(
      "src/storage/disk/node-disk.ts",
      "src/wire/tls/tls-files.ts",
      "src/cli/",
      "src/agent/",
    ),
    reason: "files are accessed only through the disk port",
  },
  {
    imports: /^node:(net|tls|http|https|http2|dgram)$/,
    allowedIn: within(
      "src/wire/",
      "src/http/",
      "src/kafka/",
      "src/rpc/",
      "src/client/",
      "src/agent/",
      "src/cli/",
      "src/gateway/rpc-proxy.ts",
    ),
    reason: "only modules that speak a protocol open sockets",
  },
  {
    imports: /^node:(child_process|cluster|vm)$/,
    allowedIn: within("src/cli/"),
    reason: "only a command starts processes",
  },
  {
    // The client starts no workers. It only marks its buffers, so that a program can't transfer
    // them to a worker.
    imports: /^node:worker_threads$/,
    allowedIn: within(
      "src/cli/",
      "src/client/grpc/consume/consumed-batch.ts",
      "src/storage/helper-thread.ts",
      "src/storage/disk/read-thread.ts",
      "src/storage/commit-log/compression-thread.ts",
    ),
    reason: "a node has threads only for small reads and compression (ADR-0050)",
  },
  {
    imports: /^@grpc\//,
    allowedIn: within("src/rpc/", "src/client/", "src/wire/", "src/cli/"),
    reason: "gRPC is used only where messages enter and leave",
  },
  {
    imports: /^@bufbuild\//,
    allowedIn: within("src/rpc/", "src/client/"),
    reason: "protobuf is used only where messages enter and leave",
  },
  {
    imports: /^jose(\/|$)/,
    allowedIn: within("src/security/jwt.ts"),
    reason: "for CommonJS, the build bundles it into that file",
  },
  { imports: /^level$/, allowedIn: within("src/storage/"), reason: "only storage uses level" },
  {
    imports: /^pino(-pretty)?$/,
    allowedIn: within("src/observability/"),
    reason: "only observability writes logs",
  },
  { imports: /^yargs(\/|$)/, allowedIn: within("src/cli/"), reason: "only commands read flags" },
  {
    imports: /^@opentelemetry\//,
    allowedIn: within("src/observability/otlp-tracer.ts"),
    reason: "all other code uses the port for traces",
  },
  {
    imports: /^@(aws-sdk|smithy)\//,
    allowedIn: within("src/agent/bucket/s3-bucket.ts"),
    reason: "all other code uses the bucket port",
  },
  {
    imports: /(^|\/)common\/system\.ts$/,
    allowedIn: (path) =>
      within("src/agent/", "src/cli/", "src/client/", "src/testing/test-cluster.ts")(path) ||
      moduleOf(path) === top,
    reason: "the clock and the random source are passed in",
  },
];

/** A file with its text. */
export interface SourceFile {
  readonly path: string;
  readonly text: string;
}

/** Returns the module of a file under src. */
export function moduleOf(path: string): string {
  const parts = path.split("/");
  return parts.length > 2 ? (parts[1] ?? top) : top;
}

/** Returns everything that a file imports, including type imports, re-exports and import(). */
export function importsOf(file: SourceFile): string[] {
  return ts.preProcessFile(file.text, true, true).importedFiles.map((found) => found.fileName);
}

function targetOf(path: string, specifier: string): string {
  return posix.join(posix.dirname(path), specifier);
}

function layerOf(module: string): number {
  if (module === top) return Number.POSITIVE_INFINITY;
  const layer = layers[module];
  if (layer === undefined)
    throw new Error(`src/${module} has no layer. Add it to test/repo/tidy/layers.ts`);
  return layer;
}

function checkLayers(path: string, specifier: string): string[] {
  const target = targetOf(path, specifier);
  if (!target.startsWith("src/")) return [`${path} imports ${specifier}, which is not in src`];
  const from = moduleOf(path);
  const to = moduleOf(target);
  if (from === to) return [];
  if (layerOf(to) >= layerOf(from)) {
    return [`${path} imports ${specifier}: ${from} is not in a higher layer than ${to}`];
  }
  if (allowedOnly[from]?.includes(to) === false) {
    return [`${path} imports ${specifier}: ${from} imports only ${allowedOnly[from].join(", ")}`];
  }
  return [];
}

/** Returns the folder of a file in the client's core, with its layer. That is -1 if it has none. */
function clientFolderOf(path: string): { folder: string; layer: number } {
  const [folder = ""] = path.slice(clientCore.length).split("/");
  return { folder, layer: clientLayers.findIndex((folders) => folders.includes(folder)) };
}

/** Returns a sentence for each file and each import that breaks the layers of the client's core. */
export function findClientLayerFaults(files: readonly SourceFile[]): string[] {
  return files
    .filter(({ path }) => path.startsWith(clientCore))
    .flatMap((file) => {
      const { folder, layer } = clientFolderOf(file.path);
      if (layer < 0) return [`${file.path} is in no folder of clientLayers`];
      return importsOf(file)
        .map((specifier) => targetOf(file.path, specifier))
        .filter((target) => target.startsWith("src/client/"))
        .filter((target) => {
          if (!target.startsWith(clientCore)) return true;
          const other = clientFolderOf(target);
          return other.folder !== folder && other.layer >= layer;
        })
        .map((target) => `${file.path} imports ${target}, which is not in a lower layer`);
    });
}

/** Returns a sentence for each import that breaks a rule. */
export function findForbiddenImports(files: readonly SourceFile[]): string[] {
  const findings: string[] = [];
  for (const file of files) {
    if (file.path.startsWith("src/gen/")) continue;
    for (const specifier of importsOf(file)) {
      if (specifier.startsWith(".")) findings.push(...checkLayers(file.path, specifier));
      for (const { imports, allowedIn, reason } of restrictions) {
        if (imports.test(specifier) && !allowedIn(file.path)) {
          findings.push(`${file.path} imports ${specifier}: ${reason}`);
        }
      }
    }
  }
  return findings;
}

/** Timers that a transport may set, because they only end a wait at a timeout that it was given. */
const givenTimeouts = ["channel.ts", "produce/batch-stream.ts", "renewing-channels.ts"];

/** Returns a sentence for each pause, timer or choice of a server in a transport of the client. */
export function findTransportPolicy(files: readonly SourceFile[]): string[] {
  const policy = /\b(sleep|backoffMs|setTimer|setIdleTimer|(read|write)Target|passOver|failed)\(/g;
  return files
    .filter(({ path }) => /^src\/client\/(grpc|fetch)\//.test(path))
    .flatMap(({ path, text }) => {
      const mayTime = givenTimeouts.some((name) => path === `src/client/grpc/${name}`);
      const names = Array.from(text.matchAll(policy), ([, name]) => name);
      return names.flatMap((name) =>
        mayTime && name === "setTimer" ? [] : `${path} calls ${name}: only the core decides that`,
      );
    });
}

/** A feature has a folder of its name in each module that it touches. The rest is the core. */
function featureOf(path: string): string | undefined {
  return /\/(queues|kafka|bucket|keys|cleaning|transactions|cursors)\//.exec(path)?.[1];
}

/** Returns a line such as `src/a.ts: keys queues` for each core file that imports features. */
export function findFeatureImports(files: readonly SourceFile[]): string[] {
  // The client's core has layers for that.
  const core = files.filter(
    ({ path }) => featureOf(path) === undefined && !path.startsWith(clientCore),
  );
  return core.flatMap((file) => {
    const features = importsOf(file)
      .filter((specifier) => specifier.startsWith("."))
      .flatMap((specifier) => featureOf(targetOf(file.path, specifier)) ?? []);
    return features.length === 0 ? [] : `${file.path}: ${[...new Set(features)].sort().join(" ")}`;
  });
}

/** Returns every import cycle between files as `a -> b -> a`. Type imports count too. */
export function findCycles(files: readonly SourceFile[]): string[] {
  const edges = new Map(
    files.map((file) => [
      file.path.replace(/\.tsx$/, ".ts"),
      importsOf(file)
        .filter((specifier) => specifier.startsWith("."))
        .map((specifier) => targetOf(file.path, specifier)),
    ]),
  );
  const cycles: string[] = [];
  const done = new Set<string>();
  const trail: string[] = [];
  const visit = (path: string): void => {
    const start = trail.indexOf(path);
    if (start >= 0) {
      cycles.push([...trail.slice(start), path].join(" -> "));
      return;
    }
    if (done.has(path)) return;
    trail.push(path);
    for (const target of edges.get(path) ?? []) visit(target);
    trail.pop();
    done.add(path);
  };
  for (const path of edges.keys()) visit(path);
  return cycles;
}
