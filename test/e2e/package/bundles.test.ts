/** What the build copies into dist, and what it leaves in node_modules for users to replace. */
import { readdirSync } from "node:fs";
import { join } from "node:path";

import { expect, test } from "vitest";

import { bundled as bundledForBrowsers } from "../../../scripts/dashboard.js";
import { read, root } from "../../repo/tidy/tree.js";

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly dependencies: Readonly<Record<string, string>>;
}

const manifestOf = (directory: string): Manifest =>
  JSON.parse(read(join(directory, "package.json"))) as Manifest;

/** The directories of the packages whose code is in dist, as esbuild's comments tell. */
function bundled(): string[] {
  const directories = readdirSync(join(root, "dist"), { recursive: true, encoding: "utf8" })
    .filter((path) => path.endsWith(".js"))
    .flatMap((path) => read(join("dist", path)).match(/(?<=^\/\/ )node_modules\/.*/gm) ?? [])
    .flatMap((source) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(source) ?? []);
  return [...new Set(directories)];
}

test("packages that read from the network are dependencies, and no dependency is bundled", () => {
  const dependencies = Object.keys(manifestOf(".").dependencies);
  const facing = ["@grpc/grpc-js", "@bufbuild/protobuf", "prom-client"];
  expect(dependencies).toEqual(expect.arrayContaining(facing));
  const copies = bundled();
  expect(dependencies.filter((name) => copies.includes(`node_modules/${name}`))).toEqual([]);
});

test("each bundled package is listed with its version and the text of its licence", () => {
  const list = read("dist/THIRD-PARTY-LICENSES.txt");
  const inDashboard = bundledForBrowsers("main.tsx").packages.map((name) => `node_modules/${name}`);
  const directories = [...bundled(), ...inDashboard];
  expect(directories).toContain("node_modules/yargs");
  expect(directories).toContain("node_modules/preact");
  for (const directory of directories) {
    const { name, version } = manifestOf(directory);
    expect(list).toContain(`\n${name} ${version} (`);
    const file = readdirSync(join(root, directory)).find((one) => /^licen[cs]e/i.test(one)) ?? "";
    expect(list).toContain(read(join(directory, file)).replaceAll("\r\n", "\n").trim());
  }
});
