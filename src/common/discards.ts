/**
 * Servers report here when they drop the parts of a request that is refused, or put together.
 * Hundreds of megabytes can arrive in one turn, so a process with a memory limit can't wait for a
 * timer to collect them.
 */
import { channel, subscribe } from "node:diagnostics_channel";

const discards = channel("proglog:discards");

export function noteDiscard(): void {
  discards.publish(undefined);
}

export function onDiscard(listener: () => void): void {
  subscribe(discards.name, listener);
}
