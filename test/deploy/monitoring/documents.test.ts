/** The configuration of Prometheus in docs/operate/monitoring.md, as Prometheus reads it. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { expect, test } from "vitest";

import { blockWith } from "../../e2e/documents/blocks.ts";
import { skipWithout } from "../../support/needs.ts";
import { promtool, whyNoPrometheus } from "./promtool.ts";

test("promtool accepts the configuration, with and without the lines for TLS", (context) => {
  skipWithout(context, "prometheus", whyNoPrometheus());
  const plain = blockWith("docs/operate/monitoring.md", "yaml", "scrape_configs");
  const secure = blockWith("docs/operate/monitoring.md", "yaml", "tls_config");
  expect(secure).not.toBe(plain);
  const directory = mkdtempSync(join(tmpdir(), "proglog-prometheus-"));
  try {
    for (const text of [plain, plain + secure]) {
      const file = join(directory, "prometheus.yml");
      writeFileSync(file, text);
      const { code, output } = promtool(["check", "config", "--syntax-only", file]);
      expect([code, output]).toEqual([0, expect.stringContaining("SUCCESS")]);
    }
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
});
