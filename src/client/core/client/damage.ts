/**
 * Implements `acceptDamage()`: asks the leader to search a log for lost records, and polls until
 * it's done. Polling is continuous, because the leader stops a search that nobody polls.
 */
import type { DamageReport } from "../../../common/api/damage.ts";
import { ProglogError } from "../../../common/errors.ts";
import type { CallOptions, Calls } from "../calls/calls.ts";
import { refuseUndefined } from "../options/undefined-options.ts";

/** The options of `client.cluster.acceptDamage`. `timeoutMs` applies to each request. */
export interface AcceptDamageOptions extends CallOptions {
  /** Only list the records that would be discarded. */
  readonly dryRun?: boolean | undefined;
  /** Treat unreachable copies as lost. */
  readonly force?: boolean | undefined;
  /** Called with the results so far, about twice a second. If it throws, the call ends. */
  readonly onProgress?: ((report: DamageReport) => void) | undefined;
}

export async function acceptDamage(
  calls: Calls,
  log: string,
  options: AcceptDamageOptions,
): Promise<DamageReport> {
  const { dryRun = false, force = false, onProgress = () => undefined } = options;
  const types = [log, dryRun, force, onProgress].map((given) => typeof given);
  if (types.join() !== "string,boolean,boolean,function" || log === "") {
    const detail = "acceptDamage takes a log's name, booleans for dryRun and force, and a function";
    throw new ProglogError("invalid-request", `${detail} for onProgress.`);
  }
  refuseUndefined("damage", options);
  const ask = async (run?: string): Promise<DamageReport> =>
    calls.change(options, ["dryRun", "force", "onProgress"], async (limits) =>
      calls.ask("acceptDamage", { log, dryRun, force, run }, limits),
    );
  for (let report = await ask(); ; report = await ask(report.run)) {
    onProgress(report);
    if (report.error !== undefined)
      throw new ProglogError("unavailable", report.error, { outcome: null });
    if (report.isDone) return report;
  }
}
