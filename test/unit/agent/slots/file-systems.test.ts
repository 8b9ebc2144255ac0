/** Which file systems may hold slots, and which options go with them. */
import { expect, test } from "vitest";

import { completeOptions, nodeOptions } from "../../../../src/agent/options/options.ts";
import { refuseUntrusted } from "../../../../src/agent/slots/file-systems.ts";

test("local file systems are allowed, also if the system reports their type with a sign", () => {
  for (const type of [0xef53n, 0x9123683en, BigInt.asIntN(32, 0x9123683en)]) {
    expect(() => refuseUntrusted("/slots", "linux", type)).not.toThrow();
  }
});

test.each([
  ["linux", 0x6969n, "/slots is on NFS"],
  ["linux", 0x65735546n, "/slots is on a FUSE file system"],
  ["linux", 0x6a656a63n, "/slots is on a file system of type 0x6a656a63"],
  ["linux", 0x01021997n, /is on 9P.*PROGLOG_SLOTS_DIR=""/],
  ["darwin", 0xef53n, "needs Linux"],
])("%s with the type %d is refused", (platform, type, message) => {
  expect(() => refuseUntrusted("/slots", platform, type)).toThrow(message);
});

test("slots need --join, because each new slot would otherwise found a cluster", () => {
  for (const given of [{}, { join: ["a:1"], bootstrap: true }]) {
    expect(() => completeOptions({ slotsDir: "/slots", ...given }, "a")).toThrow("needs --join");
  }
});

test("a program's node has no slots", () => {
  const given = { slotsDir: "/slots", join: ["a:1"] };
  expect(() => nodeOptions(given, "a")).toThrow("There is no option slotsDir.");
});
