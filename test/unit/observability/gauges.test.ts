/** The metrics page shows what is true at the moment of the scrape. */
import { expect, test } from "vitest";

import { MetricsPage } from "../../../src/observability/gauges.ts";

test("a gauge with a label has exactly the values of the last reading", async () => {
  let lags: readonly (readonly [string, number])[] = [];
  const table = {
    test_lag: { help: "Lag of each member.", label: "member", readEach: () => lags },
    test_count: { help: "Number of members.", read: () => lags.length },
  };
  const page = new MetricsPage(table, () => undefined);
  const shown = async (): Promise<string[]> =>
    (await page.text()).body.split("\n").filter((line) => line.startsWith("test_"));
  for (const reading of [
    [["a", 5]],
    [
      ["a", 0],
      ["b", 7],
    ],
    [["b", 7]],
    [],
  ] as const) {
    lags = reading;
    const rows = reading.map(([member, lag]) => `test_lag{member="${member}"} ${lag}`);
    expect(await shown()).toEqual([...rows, `test_count ${reading.length}`]);
  }
});
