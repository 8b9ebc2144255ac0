/** Typed logs with the real zod, valibot, ArkType and Effect. An unhandled rejection fails a run. */
import { join } from "node:path";

import { beforeAll, describe, expect, test } from "vitest";
import type { TestContext } from "vitest";

import { skipWithout } from "../../support/needs.ts";
import { installIfOnline } from "../../support/on-demand.ts";
import { refusedWith } from "../../support/refused.ts";
import { all, simulated } from "../../unit/client/defaults/world.ts";
import { libraries } from "./schemas/libraries.mjs";
import type { Kind, Library } from "./schemas/libraries.mjs";

let packages: string | undefined;

beforeAll(async () => {
  packages = await installIfOnline(join(import.meta.dirname, "schemas"));
});

async function start(context: TestContext, library: Library, kind: Kind) {
  skipWithout(context, "registry", packages === undefined ? "it can't be reached" : undefined);
  const schemas = libraries[library](packages);
  const { client } = await simulated();
  const open = (store?: "input" | "output") => client.log("a", { schema: schemas[kind], store });
  return { plain: client.log("a", { create: true, json: true }), log: open(), open };
}

describe.each(Object.keys(libraries) as Library[])("%s", (library) => {
  test("a plain schema fixes its defaults, drops fields and reads dates", async (context) => {
    const { log } = await start(context, library, "plain");
    const at = new Date(0);
    await log.produce({ name: "ada", at, password: "secret", photo: new Uint8Array(3) });
    const record = await log.read(0);
    expect(record.data).toEqual({ name: "ada", id: expect.any(String) as unknown, at });
    expect(record.json()).toEqual(JSON.parse(JSON.stringify(record.data)));
  });

  test("a password that a transformation removes is stored only on request", async (context) => {
    const { log, open } = await start(context, library, "removing");
    const form = { name: "ada", password: "secret" };
    for (const view of [log, open("output")])
      await expect(view.produce(form)).rejects.toEqual(refusedWith("invalid-value", "store"));
    await open("input").produce(form);
    const record = await log.read(0);
    expect([record.json(), record.data]).toEqual([form, { name: "ada" }]);
  });

  test("an instance needs the option store", async (context) => {
    const { log, open } = await start(context, library, "instance");
    const link = { url: "HTTPS://a.test", password: "secret" };
    await expect(log.produce(link)).rejects.toThrow("an instance of URL at url");
    await open("output").produce(link);
    const record = await log.read(0);
    expect(record.text()).toBe('{"url":"https://a.test/"}');
    expect(record.data).toEqual({ url: new URL(link.url) });
  });

  test("an exception is an invalid value", async (context) => {
    const { log, plain } = await start(context, library, "throwing");
    await expect(log.produce({ url: "nope" })).rejects.toEqual(refusedWith("invalid-value"));
    await plain.produceBatch([{ data: { url: "nope" } }, { data: { url: "https://a.test" } }]);
    expect(await all(log.consume({ onInvalid: () => undefined }))).toMatchObject([{ offset: 1 }]);
    const queue = log.queue("q", { attempts: 5 });
    queue.work(() => undefined, { onError: () => undefined });
    expect(await queue.job(0, { waitMs: 60_000 })).toMatchObject({ state: "dead", attempt: 1 });
  });

  test("an asynchronous schema is refused, and skips nothing", async (context) => {
    const { log, plain } = await start(context, library, "asynchronous");
    for (const url of ["https://a.test", "nope"]) {
      await expect(log.produce({ url })).rejects.toEqual(
        refusedWith("invalid-request", "synchron"),
      );
      const { offset: from } = await plain.produce({ url });
      const records = all(log.consume({ from, onInvalid: () => undefined }));
      await expect(records).rejects.toThrow("must validate synchronously");
    }
    await new Promise(setImmediate);
  });
});

test("Effect's Redacted isn't stored as its placeholder", async (context) => {
  const { log, open } = await start(context, "effect", "redacting");
  await expect(log.produce({ token: "t" })).rejects.toThrow(/an instance of .* at token/);
  await open("input").produce({ token: "t" });
  expect((await log.read(0)).text()).toBe('{"token":"t"}');
});
