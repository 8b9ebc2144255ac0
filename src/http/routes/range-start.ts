/**
 * Finds out where a page or a stream starts: at the parameter `from`, or at the offset of one of
 * the log's cursors.
 */
import { refuseUnixTime } from "../../common/api/unix-time.ts";
import type { RangeStart } from "../../service/api.ts";
import type { Exchange } from "../exchange.ts";
import { invalid } from "../request/json-body.ts";
import type { Query } from "../request/query.ts";

/** @throws ProglogError `invalid-request`, `unknown-cursor`, `cannot-confirm`. */
export async function rangeStart(exchange: Exchange, given: Query): Promise<RangeStart> {
  const name = given.text("cursor");
  for (const bound of ["from", "to"]) await checkBound(exchange, given, bound);
  if (name === undefined) return given.from();
  if (given.text("from") !== undefined)
    throw invalid('Give either "from" or "cursor", not both.', "cursor");
  const { logName: log, logId } = exchange;
  const { offset } = await exchange.call("findCursor", { log, name, logId });
  return { kind: "offset", offset };
}

async function checkBound({ log, signal }: Exchange, given: Query, name: string): Promise<void> {
  await refuseUnixTime(Number(given.text(name)), {
    name: `The parameter ${name}`,
    findEnd: async () => {
      const latest = { from: { kind: "latest" }, limit: 1, bytesMax: 1 } as const;
      return (await log.list({ ...latest, consistency: given.consistency(), signal })).endOffset;
    },
    spell: (time) => `${name}=timestamp:${time}`,
  });
}
