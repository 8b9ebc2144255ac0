/** A package that isn't built, or whose build is out of date, says what to do. */
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync, symlinkSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { expect, onTestFinished, test } from "vitest";

import { read, root } from "../../repo/tidy/tree.ts";

const manifest = JSON.parse(read("package.json")) as { readonly version: string };

test.each([
  ["proglog", "node_modules/proglog", "npm pack"],
  ["proglog-node", "clone", "npm run build"],
])("%s in %s advises %s", (command, folder, advice) => {
  const place = mkdtempSync(join(tmpdir(), "proglog-unbuilt-"));
  onTestFinished(() => rmSync(place, { recursive: true }));
  for (const name of ["bin", "package.json"]) {
    cpSync(join(root, name), join(place, folder, name), { recursive: true });
  }
  const program = join(place, folder, "bin", `${command}.js`);
  const { status, stderr } = spawnSync(process.execPath, [program], { encoding: "utf8" });
  expect(stderr).toContain(advice);
  expect(status).toBe(1);
});

/** A copy of these paths of the clone, whose package.json has moved on to another release. */
function pulled(...names: readonly string[]): string {
  const place = mkdtempSync(join(tmpdir(), "proglog-pulled-"));
  onTestFinished(() => rmSync(place, { recursive: true }));
  for (const name of names) cpSync(join(root, name), join(place, name), { recursive: true });
  writeFileSync(join(place, "package.json"), JSON.stringify({ ...manifest, version: "99.0.0" }));
  return place;
}

test.each(["proglog", "proglog-node"])("after a pull, %s names the built version", (command) => {
  const place = pulled("bin", "dist/bin", "dist/vendor", "dist/proglog.cdx.json");
  symlinkSync(join(root, "node_modules"), join(place, "node_modules"));
  const words = [join(place, "bin", `${command}.js`), "--version"];
  const { stdout, stderr } = spawnSync(process.execPath, words, { encoding: "utf8" });
  expect(stdout.trim()).toBe(manifest.version);
  expect(stderr).toContain("the source is 99.0.0. Run `npm ci && npm run build`.");
});

test.each([
  ["older", -60, "built all\n"],
  ["newer", 60, "built --only-types\n"],
])("npm pack finds a build that is %s than the source", (_, seconds, printed) => {
  const place = pulled("scripts/prepare.js", "src/index.ts", "proto", "dist/proglog.cdx.json");
  symlinkSync(join(root, "node_modules"), join(place, "node_modules"));
  const scripts = { build: `node -p "'built ' + (process.argv[1] ?? 'all')" --` };
  writeFileSync(join(place, "package.json"), JSON.stringify({ type: "module", scripts }));
  const builtAt = Date.now() / 1000 + seconds;
  utimesSync(join(place, "dist/proglog.cdx.json"), builtAt, builtAt);
  const env = { ...process.env, npm_command: "pack", npm_config_loglevel: "silent" };
  const options = { cwd: place, env, encoding: "utf8" } as const;
  expect(spawnSync(process.execPath, ["scripts/prepare.js"], options).stdout).toBe(printed);
});

test("a build without the development dependencies names them", () => {
  const options = { cwd: pulled("scripts/codegen"), encoding: "utf8" } as const;
  const { status, stderr } = spawnSync("npm", ["run", "build"], options);
  expect(stderr).toMatch(/lacks @aws-sdk.* more. Run `npm ci --include=dev`/);
  expect(status).toBe(1);
});
