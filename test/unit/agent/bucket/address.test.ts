import { expect, test } from "vitest";

import { openBucket } from "../../../../src/agent/bucket/open-bucket.ts";
import { parseBucketAddress } from "../../../../src/agent/bucket/address.ts";
import { nodeOptions } from "../../../../src/agent/options/options.ts";
import { UsageError } from "../../../../src/common/usage-error.ts";

test.each([
  ["s3://name", "s3://name", ""],
  ["s3://name/", "s3://name", ""],
  ["s3://my.name-1/a/b c/", "s3://my.name-1/a/b c", "a/b c/"],
])("%s is an address", (given, text, root) => {
  expect(parseBucketAddress(given)).toMatchObject({ text, root });
  expect(nodeOptions({ bucket: given }, "host").bucket).toBe(text);
});

test.each([
  "hidden",
  "https://hidden/prefix",
  "s3://key:hidden@name/prefix",
  "s3://key:hid/hidden@name",
  "s3://key/hidden@name",
  "s3://name/prefix?secret=hidden",
  "s3://Hidden",
  "s3:///hidden",
  "s3://name//hidden",
  "s3://name/../hidden",
  "s3://name/hidden\n",
  "s3://name/hidden ",
  "s3://hidden--usw2-az1--x-s3",
  `s3://name/${"hidden".repeat(90)}`,
])("%j is refused without being shown", async (address) => {
  const refusal = /^bucket can't be this value\. Use s3:\/\/name or (?!.*hidden)/i;
  expect(() => nodeOptions({ bucket: address }, "host")).toThrow(refusal);
  await expect(openBucket({ address })).rejects.toThrow(UsageError);
  await expect(openBucket({ address })).rejects.not.toThrow(/hidden/i);
});

test.each(["http://key:hidden@127.0.0.1:1", "http://127.0.0.1:1?hidden", "key:hidden@host:1"])(
  "the endpoint %s is refused without its secret",
  async (endpoint) => {
    const options = { bucket: "s3://name", bucketEndpoint: endpoint };
    expect(() => nodeOptions(options, "host")).toThrow(/^(?!.*hidden).*endpoint/i);
    await expect(openBucket({ address: "s3://name", endpoint })).rejects.toThrow(
      /^(?!.*hidden)--bucket-endpoint must be/,
    );
  },
);

test("an endpoint or a region needs a bucket", () => {
  expect(() => nodeOptions({ bucketEndpoint: "http://127.0.0.1:1" }, "host")).toThrow(
    "--bucket-endpoint also needs --bucket.",
  );
  expect(() => nodeOptions({ bucketRegion: "eu-west-1" }, "host")).toThrow(
    "--bucket-region also needs --bucket.",
  );
});

test.each([
  [undefined, undefined, "also needs --bucket"],
  ["s3://name", "http://127.0.0.1:1", "not an IP address"],
  ["s3://name", "http://[::1]:1", "not an IP address"],
  ["s3://my.name", "https://store.localhost", "no dots"],
])("--bucket-virtual-hosted is refused with %s at %s", (bucket, bucketEndpoint, why) => {
  const options = { bucket, bucketEndpoint, bucketVirtualHosted: true };
  expect(() => nodeOptions(options, "host")).toThrow(why);
});
