/**
 * The address of the current view, such as `#/logs/orders?from=120`.
 *
 * It is in the fragment, so it never collides with a route of the node, and works behind a proxy
 * with a path prefix. Everything that decides what a view shows belongs into it.
 */
import { Signal } from "./signal.ts";

/** The parameters of a view. An undefined or empty one is left out. */
export type Parameters = Readonly<Record<string, string | number | undefined>>;

/** The segments of the path, and the parameters. */
export interface Address {
  readonly path: readonly string[];
  readonly query: Readonly<Partial<Record<ParameterName, string>>>;
}

type ParameterName =
  | ("tab" | "search" | "sort" | "page" | "from" | "key" | "record" | "as" | "append")
  | ("retriesFrom" | "contains" | "since" | "until" | "all" | "partition")
  | ("error" | "period" | "results" | "prefix" | "after" | "before");

/** The current address. */
export const address = new Signal(currentAddress());
addEventListener("hashchange", () => address.set(currentAddress()));

function currentAddress(): Address {
  const [, path = "", query = ""] = /^#?([^?]*)\??(.*)$/s.exec(location.hash) ?? [];
  const segments = path.split("/").filter((segment) => segment !== "");
  return { path: segments.map(decoded), query: Object.fromEntries(new URLSearchParams(query)) };
}

function decoded(segment: string): string {
  try {
    return decodeURIComponent(segment);
  } catch {
    // No log has such a name, and the node will say so.
    return segment;
  }
}

/** A relative path with a query, for a request or a link. */
export function pathOf(segments: readonly string[], parameters: Parameters = {}): string {
  const query = Object.entries(parameters)
    .filter(([, value]) => value !== undefined && value !== "")
    .map(([name, value]) => `${name}=${encodeURIComponent(value ?? "")}`);
  return segments.map(encodeURIComponent).join("/") + (query.length ? `?${query.join("&")}` : "");
}

/** The link to a view. */
export function linkTo(segments: readonly string[], parameters: Parameters = {}): string {
  return `#/${pathOf(segments, parameters)}`;
}

/** The link to the current view with other parameters. */
export function linkWith(changes: Partial<Record<ParameterName, Parameters[string]>>): string {
  const { path, query } = address.value;
  return linkTo(path, { ...query, ...changes });
}

/** Shows a view. With `replace`, the browser's back button skips the current one. */
export function go(link: string, how: "push" | "replace" = "push"): void {
  history[`${how}State`](null, "", link);
  address.set(currentAddress());
}
