/**
 * `npm run gen` brings the generated files up to date.
 *
 * With `--check`, it never writes into the tree. It lists the stale files, and exits with 1 if there
 * are any.
 */
import { execFileSync } from "node:child_process";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, relative } from "node:path";

import { assetsModule, assetsPath } from "./dashboard.js";
import { descriptorsModule, descriptorsPath } from "./descriptors.js";
import { useTools } from "./tools.js";

/** The content of files by their path. A file without content must not exist. */
type Files = Iterable<readonly [path: string, content: string | Buffer | undefined]>;

const isCheck = process.argv.includes("--check");
const tools = await useTools();

function filesUnder(directory: string): string[] {
  return readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));
}

function buf(...words: readonly string[]): void {
  execFileSync(process.execPath, [join(tools, "@bufbuild/buf/bin/buf"), ...words], {
    stdio: "inherit",
  });
}

/**
 * Reads a file that buf has made. ts-proto fills a map by assignment, which silently drops the key
 * `__proto__`. A header may have that name, so the decoders define it before they assign it.
 *
 * A new writer allocates its buffer several times as it grows, so the serializers share one.
 */
function contentOf(path: string): Buffer {
  if (!path.endsWith(".ts")) return readFileSync(path);
  const assignment = /^( *)(message\.headers)\[(entry\d+)\.key\] = \3\.value;$/gm;
  const property = "{ writable: true, enumerable: true, configurable: true }";
  const definition = `if ($3.key === "__proto__") globalThis.Object.defineProperty($2, $3.key, ${property});`;
  const code = readFileSync(path, "utf8").replace(assignment, `$1${definition}\n$&`);
  const shared = code.replace(
    /Buffer\.from\((\w+)\.encode\(value\)\.finish\(\)\)/g,
    "serialize($1, value)",
  );
  return Buffer.from(shared === code ? code : shared + serializer);
}

const serializer = `
let spareWriter: BinaryWriter | undefined;

/** A writer isn't used again if it has failed or grown large. */
function serialize<T>(type: MessageFns<T>, value: T): Buffer {
  const writer = spareWriter ?? new BinaryWriter();
  spareWriter = undefined;
  const bytes = Buffer.from(type.encode(value, writer).finish());
  if (bytes.length <= 16384) spareWriter = writer;
  return bytes;
}
`;

/** What buf makes of proto/: the descriptors, and the directories of src/gen. */
function protoFiles(): Files {
  const draft = mkdtempSync(join(tmpdir(), "proglog-gen-"));
  try {
    const descriptors = join(draft, "proto", "descriptors.binpb");
    mkdirSync(dirname(descriptors));
    buf("generate", "--output", draft);
    buf("build", "--as-file-descriptor-set", "--exclude-source-info", "--output", descriptors);
    const old = filesUnder("src/gen").filter((path) => dirname(path) !== join("src", "gen"));
    return new Map<string, Buffer | undefined>([
      ...old.map((path) => [path, undefined] as const),
      ...filesUnder(draft).map((path) => [relative(draft, path), contentOf(path)] as const),
    ]);
  } finally {
    rmSync(draft, { recursive: true, force: true });
  }
}

function update(files: Files): void {
  for (const [path, content] of files) {
    const bytes = content === undefined ? undefined : Buffer.from(content);
    if (existsSync(path) && bytes?.equals(readFileSync(path)) === true) continue;
    if (isCheck) {
      process.stderr.write(`${path} is stale. Run \`npm run gen\` and commit the result.\n`);
      process.exitCode = 1;
    } else if (bytes === undefined) rmSync(path);
    else {
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, bytes);
    }
  }
}

update(protoFiles());
update([
  [descriptorsPath, descriptorsModule()],
  [assetsPath, assetsModule()],
]);
// These import parts of src, which may need the files above.
update(await (await import("./options.js")).optionFiles());
update(await (await import("./monitoring.js")).monitoringFiles());
update(await (await import("./kafka-api-versions.js")).kafkaFiles());
const { apiDirectory, apiPages } = await import("./api-reference.js");
const oldPages = existsSync(apiDirectory) ? readdirSync(apiDirectory) : [];
update(
  new Map<string, string | undefined>([
    ...oldPages.map((file) => [`${apiDirectory}/${file}`, undefined] as const),
    ...apiPages(),
  ]),
);
