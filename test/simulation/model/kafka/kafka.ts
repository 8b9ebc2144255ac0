/**
 * Kafka's topics, idempotent producers and consumer groups. After the faults, every batch must get
 * in, and the members of each group together must have read every record.
 */
import { cursorNameOf } from "../../../../src/service/kafka/group-names.ts";
import type { Feature, Scene } from "../feature.ts";
import type { TrueLog } from "../ledger.ts";
import type { Program } from "../program.ts";
import { Member } from "./member.ts";
import type { MemberParts } from "./member.ts";
import { Offsets } from "./offsets.ts";
import { Owners } from "./owners.ts";
import { Producers } from "./producers.ts";
import { TopicKeeper, partitionsOf } from "./topics.ts";

export function kafka(scene: Scene): Feature {
  const plan = scene.world.plan.model?.kafka;
  if (plan === undefined) return { actions: {} };
  const keeper = new TopicKeeper(scene, plan);
  const producers = new Producers(scene);
  const owners = new Map(plan.groups.map((group) => [group, new Owners(scene, plan, group)]));
  const parts = { scene, plan, owners, offsets: new Offsets(scene, plan) };
  const onAny =
    (run: (program: Program, log: TrueLog) => Promise<unknown>) => async (program: Program) => {
      const logs = liveLogs(parts);
      if (logs.length > 0) await run(program, program.random.pick(logs));
    };
  const member = (program: Program): Member =>
    new Member(
      parts,
      program,
      program.random.pick(plan.groups),
      program.random.pick(plan.instanceIds),
    );
  const read = async (program: Program): Promise<void> => member(program).run();
  const produce = onAny(async (program, log) => producers.run(program, log));
  return {
    actions: {
      read: { weight: 150, isLong: true, isEssential: true, run: read },
      produce: { weight: 60, isLong: true, isEssential: true, run: produce },
      look: { weight: 40, run: async (program) => member(program).look() },
      rewind: { weight: 8, run: onAny(async (program, log) => rewind(parts, program, log)) },
      change: { weight: 8, run: async (program) => keeper.change(program) },
      replace: { weight: 2, run: async (program) => keeper.replace(program) },
    },
    prepare: async (program) => keeper.keepOne(program),
    probe: async (program) => (await producers.probe(program)) && drain(parts, program),
    judge: () => {
      keeper.judge();
      producers.judge();
    },
  };
}

function liveLogs({ scene, plan }: MemberParts): TrueLog[] {
  return plan.topics.flatMap((topic) => partitionsOf(scene.ledger, topic));
}

/** An operator lets a group read a partition again, with the package's own client. */
async function rewind({ plan }: MemberParts, program: Program, log: TrueLog): Promise<void> {
  const name = cursorNameOf(program.random.pick(plan.groups));
  const { api } = program.handle(log.name);
  await program.call(`reset of ${name} in ${log.name}`, api.setCursor(name, 0, { reset: true }));
}

/** A last member of each group reads what the others have left. Then nothing may be missing. */
async function drain(parts: MemberParts, program: Program): Promise<boolean> {
  for (const group of parts.plan.groups) {
    const member = new Member(parts, program, group, null);
    const isDrained = await member.drain();
    for (const log of isDrained ? liveLogs(parts) : []) {
      const { read, skippedBelow } = parts.offsets.placeOf(log, group);
      const missed = log.records.find(({ offset }) => offset >= skippedBelow && !read.has(offset));
      if (missed === undefined) continue;
      parts.scene.world.violate("skipped", `${group} never read ${missed.offset} of ${log.name}`);
    }
    await member.leave();
    if (!isDrained) return false;
  }
  return true;
}
