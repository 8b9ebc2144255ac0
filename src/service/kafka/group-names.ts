/**
 * Maps the names of consumer groups to cursor names, and back. A group's name can be any string, so
 * each byte that a cursor's name can't have is escaped as `~` and two hexadecimal digits.
 *
 * Invariant: each group has exactly one such name, and no two groups have the same.
 */
import { ProglogError } from "../../common/errors.ts";
import type { CursorRow } from "../../storage/checkpoint/rows.ts";

const groupBytesMax = 249;

/** True if the text isn't empty, and has at most 249 bytes. */
export function isGroupName(group: string): boolean {
  return group !== "" && Buffer.byteLength(group) <= groupBytesMax;
}

/** @throws ProglogError `invalid-request` */
export function checkGroupName(group: string): void {
  if (isGroupName(group)) return;
  throw new ProglogError(
    "invalid-request",
    `A group's name must have 1 to ${groupBytesMax} bytes.`,
  );
}

/** The name of a group's cursors. */
export function cursorNameOf(group: string): string {
  // In a URL, these two names would be relative path segments.
  const others = group === "." || group === ".." ? /\./g : /[^A-Za-z0-9._-]+/g;
  return group.replace(others, (text) =>
    Buffer.from(text).toString("hex").toUpperCase().replace(/../g, "~$&"),
  );
}

/** The group whose cursors have this name; undefined if there can't be such a group. */
export function groupOf(name: string): string | undefined {
  const group = name.replace(/(?:~[0-9A-F]{2})+/g, (text) =>
    Buffer.from(text.replaceAll("~", ""), "hex").toString(),
  );
  return isGroupName(group) && cursorNameOf(group) === name ? group : undefined;
}

/** The group that commits this cursor; undefined if none does. */
export function committerOf({ name, commit }: CursorRow): string | undefined {
  return commit === undefined ? undefined : groupOf(name);
}
