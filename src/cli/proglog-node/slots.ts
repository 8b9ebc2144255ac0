/**
 * `proglog-node slots`: lists the slots of `--slots-dir`, so that an operator can find a node's
 * data directory. It takes no locks and changes nothing.
 */
import { join, resolve } from "node:path";

import { environmentNameOf } from "../../agent/options/options.ts";
import { openVolume } from "../../agent/slots/start.ts";
import type { Slot } from "../../agent/slots/volume.ts";
import { UsageError } from "../../common/usage-error.ts";
import { exitCodes } from "../process-context.ts";
import type { ProcessContext } from "../process-context.ts";

export async function listSlots(
  flag: string | undefined,
  { env, print, complain }: ProcessContext,
): Promise<number> {
  const slotsDir = flag ?? env[environmentNameOf("slotsDir")] ?? "";
  if (slotsDir === "") throw new UsageError("slots needs --slots-dir.");
  const lines = (await openVolume(slotsDir, "read").slots())
    .filter(({ content, fault }) => content !== undefined || fault !== undefined)
    .map((slot) => `${join(resolve(slotsDir), slot.name, slot.content ?? "")}  ${describe(slot)}`);
  for (const line of lines) print(line);
  if (lines.length > 0) return exitCodes.asAsked;
  complain(`There are no slots in ${slotsDir}.`);
  return exitCodes.couldNotRun;
}

function describe({ content, identity, fault }: Slot): string {
  if (fault !== undefined) return `can't be read: ${fault.message}`;
  if (identity === undefined) return "empty";
  const { nodeId, clusterId } = identity;
  return [
    `node ${nodeId}`,
    clusterId === null ? "no cluster yet" : `cluster ${clusterId}`,
    ...(content === "import" ? ["its import isn't finished"] : []),
  ].join(", ");
}
