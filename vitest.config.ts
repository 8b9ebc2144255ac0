/**
 * How the tests run: a directory under test/ belongs to a suite.
 *
 * `npm test` runs what guards the log: `unit`, `simulation`, `cluster` (real processes under load
 * and kills) and `paced` (how soon a cluster answers). `npm run test:all` goes on with `wide` (rarer
 * states and other callers), `surfaces` (what clients and pages do in time) and, as root, `hosts`,
 * `compose` and `k8s`.
 */
import { defineConfig } from "vitest/config";
import { BaseSequencer } from "vitest/node";
import type { TestSpecification } from "vitest/node";

import { nodeVersions } from "./test/node-releases.js";

/** The tests are made for machines with two processors. */
const processorCount = 2;

/** Long files start first, so that the end of a group keeps both processors busy. */
const longTests = [
  "simulation/seeds",
  "cluster/soak",
  "storage/raft-log-recovery",
  "replica/snapshot-install",
  "storage/raft-log-schedule",
  "wide/member-scenarios",
  "wide/member-churn",
  "wide/catch-up",
  "surfaces/gateway",
  "surfaces/dashboard",
  "wide/package",
  "cli/cluster",
  "wide/proglog",
  "wide/node-releases",
  "client/package",
  "k8s/cluster",
  "k8s/security",
  "k8s/documents",
  "compose/compose",
  "hosts/disk-faults",
  "hosts/partitions",
  "hosts/disk-space",
];

/** Files of test/surfaces that don't measure. They run with `wide`. */
const unhurried = ["client-history", "dashboard", "examples", "gateway", "tail"].map(
  (name) => `test/surfaces/${name}.test.ts`,
);

class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const place = ({ moduleId }: TestSpecification): number => {
      const at = longTests.findIndex((name) => moduleId.endsWith(`/test/${name}.test.ts`));
      return at < 0 ? longTests.length : at;
    };
    return (await super.sort(files)).sort((one, other) => place(one) - place(other));
  }
}

interface Suite {
  /** Groups run one after the other. The files of a group share its workers. */
  readonly group: number;
  /** Directories under test/. */
  readonly directories: readonly string[];
  /** Further files, which don't run with their directory. */
  readonly files?: readonly string[];
  readonly timeoutMs: number;
  /**
   * How many files run at the same time; by default, one for each processor. It is 1 for tests that
   * measure, and 3 for tests that often wait.
   */
  readonly workers?: 1 | 3;
  /** A process runs many files, which saves a third of the time of short ones. */
  readonly sharesProcesses?: boolean;
  /** Variables for the tests. */
  readonly env?: Readonly<Record<string, string>>;
  /** A file that provides what the files of the suite share. */
  readonly setup?: string;
}

/** .ci/run lists what the machine has (test/needs.ts). */
const hasRegistry = process.env["PROGLOG_HAS"]?.includes("registry") === true;

/**
 * Nodes and clients use TLS (test/cluster/secrets.ts). In CI, the nodes run on all supported
 * versions of Node.js (test/node-releases.ts).
 */
const clusterVariables = {
  PROGLOG_TEST_TLS: "yes",
  PROGLOG_TEST_NODES: process.env["PROGLOG_TEST_NODES"] ?? (hasRegistry ? nodeVersions.join() : ""),
};

/** Every other directory belongs to `unit`, which is in group 0. */
const suites: Readonly<Record<string, Suite>> = {
  simulation: { group: 0, directories: ["simulation"], timeoutMs: 900_000 },
  cluster: { group: 1, directories: ["cluster"], timeoutMs: 180_000, env: clusterVariables },
  paced: { group: 2, directories: ["paced"], timeoutMs: 180_000, workers: 1 },
  wide: {
    group: 3,
    directories: ["wide", "cli", "client"],
    files: unhurried,
    timeoutMs: 180_000,
    workers: 3,
    sharesProcesses: true,
  },
  surfaces: { group: 4, directories: ["surfaces"], timeoutMs: 180_000, workers: 1 },
  hosts: { group: 5, directories: ["hosts"], timeoutMs: 180_000 },
  // Each file has its own Docker engine.
  compose: { group: 5, directories: ["compose"], timeoutMs: 300_000 },
  k8s: { group: 5, directories: ["k8s"], timeoutMs: 300_000, setup: "test/k8s/setup.ts" },
};

function filesOf(directories: readonly string[]): string[] {
  return directories.map((directory) => `test/${directory}/**/*.test.ts`);
}

const elsewhere = Object.values(suites).flatMap(({ directories }) => filesOf(directories));

export default defineConfig({
  test: {
    pool: "forks",
    maxWorkers: processorCount,
    sequence: { sequencer: LongestFirst },
    reporters: ["default", "./scripts/ci-reporter.ts", "./scripts/stuck-reporter.ts"],
    projects: [
      {
        extends: true,
        test: {
          name: "unit",
          include: ["test/**/*.test.ts"],
          exclude: elsewhere,
          isolate: false,
          testTimeout: 30_000,
          hookTimeout: 30_000,
          sequence: { groupOrder: 0 },
        },
      },
      ...Object.entries(suites).map(([name, suite]) => ({
        extends: true as const,
        test: {
          name,
          include: [...filesOf(suite.directories), ...(suite.files ?? [])],
          exclude: suite.files === undefined ? unhurried : [],
          maxWorkers: suite.workers ?? processorCount,
          isolate: suite.sharesProcesses !== true,
          testTimeout: suite.timeoutMs,
          hookTimeout: suite.timeoutMs,
          env: suite.env ?? {},
          globalSetup: suite.setup ?? [],
          sequence: { groupOrder: suite.group },
        },
      })),
    ],
  },
});
