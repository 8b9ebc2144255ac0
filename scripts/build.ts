/**
 * Builds dist. With `--bundles`, it only makes the bundles and their licences. `--no-types` leaves
 * out the type declarations, which take three quarters of the time. `--only-types` adds them.
 *
 *   dist/**.js                     the library, as ES modules; most code is in dist/chunks
 *   dist/**.d.ts, *.d.cts          its types, for `import` and for `require`
 *   dist/commonjs                  a copy for loaders that can't `require` an ES module, as Jest
 *   dist/bin                       the two commands, bundled
 *   dist/THIRD-PARTY-LICENSES.txt  the licences of what is bundled
 *
 * Invariant: a package in `dependencies` is never bundled, so that users can audit and replace it.
 * The one exception is jose in dist/commonjs (ADR-0085).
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
const bundledModules = ["src/observability/otlp-tracer.ts", "src/agent/bucket/s3-bucket.ts"];
/** jose is only an ES module, so the loaders of dist/commonjs need a copy of it in this one. */
const joseModule = "src/security/jwt.ts";
/** The bundle for S3 imports this module. A copy would break `instanceof BucketError`. */
const bucketPort = "storage/bucket/bucket";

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

/** Leaves out the modules that have bundles of their own. The paths start in dist/chunks. */
const skipBundled: Plugin = {
  name: "skip-bundled",
  setup(builder) {
    for (const module of bundledModules) {
      const path = module.replace(/^src(.*)ts$/, "..$1js");
      const filter = new RegExp(`/${basename(path)}$`);
      builder.onResolve({ filter }, () => ({ path, external: true }));
    }
  },
};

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

/** Joins our modules into chunks that the entry points share. CommonJS can't have such chunks. */
async function compileLibrary(): Promise<void> {
  const { metafile } = await build({
    ...common,
    ...esModules,
    entryPoints: [...entryPoints, bucketPort].map((entry) => `src/${entry}.ts`),
    bundle: true,
    splitting: true,
    chunkNames: "chunks/[name]-[hash]",
    packages: "external",
    plugins: [skipBundled],
    metafile: true,
  });
  for (const output of Object.keys(metafile.outputs).filter((path) => path.endsWith(".js"))) {
    const path = join(root, output);
    // Neither step moves any code, so the source maps stay right.
    writeFileSync(path, dropBareImports(restoreClassNames(readFileSync(path, "utf8"))));
  }
  const modules = Object.keys(metafile.inputs).filter((path) => path !== joseModule);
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
    external,
    ...options,
    bundle: true,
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
    builder.onResolve({ filter: new RegExp(`/${bucketPort}.js$`) }, ({ path }) => ({
      path,
      external: true,
    }));
  },
};

async function writeBundles(): Promise<void> {
  const library = { entryPoints: bundledModules, plugins: [sharePort] };
  const packages = await Promise.all([
    bundle({ ...esModules, ...library, banner: defineRequire }),
    bundle({ ...commonJs, ...library }),
    bundle({ ...commonJs, entryPoints: [joseModule], external: [] }),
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
else if (process.argv.includes("--only-types")) await writeTypes();
else {
  rmSync(join(root, "dist"), { recursive: true, force: true });
  const types = process.argv.includes("--no-types") ? [] : [writeTypes()];
  await Promise.all([...types, compileLibrary(), writeBundles()]);
}
