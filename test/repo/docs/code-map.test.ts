/** The pages that lead through the code name files, functions and classes that exist. */
import { existsSync } from "node:fs";
import { join } from "node:path";

import ts from "typescript";
import { expect, test } from "vitest";

import { read, root } from "../tidy/tree.ts";

const pages = ["src/README.md", "docs/internals/code-map.md", "docs/internals/segments.md"];
const codeMap = pages.map(read).join("\n");

/** Finds a path that starts at src or at the root, and returns it relative to the root. */
function locate(path: string): string | undefined {
  return [`src/${path}`, path].find((candidate) => existsSync(join(root, candidate)));
}

/** Names of everything that a file declares, without the # of private members. */
function declaredIn(path: string): Set<string> {
  const names = new Set<string>();
  const visit = (node: ts.Node): void => {
    const { name } = node as ts.NamedDeclaration;
    const isDeclaration =
      ts.isFunctionDeclaration(node) ||
      ts.isClassDeclaration(node) ||
      ts.isMethodDeclaration(node) ||
      ts.isVariableDeclaration(node);
    if (isDeclaration && name !== undefined) names.add(name.getText().replace(/^#/, ""));
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile(path, read(path), ts.ScriptTarget.Latest, true));
  return names;
}

test("every name in the code map exists", () => {
  const places = [...codeMap.matchAll(/`([a-z-]+\/[a-z/-]+\.ts)#(\w+)`/g)];
  expect(places.length).toBeGreaterThan(30);
  const missing = places.filter(([, path = "", name = ""]) => {
    const file = locate(path);
    return file === undefined || !declaredIn(file).has(name);
  });
  expect(missing.map(([place]) => place)).toEqual([]);
});

test("every path in the code map exists", () => {
  const paths = [...codeMap.matchAll(/`([a-z][\w-]*\/[\w./-]*)`/g)].map(([, path = ""]) => path);
  // An entry point of the package only looks like a path.
  const missing = paths.filter((path) => path !== "proglog/testing" && locate(path) === undefined);
  expect(missing).toEqual([]);
});
