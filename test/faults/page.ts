/** The page of `--html`: one file with a chart for each real scenario, and without scripts. */
import { chartOf, escaped } from "./chart.ts";
import { guarantees } from "./guarantees.ts";
import type { RealResult } from "./real-run.ts";
import { figuresOf } from "./report.ts";
import type { Named } from "./scenario.ts";

const style = `
:root { --acknowledged: #1f66b3; --failed: #cf2e2e; --fault: #222; --leader: #0b7a45; --outage: #fbe7b2; --down: #e6e6e6; }
body { max-width: 1240px; margin: 20px auto; padding: 0 20px; font: 14px/1.4 system-ui, sans-serif; color: #222; background: #fff; }
h1 { margin: 0; font-size: 22px; }
h2 { margin: 0; font-size: 16px; }
p { margin: 2px 0 6px; }
small { font-weight: normal; color: #555; }
main { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(100%, 520px), 1fr)); gap: 16px 32px; margin-top: 16px; }
.broken { color: var(--failed); font-weight: bold; }
.legend span { margin-right: 18px; white-space: nowrap; }
svg { display: block; width: 100%; font-size: 11px; }
text { fill: #555; }
.grid { stroke: #ddd; }
.outage { fill: var(--outage); }
.down { fill: var(--down); }
.acknowledged { stroke: var(--acknowledged); stroke-width: 2.5; stroke-linecap: round; opacity: 0.75; }
.failed { stroke: var(--failed); stroke-width: 3; stroke-linecap: square; }
.fault path { stroke: var(--fault); }
.fault text { fill: var(--fault); }
.leader path { stroke: var(--leader); stroke-width: 1.5; stroke-dasharray: 4 3; }
.leader text { fill: var(--leader); }
`;

const legend = (
  [
    ["acknowledged", "●", "acknowledged append"],
    ["failed", "■", "append that failed or timed out"],
    ["fault", "│", "fault, or its end"],
    ["leader", "┊", "new leader"],
    ["outage", "█", "longest outage"],
    ["down", "█", "no majority"],
  ] as const
).map(([kind, sign, text]) => `<span><b style="color: var(--${kind})">${sign}</b> ${text}</span>`);

export function sectionOf({ title }: Named, seed: number, result: RealResult): string {
  const broken = result.breaches.map(({ guarantee }) => {
    return `<p class="broken">Broken guarantee: ${guarantee}. ${guarantees[guarantee]}</p>`;
  });
  const verdict = broken.length === 0 ? "passed" : "failed";
  return `<section>
<h2>${escaped(title)} <small>seed ${seed}, ${verdict}</small></h2>
<p>${figuresOf(result)}</p>
${broken.join("\n")}
${chartOf(result.timeline)}
</section>`;
}

/** @param summary Says how the whole run ended. */
export function pageOf(sections: readonly string[], summary: string): string {
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<link rel="icon" href="data:,">
<title>proglog under faults</title>
<style>${style}</style>
<h1>proglog under faults</h1>
<p>Each chart shows the latency of appends over time, on real nodes. ${escaped(summary)}</p>
<p class="legend">${legend.join(" ")}</p>
<main>
${sections.join("\n")}
</main>
</html>
`;
}
