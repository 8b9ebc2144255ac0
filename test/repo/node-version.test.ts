/** The files that name a version of Node.js agree with `engines` in package.json. */
import { expect, test } from "vitest";

import { read } from "./tidy/tree.ts";

function rangeIn(manifest: string): string {
  return (JSON.parse(read(manifest)) as { engines: { node: string } }).engines.node;
}

test("the image has the major version of Node.js that the package requires", () => {
  const [, major] = /^>=(\d+)\./.exec(rangeIn("package.json")) ?? [];
  expect(read("deploy/Dockerfile")).toContain(`\nARG NODE_IMAGE=node:${major}-`);
});

test("the starter requires the same version of Node.js as the package", () => {
  expect(rangeIn("docs/examples/starter/package.json")).toBe(rangeIn("package.json"));
});
