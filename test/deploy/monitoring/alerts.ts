/** The alert rules in deploy/prometheus/alerts.yaml, as tests read them. */
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { parse } from "yaml";

export interface AlertRule {
  readonly alert: string;
  readonly for?: string;
  readonly labels: { readonly severity: string };
  readonly annotations: {
    readonly summary: string;
    readonly description: string;
    readonly runbook_url: string;
  };
}

export const rulesPath = join(import.meta.dirname, "../../../deploy/prometheus/alerts.yaml");

const { groups } = parse(readFileSync(rulesPath, "utf8")) as {
  readonly groups: readonly { readonly rules: readonly AlertRule[] }[];
};

export const alertRules = groups.flatMap(({ rules }) => rules);
