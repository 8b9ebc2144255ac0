/**
 * The dashboard: a page that every node serves, its files, and the permissions of its user.
 *
 * The page must never reach anything except its own node, or run a script from elsewhere: anyone
 * may have written the records and names that it shows. The files don't change while the node runs.
 * Each file has a strong ETag, so browsers fetch the file again only after an upgrade.
 */
import { hash } from "node:crypto";
import { extname } from "node:path";
import { gzipSync } from "node:zlib";

import { ProglogError } from "../../common/errors.ts";
import { dashboardAssets } from "../../gen/dashboard-assets.ts";
import type { Exchange } from "../exchange.ts";
import { json, objectOf, text } from "../openapi/description.ts";
import type { Route } from "./route-table.ts";

const pageName = "index.html";

const contentTypes: Readonly<Record<string, string>> = {
  ".html": "text/html; charset=utf-8",
  ".css": "text/css; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".svg": "image/svg+xml",
};

/** Allows scripts, styles and data from this node only. No script can turn text into markup. */
const contentSecurityPolicy = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self'",
  "img-src 'self'",
  "connect-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
  "frame-ancestors 'none'",
  "require-trusted-types-for 'script'",
  "trusted-types 'none'",
].join("; ");

/** A file as it is sent. */
interface Asset {
  readonly body: Buffer;
  readonly type: string;
  readonly tag: string;
  readonly headers: Readonly<Record<string, string>>;
}

/** The files that somebody has asked for, by encoding and name. */
const assets = new Map<string, Asset>();

const describedHeaders = {
  ETag: { description: "The file's strong tag", schema: text },
  "Content-Security-Policy": {
    description: "Allows only this node's own files and answers",
    schema: text,
  },
} as const;

const page: Route = {
  method: "GET",
  path: "/",
  needs: "nothing",
  operationId: "dashboard",
  summary: "Show the dashboard",
  responses: {
    200: {
      description: "The page",
      headers: describedHeaders,
      content: { "text/html": { schema: text } },
    },
    304: { description: "The client has the current page" },
  },
  serve: (exchange) => sendAsset(exchange, pageName),
};

const file: Route = {
  method: "GET",
  path: "/dashboard/{file}",
  needs: "nothing",
  operationId: "dashboardFile",
  summary: "Get a script, style or image of the dashboard",
  responses: {
    200: {
      description: "The file",
      headers: describedHeaders,
      content: {
        "text/javascript": { schema: text },
        "text/css": { schema: text },
        "image/svg+xml": { schema: text },
      },
    },
    304: { description: "The client has the current file" },
  },
  problems: ["not-found"],
  serve: (exchange, name) => sendAsset(exchange, name === pageName ? "" : name),
};

const rightsContent = json(
  objectOf({
    canWrite: { type: "boolean" },
    reason: { type: ["string", "null"], description: "Why the caller may not write" },
    canAdminister: { type: "boolean" },
    adminReason: {
      type: ["string", "null"],
      description: "Why the caller may not create, change or delete the log",
    },
  }),
);

const rights: Route = {
  method: "GET",
  path: "/logs/{name}/rights",
  needs: "read",
  log: "named",
  operationId: "showRights",
  summary: "Say whether the caller may change a log, its records, its cursors and its queues",
  responses: { 200: { description: "The answer. The log needn't exist", content: rightsContent } },
  serve: (exchange, log) => sendRights(exchange, log),
};

/** For the buttons that create something, before the user has named a log. */
const anyRights: Route = {
  method: "GET",
  path: "/dashboard/rights",
  needs: "read",
  operationId: "showAnyRights",
  summary: "Say whether the caller may change at least one log",
  responses: { 200: { description: "The answer", content: rightsContent } },
  serve: (exchange) => sendRights(exchange, undefined),
};

export const dashboardRoutes: readonly Route[] = [page, anyRights, file, rights];

function sendRights(exchange: Exchange, log: string | undefined): void {
  const reason = whyNot(exchange, "write", log);
  const adminReason = whyNot(exchange, "admin", log);
  const [canWrite, canAdminister] = [reason === null, adminReason === null];
  exchange.sendJson(200, JSON.stringify({ canWrite, reason, canAdminister, adminReason }));
}

function whyNot(exchange: Exchange, right: "write" | "admin", log?: string): string | null {
  try {
    const scope = exchange.scopeOf(right);
    if (log === undefined || scope.has(log)) return null;
    return scope.denied(`may not ${right === "write" ? "write to" : "change"} this log`).message;
  } catch (error) {
    if (error instanceof ProglogError && error.code === "permission-denied") return error.message;
    throw error;
  }
}

function sendAsset(exchange: Exchange, name: string): void {
  if (!Object.hasOwn(dashboardAssets, name)) {
    throw new ProglogError("not-found", "The dashboard has no such file.", { outcome: null });
  }
  const accepted = exchange.request.headers["accept-encoding"] ?? "";
  const isPacked = /\bgzip\b(?!\s*;\s*q=0(?:\.0*)?\s*(?:,|$))/i.test(accepted);
  const key = `${isPacked} ${name}`;
  const asset = assets.getOrInsertComputed(key, () => assetOf(name, isPacked));
  const { body, type, tag, headers } = asset;
  const encoding = isPacked ? { "Content-Encoding": "gzip" } : {};
  // The headers are copied because the exchange adds its own to them.
  if (exchange.isHeld(tag)) exchange.send(304, { ...headers }, "");
  else exchange.send(200, { ...headers, "Content-Type": type, ...encoding }, body);
}

function assetOf(name: string, isPacked: boolean): Asset {
  const content = Buffer.from(dashboardAssets[name] ?? "");
  const body = isPacked ? gzipSync(content) : content;
  const tag = `"${hash("sha256", body, "base64url")}"`;
  const headers = {
    "Cache-Control": "no-cache",
    ETag: tag,
    Vary: "Accept-Encoding",
    "Content-Security-Policy": contentSecurityPolicy,
    "Referrer-Policy": "no-referrer",
    "Cross-Origin-Resource-Policy": "same-origin",
  };
  return { body, type: contentTypes[extname(name)] ?? "application/octet-stream", tag, headers };
}
