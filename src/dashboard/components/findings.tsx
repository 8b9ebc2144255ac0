/**
 * Shows what `explain` finds.
 * The node asks every member for this, so it is fetched rarely.
 */
import type { VNode } from "preact";

import type { Explanation } from "../../common/api/cluster-status.ts";
import { usePoll } from "../data/poll.ts";
import { visible } from "../data/record-text.ts";
import { Card, Chip } from "./basics.tsx";

const tones = { error: "bad", warning: "warn", info: "plain" } as const;

/** Polls the explanation while the component is shown. */
export function useExplanation(isPaused = false): Explanation | undefined {
  const path = "cluster/explain";
  const interval = { everyMs: 10_000, isPaused };
  return usePoll(path, async (round) => round.json<Explanation>(path), interval).value;
}

/** A card with the findings that have one of these codes. */
export function Findings({ codes }: { readonly codes: readonly string[] }): VNode {
  const findings = useExplanation()?.findings ?? [];
  return <FindingsCard findings={findings.filter(({ code }) => codes.includes(code))} />;
}

/** A card with these findings, if there are any. */
export function FindingsCard({ findings }: Pick<Explanation, "findings">): VNode | null {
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
