/**
 * Installs the versions of Node.js that tests use, so that no test has to wait for them. Prints the
 * path of each program.
 */
import { nodeRelease, nodeVersions } from "./node-releases.js";

const programs = await Promise.all(nodeVersions.map(nodeRelease));
for (const program of programs) if (program !== undefined) process.stdout.write(`${program}\n`);
