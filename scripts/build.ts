/**
 * Builds dist: the library with its types, the two commands, and the licences of what is bundled.
 * With `--bundles`, it only makes the bundles and the licences.
 *
 * Invariant: a package in `dependencies` is never bundled, so that users can audit and replace it.
 * Development dependencies that the code imports are bundled (ADR-0026).
 */
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";

import { build } from "esbuild";
import type { BuildOptions } from "esbuild";

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly license?: string;
  readonly dependencies?: Readonly<Record<string, string>>;
}

const root = fileURLToPath(new URL("..", import.meta.url));
const entryPoints = ["index", "client/http", "testing/index"];

function manifestOf(directory: string): Manifest {
  return JSON.parse(readFileSync(join(root, directory, "package.json"), "utf8")) as Manifest;
}

function compileLibrary(): void {
  const compiler = createRequire(import.meta.url).resolve("typescript/bin/tsc");
  const project = ["-p", "tsconfig.build.json"];
  execFileSync(process.execPath, [compiler, ...project], { cwd: root, stdio: "inherit" });
  // CommonJS programs look for the types in these files.
  for (const entry of entryPoints) {
    const text = `// @ts-ignore: Node.js can load it.\nexport * from "./${basename(entry)}.js";\n`;
    writeFileSync(join(root, "dist", `${entry}.d.cts`), text);
  }
}

/** @returns The directories of the packages that are in the bundle. */
async function bundle(options: BuildOptions): Promise<string[]> {
  const { metafile } = await build({
    ...options,
    absWorkingDir: root,
    bundle: true,
    external: Object.keys(manifestOf(".").dependencies ?? {}),
    platform: "node",
    target: "node20",
    format: "esm",
    // Bundled CommonJS packages load Node's modules with `require`.
    banner: {
      js:
        'import { createRequire as requireFrom } from "node:module"; ' +
        "const require = requireFrom(import.meta.url);",
    },
    sourcemap: true,
    sourcesContent: false,
    metafile: true,
    logLevel: "warning",
  });
  return Object.values(metafile.outputs)
    .flatMap(({ inputs }) => Object.keys(inputs))
    .flatMap((path) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path) ?? []);
}

/** The licence files of a package. @throws Error if it has none, because we must ship the text. */
function licenceOf(directory: string): string {
  const files = readdirSync(join(root, directory)).filter((name) =>
    /^licen[cs]e|notice/i.test(name),
  );
  if (files.length === 0) throw new Error(`${directory} is bundled, but has no licence file.`);
  const texts = files.sort().map((name) => readFileSync(join(root, directory, name), "utf8"));
  return texts.join("\n").replaceAll("\r\n", "\n").trim();
}

function writeLicences(directories: readonly string[]): void {
  const packages = [...new Set(directories)].sort().map((directory) => {
    const { name, version, license = "see its text" } = manifestOf(directory);
    return { title: `${name} ${version} (${license})`, text: licenceOf(directory) };
  });
  const parts = [
    "The files in this directory contain copies of these packages. Their licences follow.",
    packages.map(({ title }) => title).join("\n"),
    ...packages.map(({ title, text }) => `${"=".repeat(80)}\n${title}\n\n${text}`),
  ];
  writeFileSync(join(root, "dist", "THIRD-PARTY-LICENSES.txt"), `${parts.join("\n\n")}\n`);
}

if (!process.argv.includes("--bundles")) {
  rmSync(join(root, "dist"), { recursive: true, force: true });
  compileLibrary();
}
const bundled = await Promise.all([
  bundle({
    entryPoints: ["src/observability/otlp-tracer.ts"],
    outfile: "dist/observability/otlp-tracer.js",
  }),
  bundle({
    entryPoints: ["src/cli/proglog-node.ts", "src/cli/proglog.ts"],
    outdir: "dist/bin",
    splitting: true,
    alias: { "string-width": "./src/cli/text-width.ts" },
  }),
]);
writeLicences(bundled.flat());
