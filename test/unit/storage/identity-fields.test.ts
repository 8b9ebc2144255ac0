/** An identity with a right checksum still needs each of its fields. */
import { expect, test } from "vitest";

import { DamageError } from "../../../src/storage/damage.ts";
import { readIdentity, writeIdentity } from "../../../src/storage/identity.ts";
import { quickDisk } from "./simulated.ts";

const pledge = { founderId: "f", clusterId: "c", nth: 2 };
const formation = { pledge, nth: 3, founderAddr: "founder" };
const needed = {
  nodeId: "n",
  clusterId: "c",
  isFounding: true,
  hasLog: true,
  hasCheckpoint: true,
  formation,
};
const identity = { ...needed, hasLeft: true, members: ["m"], replaces: "r" };

const spoilt = (fields: object): object[] =>
  Object.keys(fields).map((name) => ({ ...fields, [name]: [] }));

test("a field of another type is damage", async () => {
  const disk = quickDisk();
  await writeIdentity(disk, identity);
  expect(await readIdentity(disk.fork("lose-unsynced"))).toEqual(identity);
  const formations = [
    null,
    { nth: 1 },
    ...spoilt(formation),
    ...spoilt(pledge).map((one) => ({ ...formation, pledge: one })),
  ];
  for (const wrong of [
    ...spoilt(needed),
    ...formations.map((one): object => ({ formation: one })),
  ]) {
    await writeIdentity(disk, { ...identity, ...wrong });
    await expect(readIdentity(disk), JSON.stringify(wrong)).rejects.toThrow(DamageError);
  }
});
