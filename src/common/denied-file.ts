/**
 * Says who owns a file that this process may not use, and what to do. The usual cause is a command
 * that ran with sudo.
 */
import { dirname } from "node:path";

type Stat = (path: string) => Readonly<Record<"uid" | "mode", number>>;

/**
 * Returns two sentences to append, or none if the system has no owners. If a directory hides the
 * file, they are about that directory.
 *
 * @param tree A directory that the process should own with all that is in it.
 */
export function ownerAdvice(path: string, stat: Stat, tree?: string): string {
  const [user, group] = [process.geteuid?.(), process.getegid?.()];
  if (user === undefined || group === undefined) return "";
  let found: ReturnType<Stat>;
  try {
    found = stat(path);
  } catch {
    return dirname(path) === path ? "" : ownerAdvice(dirname(path), stat, tree);
  }
  const mode = (found.mode & 0o777).toString(8).padStart(3, "0");
  const fact = `${path} is owned by ${userText(found.uid)} with mode ${mode}`;
  const isInside = tree !== undefined && path.startsWith(tree);
  const command = found.uid === user ? "chmod -R u+rwX" : `sudo chown -R ${user}:${group}`;
  const remedy = isInside
    ? `If --data-dir is right, run ${command} '${tree.replaceAll("'", "'\\''")}'`
    : "Give that user access, with chown or chmod.";
  return ` ${fact}, and this process runs as ${userText(user)}. ${remedy}`;
}

function userText(uid: number): string {
  return uid === 0 ? "root" : `user ${uid}`;
}
