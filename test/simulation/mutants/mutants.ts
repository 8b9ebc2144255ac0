/**
 * The planted bugs that the simulator must find from the behaviour of the cluster.
 *
 * Each one is a bug that real systems have shipped. A bug that only an assertion on the same line
 * could notice isn't worth planting, and neither is one that only a unit test finds. Bugs are never
 * planted in the project itself, only in a bundle (see mutant-runner.ts).
 */
import type { FamilyName } from "../families.js";
import { adverseConditionMutants } from "./adverse-condition-mutants.js";
import { atomicMutants } from "./atomic-mutants.js";
import { bucketMutants } from "./bucket-mutants.js";
import { carelessMutants } from "./careless-mutants.js";
import { consistencyCheckMutants } from "./consistency-check-mutants.js";
import { coreMutants } from "./core-mutants.js";
import { diskSpaceMutants } from "./disk-space-mutants.js";
import { groupMutants } from "./group-mutants.js";
import { hostMutants } from "./host-mutants.js";
import { httpMutants } from "./http-mutants.js";
import { kafkaMutants } from "./kafka-mutants.js";
import { livenessMutants } from "./liveness-mutants.js";
import { modelMutants } from "./model-mutants.js";
import type { Mutant } from "./mutant.js";
import { pageMutants } from "./page-mutants.js";
import { pipelineMutants } from "./pipeline-mutants.js";
import { crashMutants, eventMutants, jobMutants, queueMutants } from "./queue-mutants.js";
import { removalMutants } from "./removal-mutants.js";
import { restoreMutants } from "./restore-mutants.js";
import { retentionMutants } from "./retention-mutants.js";
import { scheduleMutants } from "./schedule-mutants.js";
import { storageMutants } from "./storage-mutants.js";
import { strictMutants } from "./strict-mutants.js";
import { tenantMutants } from "./tenant-mutants.js";
import { transactionMutants } from "./transaction-mutants.js";
import { upgradeMutants } from "./upgrade-mutants.js";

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
