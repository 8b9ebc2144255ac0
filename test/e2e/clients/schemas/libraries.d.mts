/** The types of libraries.mjs. It's JavaScript, because two libraries are installed on demand. */
import type { StandardSchema } from "../../../../src/index.ts";

export type Library = "zod" | "valibot" | "arktype" | "effect";
/** Only Effect has `redacting`. */
export type Kind = "plain" | "removing" | "instance" | "throwing" | "asynchronous" | "redacting";

export const libraries: Record<Library, (packages?: string) => Record<Kind, StandardSchema>>;
