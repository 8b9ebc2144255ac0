/**
 * Shows the cluster's bucket, and how much of a log is on the disks.
 * Without a bucket or a local limit, it shows nothing.
 */
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";

import type { Explanation, Finding } from "../../common/api/cluster-status.ts";
import type { LogDescription } from "../../common/api/log-description.ts";
import { count, duration, fullTime, known, size } from "../data/format.ts";
import { visible } from "../data/record-text.ts";
import { sumOf } from "../data/samples.ts";
import { exactDuration } from "../data/settings.ts";
import { Card, Chip, Facts } from "../components/basics.tsx";
import type { Fact } from "../components/basics.tsx";
import { FindingsCard, useExplanation } from "../components/findings.tsx";
import { Floating } from "../components/stable-layout.tsx";

function bucketFindings(explanation: Explanation | undefined): Finding[] {
  return explanation?.findings.filter(({ code }) => /^(bucket|backup|local)-/.test(code)) ?? [];
}

/** The findings about the bucket. Without a bucket or such a finding, it asks only once. */
export function BucketFindings(): VNode {
  const [isIdle, setIdle] = useState(false);
  const explanation = useExplanation(isIdle);
  const findings = bucketFindings(explanation);
  const hasNothing = explanation !== undefined && !explanation.bucket && findings.length === 0;
  useEffect(() => setIdle(hasNothing), [hasNothing]);
  return (
    <>
      {findings.some(({ severity }) => severity !== "info") && (
        <Floating>
          <p class="notice warn">
            <strong>The bucket needs attention.</strong> See the findings at the end of this page.
          </p>
        </Floating>
      )}
      <FindingsCard findings={findings} />
    </>
  );
}

/** The state of the backup and of the uploads. */
export function BucketCard({ of }: { readonly of: Explanation | undefined }): VNode | null {
  if (of?.bucket === undefined) return null;
  const { address, backupLagMs, pendingBytes, verifiedAt } = of.bucket;
  const worst = bucketFindings(of).find(({ severity }) => severity !== "info");
  const isBehind = of.findings.some(({ code }) => code === "backup-behind");
  const lag = backupLagMs === 0 ? "up to date" : `${duration(backupLagMs ?? 0)} behind`;
  const state = worst ? (
    <Chip tone={worst.severity === "error" ? "bad" : "warn"}>{worst.code}</Chip>
  ) : (
    of.source === "leader" && <Chip tone="good">OK</Chip>
  );
  return (
    <Card id="bucket" title="Bucket" tools={state}>
      <div class="card-body">
        <Facts
          as="list"
          facts={[
            ["Address", <code>{visible(address)}</code>],
            ["Backup", backupLagMs === null ? "the leader reports none" : lag, isBehind && "warn"],
            ["Segments to upload", known(pendingBytes, size)],
            ["Last verified", verifiedAt ? fullTime(Date.parse(verifiedAt)) : "not yet"],
          ]}
        />
      </div>
    </Card>
  );
}

/** The local limits of a log or a topic, and what is on the disks. */
export function localFacts(log: LogDescription, partitions: readonly LogDescription[]): Fact[] {
  if (partitions.every(({ localOffset }) => localOffset === undefined)) return [];
  const { localMs = 0, localBytes = 0, localOffset } = log;
  const used = size(sumOf(partitions, (one) => one.localBytesUsed ?? one.bytes));
  const from = partitions.length === 1 ? `, from offset ${known(localOffset, count)}` : "";
  return [
    ["Local retention by age", localMs === 0 ? "no limit" : exactDuration(localMs)],
    ["Local retention by size", localBytes === 0 ? "no limit" : size(localBytes)],
    ["Local disk usage", `${used} of ${size(sumOf(partitions, ({ bytes }) => bytes))}${from}`],
  ];
}
