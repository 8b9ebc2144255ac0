/**
 * Writes the times and sizes of a description as people do: `7d` and `10GiB`.
 * `apply` reads them back as exactly the same numbers.
 */
import { formatBytes } from "../../../agent/options/option-kinds.ts";
import { unitOf } from "../../../client/core/apply/spec.ts";
import { formatDuration } from "../../../common/text/duration.ts";

/** Returns the value of any other field as it is. */
export function withUnit(field: string, value: unknown): unknown {
  const unit = unitOf(field);
  // A text can have at most 15 digits.
  if (unit === undefined || typeof value !== "number" || value >= 1e15) return value;
  const text = unit === "time" ? formatDuration(value) : formatBytes(value).replace(" ", "");
  return text === String(value) ? value : text;
}
