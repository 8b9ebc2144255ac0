/**
 * Finds which process dialled a connection on this host, from what Linux shows about sockets.
 *
 * With this, a proxy can cut only the link between two nodes, without help from the nodes. It
 * doesn't need root for processes of the same user.
 */
import { readdirSync, readFileSync, readlinkSync } from "node:fs";

/** Which of these processes holds the socket that dialled from this port of 127.0.0.1, if any. */
export function ownerOf(localPort: number, pids: readonly number[]): number | undefined {
  const inode = inodeOf(localPort);
  if (inode === undefined) return undefined;
  return pids.find((pid) => holds(pid, `socket:[${inode}]`));
}

/** The inode of the socket that dialled from this port of 127.0.0.1. */
function inodeOf(localPort: number): string | undefined {
  const address = `0100007F:${localPort.toString(16).toUpperCase().padStart(4, "0")}`;
  for (const line of readFileSync("/proc/net/tcp", "latin1").split("\n")) {
    // The columns are a number, the local address, the remote address, the state and others. The
    // tenth is the inode.
    const columns = line.trim().split(/\s+/);
    const inode = columns[9];
    if (columns[1] === address && inode !== undefined && inode !== "0") return inode;
  }
  return undefined;
}

function holds(pid: number, target: string): boolean {
  const directory = `/proc/${pid}/fd`;
  try {
    return readdirSync(directory).some((name) => linkOf(`${directory}/${name}`) === target);
  } catch {
    return false;
  }
}

function linkOf(path: string): string | undefined {
  try {
    return readlinkSync(path);
  } catch {
    return undefined;
  }
}
