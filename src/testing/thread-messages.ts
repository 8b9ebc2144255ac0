/**
 * Tells when the program sends a message to another thread. Node.js has no hook for that, so this
 * file wraps `postMessage` of all ports, which a `Worker` uses too.
 *
 * Invariant: the wrapper is in place only while something watches.
 */

const ports = MessagePort.prototype;
const watchers = new Set<() => void>();
let unwrap: (() => void) | undefined;

/** @returns A function that ends the watch. */
export function watchMessages(onMessage: () => void): () => void {
  if (watchers.size === 0) unwrap = wrap();
  watchers.add(onMessage);
  return () => {
    if (watchers.delete(onMessage) && watchers.size === 0) unwrap?.();
  };
}

function wrap(): () => void {
  const original = Reflect.get(ports, "postMessage");
  function postMessage(this: unknown, ...given: unknown[]): unknown {
    for (const watcher of watchers) watcher();
    return Reflect.apply(original, this, given);
  }
  ports.postMessage = postMessage;
  return () => {
    if (ports.postMessage === postMessage) ports.postMessage = original;
  };
}
