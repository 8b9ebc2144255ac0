/** The queries of the Grafana dashboard, as promtool evaluates them. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { expect, onTestFinished, test } from "vitest";

import { jobStates } from "../../../src/common/api/queues/queues.ts";
import { read } from "../../repo/tidy/tree.ts";
import { skipWithout } from "../../support/needs.ts";
import { promtool, whyNoPrometheus } from "./promtool.ts";

interface Dashboard {
  readonly templating: {
    readonly list: readonly { readonly name: string; readonly query: string }[];
  };
  readonly panels: readonly {
    readonly type: string;
    readonly targets?: readonly { readonly expr: string }[];
  }[];
}

const { templating, panels } = JSON.parse(read("deploy/grafana/proglog.json")) as Dashboard;
const queries = panels.flatMap(({ targets = [] }) => targets.map(({ expr }) => expr));

test("a release of the same name in another namespace shows in no panel", (context) => {
  skipWithout(context, "prometheus", whyNoPrometheus());
  const metrics = new Set(queries.flatMap((query) => query.match(/\w+(?=\{)/g) ?? []));
  const labels = 'job="log",namespace="other",instance="log-0",outcome="applied",le="+Inf"';
  const series = [...metrics]
    .flatMap((name) =>
      name === "proglog_queue_jobs"
        ? jobStates.map((state) => `${name}{${labels},state="${state}"}`)
        : [`${name}{${labels}}`],
    )
    .map((selector) => ({ series: selector, values: "1+0x5" }));
  const expectations = queries.flatMap((query) =>
    Object.entries({ other: 1, chosen: 0 }).map(([namespace, value]) => {
      const filled = query
        .replaceAll("$job", "log")
        .replaceAll("$namespace", namespace)
        .replaceAll("$instance", ".*")
        .replaceAll("$__rate_interval", "5m");
      const expr = `count(${filled}) or vector(0)`;
      return { expr, eval_time: "5m", exp_samples: [{ labels: "{}", value }] };
    }),
  );
  const directory = mkdtempSync(join(tmpdir(), "proglog-dashboard-"));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  const file = join(directory, "test.json");
  const group = { interval: "1m", input_series: series, promql_expr_test: expectations };
  writeFileSync(file, JSON.stringify({ tests: [group] }));
  expect(queries.length).toBeGreaterThan(20);
  expect(promtool(["test", "rules", file])).toEqual({
    code: 0,
    output: expect.stringContaining("SUCCESS") as string,
  });
});

test("the dashboard offers the namespaces of the chosen job, and the nodes of both", () => {
  expect(Object.fromEntries(templating.list.map(({ name, query }) => [name, query]))).toMatchObject(
    {
      namespace: 'label_values(proglog_raft_term{job="$job"}, namespace)',
      instance: 'label_values(proglog_raft_term{job="$job",namespace="$namespace"}, instance)',
    },
  );
});

test("tiles show the present, and no panel covers only the default log", () => {
  const tiles = panels.flatMap(({ type, targets = [] }) => (type === "stat" ? targets : []));
  expect(tiles.length).toBeGreaterThan(0);
  for (const tile of tiles) expect(tile).toMatchObject({ instant: true, range: false });
  expect(queries.filter((query) => query.includes("proglog_log_"))).toEqual([]);
});
