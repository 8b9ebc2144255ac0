/**
 * npm runs this script after it has installed the dependencies, and before it packs the package. It
 * builds what dist lacks, so that every installed package has its code and its types.
 *
 * It's plain JavaScript, because it also runs if the development dependencies aren't installed.
 */
import { execSync } from "node:child_process";
import { existsSync } from "node:fs";

// Whoever runs `npm ci` builds or tests next, and that would build a second time.
const isWanted = process.env.npm_command !== "ci" && !existsSync("dist/testing/index.d.cts");
const isPossible = existsSync("node_modules/typescript");
// Nodes may be running from dist, so code that is there stays.
const command = existsSync("dist") ? "npm run build -- --only-types" : "npm run build";
if (isWanted && isPossible) execSync(command, { stdio: "inherit" });
