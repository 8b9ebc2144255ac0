/** Serves the files of a directory as the bucket `s3://test/old`. Changes stay in memory. */
import { readdirSync, readFileSync, statSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";

import { errorXml, mockStore } from "../unit/agent/bucket/mock-store.ts";

type Objects = Map<string, Buffer>;

function listing(objects: Objects, query: URLSearchParams): string {
  const prefix = query.get("prefix") ?? "";
  const items = new Set<string>();
  for (const [key, { length }] of objects) {
    if (!key.startsWith(prefix)) continue;
    const folderEnd = query.has("delimiter") ? key.indexOf("/", prefix.length) + 1 : 0;
    items.add(
      folderEnd > 0
        ? `<CommonPrefixes><Prefix>${key.slice(0, folderEnd)}</Prefix></CommonPrefixes>`
        : `<Contents><Key>${key}</Key><Size>${length}</Size></Contents>`,
    );
  }
  const contents = `<IsTruncated>false</IsTruncated>${[...items].join("")}`;
  return `<ListBucketResult>${contents}</ListBucketResult>`;
}

/** @returns undefined if the object is missing. Like some stores, this one ignores ranges. */
function answerTo(objects: Objects, request: IncomingMessage, body: Buffer) {
  const { pathname, searchParams } = new URL(request.url ?? "", "http://127.0.0.1");
  const keyOf = (path: string): string => decodeURIComponent(path).replace(/^\/?test\//, "");
  if (searchParams.has("list-type")) return listing(objects, searchParams);
  if (searchParams.has("delete")) {
    for (const [, key = ""] of body.toString().matchAll(/<Key>(.*?)</g)) objects.delete(key);
    return body.toString().replaceAll("Object>", "Deleted>");
  }
  if (request.method === "GET") return objects.get(keyOf(pathname));
  const source = request.headers["x-amz-copy-source"];
  const bytes = typeof source === "string" ? objects.get(keyOf(source)) : body;
  if (bytes === undefined) return undefined;
  objects.set(keyOf(pathname), bytes);
  return source === undefined ? "" : "<CopyObjectResult><ETag>1</ETag></CopyObjectResult>";
}

/** @returns A node's options for this bucket. */
export async function serveBucket(directory: string) {
  const objects: Objects = new Map();
  for (const name of readdirSync(directory, { recursive: true, encoding: "utf8" })) {
    const path = join(directory, name);
    if (statSync(path).isFile()) objects.set(`old/${name}`, readFileSync(path));
  }
  const { endpoint } = await mockStore(async (response, request) => {
    // A node that stops breaks off its requests.
    const body = await buffer(request).catch(() => undefined);
    if (body === undefined) return;
    const answer = answerTo(objects, request, body);
    response.statusCode = answer === undefined ? 404 : 200;
    response.setHeader("etag", "1").end(answer ?? errorXml("NoSuchKey"));
  });
  return { bucket: "s3://test/old", bucketEndpoint: endpoint };
}
