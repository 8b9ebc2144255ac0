/**
 * npm runs this script after it has installed the dependencies, and before it packs the package. It
 * builds dist if that is missing, so that the package can be installed from a git repository.
 *
 * It's plain JavaScript, because it also runs if the development dependencies aren't installed.
 */
import { execSync } from "node:child_process";
import { existsSync } from "node:fs";

// Whoever runs `npm ci` builds or tests next, and that would build a second time.
const isWanted = process.env.npm_command !== "ci" && !existsSync("dist");
const isPossible = existsSync("node_modules/typescript");
if (isWanted && isPossible) execSync("npm run build", { stdio: "inherit" });
