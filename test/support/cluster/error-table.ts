/**
 * Checks what a node answered, over HTTP or gRPC, against an error code's row in the error table.
 *
 * A test names only the code it expects. The status, `retryable` and `outcome` come from the table,
 * and a test whose case differs from its row has to say so.
 */
import { join } from "node:path";

import type { ServiceError } from "@grpc/grpc-js";
import { expect } from "vitest";

import { errorTable } from "../../../src/common/errors.ts";
import type { ErrorCode, Outcome } from "../../../src/common/errors.ts";
import { problemOf } from "./http-client.ts";
import type { Answer, Problem } from "./http-client.ts";
import { detailsOf, ownProto, StubClient } from "./rpc-client.ts";
import type { Details, Message } from "./rpc-client.ts";

const clusterProto = join(import.meta.dirname, "../../../proto/cluster/v1/cluster.proto");

/** The fields in which an answer differs from its error code's row. */
export interface Differs {
  readonly retryable?: boolean;
  readonly outcome?: Outcome | null;
}

/** Expects the answer to be a problem with this code, and returns the problem. */
export function expectProblem(answer: Answer, code: ErrorCode, differs: Differs = {}): Problem {
  const row = errorTable[code];
  const problem = problemOf(answer);
  expect(problem.code, problem.detail).toBe(code);
  expect(answer.status).toBe(row.http);
  expect(problem).toMatchObject({
    status: row.http,
    title: row.title,
    retryable: row.retryable,
    outcome: row.outcome,
    ...differs,
  });
  expect(problem.type).not.toBe("");
  expect(problem.detail).toMatch(/^[A-Z].*[.?]$/s);
  expect(answer.text).not.toMatch(/node_modules|\.js:\d+|proglog-cluster-/);
  return problem;
}

/** Expects a failed call to carry this code, and returns its details. */
export function expectFailure(
  error: ServiceError,
  code: ErrorCode,
  differs: Differs = {},
): Details {
  const { grpc, retryable, outcome } = { ...errorTable[code], ...differs };
  expect(error.code, error.message).toBe(grpc);
  const details = detailsOf(error);
  expect(details.reason).toBe(code);
  expect(details.metadata["retryable"]).toBe(String(retryable));
  expect(details.metadata["outcome"]).toBe(outcome === null ? undefined : outcome);
  expect(details.hasRetryInfo).toBe(retryable);
  return details;
}

/** Makes a call that must fail with this code, and returns the error's details. */
export async function expectRpcError(
  client: StubClient,
  call: { readonly name: string; readonly request: Message; readonly differs?: Differs },
  code: ErrorCode,
): Promise<Details> {
  return expectFailure(await client.failure(call.name, call.request), code, call.differs);
}

/** A client of log.v1.Log. */
export function logClient(address: string): StubClient {
  return new StubClient(ownProto, "log.v1.Log", address);
}

/** A client of cluster.v1.ClusterService. */
export function clusterClient(address: string): StubClient {
  return new StubClient(clusterProto, "cluster.v1.ClusterService", address);
}
