/**
 * The types that `proglog` and `proglog/http` both export, under the same names. Each of them is
 * part of the package's public interface.
 */
export type {
  Compaction,
  Erasure,
  PrefixErasure,
  StartedErasure,
} from "../common/api/cleaning/removal.ts";
export type { Trim } from "../common/api/cleaning/trim.ts";
export type { DamageReport, LostRange } from "../common/api/damage.ts";
export type {
  CursorConsumer,
  CursorDescription,
  LogDescription,
} from "../common/api/log-description.ts";
export type { JobEvent } from "../common/api/queues/job-events.ts";
export type {
  JobOutcome,
  JobStateName,
  JobStatus,
  Priority,
  QueueSettings,
  QueueStatus,
} from "../common/api/queues/queues.ts";
export type { Schedule, ScheduleRule } from "../common/api/queues/schedules.ts";
export type { RecordDetails, RecordHeader } from "../common/api/record-details.ts";
export type { AtomicReceipt } from "../common/api/transactions/atomic.ts";
export type { Milliseconds, Time } from "../common/time-values.ts";
export type {
  ApplyOptions,
  ClusterSpec,
  LogSpec,
  QueueSpec,
  ScheduleSpec,
  SpecChange,
} from "./core/apply/spec.ts";
export type { CompactOptions, ErasePrefixOptions } from "./core/cleaning/removal.ts";
export type { TrimOptions } from "./core/cleaning/trim.ts";
export type { ClusterAdmin } from "./core/client/cluster-admin.ts";
export type { ServerInfo } from "./core/servers/servers.ts";
export type { AcceptDamageOptions } from "./core/client/damage.ts";
export type {
  KeyHistoryOptions,
  KeyHistoryPage,
  KeysPage,
  ListKeysOptions,
} from "./core/keys/key-pages.ts";
export type {
  Decision,
  KeyReadOptions,
  KeyReceipt,
  KeyState,
  KeyStream,
  KeyUpdateOptions,
  LastOffset,
} from "./core/keys/key-stream.ts";
export type { IfUnchanged, KeyOptions } from "./core/options/key-options.ts";
export type { Table, TableOptions } from "./core/keys/table.ts";
export type { ListCursorsOptions } from "./core/logs/log-base.ts";
export type { JsonOptions, SchemaOptions } from "./core/logs/logs.ts";
export type { FinishedJob, FinishedOptions, ParkedJob } from "./core/queues/job-lists.ts";
export type { AddedJob } from "./core/queues/job-producer.ts";
export type { Job, RunningJob } from "./core/queues/job.ts";
export type { AnyJob } from "./core/options/append-options.ts";
export type { AddOptions, NewJob } from "./core/queues/new-jobs.ts";
export type {
  CancelFilter,
  DeadFilter,
  JobFilter,
  JobOptions,
  Queue,
  QueueOptions,
  RewindOptions,
} from "./core/queues/queue.ts";
export type { ScheduleOptions, ScheduleValue } from "./core/queues/schedules.ts";
export type { QueueWorker, RunningWorker, WorkOptions } from "./core/queues/worker.ts";
export type { AtomicPart } from "./core/transactions/atomic/parts.ts";
export type { Transaction, TransactionWriteOptions } from "./core/transactions/transaction.ts";
export type { TypedInput, WithData } from "./core/logs/typed-log.ts";
export type { StandardSchema } from "./core/typed/validate.ts";
