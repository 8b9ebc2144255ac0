/** How the S3 adapter classifies the errors in S3's documentation, and those of other servers. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { expect, onTestFinished, test, vi } from "vitest";

import { openBucket } from "../../../../src/agent/bucket/open-bucket.ts";
import { bucketErrorOf } from "../../../../src/agent/bucket/s3-errors.ts";
import { freePort } from "../../../support/cluster/ports.ts";
import { s3Environment } from "../../../support/s3-server.ts";
import { errorXml, mockBucket, mockStore, reply } from "./mock-store.ts";

const { signal } = new AbortController();
const bytes = [Buffer.from("x")];

test.each([
  [404, "NoSuchKey", "not-found", "no such object"],
  [416, "InvalidRange", "not-found", "ends before"],
  [416, "", "not-found", "ends before"],
  [404, "NoSuchBucket", "refused", "doesn't exist"],
  [404, "", "refused", "--bucket-endpoint"],
  [403, "AccessDenied", "refused", "permissions"],
  [403, "InvalidAccessKeyId", "refused", "credentials are wrong"],
  [403, "SignatureDoesNotMatch", "refused", "credentials are wrong"],
  [400, "InvalidToken", "refused", "credentials are wrong"],
  [400, "ExpiredToken", "refused", "expired"],
  [403, "RequestTimeTooSkewed", "refused", "clock"],
  [403, "InvalidObjectState", "refused", "archived"],
  [400, "KMS.DisabledException", "refused", "key in KMS"],
  [400, "KMS.ThrottlingException", "unavailable", "throttling"],
  [501, "NotImplemented", "refused", "--bucket-endpoint"],
  [403, "QuotaExceeded", "full", "quota"],
  [507, "XMinioStorageFull", "full", "full"],
  [503, "SlowDown", "unavailable", "throttling"],
  [429, "", "unavailable", "throttling"],
  [500, "InternalError", "unavailable", "network failed"],
  [502, "", "unavailable", "network failed"],
  [400, "RequestTimeout", "unavailable", "network failed"],
  [400, "BadDigest", "unavailable", "network failed"],
  [409, "OperationAborted", "unavailable", "network failed"],
  [307, "TemporaryRedirect", "unavailable", "network failed"],
])("%i %s is %s, after one try", async (status, code, fault, advice) => {
  const { AWS_ACCESS_KEY_ID: key } = s3Environment;
  const body = code === "" ? `<html>${key}<br>` : errorXml(code, `<Message>${key}</Message>`);
  const [bucket, store] = await mockBucket(reply(status, body));
  const error = (await bucket.get("a", undefined, signal).catch((e: unknown) => e)) as Error;
  expect(error).toMatchObject({ name: "BucketError", fault });
  expect(error.message).toContain(`answered ${`${status} ${code}`.trim()}.`);
  expect(error.message).toContain(advice);
  expect(error.message).not.toContain(key);
  expect(error.cause).toBeUndefined();
  expect(store.requests).toHaveLength(1);
});

test("Garage's quota is full, and not a missing right", async () => {
  const message = "<Message>Forbidden: Bucket size quota is reached</Message>";
  const [bucket] = await mockBucket(reply(403, errorXml("AccessDenied", message)));
  await expect(bucket.put("a", bytes, signal)).rejects.toMatchObject({ fault: "full" });
});

test("a missing right to the bucket's key names the rights of KMS", async () => {
  const message = "<Message>not authorized to perform: kms:GenerateDataKey</Message>";
  const [bucket] = await mockBucket(reply(403, errorXml("AccessDenied", message)));
  await expect(bucket.put("a", bytes, signal)).rejects.toThrow("Allow kms:GenerateDataKey");
});

test("a wrong region is refused with the right one, and no redirect is followed", async () => {
  const headers = { "x-amz-bucket-region": "eu-west-2" };
  const [bucket, store] = await mockBucket(reply(301, errorXml("PermanentRedirect"), headers));
  await expect(bucket.put("a", bytes, signal)).rejects.toThrow("Use --bucket-region eu-west-2.");
  store.answer = reply(400, errorXml("AuthorizationHeaderMalformed", "<Region>garage</Region>"));
  await expect(bucket.put("a", bytes, signal)).rejects.toThrow("Use --bucket-region garage.");
  expect(store.requests).toHaveLength(2);
});

test("with a wrong clock, the first call is refused and the next one uses the store's time", async () => {
  const now = new Date("2041-03-04T05:06:07Z");
  const [bucket] = await mockBucket((response, request) => {
    const date = now.toUTCString();
    const isRight = String(request.headers["x-amz-date"]).startsWith("20410304T05");
    const skewed = reply(403, errorXml("RequestTimeTooSkewed"), { date });
    (isRight ? reply(200, "", { date, etag: "1" }) : skewed)(response, request);
  });
  await expect(bucket.put("a", bytes, signal)).rejects.toThrow("clock");
  await bucket.put("a", bytes, signal);
});

test("after an expired token, a file of credentials is read again", async () => {
  const [bucket, store] = await mockBucket(reply(400, errorXml("ExpiredToken")));
  const directory = mkdtempSync(join(tmpdir(), "proglog-keys-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const file = join(directory, "credentials");
  const write = (key: string): void =>
    writeFileSync(file, `[default]\naws_access_key_id=${key}\naws_secret_access_key=x\n`);
  write("old");
  vi.stubEnv("AWS_SHARED_CREDENTIALS_FILE", file);
  vi.stubEnv("AWS_ACCESS_KEY_ID", "");
  const keyOfNextCall = async (): Promise<string | undefined> => {
    await expect(bucket.put("a", bytes, signal)).rejects.toThrow("expired");
    return /Credential=(\w+)/.exec(store.requests.at(-1)?.headers.authorization ?? "")?.[1];
  };
  expect(await keyOfNextCall()).toBe("old");
  write("renewed");
  await expect.poll(keyOfNextCall, { timeout: 60_000 }).toBe("renewed");
});

test("a key with a line break is refused without being shown", async () => {
  const [bucket] = await mockBucket(reply(200));
  vi.stubEnv("AWS_ACCESS_KEY_ID", "hidden\n");
  await expect(bucket.put("a", bytes, signal)).rejects.toThrow(
    /^The credentials contain a line break or another invalid character.$/,
  );
});

test("a dead endpoint is unavailable", async () => {
  await mockStore(reply(200));
  const endpoint = `http://127.0.0.1:${await freePort()}`;
  const bucket = await openBucket({ address: "s3://name", endpoint });
  const failed = bucket.put("a", bytes, signal);
  await expect(failed).rejects.toMatchObject({ fault: "unavailable" });
  await expect(failed).rejects.toThrow("(ECONNREFUSED). Check --bucket-endpoint");
});

test.each([
  [{ name: "CredentialsProviderError", message: "hidden" }, "No credentials were found."],
  [{ name: "Error", message: "Region is missing" }, "Set --bucket-region."],
  [{ code: "DEPTH_ZERO_SELF_SIGNED_CERT", message: "hidden" }, "NODE_EXTRA_CA_CERTS"],
])("%o is refused", (thrown, advice) => {
  const { fault, message } = bucketErrorOf(thrown);
  expect(fault).toBe("refused");
  expect(message).toContain(advice);
  expect(message).not.toContain("hidden");
});

test.each(["", "<html><body>Welcome</body></html>", `${errorXml("InternalError")}\n`])(
  "200 with the body %j confirms nothing",
  async (body) => {
    const [bucket] = await mockBucket(reply(200, body));
    const unavailable = { fault: "unavailable" };
    await expect(bucket.put("a", bytes, signal)).rejects.toMatchObject(unavailable);
    await expect(bucket.copy("a", "b", signal)).rejects.toMatchObject(unavailable);
    await expect(bucket.remove(["a"], signal)).rejects.toMatchObject(unavailable);
    await expect(bucket.list({ prefix: "" }, signal)).rejects.toMatchObject(unavailable);
  },
);

test("errors inside a 200 count", async () => {
  const result = (code: string): string =>
    "<DeleteResult><Deleted><Key>pre/a</Key></Deleted>" +
    `<Error><Key>pre/b</Key><Code>${code}</Code></Error></DeleteResult>`;
  const [bucket, store] = await mockBucket(reply(200, result("AccessDenied")));
  await expect(bucket.remove(["a", "b"], signal)).rejects.toMatchObject({ fault: "refused" });
  store.answer = reply(200, result("InternalError"));
  await expect(bucket.remove(["a", "b"], signal)).rejects.toMatchObject({ fault: "unavailable" });
  store.answer = reply(200, result("NoSuchKey"));
  await bucket.remove(["a", "b"], signal);
  store.answer = reply(200, errorXml("SlowDown"));
  await expect(bucket.copy("a", "b", signal)).rejects.toThrow("throttling");
});

test("an unclear refusal of a copy is not-found only if the source is missing", async () => {
  let read = reply(404, errorXml("NoSuchKey"));
  const [bucket] = await mockBucket((response, request) =>
    (request.method === "GET" ? read : reply(400, errorXml("InvalidArgument")))(response, request),
  );
  await expect(bucket.copy("a", "b", signal)).rejects.toMatchObject({ fault: "not-found" });
  read = reply(200, "x");
  await expect(bucket.copy("a", "b", signal)).rejects.toMatchObject({ fault: "refused" });
});
