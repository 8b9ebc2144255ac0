/**
 * The planted bugs that the simulator must find from the behaviour of the cluster.
 *
 * Each one is a bug that real systems have shipped. A bug that only an assertion on the same line
 * could notice isn't worth planting, and neither is one that only a unit test finds. Bugs are never
 * planted in the project itself, only in a bundle (see mutant-runner.ts).
 */
import type { FamilyName } from "../families.ts";
import { adverseConditionMutants } from "./adverse-condition-mutants.ts";
import { atomicMutants } from "./atomic-mutants.ts";
import { bucketMutants } from "./bucket-mutants.ts";
import { carelessMutants } from "./careless-mutants.ts";
import { consistencyCheckMutants } from "./consistency-check-mutants.ts";
import { coreMutants } from "./core-mutants.ts";
import { diskSpaceMutants } from "./disk-space-mutants.ts";
import { groupMutants } from "./group-mutants.ts";
import { hostMutants } from "./host-mutants.ts";
import { httpMutants } from "./http-mutants.ts";
import { kafkaMutants } from "./kafka-mutants.ts";
import { livenessMutants } from "./liveness-mutants.ts";
import { lostJobMutants } from "./lost-job-mutants.ts";
import { modelMutants } from "./model-mutants.ts";
import type { Mutant } from "./mutant.ts";
import { pageMutants } from "./page-mutants.ts";
import { pipelineMutants } from "./pipeline-mutants.ts";
import { crashMutants, eventMutants, jobMutants, queueMutants } from "./queue-mutants.ts";
import { removalMutants } from "./removal-mutants.ts";
import { restoreMutants } from "./restore-mutants.ts";
import { retentionMutants } from "./retention-mutants.ts";
import { scheduleMutants } from "./schedule-mutants.ts";
import { storageMutants } from "./storage-mutants.ts";
import { strictMutants } from "./strict-mutants.ts";
import { tenantMutants } from "./tenant-mutants.ts";
import { transactionMutants } from "./transaction-mutants.ts";
import { upgradeMutants } from "./upgrade-mutants.ts";

function inFamily(family: FamilyName, some: readonly Mutant[]): Mutant[] {
  return some.map((mutant) => ({ family, ...mutant }));
}

export const mutants: readonly Mutant[] = [
  ...coreMutants,
  ...hostMutants,
  ...storageMutants,
  ...retentionMutants,
  ...inFamily("model", modelMutants),
  ...inFamily("model", httpMutants),
  ...inFamily("pipelines", pipelineMutants),
  ...inFamily("careless", carelessMutants),
  ...inFamily("transactions", transactionMutants),
  ...inFamily("groups", groupMutants),
  ...inFamily("queues", queueMutants),
  ...inFamily("crashes", crashMutants),
  ...inFamily("jobs", jobMutants),
  ...inFamily("tenants", tenantMutants),
  ...inFamily("strict", strictMutants),
  ...inFamily("queues", lostJobMutants),
  ...inFamily("events", eventMutants),
  ...inFamily("kafka", kafkaMutants),
  ...inFamily("bad-day", adverseConditionMutants),
  ...inFamily("schedules", scheduleMutants),
  ...inFamily("removal", removalMutants),
  ...inFamily("removal", pageMutants),
  ...inFamily("atomic", atomicMutants),
  ...inFamily("room", diskSpaceMutants),
  ...inFamily("bucket", bucketMutants),
  ...inFamily("liveness", livenessMutants),
  ...inFamily("restore", restoreMutants),
  ...inFamily("upgrade", upgradeMutants),
  ...inFamily("schedules", consistencyCheckMutants),
];
