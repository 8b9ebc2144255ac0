/** A node takes no messages from a peer that runs a release before the last one. */
import { randomUUID } from "node:crypto";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { expect, onTestFinished, test } from "vitest";

import { systemClock, systemRandom } from "../../../../src/common/system.ts";
import { startNode } from "../../../../src/index.ts";
import { PeerTransport } from "../../../../src/rpc/peer/peer-transport.ts";
import { unpackFormat } from "../../../formats/packed.ts";

test("an older peer is refused, and is told the upgrade step", async () => {
  const directory = await mkdtemp(join(tmpdir(), "proglog-older-peer-"));
  onTestFinished(async () => rm(directory, { recursive: true, force: true }));
  unpackFormat(2, directory);
  const dataDir = join(directory, "data");
  const node = await startNode({ httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0", dataDir });
  onTestFinished(async () => node.close());

  /** Connects as a peer that knows this format, and returns the first thing that the peer logs. */
  async function connect(format: number | undefined): Promise<object> {
    const self = { id: randomUUID(), name: "n2", rpcAddr: "127.0.0.1:1", httpAddr: "", format };
    const events: object[] = [];
    const log = (fields: object, event: string): void => void events.push({ ...fields, event });
    const transport = new PeerTransport({
      self: () => self,
      clusterId: () => node.clusterId ?? undefined,
      clock: systemClock,
      random: systemRandom,
      logger: { info: log, warn: log },
      options: { handshakeMsMax: 20_000 },
    });
    transport.setPeers([{ id: node.id, name: "n1", rpcAddr: node.rpcAddr, httpAddr: "" }]);
    await expect.poll(() => events.length, { timeout: 20_000 }).toBeGreaterThan(0);
    await transport.close();
    return events[0] ?? {};
  }

  const reason: unknown = expect.stringMatching(/n2 runs a release before 0.13.0.*Stop all such/);
  for (const format of [undefined, 2, 11])
    expect(await connect(format)).toMatchObject({ event: "peer-stream-down", reason });
  expect(await connect(13)).toMatchObject({ event: "peer-stream-up" });
});
