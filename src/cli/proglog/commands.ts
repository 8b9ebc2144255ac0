/**
 * The commands of `proglog`, in the order of its help.
 *
 * To add one, write a module for it and add a row here.
 */
import { applyCommand, describeCommand } from "./apply/commands.ts";
import { backupCommand, restoreCommand } from "./backup/backup-flags.ts";
import { bucketCommand } from "./bucket/bucket-flags.ts";
import type { ProglogCommand } from "./command.ts";
import { cursorsCommand } from "./cursors/cursors.ts";
import { groupsCommand } from "./kafka/groups.ts";
import { logsCommand } from "./logs.ts";
import { membersCommand } from "./members/members.ts";
import { transferLeaderCommand } from "./members/transfer-leader.ts";
import { queuesCommand } from "./queues/queues.ts";
import { benchCommand } from "./records/bench.ts";
import { consumeCommand } from "./records/consume.ts";
import { eraseCommand } from "./cleaning/erase.ts";
import { erasuresCommand } from "./cleaning/erasures.ts";
import { keysCommand } from "./keys/keys.ts";
import { produceCommand } from "./records/produce.ts";
import { schedulesCommand } from "./queues/schedules.ts";
import { statusCommand } from "./status.ts";
import { topicsCommand } from "./kafka/topics.ts";

export const proglogCommands: readonly ProglogCommand[] = [
  produceCommand,
  consumeCommand,
  keysCommand,
  logsCommand,
  cursorsCommand,
  queuesCommand,
  schedulesCommand,
  applyCommand,
  describeCommand,
  topicsCommand,
  groupsCommand,
  eraseCommand,
  erasuresCommand,
  statusCommand,
  membersCommand,
  transferLeaderCommand,
  benchCommand,
  backupCommand,
  restoreCommand,
  bucketCommand,
];
