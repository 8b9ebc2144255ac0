/**
 * Calls the routes of a node's OpenAPI description, with values that follow its schemas. A new
 * route or field needs nothing here. A case in `#meaningful` only makes more of its calls succeed.
 */
import type { TestCluster } from "../../support/cluster/harness.ts";
import { ask } from "../../support/cluster/http-client.ts";
import { hangMs } from "./tally.ts";
import type { Tally } from "./tally.ts";
import type { Values } from "./values.ts";

interface Schema {
  readonly $ref?: string;
  readonly type?: unknown;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly dependentRequired?: Readonly<Record<string, readonly string[]>>;
  readonly oneOf?: readonly Schema[];
  readonly items?: Schema;
  readonly enum?: readonly unknown[];
  readonly const?: unknown;
  readonly minimum?: number;
  readonly maximum?: number;
}

interface Operation {
  readonly parameters?: readonly { name: string; in: string; required?: boolean; schema: Schema }[];
  readonly requestBody?: { readonly content: Readonly<Record<string, { schema: Schema }>> };
}

export interface Description {
  readonly paths: Readonly<Record<string, Readonly<Record<string, Operation>>>>;
  readonly components: { readonly schemas: Readonly<Record<string, Schema>> };
}

export interface Route extends Operation {
  readonly method: string;
  readonly path: string;
}

export interface UserParts {
  readonly cluster: TestCluster;
  readonly values: Values;
  readonly tally: Tally;
}

/** What one call is about. A later call may go on with it, and with what the answer has added. */
interface Subject extends Record<string, unknown> {
  readonly log: string;
}

/** Fields that make most calls fail, or that end the work of other users. */
const rareField = /^(id|logId|ticket|paused|retention.*)$/;

/** Changes of members are left to the operator, so that no node dials a random address. */
export function routesOf({ paths }: Description): Route[] {
  return Object.entries(paths)
    .filter(([path]) => !/^\/cluster\/(members|leader)/.test(path))
    .flatMap(([path, methods]) =>
      Object.entries(methods).map(([method, one]) => ({
        ...one,
        path,
        method: method.toUpperCase(),
      })),
    );
}

/** Things are used more often than they are created, and created more often than deleted. */
function weightOf({ method, path }: Route): number {
  if (method === "HEAD" || (method === "DELETE" && path.endsWith("}"))) return 1;
  if (/\}\/(data|take|settle)$/.test(path)) return 40;
  return method === "PUT" ? 15 : 4;
}

function inUrl(value: unknown): string {
  const items = [value].flat().map((one) => (typeof one === "string" ? one : JSON.stringify(one)));
  // A buffer replaces half a character, which a URL can't hold.
  return encodeURIComponent(Buffer.from(items.join().slice(0, 2000)).toString());
}

export class RestUser {
  readonly #parts: UserParts;
  readonly #description: Description;
  readonly #weighted: readonly Route[];
  /** The subjects of the last successful calls, by the first five parts of their route's path. */
  readonly #recent = new Map<string, Subject[]>();
  #ticket: unknown;
  #sequence = 0;

  constructor(parts: UserParts, description: Description) {
    this.#parts = parts;
    this.#description = description;
    this.#weighted = routesOf(description).flatMap((one) => Array<Route>(weightOf(one)).fill(one));
  }

  async step(route = this.#parts.values.pick(this.#weighted)): Promise<void> {
    const { values } = this.#parts;
    const family = route.path.split("/").slice(0, 5).join("/");
    const recent = this.#recent.get(family) ?? [];
    // An append may finish a job or move a cursor, so some subjects come from other families.
    const known = values.chance(0.15) ? [...this.#recent.values()].flat() : recent;
    const fresh = { log: values.log(), queue: values.name(), worker: values.name() };
    const subject: Subject = known.length > 0 && values.chance(0.6) ? values.pick(known) : fresh;
    const answer = await this.send(route, this.#request(route, subject));
    if (typeof answer !== "object" || answer === null) return;
    const { id, epoch, turn, ticket, endOffset, jobs } = answer as Record<string, unknown>;
    if (typeof endOffset === "number") values.noteEnd(subject.log, endOffset);
    this.#ticket = ticket ?? this.#ticket;
    const lease = (jobs as { lease?: string }[] | undefined)?.[0]?.lease;
    const learned = Object.entries({ id, epoch, turn, lease }).filter(([, one]) => one != null);
    if (learned.length === 0) return;
    this.#recent.set(family, [...recent.slice(-2), { ...subject, ...Object.fromEntries(learned) }]);
  }

  /** @returns The body of the answer, if the call has succeeded. */
  async send(
    { method, path }: Route,
    request: { target?: string; headers?: Record<string, string>; body?: unknown },
  ): Promise<unknown> {
    const { cluster, values, tally } = this.#parts;
    const url = `${values.pick(cluster.nodes).httpUrl}${request.target ?? path}`;
    const body = request.body === undefined ? "" : JSON.stringify(request.body);
    const headers = {
      "content-type": "application/json",
      "content-length": `${Buffer.byteLength(body)}`,
      ...request.headers,
    };
    let result: unknown;
    await tally.attempt(`${method} ${path}`, request, async () => {
      const answer = await ask(url, { method, headers, body, timeoutMs: 2 * hangMs });
      const code = answer.status === 500 ? "internal" : answer.status;
      if (answer.status >= 400) throw Object.assign(new Error(answer.text), { code });
      result = answer.body;
    });
    return result;
  }

  #request({ path, parameters = [], requestBody }: Route, subject: Subject) {
    const { values } = this.#parts;
    const share = requestBody ? 0.02 : Math.min(0.25, 2 / parameters.length);
    const query: string[] = [];
    const headers: Record<string, string> = {};
    let target = path;
    for (const { name, in: place, required, schema } of parameters) {
      if (required !== true && !values.chance(rareField.test(name) ? 0.03 : share)) continue;
      const field = place === "path" && name === "name" ? "log" : name;
      const text = inUrl(this.#valueOf(field, schema, subject));
      if (place === "path") target = target.replace(`{${name}}`, text);
      else if (place === "header") headers[name] = text;
      else query.push(`${name}=${text}`);
    }
    const [[type, content] = []] = Object.entries(requestBody?.content ?? {});
    const isRaw = requestBody?.content["*/*"] !== undefined && values.chance(0.1);
    if (type !== undefined) headers["content-type"] = isRaw ? "text/plain" : type;
    const body = content && this.#valueOf("", content.schema, subject);
    return { target: `${target}?${query.join("&")}`, headers, body };
  }

  #valueOf(field: string, given: Schema, subject: Subject): unknown {
    const { values } = this.#parts;
    const schema = this.#description.components.schemas[given.$ref?.split("/")[3] ?? ""] ?? given;
    const { items, oneOf, type } = schema;
    if (schema.properties) return this.#objectOf(schema, subject);
    if (oneOf) return this.#valueOf(field, values.pick(oneOf), subject);
    if (schema.enum ?? "const" in schema)
      return values.mostly(schema.enum ?? [schema.const], ["", 7]);
    if (items) {
      const length = values.mostly([1, 1, 2, 4], [0, 200]);
      return Array.from({ length }, () => this.#valueOf(field, items, subject));
    }
    // A call that follows a log never ends.
    if (type === "boolean") return field !== "follow" && values.chance(0.5);
    const meaningful = this.#meaningful(field, schema, subject);
    if (meaningful !== undefined) return meaningful;
    return type === "integer" ? values.number(schema.minimum, schema.maximum) : values.name();
  }

  #objectOf(schema: Schema, subject: Subject): object {
    const { values } = this.#parts;
    const { properties = {}, required = [], oneOf = [{}], dependentRequired = {} } = schema;
    const fields = Object.keys(properties);
    const shareOf = (field: string): number => {
      if (/^(key|cron|done)$/.test(field)) return 0.6;
      return rareField.test(field) ? 0.05 : Math.min(0.35, 1.6 / fields.length);
    };
    const optional = fields.filter((field) => values.chance(shareOf(field)));
    const implied = optional.flatMap((field) => dependentRequired[field] ?? []);
    const chosen = [...required, ...(values.pick(oneOf).required ?? []), ...optional, ...implied];
    return Object.fromEntries(
      chosen.map((field) => [field, this.#valueOf(field, properties[field] ?? {}, subject)]),
    );
  }

  /** A value for a field whose schema doesn't say enough; undefined for other fields. */
  #meaningful(field: string, { type }: Schema, subject: Subject): unknown {
    const { values } = this.#parts;
    if (/^(wait|waitMs|timeoutMs)$/.test(field)) return values.pick([0, 1, 40, 250]);
    if (/^(done|renew|release|holding)$/.test(field)) return subject["lease"];
    if (/^(offsets?|from|to|expectedOffset|since)$/.test(field)) {
      const isNamed = type === "string" && values.chance(0.4);
      return isNamed
        ? values.pick(["earliest", "latest", "-2", values.time()])
        : values.offset(subject.log);
    }
    const makers: Readonly<Record<string, () => unknown>> = {
      topic: () => subject.log,
      ticket: () => this.#ticket,
      key: () => values.key(),
      "Idempotency-Key": () => values.key(),
      keyPrefix: () => values.mostlyText("k", "k1"),
      contains: () => values.mostlyText("v", "v1"),
      message: () => values.pick([values.text(), values.text(), null, { n: values.number() }]),
      messages: () => values.text(),
      error: () => values.text(),
      headers: () => values.headers(),
      runAt: () => values.time(),
      cron: () => values.cron(),
      timeZone: () => values.mostlyText("UTC", "Pacific/Chatham", "Africa/Casablanca"),
      sequence: () => (this.#sequence += 1) - values.pick([0, 0, 1, 5]),
      ifUnchanged: () => ({ [values.key()]: values.pick([null, values.offset(subject.log)]) }),
    };
    return subject[field] ?? makers[field]?.();
  }
}
