/**
 * The faults of a run. The seed decides which ones happen, when and where. Each fault is counted
 * and added to the trace, and ends by itself or when the run heals.
 *
 * Faults stay within what proglog promises to survive. A data directory is wiped or damaged only
 * while a quorum of the other nodes has every record (see `#victim`).
 */
import { ProglogError } from "../../src/common/errors.ts";
import { StartError } from "../../src/agent/start-error.ts";
import type { Configuration, Member } from "../../src/raft/index.ts";
import { DiskError } from "../../src/storage/disk/disk.ts";
import { raftFileHeaderBytes } from "../../src/storage/raft-log/raft-file.ts";
import type { SeededRandom } from "../../src/testing/seeded-random.ts";
import type { CrashMode, DiskCall, DiskVerdict } from "../../src/testing/simulated/disk.ts";
import { SimulatedDirectory } from "../../src/testing/simulated/file-system.ts";
import type { SimulatedProcess } from "../../src/testing/simulated/process.ts";
import type { NodeLife, SimulatedNode } from "../../src/testing/simulated/node.ts";
import type { FaultClass } from "./plan.ts";
import { durableImage, provenBytes, sealedSegments } from "./durable-image.ts";
import type { SealedSegment } from "./durable-image.ts";
import { SilentFaults } from "./silent-faults.ts";
import type { World } from "./world.ts";

type Fault = (node: SimulatedNode) => void;

export class Faults {
  readonly #world: World;
  readonly #random: SeededRandom;
  readonly #flipRandom: SeededRandom;
  readonly #silences: SilentFaults;
  readonly #isOver: () => boolean;
  #isHealed = false;
  /**
   * The only node that gets `rot`, lost and misdirected writes, and `wipes`. The others keep good
   * copies.
   */
  readonly #victim: SimulatedNode;
  /** The node that is being removed, wiped and added again. Only one at a time. */
  #churned: SimulatedNode | undefined;

  constructor(world: World, isOver: () => boolean) {
    this.#world = world;
    this.#isOver = isOver;
    this.#random = world.randomOfCluster("faults");
    this.#victim = this.#random.pick(world.nodes);
    this.#flipRandom = world.randomOfCluster("flips");
    this.#silences = new SilentFaults(world, this.#random, (delayMs, run) =>
      this.#later(delayMs, run),
    );
  }

  start(): void {
    const { plan } = this.#world;
    if (plan.flipsBits) this.#nextFlip();
    if (plan.faults.has("partitions")) this.#nextReset(this.#world.randomOfCluster("resets"));
    if (plan.faults.has("usurpers")) this.onceFormed(() => this.#next());
    else if (plan.faults.size > 0) this.#next();
  }

  /** Waits until enough nodes vote, because a leader that is the only voter can't be deposed. */
  onceFormed(run: () => void, looks = 200): void {
    const { nodes } = this.#world;
    const status = this.#world.leader()?.life?.core.replica.status();
    // Automatic promotion keeps the number of voters odd, so one node may be a learner.
    const isFormed = (status?.configuration.voters.length ?? 0) >= nodes.length - 1;
    if (isFormed || looks === 0 || this.#isOver()) run();
    else {
      this.#later(50, () => {
        this.onceFormed(run, looks - 1);
      });
    }
  }

  /** Ends all faults after the last step of the faulty phase, and prevents new ones. */
  heal(): void {
    this.#isHealed = true;
    this.#swapBack();
    // A node that is still stopping would otherwise go down after everything has healed.
    for (const [node, process] of this.#stopping) {
      if (node.process === process) node.crash("kill");
    }
    const { network, nodes, rates } = this.#world;
    network.heal();
    rates.clear();
    for (const node of nodes) {
      node.disk.onCall = undefined;
      node.disk.capacityBytes = this.#world.diskBytes;
      node.process?.setRate(1);
      if (node.isPaused) node.resume();
    }
  }

  /**
   * After `heal`, breaks as many nodes as the cluster can spare, under every configuration that any
   * node holds. They are down, cut off, or cut off in only one direction.
   *
   * @returns The working nodes, which are a quorum of every configuration.
   */
  breakMinority(): SimulatedNode[] {
    const { nodes, simulation } = this.#world;
    // While a member is being removed, a quorum may need every one of the remaining members.
    // Breaking one now would stop the cluster, as it would if an operator did both.
    const isChanging = simulation.nowMs < this.#changesEndMs || this.#leaving !== undefined;
    if (isChanging) return [...nodes];
    const images = nodes.map((node) => ({ id: node.id, ...durableImage(node.disk) }));
    const held = images.map(({ voters }) => voters);
    // A learner with a newer log refuses its vote to the node that has promoted it, and can't lead
    // either (docs/operate/start.md#availability).
    const refusers = images.filter(
      ({ id, voters, lastTerm }) =>
        !voters.includes(id) &&
        images.some((other) => other.voters.includes(id) && other.lastTerm < lastTerm),
    );
    const inMemory = nodes.flatMap((node) => {
      const { voters } = node.life?.core.replica.status().configuration ?? { voters: [] };
      return [voters.map(({ id }) => id)];
    });
    const configurations = [...held, ...inMemory].filter((voters) => voters.length > 0);
    if (configurations.length === 0) return [...nodes];
    const whole = new Set(nodes.filter((node) => !this.#damaged.has(node)));
    const order = this.#random.shuffled([...whole]);
    // A silent connection for entries matters only if its node leads.
    const leader = this.#world.leader();
    if (this.#hasSilences) order.sort((a, b) => Number(b === leader) - Number(a === leader));
    for (const node of order) {
      // A learner may be promoted at any moment, and is then needed.
      if (!configurations.every((voters) => voters.includes(node.id))) continue;
      whole.delete(node);
      // A damaged disk may keep its node from starting, so don't count on it.
      const counted = [...whole].filter((other) => !this.#world.isSpoiled(other));
      const ids = new Set(counted.map(({ id }) => id));
      for (const { id } of refusers) ids.delete(id);
      const isQuorum = configurations.every(
        (voters) => 2 * voters.filter((id) => ids.has(id)).length > voters.length,
      );
      if (isQuorum && isRepairable([...whole].flatMap((each) => this.#sealedOn(each))))
        this.#break(node);
      else whole.add(node);
    }
    return [...whole];
  }

  get #hasSilences(): boolean {
    return this.#world.plan.faults.has("silent-connections");
  }

  #break(node: SimulatedNode): void {
    const { network, nodes } = this.#world;
    const silent = this.#hasSilences ? ["no entries", "no entries", "no entries"] : [];
    const kind = this.#random.pick(["down", "cut", "mute", "deaf", ...silent]);
    this.#world.inject("left-broken", node.name, kind);
    if (kind === "down") node.crash("kill");
    for (const { host } of nodes.filter((other) => other !== node)) {
      if (kind === "cut" || kind === "mute") network.cut(node.host, host);
      if (kind === "cut" || kind === "deaf") network.cut(host, node.host);
      if (kind === "no entries") network.silenceEntries(node.host, host);
    }
  }

  #later(delayMs: number, run: () => void): void {
    this.#world.simulation.schedule(delayMs, () => {
      if (!this.#isHealed) run();
    });
  }

  #next(): void {
    this.#later(this.#random.exponential(this.#world.plan.faultMeanMs), () => {
      if (this.#isOver()) return;
      const { faults } = this.#world.plan;
      const isUsurped = faults.has("usurpers") && this.#random.chance(0.4);
      const kind = isUsurped ? "usurpers" : this.#random.pick([...faults]);
      const running = this.#world.nodes.filter((node) => node.isRunning);
      const leader = this.#world.leader();
      const isAimed = leader !== undefined && this.#random.chance(0.4);
      const node = isAimed
        ? leader
        : this.#random.pick(running.length > 0 ? running : [this.#victim]);
      this.#faults[kind](node);
      this.#next();
    });
  }

  /** Sometimes crashes a node, or deposes the leader, in the middle of some work. */
  strikeSoon(rate: number): void {
    const { plan, nodes } = this.#world;
    const random = this.#random;
    if (!random.chance(rate)) return;
    this.#later(random.exponential(plan.link.delayMsMax + 3 * plan.diskLatencyMsMax), () => {
      const kind = random.pick(["kills", "power-cuts", "power-cuts", "usurpers"] as const);
      if (!this.#isOver()) this.#faults[kind](random.pick(nodes));
    });
  }

  /** Resets connections between nodes. A refused new one makes a live peer seem to have crashed. */
  #nextReset(random: SeededRandom): void {
    const { network, nodes, plan } = this.#world;
    this.#later(random.exponential(4 * plan.faultMeanMs), () => {
      if (this.#isOver()) return;
      const [rate, isRefused] = [random.pick([0.3, 0.7, 1]), random.chance(0.6)];
      this.#world.inject("reset", "", `a share of ${rate}${isRefused ? ", with refusals" : ""}`);
      for (const from of nodes)
        for (const to of nodes)
          if (from !== to && random.chance(rate)) network.reset(from.host, to.host, { isRefused });
      this.#nextReset(random);
    });
  }

  #nextFlip(): void {
    this.#later(this.#flipRandom.exponential(500), () => {
      if (this.#isOver()) return;
      this.#flip();
      this.#nextFlip();
    });
  }

  /**
   * Flips a bit of a sealed segment on any node, as long as another node has that segment intact.
   */
  #flip(): void {
    const { nodes, flipped } = this.#world;
    const random = this.#flipRandom;
    const node = random.pick(nodes);
    const segments = this.#sealedOn(node);
    if (segments.length === 0 || this.#churned !== undefined) return;
    // `#churned` may be unset because an older removal has timed out while a newer one is in
    // progress.
    if (this.#leaving !== undefined) return;
    const { path, bytes } = random.pick(segments);
    const position = random.integer(0, bytes - 1);
    // Don't count on the victim if its disk has other faults. The victim may fail to start, and is
    // then replaced.
    const spoiled = this.#spoilsDisks ? this.#victim : undefined;
    // A removal whose outcome was unknown can take effect much later, and wipe that node's copy.
    const others = nodes.filter(
      (other) => other !== node && other !== spoiled && !this.#removals.has(other.id),
    );
    const isKept = others.some((other) =>
      this.#sealedOn(other).some((segment) => segment.path === path && segment.isWhole),
    );
    // The file may have lost its end to another fault.
    const held = [node.disk.durableBytes(path), node.disk.snapshotBytes(path)];
    if (!isKept || held.some((content) => (content?.length ?? 0) <= position)) return;
    flipped.add(node.name);
    this.#world.inject("flip", node.name, `${path} at ${String(position)}`);
    node.disk.corrupt(path, position, random.integer(0, 7));
  }

  /** The segments whose bits may flip. With compaction, they may become the input of a rewrite. */
  #sealedOn({ disk }: SimulatedNode): SealedSegment[] {
    return sealedSegments(disk, this.#world.plan.model?.removal === undefined ? "default" : "all");
  }

  readonly #faults: Readonly<Record<FaultClass, Fault>> = {
    links: () => {
      // Links are bad all the time (plan.link). This fault makes them good for a while.
      const bad = this.#world.network.faults;
      this.#world.network.faults = { ...bad, lossRate: 0, duplicateRate: 0, longDelayRate: 0 };
      this.#world.inject("good-links", "", "for a while");
      this.#later(this.#random.exponential(1000), () => {
        this.#world.network.faults = this.#world.plan.link;
      });
    },
    partitions: () => {
      this.#partition();
    },
    kills: (node) => {
      this.#crashSoon(node, "kill");
    },
    "power-cuts": (node) => {
      const mode = this.#random.pick<CrashMode>(["lose-unsynced", "keep-some", "tear"]);
      const isTotal = this.#random.chance(0.15);
      for (const each of isTotal ? this.#world.nodes : [node]) this.#crashSoon(each, mode);
    },
    pauses: (node) => {
      this.#pause(node);
    },
    clocks: (node) => {
      this.#skewClock(node);
    },
    "failed-syncs": (node) => {
      this.#failCalls(node, "failed-sync", 1, ({ operation }) =>
        operation === "sync" || operation === "syncDirectory" ? { fault: "io" } : "ok",
      );
    },
    stalls: (node) => {
      const forMs = this.#random.exponential(this.#world.plan.options.electionTimeoutMs * 5);
      this.#failCalls(node, "stall", this.#random.integer(1, 5), ({ operation }) =>
        operation === "sync" || operation === "write" ? { delayMs: forMs } : "ok",
      );
    },
    "full-disks": (node) => {
      this.#fill(node);
    },
    rot: () => {
      this.#rot();
    },
    membership: (node) => {
      this.#churn(node);
    },
    transfers: (node) => {
      this.#transfer(node);
    },
    wipes: () => {
      this.#churn(this.#victim);
    },
    leaves: (node) => {
      // If one disk is damaged, all other nodes are needed.
      this.#stop(this.#spoilsDisks ? this.#victim : node, true);
    },
    resizes: () => {
      this.#sizeWanted = this.#random.integer(1, this.#world.nodes.length);
      this.#world.inject("resize", "", `to ${String(this.#sizeWanted)}`);
      this.#resize();
    },
    stops: (node) => {
      this.#stop(node, false);
    },
    usurpers: () => {
      if (this.#random.chance(0.4)) this.#ambush();
      else this.#depose();
    },
    "slow-links": () => {
      this.#slowLinks();
    },
    "lost-writes": () => {
      this.#lie("lost-write", () => ({ isDropped: true }));
    },
    "misdirected-writes": () => {
      this.#lie("misdirected-write", ({ position = 0 }) => ({
        misdirectedTo: this.#random.integer(0, position + 4096),
      }));
    },
    swaps: (node) => {
      this.#swap(node);
    },
    "install-crashes": (node) => {
      this.#crashAtInstall(node);
    },
    "silent-connections": (node) => {
      this.#silences.silenceConnection(node);
    },
    "stale-leaders": () => {
      this.#silences.strandLeader();
    },
  };

  #partition(): void {
    const { network, nodes } = this.#world;
    const hosts = this.#random.shuffled(nodes.map((node) => node.host));
    const kind = this.#random.pick(["split", "isolate", "one-way", "bridge", "ring", "swizzle"]);
    const [first = "", second = ""] = hosts;
    const isCutPair = (a: string, b: string): boolean => {
      const [at, to] = [hosts.indexOf(a), hosts.indexOf(b)];
      const half = Math.ceil(hosts.length / 2);
      switch (kind) {
        case "split":
          return at < half !== to < half;
        case "isolate":
          return a === first || b === first;
        case "one-way":
          return a === first && (b === second || this.#random.chance(0.5));
        case "bridge":
          return a !== first && b !== first && at < half !== to < half;
        case "ring":
          return Math.abs(at - to) !== 1 && Math.abs(at - to) !== hosts.length - 1;
        default:
          return this.#random.chance(0.4);
      }
    };
    for (const a of hosts) for (const b of hosts) if (a !== b && isCutPair(a, b)) network.cut(a, b);
    this.#world.inject("partition", first, kind);
    const { electionTimeoutMs } = this.#world.plan.options;
    this.#later(this.#random.exponential(electionTimeoutMs * this.#random.pick([1, 4, 15])), () => {
      this.#world.note("", "heal", "partition");
      network.heal();
    });
  }

  /** True if one disk of this run loses or damages data. */
  get #spoilsDisks(): boolean {
    const { faults } = this.#world.plan;
    return (["rot", "lost-writes", "misdirected-writes"] as const).some((kind) => faults.has(kind));
  }

  #cutCount = 0;

  /**
   * Pauses the leader or cuts it off. A paused leader resumes without knowing that it was deposed.
   * It then receives all appends and acknowledgements that arrived during the pause.
   */
  #depose(): void {
    const leader = this.#world.leader();
    if (leader === undefined) return;
    if (this.#random.chance(0.4)) this.#pause(leader);
    else this.#cutLeader();
  }

  /**
   * Cuts the leader off from some or all nodes, in one or both directions. Until that ends, what it
   * appends may be on its own disk alone.
   */
  #cutLeader(): void {
    const { network, nodes, plan } = this.#world;
    const leader = this.#world.leader();
    if (leader === undefined) return;
    const kind = this.#random.pick([
      "alone",
      "mute",
      "mute",
      "one-follower",
      "one-follower",
      "deaf",
    ]);
    const others = nodes.filter((node) => node !== leader);
    const spared = kind === "one-follower" ? this.#random.pick(others) : undefined;
    for (const { host } of others.filter((node) => node !== spared)) {
      if (kind !== "deaf") network.cut(leader.host, host);
      if (kind !== "mute") network.cut(host, leader.host);
    }
    this.#cutCount += 1;
    const cut = this.#cutCount;
    this.#world.inject("leader-cut", leader.name, kind);
    // Its writes may still be in progress when other entries replace them.
    if (plan.faults.has("stalls") && this.#random.chance(0.5)) {
      const delayMs = plan.options.electionTimeoutMs * this.#random.between(1, 4);
      this.#failCalls(leader, "stall", this.#random.integer(1, 3), ({ operation }) =>
        operation === "sync" ? { delayMs } : "ok",
      );
    }
    // A membership change that only this leader has is the hardest to undo.
    if (plan.faults.has("membership") && this.#random.chance(0.4)) {
      this.#churn(this.#random.pick(nodes));
    }
    this.#later(plan.options.electionTimeoutMs * this.#random.between(1, 5), () => {
      // The end of an earlier cut must not heal a later one.
      if (cut !== this.#cutCount) return;
      this.#world.note("", "heal", "leader's links");
      network.heal();
    });
  }

  /**
   * Deposes the leader, waits for the next one, and disturbs that one early. Raft's figure 8 is a
   * sequence of such reigns.
   */
  #ambush(): void {
    const { plan } = this.#world;
    const before = this.#world.leader()?.life?.core.replica.term ?? 0;
    this.#depose();
    let looks = 300;
    const look = (): void => {
      const leader = this.#world.leader();
      looks -= 1;
      if ((leader?.life?.core.replica.term ?? 0) <= before) {
        if (looks > 0) this.#later(plan.options.electionTimeoutMs / 50, look);
        return;
      }
      this.#later(this.#random.exponential(plan.link.delayMsMax), () => {
        if (this.#random.chance(0.6)) this.#depose();
        else if (leader !== undefined) {
          this.#crashSoon(leader, this.#random.pick<CrashMode>(["kill", "keep-some"]));
        }
      });
    };
    look();
  }

  /** Makes links so slow that messages arrive in a later term than they were sent in. */
  #slowLinks(): void {
    const { network, plan } = this.#world;
    const { electionTimeoutMs } = plan.options;
    network.faults = {
      ...plan.link,
      delayMsMax: electionTimeoutMs * this.#random.pick([0.2, 0.6, 1.5]),
      longDelayRate: this.#random.pick([0, 0.1]),
      longDelayMs: electionTimeoutMs * 3,
      reorders: true,
    };
    this.#world.inject("slow-links", "", `up to ${String(network.faults.delayMsMax)} ms`);
    this.#later(this.#random.exponential(electionTimeoutMs * 4), () => {
      network.faults = plan.link;
    });
  }

  /** Crashes a node at once, or after a random disk call. */
  #crashSoon(node: SimulatedNode, mode: CrashMode): void {
    if (!node.isRunning) return;
    const crash = (): void => {
      if (!node.isRunning) return;
      this.#world.inject(mode === "kill" ? "kill" : "power-cut", node.name, mode);
      node.crash(mode);
      this.#restartLater(node);
    };
    if (this.#random.chance(0.4)) {
      crash();
      return;
    }
    let calls = this.#random.integer(1, 8);
    const { process } = node;
    // Torn writes are most likely if the write covers many sectors.
    const isLarge = mode !== "kill" && this.#random.chance(0.5);
    node.disk.onCall = ({ path, operation, bytes = 0 }) => {
      const isCounted = !isLarge || (operation === "write" && bytes > 1024 && /^raft/.test(path));
      if (isCounted) calls -= isLarge ? calls : 1;
      if (calls === 0) {
        this.#later(0, () => {
          if (node.process === process) crash();
        });
      }
      return "ok";
    };
  }

  /** Crashes a node between two disk calls while it saves a checkpoint or installs a snapshot. */
  #crashAtInstall(chosen: SimulatedNode): void {
    const { nodes } = this.#world;
    const learners = this.#world.leader()?.life?.core.replica.status().configuration.learners ?? [];
    const learning = nodes.find(({ id }) => learners.some((learner) => learner.id === id));
    const node = learning ?? chosen;
    if (!node.isRunning) return;
    const { process } = node;
    const mode = this.#random.pick<CrashMode>(["kill", "lose-unsynced", "keep-some", "tear"]);
    let calls = this.#random.integer(1, 12);
    node.disk.onCall = ({ path, operation }) => {
      const isPart = /^(incoming|checkpoint)/.test(path) || operation === "removeTree";
      if (isPart) calls -= 1;
      if (isPart && calls === 0) {
        this.#later(0, () => {
          if (node.process !== process) return;
          this.#world.inject("install-crash", node.name, `${mode} at ${operation} of ${path}`);
          node.crash(mode);
          this.#restartLater(node);
        });
      }
      return "ok";
    };
  }

  #restartLater(node: SimulatedNode): void {
    const { electionTimeoutMs } = this.#world.plan.options;
    const delayMs = this.#random.exponential(electionTimeoutMs * this.#random.pick([0.2, 1, 5]));
    this.#later(delayMs, () => {
      this.startNode(node);
    });
  }

  /**
   * Does what an operator would do: starts a node that is down, and replaces it if its disk is
   * damaged, or if it was removed and still has the disk of the old member.
   */
  look(node: SimulatedNode): void {
    this.#giveUpIfTooSmall(node);
    if (node.life === undefined && !this.#damaged.has(node)) {
      if (!node.isRunning) this.startNode(node);
      return;
    }
    const leader = this.#world.leader()?.life;
    const status = leader?.core.replica.status();
    // An uncommitted change may be undone, and the node is then still a member.
    const isSettled = status?.isReady === true && status.configurationIndex <= status.commitIndex;
    if (leader === undefined || !isSettled) return;
    const { voters, learners } = status.configuration;
    const members = [...voters, ...learners];
    // A member won't come back if its disk is gone or damaged.
    const isLost = (id: string): boolean =>
      !this.#world.nodes.some((other) => other.id === id && !this.#damaged.has(other));
    const lost = members.find((member) => isLost(member.id));
    if (lost !== undefined) {
      this.#removals.add(lost.id);
      leader.core.cluster.change({ type: "remove", id: lost.id }).catch(() => undefined);
      return;
    }
    // A node that left by itself comes back by itself, and may hold the last good copy of some
    // data.
    if (node.life !== undefined && !this.#removals.has(node.id)) return;
    if (members.some((member) => member.id === node.id)) return;
    this.#damaged.delete(node);
    this.renew(node);
  }

  /** The manual's way out for a member that has no room for a snapshot beside its old records. */
  #giveUpIfTooSmall(node: SimulatedNode): void {
    if (node.disk.capacityBytes !== this.#world.plan.diskBytes || this.#damaged.has(node)) return;
    const obstacle = node.life?.core.catchUp.obstacle;
    if (obstacle?.includes("needs a snapshot") !== true) return;
    this.#world.note(node.name, "given up", obstacle);
    this.#world.count("members replaced for a snapshot");
    this.#damaged.add(node);
  }

  /** Nodes that an operator must replace, mostly because their disks are damaged. */
  readonly #damaged = new Set<SimulatedNode>();

  /**
   * Starts a node that is down, and ends the faults of its disk calls. Damaged data stays damaged.
   */
  startNode(node: SimulatedNode): void {
    if (node.isRunning) return;
    node.disk.onCall = undefined;
    this.#world.note(node.name, "start", "");
    node.start();
  }

  #pause(node: SimulatedNode): void {
    if (!node.isRunning || node.isPaused) return;
    const { electionTimeoutMs } = this.#world.plan.options;
    this.#world.inject("pause", node.name, "SIGSTOP");
    const { process } = node;
    node.pause();
    this.#later(
      this.#random.exponential(electionTimeoutMs * this.#random.pick([0.5, 2, 6])),
      () => {
        if (node.process !== process) return;
        this.#world.note(node.name, "resume", "");
        node.resume();
      },
    );
  }

  #skewClock(node: SimulatedNode): void {
    const rate = this.#random.between(0.5, 2);
    const wallStepMs = this.#random.pick([0, -3_600_000, 3_600_000]);
    this.#world.rates.set(node.name, rate);
    this.#world.inject(
      "clock",
      node.name,
      `rate ${rate.toFixed(2)}, wall ${String(wallStepMs)} ms`,
    );
    node.process?.setRate(rate);
    node.process?.stepWall(wallStepMs);
  }

  /** Makes calls go wrong as `verdictOf` says, until it has returned `count` faults. */
  #failCalls(
    node: SimulatedNode,
    kind: string,
    count: number,
    verdictOf: (call: DiskCall) => DiskVerdict,
  ): void {
    if (!node.isRunning) return;
    let left = count;
    node.disk.onCall = (call) => {
      const verdict = left > 0 ? verdictOf(call) : "ok";
      if (verdict !== "ok") {
        left -= 1;
        this.#world.inject(kind, node.name, `${call.operation} of ${call.path}`);
      }
      return verdict;
    };
  }

  #fill(node: SimulatedNode): void {
    const used = node.disk.fileSystem.usedBytes();
    const left = this.#random.pick([0, 4096, 40_000, 100_000]);
    node.disk.capacityBytes = Math.min(used + left, this.#world.diskBytes);
    this.#world.inject("full-disk", node.name, `${String(node.disk.roomBytes())} bytes left`);
    this.#later(this.#random.exponential(3000), () => {
      node.disk.capacityBytes = this.#world.diskBytes;
      this.#world.note(node.name, "heal", "disk has space");
    });
  }

  /** Damages data at rest on the victim's disk: sealed segments and old files of the Raft log. */
  #rot(): void {
    const node = this.#victim;
    const stores = filesOf(node, "log").filter((path) => path.endsWith(".log"));
    const rafts = filesOf(node, "raft").filter((path) => path.endsWith(".raft"));
    const candidates = [...stores.slice(0, -1), ...rafts];
    if (candidates.length === 0 || !this.#canLoseDisk) return;
    const path = this.#random.pick(candidates);
    const isRaft = path.startsWith("raft");
    const held = node.disk.durableBytes(path) ?? Buffer.alloc(0);
    // The newest Raft file is only prepared, and the one before it is being written. Damage to the
    // last synced write of that file can't be told from a torn tail (see
    // docs/internals/formats.md).
    const isSealed = !isRaft || rafts.indexOf(path) < rafts.length - 2;
    const bytes = isSealed ? held.length : provenBytes(held);
    const from = isRaft ? raftFileHeaderBytes : 0;
    if (bytes <= from) return;
    const position = this.#random.integer(from, bytes - 1);
    this.#world.damaged = node;
    this.#world.inject("rot", node.name, `${path} at ${String(position)}`);
    node.disk.corrupt(path, position, this.#random.integer(0, 7));
  }

  /**
   * The next write of records on the victim's disk reports success, but is lost or goes elsewhere.
   * Writes to the Raft log are never lost. A node couldn't know that it had forgotten its last vote
   * or acknowledgement, and a quorum that counts on that node could lose a committed entry.
   */
  #lie(kind: string, troubleOf: (call: DiskCall) => DiskVerdict): void {
    const node = this.#victim;
    if (!this.#canLoseDisk || node.life === undefined || this.#swapped !== undefined) return;
    this.#failCalls(node, kind, 1, (call) => {
      if (call.operation !== "write" || !/^log\/.*\.log$/.test(call.path)) return "ok";
      this.#world.damaged = node;
      return troubleOf(call);
    });
  }

  /** A third voter counts only once it's committed. Until then, the others may need both. */
  get #canLoseDisk(): boolean {
    const status = this.#world.leader()?.life?.core.replica.status();
    if (status === undefined || status.configurationIndex > status.commitIndex) return false;
    return status.configuration.voters.length >= 3;
  }

  /** Two nodes that have each other's disk for a while. */
  #swapped: readonly [SimulatedNode, SimulatedNode] | undefined;

  /** Swaps two disks. Each node then runs as the other member, but at its own address. */
  #swap(node: SimulatedNode): void {
    const other = this.#random.pick(this.#world.nodes);
    // Both nodes must be members. A new node at the address of a learner would be taken for that
    // learner without its disk, and would replace it. The learner would then correctly be told that
    // it was removed.
    const isFit = (each: SimulatedNode): boolean =>
      !each.isPaused &&
      each !== this.#world.damaged &&
      (each.life?.core.clusterId ?? null) !== null;
    if (this.#swapped !== undefined || other === node || !isFit(node) || !isFit(other)) return;
    const { flipsBits } = this.#world.plan;
    if (this.#churned !== undefined || this.#spoilsDisks || flipsBits) return;
    this.#swapped = [node, other];
    this.#world.inject("swap", node.name, `has swapped disks with ${other.name}`);
    this.#exchange(node, other);
    const { electionTimeoutMs } = this.#world.plan.options;
    this.#later(this.#random.exponential(electionTimeoutMs * this.#random.pick([3, 15])), () => {
      this.#swapBack();
    });
  }

  #exchange(one: SimulatedNode, other: SimulatedNode): void {
    this.#world.exchangeDisks(one, other);
    for (const each of [one, other]) this.startNode(each);
  }

  #swapBack(): void {
    if (this.#swapped === undefined) return;
    const [one, other] = this.#swapped;
    this.#swapped = undefined;
    this.#world.note(one.name, "heal", `has its own disk again, and so has ${other.name}`);
    this.#exchange(one, other);
  }

  /** Nodes that are stopping, with the processes that were told to stop. */
  readonly #stopping = new Map<SimulatedNode, SimulatedProcess>();

  /** The time until which a requested membership change may still happen. */
  #changesEndMs = 0;

  #noteChange(): void {
    this.#changesEndMs = this.#world.simulation.nowMs + 20_000;
  }

  /** Maximum number of members that the cluster should have. By default there is no limit. */
  #sizeWanted = Number.MAX_SAFE_INTEGER;
  #isResizing = false;

  /** Removes random members, one at a time, while there are too many. */
  #resize(): void {
    if (this.#isResizing) return;
    const leader = this.#world.leader()?.life;
    const members = this.#membersOf(leader);
    if (leader === undefined || members.length <= this.#sizeWanted) return;
    this.#isResizing = true;
    const { id, name } = this.#random.pick(members);
    this.#world.note(name, "removal", `requested from ${leader.self.name}`);
    this.#removals.add(id);
    this.#noteChange();
    leader.core.cluster.change({ type: "remove", id }).catch(() => undefined);
    // The leader may be gone before it answers, or it may refuse. The next round finds out.
    this.#later(500 + this.#random.exponential(500), () => {
      this.#isResizing = false;
      this.#resize();
    });
  }

  #membersOf(life: NodeLife | undefined): readonly Member[] {
    const { voters, learners } = life?.core.replica.status().configuration ?? noMembers;
    return [...voters, ...learners];
  }

  /** Removes a node, and adds it again as a new one with an empty disk. */
  #churn(chosen: SimulatedNode): void {
    // If one disk is damaged, no other node may lose its copy.
    const node = this.#spoilsDisks ? this.#victim : chosen;
    const leader = this.#world.leader();
    const id = node.life?.self.id;
    if (this.#churned !== undefined || id === undefined || leader?.life === undefined) return;
    // No member would ask a new node at a swapped address to join. And this node may hold the only
    // good copy of some data.
    if (this.#swapped !== undefined || !this.#isWholeElsewhere(node)) return;
    this.#churned = node;
    const leaving = { node };
    this.#leaving = leaving;
    const isOver = (): void => {
      if (this.#leaving === leaving) this.#leaving = undefined;
    };
    const { core } = leader.life;
    this.#world.inject("removal", node.name, `requested from ${leader.name}`);
    this.#removals.add(id);
    core.cluster.change({ type: "remove", id }).then(
      () => {
        this.#world.note(node.name, "removed", "");
        this.#later(this.#random.exponential(1000), () => {
          // The node may have learned of its removal and already been replaced by a new one. Don't
          // wipe that one: the cluster may need it.
          this.#damaged.delete(node);
          if (node.id === id) this.renew(node);
          this.#churned = undefined;
          isOver();
        });
      },
      (error: unknown) => {
        this.#world.note(node.name, "removal", `refused: ${(error as Error).message}`);
        this.#churned = undefined;
        isOver();
      },
    );
    // The leader may be gone before it answers.
    this.#later(20_000, () => {
      this.#churned = undefined;
      isOver();
    });
  }

  /** The newest removal in progress. The good copies on its node don't count. */
  #leaving: { readonly node: SimulatedNode } | undefined;

  #isWholeElsewhere(node: SimulatedNode): boolean {
    const others = this.#world.nodes.filter((other) => other !== node);
    return others.every((other) => this.#sealedOn(other).every(({ isWhole }) => isWhole));
  }

  /** Replaces the node's disk with an empty one. A new node starts under the old name. */
  renew(node: SimulatedNode): void {
    this.#world.inject("wipe", node.name, "comes back as a new node");
    // The new node replaces a learner with its name and address (raft/configuration.ts). After a
    // swap of disks, that learner may be running on another host.
    const status = this.#world.leader()?.life?.core.replica.status();
    for (const { id, name } of status?.configuration.learners ?? [])
      if (name === node.name) this.#removals.add(id);
    node.renew(
      this.#world.newDisk(this.#world.diskOwnerOf(node)),
      this.#world.optionsOf(node.name, false),
    );
    this.startNode(node);
  }

  #transfer(node: SimulatedNode): void {
    const leader = this.#world.leader();
    if (leader?.life === undefined) return;
    this.#world.inject("transfer", leader.name, `to ${node.name}`);
    leader.life.core.cluster
      .change({ type: "transfer", id: node.life?.self.id })
      .catch(() => undefined);
  }

  /** Stops a node cleanly, and starts it again later. */
  restartAny(): void {
    this.#stop(this.#random.pick(this.#world.nodes), false);
  }

  #stop(node: SimulatedNode, leaves: boolean): void {
    if (node.life === undefined || node.isPaused) return;
    this.#world.inject(leaves ? "leave" : "stop", node.name, "SIGTERM");
    if (leaves) {
      this.#noteChange();
      this.#leavers.add(node.id);
    }
    const { process } = node;
    if (process !== undefined) this.#stopping.set(node, process);
    void node.stop({ leaves }).then(() => {
      this.#restartLater(node);
    });
    // Kill a process that doesn't stop in time, as a service manager would.
    this.#later(12_000, () => {
      if (process === undefined || node.process !== process) return;
      node.crash("kill");
      this.#restartLater(node);
    });
  }

  /** Ids of members whose removal was requested, whether it succeeded or not. */
  readonly #removals = new Set<string>();
  /**
   * Ids of members that asked to leave. They may learn of their removal before they have stopped.
   */
  readonly #leavers = new Set<string>();

  /** Handles a node that has learned of its removal. It comes back as a new node. */
  #removed(node: SimulatedNode): void {
    const members = this.#membersOf(this.#world.leader()?.life);
    if (members.some(({ id }) => id === node.id)) {
      this.#world.violate(
        "membership",
        `${node.name} was told that it was removed, but is still a member`,
      );
    }
    const isKnown = this.#removals.has(node.id) || this.#leavers.has(node.id);
    if (!isKnown && this.#world.plan.options.deadServerAfter === 0) {
      this.#world.violate(
        "membership",
        `${node.name} was told that it was removed, but nobody removed it`,
      );
    }
    this.#world.note(node.name, "removed", "learned of its removal, and stopped");
    this.#damaged.add(node);
    this.#renewWhenWanted(node);
  }

  #renewWhenWanted(node: SimulatedNode): void {
    this.#later(this.#random.exponential(1000), () => {
      if (!this.#damaged.has(node)) return;
      if (this.#membersOf(this.#world.leader()?.life).length >= this.#sizeWanted) {
        this.#renewWhenWanted(node);
        return;
      }
      this.#damaged.delete(node);
      this.renew(node);
    });
  }

  /** Restarts nodes that have ended by themselves, as a service manager would. */
  tend(): void {
    for (const { node, error } of this.#world.failures.splice(0)) {
      if (error instanceof ProglogError && error.code === "member-removed") {
        this.#removed(node);
        continue;
      }
      const isDamage = error.name === "DamageError";
      if (isDamage && !this.#world.isSpoiled(node)) {
        this.#world.violate(
          "damage",
          `${node.name} reports damage that no fault caused: ${error.message}`,
        );
      }
      if (!isDamage && !isOfTheDisk(error)) {
        this.#world.violate("assertion", `${node.name}: ${error.message}\n${error.stack ?? ""}`);
      }
      if (isDamage) this.#world.onRefusal(node);
      // A node that hasn't joined yet has nobody to ask, so it can't replace itself.
      if (isDamage && hasNoCluster(node)) this.#damaged.add(node);
      else this.#restartLater(node);
    }
  }
}

function hasNoCluster({ disk }: SimulatedNode): boolean {
  return /"clusterId":\s*null/.test(disk.snapshotBytes("identity.json")?.toString() ?? "");
}

const noMembers: Configuration = { voters: [], learners: [] };

/** Returns true if every segment has an intact copy among these. */
function isRepairable(copies: readonly SealedSegment[]): boolean {
  const whole = new Set(copies.filter(({ isWhole }) => isWhole).map(({ path }) => path));
  return copies.every(({ path }) => whole.has(path));
}

/** Returns true for errors of a failing or full disk. No other error may end a node. */
function isOfTheDisk(error: Error): boolean {
  const found = error instanceof StartError ? error.cause : error;
  return found instanceof DiskError && (found.fault === "io" || found.fault === "full");
}

function filesOf(node: SimulatedNode, directory: string): string[] {
  const found = node.disk.fileSystem.find(directory);
  if (!(found instanceof SimulatedDirectory)) return [];
  return [...found.current.keys()].sort().map((name) => `${directory}/${name}`);
}
