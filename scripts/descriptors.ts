/**
 * Makes src/gen/descriptors.ts, which has proto/descriptors.binpb as text. Nodes describe their gRPC
 * services with it, even if they are part of a program that has no files beside it.
 *
 * scripts/gen.ts uses it.
 */
import { readFileSync } from "node:fs";
import { resolve } from "node:path";

const root = resolve(import.meta.dirname, "..");
/** The module, relative to the root of the project. */
export const descriptorsPath = "src/gen/descriptors.ts";

const head = `/**
 * The descriptors of all proto files, a \`FileDescriptorSet\` in base64. scripts/descriptors.ts
 * generates this module from proto/descriptors.binpb.
 */
`;

/** The text of the module. */
export function descriptorsModule(): string {
  const text = readFileSync(resolve(root, "proto/descriptors.binpb")).toString("base64");
  return `${head}export const descriptors = \`\n${text.replace(/.{1,100}/g, "$&\n")}\`;\n`;
}
