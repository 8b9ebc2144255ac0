/**
 * Turns traces on if an option asks for them.
 *
 * Without the option, OpenTelemetry isn't loaded at all, because loading it is slow.
 */
import { readFileSync } from "node:fs";

import type { Clock } from "../common/clock.ts";
import type { Logger } from "../observability/logger.ts";
import { readTraceSettings } from "../observability/trace-settings.ts";
import type { Tracer } from "../observability/tracing.ts";
import type { GatewayOptions } from "./options/gateway-options.ts";

/** How long a stopping node or gateway may take to send its last spans. */
export const lastSpansMs = 1000;

/** Opens the tracer of a node or a gateway; undefined if traces are off. */
export async function openTracer(
  { otlpEndpoint, nodeName }: Pick<GatewayOptions, "otlpEndpoint" | "nodeName">,
  clock: Clock,
  logger: Pick<Logger, "warn">,
): Promise<Tracer | undefined> {
  if (otlpEndpoint === undefined) return undefined;
  const settings = readTraceSettings({
    endpoint: otlpEndpoint,
    env: process.env,
    readFile: (path) => readFileSync(path, "utf8"),
    warn: (warning) => logger.warn({ warning }, "option-ignored"),
  });
  if (settings === undefined) return undefined;
  const { OtlpTracer } = await import("../observability/otlp-tracer.ts");
  return new OtlpTracer({ settings, instance: nodeName, clock, logger });
}
