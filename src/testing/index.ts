/**
 * `proglog/testing`: runs a whole cluster in one process, on a simulated network, simulated disks
 * and a simulated clock. It is for the tests of programs that use proglog, and works with any test
 * runner. See docs/guide/testing-your-program.md.
 *
 * Only what this file exports is part of the package's contract.
 */
export { TestCluster, TestClusterError } from "./test-cluster.ts";
export type { NetworkConditions, TestClusterOptions, UntilOptions } from "./test-cluster.ts";
export type { TestClient, TestClientOptions } from "./test-client.ts";
export type { TestClock } from "./test-clock.ts";
export type { CrashOptions, TestNode, TestNodeState, TestNodeStatus } from "./test-node.ts";
