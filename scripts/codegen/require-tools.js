/**
 * Ends a build whose development dependencies aren't installed, and names them. It's plain
 * JavaScript, so that it also runs on a Node.js that is too old.
 */
import { existsSync, readFileSync } from "node:fs";

const { devDependencies } = JSON.parse(readFileSync("package.json", "utf8"));
const missing = Object.keys(devDependencies).filter((name) => !existsSync(`node_modules/${name}`));

if (missing.length > 0) {
  const more = missing.length > 3 ? ` and ${missing.length - 3} more` : "";
  console.error(
    `The build needs the development dependencies, but lacks ${missing.slice(0, 3).join(", ")}` +
      `${more}. Run \`npm ci --include=dev\` first. NODE_ENV=production makes npm omit them.`,
  );
  process.exit(1);
}
