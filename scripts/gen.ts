/**
 * `npm run gen` brings the generated files up to date.
 *
 * With `--check`, it never changes a committed file. It lists the stale ones, and exits with 1 if
 * there are any.
 */
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

import { useTools } from "./tools.ts";

/** The content of files by their path. A file without content must not exist. */
type Files = Iterable<readonly [path: string, content: string | Buffer | undefined]>;

const isCheck = process.argv.includes("--check");
const tools = await useTools();

/** What buf compiles proto/ to. It's committed, so that the build doesn't need buf. */
function descriptors(): Buffer {
  const words = ["build", "--as-file-descriptor-set", "--exclude-source-info", "--output", "-"];
  return execFileSync(process.execPath, [join(tools, "@bufbuild/buf/bin/buf"), ...words]);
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

update([["proto/descriptors.binpb", descriptors()]]);
await import("./codegen/generate.ts");
// These import parts of src, which may need the files above.
update(await (await import("./options.ts")).optionFiles());
update(await (await import("./monitoring.ts")).monitoringFiles());
update(await (await import("./kafka-api-versions.ts")).kafkaFiles());
const { apiDirectory, apiPages } = await import("./api-reference.ts");
const oldPages = existsSync(apiDirectory) ? readdirSync(apiDirectory) : [];
update(
  new Map<string, string | undefined>([
    ...oldPages.map((file) => [`${apiDirectory}/${file}`, undefined] as const),
    ...apiPages(),
  ]),
);
