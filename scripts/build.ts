/**
 * Builds dist. With `--bundles`, it only makes the bundles and their licences.
 *
 *   dist/**.js                     the library, as ES modules
 *   dist/**.d.ts, *.d.cts          its types, for `import` and for `require`
 *   dist/commonjs                  a copy for loaders that can't `require` an ES module, as Jest
 *   dist/bin                       the two commands, bundled
 *   dist/THIRD-PARTY-LICENSES.txt  the licences of what is bundled
 *
 * Invariant: a package in `dependencies` is never bundled, so that users can audit and replace it.
 * Development dependencies that the code imports are bundled (ADR-0026, ADR-0046, ADR-0055).
 *
 * The build doesn't check types, so that it's quick. `npm run types` does.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";

import { build } from "esbuild";
import type { BuildOptions, Plugin } from "esbuild";

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly license?: string;
  readonly dependencies?: Readonly<Record<string, string>>;
}

const root = resolve(import.meta.dirname, "..");
/** What `exports` in package.json names. tsconfig.build.json lists them too. */
const entryPoints = ["index", "client/http", "testing/index"];
/** The only modules of the library that import development dependencies. */
const bundledModules = [
  "src/observability/otlp-tracer.ts",
  "src/agent/bucket/s3-bucket.ts",
  "src/security/jwt.ts",
];
/** Their bundles import this module. With a copy, `instanceof BucketError` would be false. */
const bucketPort = /\/storage\/bucket\/bucket\.js$/;

/** The packages in src/gen/dashboard-assets.ts, which is bundled before the build. */
const dashboardPackages = ["node_modules/preact", "node_modules/uplot"];
const awsLibrary = "node_modules/@aws-sdk/client-s3";

const common = {
  absWorkingDir: root,
  platform: "node",
  target: "node20",
  outbase: "src",
  logLevel: "warning",
} satisfies BuildOptions;
const esModules = {
  format: "esm",
  outdir: "dist",
  sourcemap: true,
  sourcesContent: false,
} satisfies BuildOptions;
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

/** Compiles each module that the entry points load, directly or not, into a file of its own. */
async function compileLibrary(): Promise<void> {
  const { metafile } = await build({
    ...common,
    ...esModules,
    entryPoints: entryPoints.map((entry) => `src/${entry}.ts`),
    bundle: true,
    packages: "external",
    sourcemap: false,
    metafile: true,
    write: false,
  });
  const modules = Object.keys(metafile.inputs).filter((path) => !bundledModules.includes(path));
  await build({ ...common, ...esModules, entryPoints: modules });
  await build({ ...common, ...commonJs, entryPoints: modules });
  writeFileSync(join(root, commonJs.outdir, "package.json"), '{ "type": "commonjs" }\n');
}

async function writeTypes(): Promise<void> {
  const words = ["node_modules/typescript/bin/tsc", "--project", "tsconfig.build.json"];
  const compiler = spawn(process.execPath, words, { cwd: root, stdio: "inherit" });
  await once(compiler, "exit");
  if (compiler.exitCode !== 0) throw new Error("TypeScript couldn't write the types.");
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
    ...options,
    bundle: true,
    external,
    metafile: true,
  });
  return Object.values(metafile.outputs)
    .flatMap(({ inputs }) => Object.keys(inputs))
    .flatMap((path) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path) ?? []);
}

/** The path stays right, because all files that import the port are in one directory. */
const sharePort: Plugin = {
  name: "share-port",
  setup(builder) {
    builder.onResolve({ filter: bucketPort }, ({ path }) => ({ path, external: true }));
  },
};

async function writeBundles(): Promise<void> {
  const library = { entryPoints: bundledModules, plugins: [sharePort] };
  const packages = await Promise.all([
    bundle({ ...esModules, ...library, banner: defineRequire }),
    bundle({ ...commonJs, ...library }),
    bundle({
      ...esModules,
      entryPoints: ["src/cli/proglog-node.ts", "src/cli/proglog.ts"],
      outbase: "src/cli",
      outdir: "dist/bin",
      banner: defineRequire,
      splitting: true,
      alias: { "string-width": "./src/cli/text-width.ts" },
    }),
  ]);
  writeLicences([...packages.flat(), ...dashboardPackages]);
}

/** The licence files of a package. @throws Error if it has none, because we must ship the text. */
function licenceOf(directory: string): string {
  const files = readdirSync(join(root, directory)).filter((name) =>
    /^licen[cs]e|notice/i.test(name),
  );
  // A few parts of AWS's library lack the file. They are under the licence of the whole.
  const isAwsPart = directory.startsWith("node_modules/@aws-sdk/") && directory !== awsLibrary;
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

if (process.argv.includes("--bundles")) await writeBundles();
else {
  rmSync(join(root, "dist"), { recursive: true, force: true });
  await Promise.all([writeTypes(), compileLibrary(), writeBundles()]);
}
