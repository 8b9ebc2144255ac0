/**
 * Refuses per-job options until every node supports them, because an older node would ignore them.
 * A server asks the leader until it confirms the support, and then caches that answer.
 */
import { hasRules } from "../../common/api/queues/job-options.js";
import { unsent } from "../../common/api/older-servers.js";
import type { Exchange } from "../exchange.js";

/** The servers whose cluster has them. A cluster's format never falls. */
const passed = new WeakSet<object>();

export function hasJobOptions(fields: Readonly<Record<string, unknown>>): boolean {
  return hasRules(fields) || fields["unique"] !== undefined;
}

/** @throws ProglogError whose outcome is `not_applied`. */
export async function requireJobOptions(exchange: Exchange, log = "default"): Promise<void> {
  if (passed.has(exchange.host)) return;
  await exchange.call("checkJobOptions", { log }).catch(unsent);
  passed.add(exchange.host);
}
