/**
 * Builds dist. With `--bundles`, it only makes the bundles and their licences. `--no-types` leaves
 * out the type declarations, which take three quarters of the time. `--only-types` adds them.
 *
 *   dist/**.js                     the library, as ES modules; most code is in dist/chunks
 *   dist/**.d.ts, *.d.cts          its types, for `import` and for `require`
 *   dist/commonjs                  a copy for loaders that can't `require` an ES module, as Jest
 *   dist/bin                       the two commands, bundled
 *   dist/vendor                    AWS's and OpenTelemetry's code, which all of the above share
 *   dist/THIRD-PARTY-LICENSES.txt  the licences of what is bundled
 *   dist/proglog.cdx.json          the same packages as a CycloneDX SBOM, for scanners
 *
 * Invariant: a package in `dependencies` is never bundled, so that users can audit and replace it.
 * The one exception is jose in dist/commonjs.
 * Development dependencies that the code imports are bundled (ADR-0026, ADR-0055).
 *
 * There are no source maps, so the code must stay readable: never minify it (ADR-0026).
 *
 * The build doesn't check types, so that it's quick. `npm run types` does.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join, posix, resolve } from "node:path";

import { build, transform } from "esbuild";
import type { BuildOptions, Metafile, Plugin } from "esbuild";

import "./codegen/generate.ts";

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly license?: string;
  readonly dependencies?: Readonly<Record<string, string>>;
}

const root = resolve(import.meta.dirname, "..");
/** What `exports` in package.json names. tsconfig.build.json lists them too. */
const entryPoints = ["index", "client/http", "testing/index"];
/** The only modules of the library that import development dependencies, and from which scope. */
const adapters = [
  { module: "src/observability/otlp-tracer.ts", scope: "opentelemetry" },
  { module: "src/agent/bucket/s3-bucket.ts", scope: "aws-sdk" },
];
/** jose is only an ES module, so the loaders of dist/commonjs need a copy of it in this one. */
const joseModule = "src/security/jwt.ts";

/** The packages in src/gen/dashboard-assets.ts, which is bundled before the build. */
const dashboardPackages = ["node_modules/preact", "node_modules/uplot"];
const awsLibrary = "node_modules/@aws-sdk/client-s3";

const common = {
  absWorkingDir: root,
  platform: "node",
  target: "node26",
  outbase: "src",
  logLevel: "warning",
} satisfies BuildOptions;
const esModules = { format: "esm", outdir: "dist" } satisfies BuildOptions;
const commonJs = {
  format: "cjs",
  outdir: "dist/commonjs",
  // Jest can't run `import()` without a flag, so it becomes `require`.
  supported: { "dynamic-import": false },
} satisfies BuildOptions;

/** Bundled CommonJS packages load Node's modules with `require`, which an ES module lacks. */
const defineRequire = {
  js:
    'import { createRequire as requireFrom } from "node:module"; ' +
    "const require = requireFrom(import.meta.url);",
};

function manifestOf(directory: string): Manifest {
  return JSON.parse(readFileSync(join(root, directory, "package.json"), "utf8")) as Manifest;
}

/** Points the adapters' imports to dist/vendor, for output files in `directory`. */
function useVendor(directory: string): Plugin {
  return {
    name: "use-vendor",
    setup(builder) {
      for (const { scope } of adapters) {
        const path = posix.relative(directory, `dist/vendor/${scope}.cjs`);
        builder.onResolve({ filter: new RegExp(`^@${scope}/`) }, () => ({ path, external: true }));
      }
    },
  };
}

/**
 * In a bundle, esbuild calls a class `_Client` if it refers to itself, and `Client2` if the name is
 * taken. Programs print these names. The option `keepNames` would slow down every closure.
 */
function restoreClassNames(code: string): string {
  const renamed = /^var (?:\w+ = class _(\w+?)\d*|(\w+?)\d+ = class) .*\{$/gm;
  return code.replace(renamed, (line, inner?: string, outer?: string) => {
    const value = JSON.stringify(inner ?? outer);
    return `${line} static { Object.defineProperty(this, "name", { value: ${value} }); }`;
  });
}

/** Our modules have no side effects (package.json), so a user's bundler would warn of these. */
function dropBareImports(code: string): string {
  return code.replace(/^import "\..*";$/gm, "");
}

/** esbuild keeps the doc comments of members, over 1 MB in all. Editors read those of the types. */
function dropDocComments(code: string): string {
  return code.replace(/^ +\/\*\*(?:(?!\*\/)[^])*\*\/\n/gm, "");
}

/** The list is for an `import` in Node.js, which gets the ES modules instead. */
function dropExportList(code: string): string {
  return code.replace(/^\/\/ Annotate the CommonJS export names[^]*/m, "");
}

/** The source imports `.ts` files. Outputs that aren't bundles must import what those become. */
function renameImports(code: string): string {
  return code.replace(/((?:from |import[ (]|require\()"\.[^"]+)\.ts"/g, '$1.js"');
}

function editOutputs({ outputs }: Metafile, edit: (code: string, output: string) => string): void {
  for (const output of Object.keys(outputs)) {
    const path = join(root, output);
    writeFileSync(path, edit(readFileSync(path, "utf8"), output));
  }
}

/** Joins our modules into chunks that the entry points share. CommonJS can't have such chunks. */
async function compileLibrary(): Promise<void> {
  const { metafile } = await build({
    ...common,
    ...esModules,
    entryPoints: entryPoints.map((entry) => `src/${entry}.ts`),
    bundle: true,
    splitting: true,
    chunkNames: "chunks/[name]-[hash]",
    packages: "external",
    plugins: [useVendor("dist/chunks")],
    metafile: true,
  });
  editOutputs(metafile, (code) => dropDocComments(dropBareImports(restoreClassNames(code))));
  await compileCommonJs(Object.keys(metafile.inputs));
}

/** esbuild starts each CommonJS module with the same functions. This moves them into one file. */
async function sharePrelude(modules: Metafile): Promise<void> {
  const sample = await transform("export let x;", { format: "cjs", target: common.target });
  const [prelude] = /^var __defProp [^]*^var __toCommonJS .*/m.exec(sample.code) ?? [];
  if (prelude === undefined) throw new Error("esbuild's prelude has changed. Adapt sharePrelude.");
  const names = `{ ${prelude.match(/(?<=^var )\w+/gm)?.join(", ")} }`;
  const file = `${commonJs.outdir}/prelude.js`;
  writeFileSync(join(root, file), `"use strict";\n${prelude}\nmodule.exports = ${names};\n`);
  editOutputs(modules, (code, output) => {
    const path = posix.relative(posix.dirname(output), file);
    return code.replace(prelude, `var ${names} = require("./${path}");`);
  });
}

async function compileCommonJs(modules: readonly string[]): Promise<void> {
  const special = [joseModule, ...adapters.map(({ module }) => module)];
  const plain = modules.filter((path) => !special.includes(path));
  const { metafile } = await build({ ...common, ...commonJs, entryPoints: plain, metafile: true });
  editOutputs(metafile, (code) => dropExportList(dropDocComments(renameImports(code))));
  await sharePrelude(metafile);
  for (const { module } of adapters) {
    // esbuild only changes an import's path in a bundle, so this is a bundle of one module.
    const plugins = [useVendor(posix.dirname(module).replace("src", commonJs.outdir))];
    await bundle({ ...commonJs, entryPoints: [module], external: ["*.ts"], plugins });
  }
  writeFileSync(join(root, commonJs.outdir, "package.json"), '{ "type": "commonjs" }\n');
}

/** TypeScript writes declarations for every module, even if no public type refers to them. */
function shrinkTypes(): void {
  const dist = join(root, "dist");
  const used = new Set(entryPoints.map((entry) => join(dist, `${entry}.d.ts`)));
  // The set grows during the loop.
  for (const path of used) {
    const text = renameImports(readFileSync(path, "utf8"));
    // Tabs make the package smaller.
    writeFileSync(path, text.replaceAll(/(?<=^(?: {4})*) {4}/gm, "\t"));
    const imports = text.matchAll(/(?:from |import[ (])"(\.[^"]+)\.js"/g);
    for (const [, module = ""] of imports) used.add(join(path, "..", `${module}.d.ts`));
  }
  for (const name of readdirSync(dist, { recursive: true, encoding: "utf8" })) {
    if (name.endsWith(".d.ts") && !used.has(join(dist, name))) rmSync(join(dist, name));
  }
}

async function writeTypes(): Promise<void> {
  const words = ["node_modules/@typescript/native/bin/tsc", "--project", "tsconfig.build.json"];
  const compiler = spawn(process.execPath, words, { cwd: root, stdio: "inherit" });
  await once(compiler, "exit");
  if (compiler.exitCode !== 0) throw new Error("TypeScript couldn't write the types.");
  shrinkTypes();
  // CommonJS programs get the same types, so a class is one type however it's loaded.
  for (const entry of entryPoints) {
    const text = `// @ts-ignore: Node.js can load it.\nexport * from "./${basename(entry)}.js";\n`;
    writeFileSync(join(root, "dist", `${entry}.d.cts`), text);
  }
}

/** @returns The directories of the packages that are in the bundle. */
async function bundle(options: BuildOptions): Promise<string[]> {
  const external = Object.keys(manifestOf(".").dependencies ?? {});
  const { metafile } = await build({
    ...common,
    external,
    ...options,
    bundle: true,
    metafile: true,
  });
  editOutputs(metafile, (code) => dropDocComments(renameImports(code)));
  return Object.values(metafile.outputs)
    .flatMap(({ inputs }) => Object.keys(inputs))
    .flatMap((path) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path) ?? []);
}

/** Bundles the names that an adapter imports. Both kinds of module can load CommonJS. */
async function bundleVendor({ module, scope }: (typeof adapters)[number]): Promise<string[]> {
  const imports = new RegExp(`(?<=^import )\\{[^}]+\\} from "@${scope}/.+`, "gm");
  const clauses = readFileSync(join(root, module), "utf8").match(imports) ?? [];
  const contents = clauses.map((clause) => `export ${clause}`).join("\n");
  return bundle({
    format: "cjs",
    supported: commonJs.supported,
    // Some of the code is from ES modules, which are always strict.
    banner: { js: '"use strict";' },
    stdin: { contents, resolveDir: root },
    outfile: `dist/vendor/${scope}.cjs`,
  });
}

async function writeBundles(): Promise<void> {
  const packages = await Promise.all([
    ...adapters.map(bundleVendor),
    bundle({ ...commonJs, entryPoints: [joseModule], external: [] }),
    bundle({
      ...esModules,
      entryPoints: ["src/cli/proglog-node.ts", "src/cli/proglog.ts"],
      outbase: "src/cli",
      outdir: "dist/bin",
      banner: defineRequire,
      splitting: true,
      plugins: [useVendor("dist/bin")],
      alias: { "string-width": "./src/cli/text-width.ts" },
    }),
  ]);
  const directories = [...new Set([...packages.flat(), ...dashboardPackages])].sort();
  writeLicences(directories);
  writeSbom(directories);
}

function componentOf(directory: string): Record<string, unknown> {
  const { name, version, license } = manifestOf(directory);
  const purl = `pkg:npm/${name.replace("@", "%40")}@${version}`;
  const licenses = license === undefined ? [] : [{ expression: license }];
  return { type: "library", "bom-ref": purl, name, version, purl, licenses };
}

/** It has no timestamp or serial number, so that every build writes the same bytes. */
function writeSbom(directories: readonly string[]): void {
  // npm may install one version in several directories.
  const unique = new Map(directories.map(componentOf).map((one) => [one["purl"], one]));
  const content = { metadata: { component: componentOf(".") }, components: [...unique.values()] };
  const sbom = { bomFormat: "CycloneDX", specVersion: "1.5", version: 1, ...content };
  writeFileSync(join(root, "dist", "proglog.cdx.json"), `${JSON.stringify(sbom, null, 2)}\n`);
}

/** The licence files of a package. @throws Error if it has none, because we must ship the text. */
function licenceOf(directory: string): string {
  const files = readdirSync(join(root, directory)).filter((name) =>
    /^licen[cs]e|notice/i.test(name),
  );
  // A few parts of AWS's library lack the file. They are under the licence of the whole.
  const isAwsPart = directory.includes("node_modules/@aws-sdk/") && directory !== awsLibrary;
  if (files.length === 0 && isAwsPart) {
    if (manifestOf(directory).license === manifestOf(awsLibrary).license) {
      return licenceOf(awsLibrary);
    }
  }
  if (files.length === 0) throw new Error(`${directory} is bundled, but has no licence file.`);
  const texts = files.sort().map((name) => readFileSync(join(root, directory, name), "utf8"));
  return texts.join("\n").replaceAll("\r\n", "\n").trim();
}

function writeLicences(directories: readonly string[]): void {
  const packages = directories.map((directory) => {
    const { name, version, license = "see its text" } = manifestOf(directory);
    return { title: `${name} ${version} (${license})`, text: licenceOf(directory) };
  });
  // Many packages have the same text.
  const sections = [...new Set(packages.map(({ text }) => text))].map((text) => {
    const titles = packages.filter((one) => one.text === text).map(({ title }) => title);
    return `${"=".repeat(80)}\n${titles.join("\n")}\n\n${text}`;
  });
  const parts = [
    "The files in this directory contain copies of these packages. Their licences follow.",
    packages.map(({ title }) => title).join("\n"),
    ...sections,
  ];
  writeFileSync(join(root, "dist", "THIRD-PARTY-LICENSES.txt"), `${parts.join("\n\n")}\n`);
}

if (process.argv.includes("--bundles")) await writeBundles();
else if (process.argv.includes("--only-types")) await writeTypes();
else {
  rmSync(join(root, "dist"), { recursive: true, force: true });
  const types = process.argv.includes("--no-types") ? [] : [writeTypes()];
  await Promise.all([...types, compileLibrary(), writeBundles()]);
}
