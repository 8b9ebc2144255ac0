/**
 * Tells what Node's permission model forbids, so that nothing else is blamed for it.
 *
 * Without that model, and on Bun and Deno, nothing here refuses or advises anything.
 */

/** Undefined unless the process runs with `--permission` or `--permission-audit`. */
const model = process.permission as typeof process.permission | undefined;

/**
 * Call this before work that syncs files, whose first sync would look like a failure of the disk.
 *
 * @throws An error of the given class, under the permission model.
 */
export function requireSyncs(Refusal: new (message: string) => Error = Error): void {
  if (model === undefined) return;
  const remedy = "Run Node.js without --permission and --permission-audit.";
  throw new Refusal(`Node's permission model forbids syncing files, whatever it allows. ${remedy}`);
}

/** A sentence for a failure that may be one of the network. Undefined if the network is allowed. */
export function networkAdvice(): string | undefined {
  if (model?.has("net") !== false) return undefined;
  return "Node's permission model forbids the network. Run Node.js with --allow-net.";
}
