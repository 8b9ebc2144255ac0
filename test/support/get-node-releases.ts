/** Installs the versions of Node.js that tests use, so that no test has to wait for them. */
import { nodeRelease, nodeVersions } from "./node-releases.js";

await Promise.all(nodeVersions.map(nodeRelease));
