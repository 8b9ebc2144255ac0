/** The same schemas in each library. ArkType and Effect are installed on demand, without types. */
import { createRequire } from "node:module";

import * as v from "valibot";
import { z } from "zod";

const newId = () => crypto.randomUUID();
const isSecure = (text) => new URL(text).protocol === "https:";
const toUrl = (text) => new URL(text);
const dropPassword = ({ name }) => ({ name });

async function isSecureLater(text) {
  await new Promise(setImmediate);
  return isSecure(text);
}

/** For each library, a function that takes the directory of the installed packages. */
export const libraries = {
  zod: () => ({
    plain: z.object({ name: z.string(), id: z.string().default(newId), at: z.coerce.date() }),
    removing: z.object({ name: z.string(), password: z.string() }).transform(dropPassword),
    instance: z.object({ url: z.string().transform(toUrl) }),
    throwing: z.object({ url: z.string().refine(isSecure) }),
    asynchronous: z.object({ url: z.string().refine(isSecureLater) }),
  }),

  valibot: () => ({
    plain: v.object({
      name: v.string(),
      id: v.optional(v.string(), newId),
      at: v.pipe(v.string(), v.toDate()),
    }),
    removing: v.pipe(
      v.object({ name: v.string(), password: v.string() }),
      v.transform(dropPassword),
    ),
    instance: v.object({ url: v.pipe(v.string(), v.transform(toUrl)) }),
    throwing: v.object({ url: v.pipe(v.string(), v.check(isSecure)) }),
    asynchronous: v.objectAsync({ url: v.pipeAsync(v.string(), v.checkAsync(isSecureLater)) }),
  }),

  arktype(packages) {
    const { type } = createRequire(`${packages}/package.json`)("arktype");
    return {
      plain: type({
        "+": "delete",
        name: "string",
        id: ["string", "=", newId],
        at: "string.date.parse",
      }),
      removing: type({ name: "string", password: "string" }).pipe(dropPassword),
      instance: type({ "+": "delete", url: type("string").pipe(toUrl) }),
      throwing: type({ url: type("string").narrow(isSecure) }),
      asynchronous: type({ url: "string" }).pipe(({ url }) => isSecureLater(url)),
    };
  },

  effect(packages) {
    const { Effect, Schema, SchemaGetter } = createRequire(`${packages}/package.json`)("effect");
    const struct = (fields) => Schema.toStandardSchemaV1(Schema.Struct(fields));
    const decoded = (decode) =>
      Schema.decodeTo(Schema.Unknown, { decode, encode: SchemaGetter.passthrough() });
    const later = SchemaGetter.transformEffect((url) => Effect.promise(() => isSecureLater(url)));
    return {
      plain: struct({
        name: Schema.String,
        id: Schema.String.pipe(Schema.withDecodingDefaultKey(Effect.sync(newId))),
        at: Schema.DateFromString,
      }),
      removing: Schema.toStandardSchemaV1(
        Schema.Struct({ name: Schema.String, password: Schema.String }).pipe(
          decoded(SchemaGetter.transform(dropPassword)),
        ),
      ),
      instance: struct({ url: Schema.URLFromString }),
      throwing: struct({ url: Schema.String.check(Schema.makeFilter(isSecure)) }),
      asynchronous: struct({ url: Schema.String.pipe(decoded(later)) }),
      redacting: struct({ token: Schema.RedactedFromValue(Schema.String) }),
    };
  },
};
