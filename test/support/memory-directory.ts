/**
 * A directory in memory for the temporary files of tests.
 *
 * On a disk that tests share, a flush can wait for what another test has written, such as an
 * installed package. A node then misses its election timeout, and a test fails by chance.
 */
import { readFileSync, statfsSync } from "node:fs";

const directory = "/dev/shm";
const freeBytesMin = 8 * 2 ** 30;

/** @returns undefined unless the machine has such a place, with room, where programs can run. */
export function memoryDirectory(): string | undefined {
  if (process.platform !== "linux") return undefined;
  const mounts = readFileSync("/proc/mounts", "utf8").split("\n");
  const mount = mounts.findLast((line) => line.includes(` ${directory} tmpfs `));
  if (mount === undefined || mount.includes("noexec")) return undefined;
  const { bavail, bsize } = statfsSync(directory);
  return bavail * bsize >= freeBytesMin ? directory : undefined;
}
