/**
 * Shows what `explain` finds.
 * The node asks every member for this, so it is fetched rarely.
 */
import type { VNode } from "preact";

import type { Explanation } from "../../../common/api/cluster-status.js";
import { usePoll } from "../data/poll.js";
import { visible } from "../data/record-text.js";
import { Card, Chip } from "./basics.js";

const tones = { error: "bad", warning: "warn", info: "plain" } as const;

/** A card with all findings, or with those that have one of these codes. */
export function Findings({ codes }: { readonly codes?: readonly string[] }): VNode | null {
  const path = "cluster/explain";
  const { value } = usePoll(path, async (round) => round.json<Explanation>(path), {
    everyMs: 10_000,
  });
  const findings = value?.findings.filter(({ code }) => codes?.includes(code) !== false) ?? [];
  if (findings.length === 0) return null;
  return (
    <Card id="findings" title="Findings">
      <ul class="card-body">
        {findings.map(({ code, severity, detail, action }) => (
          <li>
            <Chip tone={tones[severity]}>{code}</Chip> {visible(detail)}
            <span class="sub">{visible(action)}</span>
          </li>
        ))}
      </ul>
    </Card>
  );
}
