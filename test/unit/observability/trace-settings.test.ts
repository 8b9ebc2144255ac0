/** OpenTelemetry's environment variables mean what its specification says. */
import { expect, test } from "vitest";

import { resolveOptions } from "../../../src/agent/options/option-sources.ts";
import { readTraceSettings } from "../../../src/observability/trace-settings.ts";
import type { Environment, TraceSettings } from "../../../src/observability/trace-settings.ts";

const base = "http://collector:4318";

function readFile(path: string): string {
  if (path === "ca.pem") return "authority";
  throw new Error(`no ${path}`);
}

/** Reads the variables as the command does. */
function read(env: Environment): { settings: TraceSettings | undefined; warnings: string[] } {
  const resolved = resolveOptions({ argv: {}, env, hostname: "h", readFile });
  const endpoint = resolved.values.otlpEndpoint;
  const warnings = [...resolved.warnings];
  const warn = (warning: string): void => void warnings.push(warning);
  const isOff = endpoint === undefined;
  const settings = isOff ? undefined : readTraceSettings({ endpoint, env, readFile, warn });
  return { settings, warnings };
}

const on = { PROGLOG_OTLP_ENDPOINT: base };

test.each([
  [{ OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: `${base}/v2/otlp` }, `${base}/v2/otlp`],
  [{ OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: base, OTEL_EXPORTER_OTLP_ENDPOINT: base }, `${base}/`],
  [{ OTEL_EXPORTER_OTLP_ENDPOINT: `${base}/own/` }, `${base}/own/v1/traces`],
  [{ OTEL_EXPORTER_OTLP_ENDPOINT: `${base}/traces` }, `${base}/traces/v1/traces`],
  [{ ...on, OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: "http://other" }, `${base}/v1/traces`],
  [{ PROGLOG_OTLP_ENDPOINT: `${base}/api/traces` }, `${base}/api/traces`],
  [{ OTEL_TRACES_EXPORTER: "otlp" }, "http://localhost:4318/v1/traces"],
  [{ OTEL_TRACES_EXPORTER: "otlp", OTEL_EXPORTER_OTLP_ENDPOINT: base }, `${base}/v1/traces`],
  [{ ...on, OTEL_TRACES_EXPORTER: "None" }, undefined],
  [{ ...on, OTEL_SDK_DISABLED: "TRUE" }, undefined],
  [{}, undefined],
])("with %j, traces go to %s", (env, url) => {
  const { settings, warnings } = read(env);
  expect({ url: settings?.export.url, warnings }).toEqual({ url, warnings: [] });
});

const ratio = { OTEL_TRACES_SAMPLER: "ParentBased_TraceIdRatio" };

test.each<[Environment, object]>([
  [
    { ...ratio, OTEL_TRACES_SAMPLER_ARG: "0.25" },
    { share: 0.25, followsCallers: true },
  ],
  [{ ...ratio, OTEL_TRACES_SAMPLER_ARG: "" }, { share: 1 }],
  [{ OTEL_TRACES_SAMPLER: "always_off" }, { share: 0, followsCallers: false }],
  [{ OTEL_TRACES_SAMPLER_ARG: "0.25" }, { share: 1, followsCallers: true }],
  [{ OTEL_PROPAGATORS: "baggage" }, { continuesTraces: false }],
  [{ OTEL_BSP_MAX_QUEUE_SIZE: "10" }, { queue: { spansMax: 10, batchSpansMax: 10 } }],
  [{ OTEL_EXPORTER_OTLP_TIMEOUT: "0" }, { export: { timeoutMs: 2 ** 31 - 1 } }],
  [
    { OTEL_EXPORTER_OTLP_TIMEOUT: "1", OTEL_EXPORTER_OTLP_TRACES_TIMEOUT: "2" },
    { export: { timeoutMs: 2 } },
  ],
  [
    { OTEL_EXPORTER_OTLP_HEADERS: "A=1, b=x%20y==,", OTEL_EXPORTER_OTLP_TRACES_HEADERS: "a=2" },
    { export: { headers: { a: "2", b: "x y==" } } },
  ],
  [{ OTEL_EXPORTER_OTLP_CERTIFICATE: "ca.pem" }, { export: { tls: { ca: "authority" } } }],
  [
    { OTEL_RESOURCE_ATTRIBUTES: "service.name=a,zone=x%2Cy", OTEL_SERVICE_NAME: "b" },
    { resource: { "service.name": "b", zone: "x,y" } },
  ],
  [
    { OTEL_ATTRIBUTE_COUNT_LIMIT: "5", OTEL_SPAN_ATTRIBUTE_COUNT_LIMIT: "0" },
    { attributes: { countMax: 0 } },
  ],
])("%j means %j", (env, settings) => {
  expect(read({ ...on, ...env })).toMatchObject({ settings, warnings: [] });
});

test.each([
  ["OTEL_SDK_DISABLED", "yes"],
  ["OTEL_TRACES_EXPORTER", "zipkin"],
  ["OTEL_PROPAGATORS", "tracecontext,b3"],
  ["OTEL_TRACES_SAMPLER_ARG", "1%"],
  ["OTEL_TRACES_SAMPLER_ARG", "1.5"],
  ["OTEL_BSP_SCHEDULE_DELAY", "5s"],
  ["OTEL_BSP_MAX_EXPORT_BATCH_SIZE", "4096"],
  ["OTEL_BSP_EXPORT_TIMEOUT", "-1"],
  ["OTEL_ATTRIBUTE_VALUE_LENGTH_LIMIT", "0"],
  ["OTEL_RESOURCE_ATTRIBUTES", "a=1,b"],
  ["OTEL_RESOURCE_ATTRIBUTES", "a=100%"],
  ["OTEL_EXPORTER_OTLP_PROTOCOL", "grpc"],
  ["OTEL_EXPORTER_OTLP_HEADERS", "Authorization: Basic secret=="],
  ["OTEL_EXPORTER_OTLP_HEADERS", "a=secret%0A"],
  ["OTEL_EXPORTER_OTLP_CLIENT_KEY", "secret"],
  ["OTEL_EXPORTER_OTLP_TRACES_COMPRESSION", "zstd"],
  ["OTEL_CONFIG_FILE", "otel.yaml"],
])("%s=%s is ignored, with a warning that doesn't show it", (name, value) => {
  const { settings, warnings } = read({ ...on, ...ratio, [name]: value });
  expect(settings).toEqual(read({ ...on, ...ratio }).settings);
  expect(warnings).toEqual([expect.stringContaining(name)]);
  expect(warnings.join()).not.toContain("secret");
});
