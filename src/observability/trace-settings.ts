/**
 * Reads OpenTelemetry's environment variables as its specification defines them.
 *
 * OpenTelemetry's packages would read most of them too, but accept negative numbers and say nothing
 * about mistakes. Here, an empty variable isn't set, and an invalid one is ignored with a warning.
 * Warnings never quote a value, because some are secrets.
 */

export type Environment = Readonly<Record<string, string | undefined>>;

const samplers = [
  ...["always_on", "always_off", "traceidratio"],
  ...["parentbased_always_on", "parentbased_always_off", "parentbased_traceidratio"],
] as const;

/** How traces are sent. */
export interface ExportSettings {
  readonly url: string;
  readonly protocol: "http/json" | "http/protobuf";
  readonly headers: Readonly<Record<string, string>>;
  readonly compression: "gzip" | "none";
  readonly timeoutMs: number;
  /** PEM text for a collector that uses TLS. */
  readonly tls: Readonly<Record<"ca" | "cert" | "key", string | undefined>>;
}

export interface TraceSettings {
  readonly export: ExportSettings;
  /** The share of traces to record, from 0 to 1. */
  readonly share: number;
  /** True if a caller's decision to record its trace counts instead of the share. */
  readonly followsCallers: boolean;
  /** False if the `traceparent` of requests is ignored. */
  readonly continuesTraces: boolean;
  /** Attributes of this process, which replace the default ones. */
  readonly resource: Readonly<Record<string, string>>;
  readonly queue: Readonly<Record<"spansMax" | "batchSpansMax" | "delayMs" | "timeoutMs", number>>;
  readonly attributes: Readonly<Record<"countMax" | "lengthMax", number>>;
}

export interface TraceInputs {
  /** The value of the option `otlpEndpoint`. */
  readonly endpoint: string;
  readonly env: Environment;
  /** Returns the text of a file, or throws. */
  readonly readFile: (path: string) => string;
  /** Gets a sentence for the operator about each variable that is ignored. */
  readonly warn: (warning: string) => void;
}

const integerMax = 2 ** 31 - 1;

/** Returns undefined if the variables turn traces off. */
export function readTraceSettings(inputs: TraceInputs): TraceSettings | undefined {
  const read = new Variables(inputs);
  if (read.word(["OTEL_SDK_DISABLED"], ["true", "false"]) === "true") return undefined;
  if (read.words("OTEL_TRACES_EXPORTER", ["otlp", "none"])?.includes("otlp") === false) {
    return undefined;
  }
  for (const name of ["OTEL_CONFIG_FILE", "OTEL_EXPERIMENTAL_CONFIG_FILE"]) {
    read.first([name], "isn't supported", () => undefined);
  }
  const sampler = read.word(["OTEL_TRACES_SAMPLER"], samplers) ?? "parentbased_always_on";
  const propagators = read.words("OTEL_PROPAGATORS", ["tracecontext", "baggage", "none"]);
  const limit = (name: string, min: number): number | undefined =>
    read.integer([`OTEL_SPAN_ATTRIBUTE_${name}_LIMIT`, `OTEL_ATTRIBUTE_${name}_LIMIT`], min);
  return {
    export: exportSettings(read, inputs),
    share: sampler.endsWith("traceidratio") ? shareOf(read) : Number(sampler.endsWith("_on")),
    followsCallers: sampler.startsWith("parentbased_"),
    continuesTraces: propagators?.includes("tracecontext") ?? true,
    resource: resourceOf(read),
    queue: queueOf(read),
    attributes: {
      countMax: limit("COUNT", 0) ?? 128,
      // OpenTelemetry's packages would take a length of 0 for no limit.
      lengthMax: limit("VALUE_LENGTH", 1) ?? Infinity,
    },
  };
}

/** The items of a variable that lists words, in lower case. */
export function listedIn(text: string | undefined): string[] {
  return itemsOf(text?.toLowerCase() ?? "");
}

function exportSettings(read: Variables, inputs: TraceInputs): ExportSettings {
  const names = (end: string): [string, string] => [
    `OTEL_EXPORTER_OTLP_TRACES_${end}`,
    `OTEL_EXPORTER_OTLP_${end}`,
  ];
  const file = (end: string): string | undefined =>
    read.first(names(end), "must be the path of a file that can be read", inputs.readFile);
  const [ownHeaders, sharedHeaders] = names("HEADERS");
  return {
    url: tracesUrl(inputs),
    protocol: read.word(names("PROTOCOL"), ["http/json", "http/protobuf"]) ?? "http/json",
    headers: { ...headersIn(read, sharedHeaders), ...headersIn(read, ownHeaders) },
    compression: read.word(names("COMPRESSION"), ["gzip", "none"]) ?? "none",
    timeoutMs: read.timeoutMs(names("TIMEOUT")) ?? 10_000,
    tls: { ca: file("CERTIFICATE"), cert: file("CLIENT_CERTIFICATE"), key: file("CLIENT_KEY") },
  };
}

/**
 * The variable for traces has the whole URL, and the variable for all signals has its start. The
 * option may have either.
 */
function tracesUrl({ endpoint, env }: TraceInputs): string {
  const url = new URL(endpoint);
  if (endpoint === env["OTEL_EXPORTER_OTLP_TRACES_ENDPOINT"]) return url.href;
  if (endpoint === env["OTEL_EXPORTER_OTLP_ENDPOINT"] || !url.pathname.endsWith("/traces")) {
    url.pathname = `${url.pathname.replace(/\/$/, "")}/v1/traces`;
  }
  return url.href;
}

const pairsRule = "must be name=value pairs, comma-separated, with percent-encoded values";

function headersIn(read: Variables, name: string): Record<string, string> {
  const isHeader = ([key, value]: Pair): boolean =>
    /^[\w!#$%&'*+.^`|~-]+$/.test(key) && /^[\t\x20-\x7e\x80-\xff]*$/.test(value);
  const pairs = read.first([name], pairsRule, (text) => {
    const found = pairsOf(text);
    return found?.every(isHeader) === true ? found : undefined;
  });
  return Object.fromEntries((pairs ?? []).map(([key, value]) => [key.toLowerCase(), value]));
}

function resourceOf(read: Variables): Record<string, string> {
  const pairs = read.first(["OTEL_RESOURCE_ATTRIBUTES"], pairsRule, pairsOf) ?? [];
  const service = read.text("OTEL_SERVICE_NAME");
  return { ...Object.fromEntries(pairs), ...(service === "" ? {} : { "service.name": service }) };
}

function shareOf(read: Variables): number {
  const share = read.first(["OTEL_TRACES_SAMPLER_ARG"], "must be a number from 0 to 1", (text) =>
    Number(text) >= 0 && Number(text) <= 1 ? Number(text) : undefined,
  );
  return share ?? 1;
}

function queueOf(read: Variables): TraceSettings["queue"] {
  const spansMax = read.integer(["OTEL_BSP_MAX_QUEUE_SIZE"], 1) ?? 2048;
  const batchSpansMax = read.integer(["OTEL_BSP_MAX_EXPORT_BATCH_SIZE"], 1, spansMax);
  return {
    spansMax,
    batchSpansMax: batchSpansMax ?? Math.min(512, spansMax),
    delayMs: read.integer(["OTEL_BSP_SCHEDULE_DELAY"], 0) ?? 5000,
    timeoutMs: read.timeoutMs(["OTEL_BSP_EXPORT_TIMEOUT"]) ?? 30_000,
  };
}

type Pair = readonly [name: string, value: string];

/** @returns undefined if an item has no name. @throws URIError if an escape is wrong. */
function pairsOf(text: string): Pair[] | undefined {
  const items = itemsOf(text);
  if (items.some((item) => item.indexOf("=") < 1)) return undefined;
  const decoded = (part: string): string => decodeURIComponent(part.trim());
  return items.map((item) => {
    const at = item.indexOf("=");
    return [decoded(item.slice(0, at)), decoded(item.slice(at + 1))];
  });
}

function itemsOf(text: string): string[] {
  return text.split(",").flatMap((item) => (item.trim() === "" ? [] : [item.trim()]));
}

/** Reads variables of the types that the specification defines. */
class Variables {
  readonly #inputs: TraceInputs;

  constructor(inputs: TraceInputs) {
    this.#inputs = inputs;
  }

  /** Empty if the variable isn't set. */
  text(name: string): string {
    return this.#inputs.env[name]?.trim() ?? "";
  }

  /**
   * The value of the first of these variables that is set and valid.
   *
   * @param parse Returns undefined, or throws, if the text is invalid.
   */
  first<Value>(
    names: readonly string[],
    rule: string,
    parse: (text: string) => Value | undefined,
  ): Value | undefined {
    for (const name of names.filter((one) => this.text(one) !== "")) {
      try {
        const value = parse(this.text(name));
        if (value !== undefined) return value;
      } catch {
        // The warning replaces the error, which may quote the value.
      }
      this.#inputs.warn(`${name} ${rule}. It is ignored.`);
    }
    return undefined;
  }

  word<const Word extends string>(
    names: readonly string[],
    words: readonly Word[],
  ): Word | undefined {
    return this.first(names, `must be one of ${words.join(", ")}`, (text) =>
      words.find((word) => word === text.toLowerCase()),
    );
  }

  /** The known words of a list. Undefined if no word is known. */
  words(name: string, words: readonly string[]): string[] | undefined {
    const listed = listedIn(this.text(name));
    const known = listed.filter((word) => words.includes(word));
    if (known.length < listed.length) {
      this.#inputs.warn(`${name} can only have ${words.join(", ")}. Other values are ignored.`);
    }
    return known.length === 0 ? undefined : known;
  }

  integer(names: readonly string[], min: number, max = integerMax): number | undefined {
    const rule = `must be a whole number from ${String(min)} to ${String(max)}`;
    return this.first(names, rule, (text) =>
      /^\d+$/.test(text) && Number(text) >= min && Number(text) <= max ? Number(text) : undefined,
    );
  }

  /** 0 means no limit. */
  timeoutMs(names: readonly string[]): number | undefined {
    const timeoutMs = this.integer(names, 0);
    return timeoutMs === 0 ? integerMax : timeoutMs;
  }
}
