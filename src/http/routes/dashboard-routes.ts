/**
 * The dashboard: a page that every node serves, and its files.
 *
 * The page must never reach anything except its own node, or run a script from elsewhere: anyone
 * may have written the records and names that it shows. The files don't change while the node runs.
 * Each file has a strong ETag, so browsers fetch the file again only after an upgrade.
 */
import { createHash } from "node:crypto";
import { extname } from "node:path";

import { ProglogError } from "../../common/errors.js";
import { dashboardAssets } from "../../gen/dashboard-assets.js";
import type { Exchange } from "../exchange.js";
import { text } from "../openapi/description.js";
import type { Route } from "./route-table.js";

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

const assets: ReadonlyMap<string, Asset> = new Map(
  Object.entries(dashboardAssets).map(([name, content]) => [name, assetOf(name, content)]),
);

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

export const dashboardRoutes: readonly Route[] = [page, file];

function sendAsset(exchange: Exchange, name: string): void {
  const asset = assets.get(name);
  if (asset === undefined) {
    throw new ProglogError("not-found", "The dashboard has no such file.", { outcome: null });
  }
  const { body, type, tag, headers } = asset;
  // The headers are copied because the exchange adds its own to them.
  if (exchange.isHeld(tag)) exchange.send(304, { ...headers }, "");
  else exchange.send(200, { ...headers, "Content-Type": type }, body);
}

function assetOf(name: string, content: string): Asset {
  const body = Buffer.from(content);
  const tag = `"${createHash("sha256").update(body).digest("base64url")}"`;
  const headers = {
    "Cache-Control": "no-cache",
    ETag: tag,
    "Content-Security-Policy": contentSecurityPolicy,
    "Referrer-Policy": "no-referrer",
    "Cross-Origin-Resource-Policy": "same-origin",
  };
  return { body, type: contentTypes[extname(name)] ?? "application/octet-stream", tag, headers };
}
