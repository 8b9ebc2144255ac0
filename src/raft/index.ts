/**
 * Exports of the Raft core. raft.ts says what the core is, effects.ts defines the contract with the
 * host, and docs/internals/raft.md lists the rules and the file that implements each.
 */
export * from "./effects.ts";
export { emptyLogImage } from "./log.ts";
export type { LogImage, TermRun } from "./log.ts";
export * from "./message.ts";
export { hasQuorum, quorumCount } from "./quorum.ts";
export { Raft } from "./raft.ts";
export type { RaftStatus } from "./raft.ts";
export { raftDefaults } from "./state.ts";
export type { ConfigurationAt, RaftOptions } from "./state.ts";
