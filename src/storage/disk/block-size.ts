/**
 * Finds the unit in which a file system counts its free blocks.
 *
 * That unit is `f_frsize`, and `f_bsize` is only the best size for a transfer. They differ on a
 * Mac's directories that a container mounts through virtiofs. Older versions of Node.js report only
 * `f_bsize`, so such a mount is recognized by its type and its transfer size. Other file systems,
 * such as NFS and CephFS, really count in large blocks.
 */

/** By the numbers of Linux's statfs(2): FUSE, and Docker Desktop's layer on top of it. */
const sharedTypes = [0x65735546, 0x6a656a63];
const macTransferBytes = [2 ** 20, 2 ** 21];
/** The block size of APFS. If a volume has larger blocks, the free space is underestimated. */
const macBlockBytes = 4096;

/** @param found The result of `statfs`. */
export function blockBytesOf(found: {
  readonly type: number;
  readonly bsize: number;
  readonly frsize?: number;
}): number {
  const { type, bsize, frsize = 0 } = found;
  if (frsize > 0) return frsize;
  return sharedTypes.includes(type) && macTransferBytes.includes(bsize) ? macBlockBytes : bsize;
}
