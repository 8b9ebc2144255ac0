/**
 * Signals that a server has dropped a request's buffers, after refusing it or joining its chunks.
 * Hundreds of megabytes can arrive in one turn, so a process with a memory limit can't wait for a
 * timer to trigger garbage collection.
 */
import { channel, subscribe } from "node:diagnostics_channel";

const discards = channel("proglog:discards");

export function noteDiscard(): void {
  discards.publish(undefined);
}

export function onDiscard(listener: () => void): void {
  subscribe(discards.name, listener);
}
