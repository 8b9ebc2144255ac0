/** What a program loads of the built library, and that the chunks keep its classes as they are. */
import { execFile } from "node:child_process";
import { promisify } from "node:util";

import { build } from "esbuild";
import { expect, test } from "vitest";

import { read, root } from "../../repo/tidy/tree.ts";

async function run(program: string, variables: Readonly<Record<string, string>> = {}) {
  const options = { cwd: root, env: { ...process.env, ...variables }, maxBuffer: 2 ** 26 };
  return promisify(execFile)(process.execPath, ["--input-type=module", "-e", program], options);
}

test("importing the client loads a few files, with nothing of a node in them", async () => {
  // Node.js then prints the name of each module that it loads.
  const { stderr } = await run('import { Client } from "proglog";', { NODE_DEBUG: "esm" });
  const files = [...new Set(stderr.match(/\bdist\/(?:index|chunks\/[\w-]+)\.js/g))];
  expect(files.length).toBeLessThanOrEqual(20);
  const sources = files.flatMap((path) => read(path).match(/(?<=^\/\/ src\/).*/gm) ?? []);
  expect(sources).toContain("client/client.ts");
  const ofClient = /^(client|common|wire|gen\/(log|cluster|google))\//;
  expect(new Set(sources.filter((path) => !ofClient.test(path)))).toEqual(
    new Set(["index.ts", "agent/start-error.ts"]),
  );
});

test("the entry points share their classes, and each export has its own name", async () => {
  const { stdout } = await run(`
    import * as main from "proglog";
    import * as http from "proglog/http";
    import * as testing from "proglog/testing";
    const all = [main, http, testing].flatMap(Object.entries);
    const renamed = all.filter(([name, one]) => typeof one === "function" && one.name !== name);
    const isShared = await testing.TestCluster.run({ nodes: 1 }, async (cluster) =>
      cluster.client() instanceof main.Client && http.ProglogError === main.ProglogError);
    console.log(JSON.stringify({ renamed: renamed.map(([name]) => name), isShared }));
  `);
  expect(JSON.parse(stdout)).toEqual({ renamed: [], isShared: true });
});

test("a stack trace leads to a function and its source file, without source maps", async () => {
  const { stdout } = await run(`
    import { Client } from "proglog";
    try { new Client({ servers: [] }); } catch (error) { console.log(error.stack); }
  `);
  const [, path = "", line] = /at new _?Client \(.*\/(dist\/.*):(\d+):\d+\)/.exec(stdout) ?? [];
  expect(path, stdout).not.toBe("");
  const above = read(path).split("\n").slice(0, Number(line));
  expect(above.findLast((text) => text.startsWith("// src/"))).toBe("// src/client/client.ts");
  // Some tools warn about a link to a missing map.
  expect(read(path)).not.toContain("sourceMappingURL");
});

test("the chunks of proglog/http import no package and nothing of Node.js", async () => {
  const { metafile } = await build({
    absWorkingDir: root,
    entryPoints: ["dist/client/http.js"],
    bundle: true,
    platform: "browser",
    ignoreAnnotations: true,
    write: false,
    metafile: true,
  });
  expect(Object.keys(metafile.inputs).filter((path) => !path.startsWith("dist/"))).toEqual([]);
});
