/**
 * Exports of the Raft core. raft.ts says what the core is, effects.ts defines the contract with the
 * host, and docs/internals/raft.md lists the rules and the file that implements each.
 */
export * from "./effects.js";
export { emptyLogImage } from "./log.js";
export type { LogImage, TermRun } from "./log.js";
export * from "./message.js";
export { hasQuorum, quorumCount } from "./quorum.js";
export { Raft } from "./raft.js";
export type { RaftStatus } from "./raft.js";
export { raftDefaults } from "./state.js";
export type { ConfigurationAt, RaftOptions } from "./state.js";
