/**
 * Refuses a volume whose locks can't be trusted. Only a lock keeps two processes out of one slot.
 * Network and FUSE file systems, such as the bind mounts of Docker Desktop, may grant the same lock
 * twice, and no test from within one process can show that. So only known local ones are allowed.
 */
import { StartError } from "../start-error.ts";

/** By the numbers of Linux's statfs(2). ext2 and ext3 have that of ext4. */
const trusted = new Map([
  [0xef53, "ext4"],
  [0x58465342, "XFS"],
  [0x9123683e, "Btrfs"],
  [0x2fc12fc1, "ZFS"],
  [0xf2f52010, "F2FS"],
  [0xca451a4e, "bcachefs"],
  [0x794c7630, "OverlayFS"],
  [0x01021994, "tmpfs"],
]);

const untrusted = new Map([
  [0x6969, "NFS"],
  [0xff534d42, "SMB"],
  [0xfe534d42, "SMB"],
  [0x65735546, "a FUSE file system"],
  [0x01021997, "9P"],
]);

/** @param type As statfs reports it. @throws StartError */
export function refuseUntrusted(directory: string, platform: string, type: bigint): void {
  if (platform !== "linux") throw new StartError("--slots-dir needs Linux. Use --data-dir.");
  const number = Number(BigInt.asUintN(32, type));
  if (trusted.has(number)) return;
  const name = untrusted.get(number) ?? `a file system of type 0x${number.toString(16)}`;
  throw new StartError(
    `--slots-dir ${directory} is on ${name}, whose locks may let two nodes into one slot. ` +
      `Use a local volume with one of these: ${[...trusted.values()].join(", ")}. ` +
      `Or set PROGLOG_SLOTS_DIR="" in the container's environment, to keep the node in --data-dir.`,
  );
}
