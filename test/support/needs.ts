/**
 * Things that some tests need and a machine may lack. If one is missing, the test is skipped and
 * says why.
 *
 * In CI, PROGLOG_HAS lists what the machine has. The run fails if a test is skipped for lack of
 * something on that list, or is skipped by anything but `skipWithout` (scripts/ci-reporter.ts).
 */
import type { TestContext } from "vitest";

export const needs = {
  linux: "Linux with /proc and /dev/full",
  hosts: "root, namespaces, and the tools that break networks and disks",
  docker: "a Docker engine that the test can start",
  compose: "the current Compose, from conda-forge",
  browser: "Chromium, and the tools that give it certificates",
  helm: "Helm",
  kubernetes: "the API server and the controller manager of Kubernetes, etcd and kubectl",
  kafka: "kcat, and Debian's python3-kafka and python3-confluent-kafka",
  conda: "current Kafka clients for Python, from conda-forge",
  garage: "the S3 server Garage, from conda-forge",
  grpc: "protoc, and Debian's gRPC packages for Python",
  history: "a clone with the commit of the last release",
  nginx: "nginx",
  openssl: "the command openssl",
  prometheus: "Prometheus, and promtool",
  redis: "redis-server",
  registry: "a package registry",
  syslog: "syslog-ng with its HTTP module",
  wine: "Wine, binutils, and root for a network namespace",
  "small disk": "a disk with less free space than the largest limit",
} as const;

export type Need = keyof typeof needs;

/** Skips the test if `reason` says why the machine can't run it. */
export function skipWithout(context: TestContext, need: Need, reason: string | undefined): void {
  if (reason !== undefined) context.skip(`lacks ${need}: ${reason}`);
}

/** Returns true if a skipped test's note names a need that the machine may lack. */
export function isExpectedSkip(note: string, has: readonly string[]): boolean {
  const lacking = /^lacks ([a-z ]+): /.exec(note)?.[1];
  return lacking !== undefined && lacking in needs && !has.includes(lacking);
}
