/** The built package in programs that use CommonJS, or that a bundler turned into one file. */
import { execFile } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { promisify } from "node:util";

import { build } from "esbuild";
import { afterAll, beforeAll, expect, test } from "vitest";

import { root } from "../../repo/tidy/tree.js";

const run = promisify(execFile);
const require = createRequire(import.meta.url);
const compiler = join(root, "node_modules", "typescript", "bin", "tsc");

let app: string;

beforeAll(() => {
  app = mkdtempSync(join(tmpdir(), "proglog-program-"));
  mkdirSync(join(app, "node_modules"));
  symlinkSync(root, join(app, "node_modules", "proglog"));
  symlinkSync(join(root, "node_modules", "@types"), join(app, "node_modules", "@types"));
  writeFileSync(join(app, "package.json"), "{}");
});

afterAll(() => {
  rmSync(app, { recursive: true, force: true });
});

const program = `
import { Client, json } from "proglog";
import { HttpClient } from "proglog/http";
import { TestCluster } from "proglog/testing";
const client: Client = new Client({ servers: ["127.0.0.1:1"] });
const text: string = client; // the only error
console.log(json(1), HttpClient, TestCluster, text);
`;

test.each([
  ["--module", "commonjs", "--moduleResolution", "node10", "--ignoreDeprecations", "6.0"],
  ["--module", "node16"],
  ["--module", "nodenext"],
])("a CommonJS program finds the types with %s %s", async (...settings) => {
  writeFileSync(join(app, "main.ts"), program);
  const flags = ["--noEmit", "--strict", "--target", "es2023", "--types", "node", "main.ts"];
  const failed = run(process.execPath, [compiler, ...settings, ...flags], { cwd: app });
  const { stdout } = await failed.catch((error: unknown) => error as { readonly stdout: string });
  const errors = stdout.split("\n").filter((line) => line.includes("error TS"));
  expect(errors).toEqual([expect.stringMatching(/^main\.ts\(6,7\): error TS2322/)]);
});

test("a CommonJS program can load each entry point", async () => {
  const names = ["proglog", "proglog/http", "proglog/testing"];
  const flags = ["-p", `${JSON.stringify(names)}.map((name) => typeof require(name)).join()`];
  const { stdout } = await run(process.execPath, flags, { cwd: app });
  expect(stdout.trim()).toBe("object,object,object");
});

test("a node runs from one file that a bundler made, with only its native part beside it", async () => {
  const place = join(app, "bundled");
  const level = dirname(require.resolve("classic-level/package.json"));
  mkdirSync(join(place, "node_modules"), { recursive: true });
  symlinkSync(level, join(place, "node_modules", "classic-level"));
  const contents = `
    import { startNode } from "proglog";
    const any = { httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" };
    startNode({ dataDir: "data", ...any }).then(async (node) => {
      console.log((await node.client.produce("first")).offset);
      await node.close();
    });`;
  await build({
    stdin: { contents, resolveDir: app },
    outfile: join(place, "node.cjs"),
    bundle: true,
    platform: "node",
    external: ["classic-level"],
    logLevel: "error",
  });
  const { stdout } = await run(process.execPath, ["node.cjs"], { cwd: place });
  expect(stdout).toBe("0\n");
});
