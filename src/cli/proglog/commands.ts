/**
 * The commands of `proglog`, in the order of its help.
 *
 * To add one, write a module for it and add a row here.
 */
import { applyCommand, describeCommand } from "./apply/commands.js";
import { backupCommand, restoreCommand } from "./backup/backup-flags.js";
import { bucketCommand } from "./bucket/bucket-flags.js";
import type { ProglogCommand } from "./command.js";
import { cursorsCommand } from "./cursors/cursors.js";
import { groupsCommand } from "./kafka/groups.js";
import { logsCommand } from "./logs.js";
import { membersCommand } from "./members/members.js";
import { transferLeaderCommand } from "./members/transfer-leader.js";
import { queuesCommand } from "./queues/queues.js";
import { benchCommand } from "./records/bench.js";
import { consumeCommand } from "./records/consume.js";
import { eraseCommand, erasuresCommand } from "./cleaning/erase.js";
import { keysCommand } from "./keys/keys.js";
import { produceCommand } from "./records/produce.js";
import { schedulesCommand } from "./queues/schedules.js";
import { statusCommand } from "./status.js";
import { topicsCommand } from "./kafka/topics.js";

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
