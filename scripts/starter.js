/**
 * `npm run starter -- DIRECTORY` copies docs/examples/starter, and installs this build in the copy.
 * The build goes in as a packed file, so the copy keeps working if the clone changes or goes away.
 */
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, readdirSync, statSync } from "node:fs";
import { join, resolve, sep } from "node:path";

const root = resolve(import.meta.dirname, "..");
const { npm_execpath: npmProgram, INIT_CWD: typedIn = "." } = process.env;
const [given, ...more] = process.argv.slice(2);

function fail(message) {
  console.error(message);
  process.exit(1);
}

function npm(cwd, ...words) {
  const line = [npmProgram, ...words, "--no-audit", "--no-fund", "--loglevel=error"];
  const { status } = spawnSync(process.execPath, line, { cwd, stdio: "inherit" });
  if (status !== 0) fail(`npm ${words[0]} has failed. Remove ${target} before you try again.`);
}

if (!npmProgram || !given || given.startsWith("-") || more.length > 0)
  fail("Usage: npm run starter -- ../my-app");
const target = resolve(typedIn, given);
if ((target + sep).startsWith(root + sep)) fail("Name a directory outside the clone: ../my-app");
if (existsSync(target) && (!statSync(target).isDirectory() || readdirSync(target).length > 0))
  fail(`${target} already exists. Name a new or empty directory.`);
if (!existsSync(join(root, "node_modules", "typescript"))) fail("Run npm ci first.");

const vendor = join(target, "vendor");
mkdirSync(vendor, { recursive: true });
// Before it packs, npm runs prepare.js, which builds whatever dist lacks.
npm(root, "pack", "--pack-destination", vendor);
cpSync(join(root, "docs", "examples", "starter"), target, { recursive: true });
npm(target, "install", "--include=dev", "--prefer-offline", `./vendor/${readdirSync(vendor)[0]}`);
console.log(`\nThe project is in ${target}. There, run npm test, npm start or npm run dev.`);
console.log("Its guide is node_modules/proglog/docs/guide/install.md#start-a-project.");
