/** A program with `Client` runs as one ES module, if esbuild gets the option from the guide. */
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";

import { build } from "esbuild";
import { expect, onTestFinished, test } from "vitest";

import { read, root } from "../../repo/tidy/tree.ts";
import { TestCluster } from "../../support/cluster/harness.ts";

test("an ES module that esbuild has bundled with Client appends and reads", async () => {
  const cluster = await TestCluster.start({ nodeCount: 1 });
  onTestFinished(async () => cluster.close());
  const [, banner = ""] = /^--banner:js='(.*)'$/m.exec(read("docs/guide/install.md")) ?? [];
  const contents = `
    import { Client } from "proglog";
    const client = new Client({ servers: [process.argv[2]] });
    const { offset } = await client.produce("bundled");
    console.log((await client.read(offset)).text());
    await client.close();
  `;
  // The directory has no node_modules, so the bundle must have all that it needs.
  const outfile = join(cluster.directory, "program.mjs");
  const { warnings } = await build({
    stdin: { contents, resolveDir: root },
    // The project's tsconfig.json maps "proglog" to the source, and users bundle the build.
    tsconfigRaw: {},
    bundle: true,
    platform: "node",
    format: "esm",
    banner: { js: banner },
    outfile,
  });
  expect(warnings).toEqual([]);
  const { stdout } = await promisify(execFile)(process.execPath, [
    outfile,
    cluster.node(0).rpcAddr,
  ]);
  expect(stdout).toBe("bundled\n");
});
