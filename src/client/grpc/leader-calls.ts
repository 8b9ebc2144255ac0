/**
 * The options of calls about the cluster and its logs, under the name that the package exports.
 * core/calls.ts declares them for both clients.
 */
export type { CallOptions as AdminOptions } from "../core/calls.js";
