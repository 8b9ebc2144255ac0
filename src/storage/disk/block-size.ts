/**
 * Finds the unit in which a file system counts its free blocks.
 *
 * On Linux, that unit is `f_frsize`, and `f_bsize` is only the best size for a transfer. They differ
 * on virtiofs, which Docker Desktop uses for bind mounts: 4 KiB and 1 MiB. Other file systems, such
 * as NFS and CephFS, really count in large blocks, so no value can be assumed. Node.js 20 reports
 * only `f_bsize`, so the program `stat` is asked if that value is large.
 */
import { promisify } from "node:util";

/** Up to this size, `f_bsize` is the size of a block. */
const plainBytesMax = 4096;
const statTimeoutMs = 5000;

/** Never rejects. If the system can't tell, the result is `bsize`. */
export async function blockBytesOf(directory: string, bsize: number): Promise<number> {
  if (process.platform !== "linux" || bsize <= plainBytesMax) return bsize;
  try {
    const { execFile } = await import("node:child_process");
    const words = ["-f", "-c", "%S", directory];
    const { stdout } = await promisify(execFile)("stat", words, { timeout: statTimeoutMs });
    return Number(stdout) > 0 ? Number(stdout) : bsize;
  } catch {
    // A minimal image may have no `stat`.
    return bsize;
  }
}
