/** The guide's steps for the tokens of service accounts, against a real API server. */
import { expect, onTestFinished, test } from "vitest";

import { skipWithout } from "../../support/needs.ts";
import { passBy, sectionOf } from "../../support/security/guide.ts";
import { Namespace } from "./namespace.ts";
import { whyNoKubernetes } from "./programs.ts";

test("a service account gets its right by its namespace", async (context) => {
  skipWithout(context, "kubernetes", whyNoKubernetes());
  const [own, other] = [await Namespace.create(), await Namespace.create()];
  const section = sectionOf("Kubernetes");
  const [lookUp = "", save = "", create = ""] = section.match(/^kubectl .+/gm) ?? [];
  const { issuer } = JSON.parse(await own.shell(lookUp)) as { issuer: string };
  const keySet = await own.shell(`${save} && cat keys.json`);
  const filled = section.replace("ISSUER", issuer).replace("NAMESPACE", own.name);
  const logs = [];
  for (const namespace of [own, other]) {
    onTestFinished(() => namespace.close());
    // The controller that makes this account doesn't run here.
    await namespace.call("POST", "serviceaccounts", { metadata: { name: "default" } });
    const token = (await namespace.shell(create.replace("NAMESPACE", namespace.name))).trim();
    logs.push((await passBy(filled, { token, keySet })).find("write")?.patterns ?? "refused");
  }
  expect(logs).toEqual([["orders"], "refused"]);
});
