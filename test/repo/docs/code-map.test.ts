/** The code map and the page on segments name files, functions and classes that exist. */
import { existsSync } from "node:fs";
import { join } from "node:path";

import ts from "typescript";
import { expect, test } from "vitest";

import { read, root } from "../tidy/tree.js";

const codeMap = read("docs/internals/code-map.md") + read("docs/internals/segments.md");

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
    return !existsSync(join(root, "src", path)) || !declaredIn(`src/${path}`).has(name);
  });
  expect(missing.map(([place]) => place)).toEqual([]);
});

test("every path in the code map exists", () => {
  const paths = [...codeMap.matchAll(/`([a-z][\w-]*\/[\w./-]*)`/g)].map(([, path = ""]) => path);
  const missing = paths.filter(
    (path) => !existsSync(join(root, "src", path)) && !existsSync(join(root, path)),
  );
  expect(missing).toEqual([]);
});
