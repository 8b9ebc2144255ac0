/**
 * Wraps a client's channels so that reads go to one named log. Readers use them like those for the
 * default log. A producer names the log in each of its batches.
 */
import type { LogLookup } from "../core/calls/log-lookup.ts";
import type { RecordCalls, WhichLog } from "./node-calls.ts";

/** Finds the calls to a node by its address. */
export interface RecordChannels {
  to(address: string): RecordCalls;
}

/** @param log Returns the number and the name of the log. Called for each request. */
export function channelsOfLog(channels: RecordChannels, log: () => WhichLog): RecordChannels {
  return {
    to: (address) => {
      const node = channels.to(address);
      return {
        address,
        produceBatch: () => node.produceBatch(),
        consumeBatches: (request) => node.consumeBatches({ ...request, ...log() }),
        read: (request, limits) => node.read({ ...request, ...log() }, limits),
      };
    },
  };
}

/** What a request says about a log that has been found. The default log needs no fields. */
export function whichLog({ id, name }: LogLookup): WhichLog {
  return id === 0 ? {} : { log: id, logName: name };
}
