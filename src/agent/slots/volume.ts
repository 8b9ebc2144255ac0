/**
 * A directory of slots that several processes share (ADR-0106). A slot is a node's data directory
 * with a lock around it:
 *
 *     slot-NAME/lock      held by the process that uses the slot
 *     slot-NAME/data      the node's directory; named `import` until import.ts has filled it
 *     slot-NAME/address   where the node last listened
 *
 * Invariants: only the holder of its lock changes a slot. A slot gets its content in one rename,
 * and loses it in another. Its name is never used again. So a process that locks a slot which has
 * just been deleted finds it without content, and lets it go. There is no lock for the whole
 * volume, because a paused process would keep it.
 */
import type { Random } from "../../common/random.ts";
import { DiskError, readWholeFile, replaceFile } from "../../storage/disk/disk.ts";
import type { Disk } from "../../storage/disk/disk.ts";
import { readIdentity, refuseLostIdentity } from "../../storage/identity.ts";
import type { Identity } from "../../storage/identity.ts";
import { parseAddress } from "../../wire/addresses.ts";

const slotName = /^slot-[\w-]+$/;
const tempName = /^new-[0-9a-f]{12}$/;
/** What an attempt to lock a deleted slot, or a crash during its deletion, can leave. */
const remainsName = /^(?:lock|deleted|address(?:\.tmp)?)$/;
const addressFile = "address";

export interface Slot {
  readonly name: string;
  /** The directory with the node's files. Undefined for the remains of a slot, or with a fault. */
  readonly content: "data" | "import" | undefined;
  /** Undefined if no node has started here yet, or if the identity can't be read. */
  readonly identity: Identity | undefined;
  /** Why the identity can't be read. Such a slot is never deleted. */
  readonly fault?: Error;
}

/** A slot that this process has locked, as it was at that moment. */
export interface HeldSlot extends Slot {
  readonly release: () => Promise<void>;
}

export interface VolumeParts {
  /** The disk whose root is this directory of the volume. `""` is the volume itself. */
  readonly diskAt: (directory: string) => Disk;
  readonly random: Random;
}

export class Volume {
  readonly diskAt: VolumeParts["diskAt"];
  readonly random: Random;
  readonly #root: Disk;

  constructor({ diskAt, random }: VolumeParts) {
    this.diskAt = diskAt;
    this.random = random;
    this.#root = diskAt("");
  }

  /** All slots, locked or not. Other processes may change them at any time. */
  async slots(): Promise<Slot[]> {
    const slots: Slot[] = [];
    for (const name of await this.#root.list("")) {
      if (slotName.test(name)) slots.push(await this.#read(name));
      else if (tempName.test(name)) slots.push({ name, content: undefined, identity: undefined });
    }
    return slots;
  }

  async #read(name: string): Promise<Slot> {
    const names = await this.#root.list(name);
    const content = (["data", "import"] as const).find((one) => names.includes(one));
    if (content === undefined) {
      const remains = { name, content, identity: undefined };
      if (tempName.test(name) || names.every((one) => remainsName.test(one))) return remains;
      return { ...remains, fault: new Error(`${name} has files, but no directory named data`) };
    }
    const disk = this.diskAt(`${name}/${content}`);
    try {
      await refuseLostIdentity(disk);
      return { name, content, identity: await readIdentity(disk) };
    } catch (error) {
      return { name, content, identity: undefined, fault: error as Error };
    }
  }

  /** @returns Undefined if the slot is in use, by this process or another. */
  async lock(name: string): Promise<HeldSlot | undefined> {
    const lock = await this.diskAt(name)
      .lock()
      .catch(async (error: unknown) => {
        if (error instanceof DiskError && error.fault === "locked") return undefined;
        // The lock's own files vanish while another process deletes the slot.
        if ((await this.#read(name)).content === undefined) return undefined;
        throw error;
      });
    if (lock === undefined) return undefined;
    const release = async (): Promise<void> => lock.release();
    try {
      const slot = await this.#read(name);
      if (slot.content !== undefined) await this.settle(name);
      return { ...slot, release };
    } catch (error) {
      await release();
      throw error;
    }
  }

  /** Makes the slot's name and content durable, whichever process has renamed them. */
  async settle(name: string): Promise<void> {
    await this.#root.syncDirectory("");
    await this.#root.syncDirectory(name);
  }

  /** Adds an empty slot. Another process may lock it first. @returns Its name. */
  async create(content: "data" | "import"): Promise<string> {
    const id = this.random.uuid().slice(-12);
    const [draft, name] = [`new-${id}`, `slot-${id}`];
    await this.#root.makeDirectory(`${draft}/${content}`);
    await this.#root.syncDirectory(draft);
    await this.#root.rename(draft, name);
    return name;
  }

  /** Makes an imported node available to all processes. Durable after `settle`. */
  async publish({ name }: HeldSlot): Promise<void> {
    await this.#root.rename(`${name}/import`, `${name}/data`);
  }

  /** Deletes the slot. If a crash interrupts this, the slot is whole or has no content. */
  async delete({ name, content }: HeldSlot): Promise<void> {
    if (content !== undefined) await this.#root.rename(`${name}/${content}`, `${name}/deleted`);
    // Even without content: a killed process may have left its rename unsynced.
    await this.#root.syncDirectory(name);
    await this.#root.removeTree(name);
  }

  async noteAddress({ name }: HeldSlot, rpcAddr: string): Promise<void> {
    await replaceFile(this.#root, `${name}/${addressFile}`, Buffer.from(rpcAddr));
  }

  /** The gRPC addresses at which the nodes of a cluster last listened. Any may be outdated. */
  async addresses(): Promise<string[]> {
    const addresses: string[] = [];
    for (const { name } of (await this.slots()).filter(hasCluster)) {
      const noted = await readWholeFile(this.#root, `${name}/${addressFile}`).catch(() => "");
      if (parseAddress(String(noted)) !== undefined) addresses.push(String(noted));
    }
    return addresses;
  }
}

export function hasCluster({ identity }: Slot): boolean {
  return typeof identity?.clusterId === "string";
}
