/**
 * Restricts the reads of a caller whose permission is limited to some `keys`. The caller can learn
 * offsets and times, but never another key, or the value or headers of another key's record.
 */
import { isStub } from "../../common/api/cleaning/removal.ts";
import { ProglogError } from "../../common/errors.ts";
import type { LogRecord } from "../../common/record.ts";
import { hasRange } from "../../security/keys/scope.ts";
import type { KeyRange } from "../../security/keys/scope.ts";
import type { Permissions } from "../../security/permissions.ts";
import type { ListPage } from "../../service/api.ts";
import type { Exchange } from "../exchange.ts";
import { Query } from "../request/query.ts";

/** Cursors belong to others, and a search would make the node read the whole log. */
const allowedNames: ReadonlySet<string> = new Set([
  "key",
  "keyPrefix",
  "from",
  "to",
  "last",
  "limit",
  "follow",
  "consistency",
  "purgeCount",
  "offset",
  "wait",
]);

/** Readers by key ask for other offsets to check their position, so the audit trail omits this. */
export class OtherKeyError extends ProglogError {
  constructor({ offset, timestampMs }: LogRecord) {
    const detail = `The record at offset ${offset} doesn't have one of the token's keys.`;
    super("permission-denied", detail, { fields: { offset, timestampMs } });
  }
}

function hasPrefix(keys: readonly KeyRange[], text: string): boolean {
  return text !== "" && hasRange(keys, { text, isPrefix: true });
}

function hasKey(keys: readonly KeyRange[], text = ""): boolean {
  return text !== "" && hasRange(keys, { text, isPrefix: false });
}

/** Checks a read before it starts. @throws ProglogError `permission-denied`, `invalid-request`. */
export function checkOwnQuery(exchange: Exchange, isStream: boolean): void {
  exchange.auth.check((permissions) => checkQuery(permissions, exchange.query, isStream));
}

/** Checks a read of a key, or of a prefix. @throws ProglogError `permission-denied` */
export function checkOwnRange(exchange: Exchange, wanted: KeyRange): void {
  exchange.auth.check((permissions) => {
    const { keys } = permissions;
    if (keys === undefined) return;
    // A listing has no record without a key, so even its empty prefix can be covered.
    if (!(wanted.isPrefix ? hasRange(keys, wanted) : hasKey(keys, wanted.text)))
      throw permissions.lack("read");
  });
}

function checkQuery(permissions: Permissions, query: string, isStream: boolean): void {
  const { keys } = permissions;
  if (keys === undefined) return;
  const given = new Query(query, () => true);
  const isPlain = [...given.entries()].every(([name]) => allowedNames.has(name));
  const [key, prefix] = [given.text("key"), given.text("keyPrefix")];
  // `checkOwnRecord` and `ownPage` look at that one record.
  const isOne = !isStream && (given.text("offset") !== undefined || given.text("limit") === "1");
  const isOwn =
    prefix === undefined ? hasKey(keys, key) : key === undefined && hasPrefix(keys, prefix);
  if (!isPlain || !((key ?? prefix) === undefined ? isOne : isOwn)) throw permissions.lack("read");
}

/** @throws OtherKeyError */
export function checkOwnRecord(exchange: Exchange, record: LogRecord): void {
  const { keys } = exchange.auth.permissions;
  if (keys === undefined || hasKey(keys, record.key)) return;
  // A writer can copy a stub's header into a record that has more to show.
  const isBare =
    isStub(record) &&
    record.keyBytes === undefined &&
    record.headerList === undefined &&
    record.value.length === 0 &&
    Object.keys(record.headers ?? {}).length === 1;
  if (!isBare) throw new OtherKeyError(record);
}

/** Ends a page before another key's record. Clients ask for such a page to find where to start. */
export function ownPage<Page extends ListPage>(exchange: Exchange, page: Page): Page {
  const { keys } = exchange.auth.permissions;
  const other = keys && page.records.find(({ key }) => !hasKey(keys, key));
  if (other === undefined) return page;
  return {
    ...page,
    records: page.records.slice(0, page.records.indexOf(other)),
    next: other.offset,
  };
}
