/**
 * Lists logs for callers that may use only some logs. The names of the other logs stay hidden. A
 * page still has as many logs as the caller asked for, if the caller may use that many.
 */
import type { LogScope } from "../../security/log-scope.ts";
import type { LogDescription, LogsPage, LogsRequest, LogsService } from "../api.ts";

/** How many logs to look at in one step, whatever the caller asked for. */
const stepCount = 1000;

/** Lists the logs that the caller may use. */
export async function listVisible(
  service: LogsService,
  request: LogsRequest,
  scope: LogScope,
): Promise<LogsPage> {
  if (scope.isWhole) return service.list(request);
  const { limit } = request;
  const visible: LogDescription[] = [];
  let { after = "" } = request;
  for (;;) {
    const { logs, hasMore } = await service.list({ ...request, after, limit: stepCount });
    visible.push(...logs.filter(({ name }) => scope.has(name)));
    const last = logs.at(-1);
    if (visible.length > limit || !hasMore || last === undefined) break;
    after = last.name;
  }
  return { logs: visible.slice(0, limit), hasMore: visible.length > limit };
}
