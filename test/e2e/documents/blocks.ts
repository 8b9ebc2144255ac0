/** Reads the code blocks of a page, for the tests that run them. */
import { transform } from "esbuild";

import { read } from "../../repo/tidy/tree.ts";

/** The fenced blocks of a page. */
export function blocksOf(path: string): { readonly language: string; readonly text: string }[] {
  return [...read(path).matchAll(/^```([a-z]+)\n([\s\S]*?)^```$/gm)].map((found) => ({
    language: found[1] ?? "",
    text: found[2] ?? "",
  }));
}

/** The first block of a page in this language that contains `part`. */
export function blockWith(path: string, language: string, part: string): string {
  const block = blocksOf(path).find((one) => one.language === language && one.text.includes(part));
  if (block === undefined) throw new Error(`${path} has no ${language} block with ${part}.`);
  return block.text;
}

/** The programs of a page, each with the file that the page names before it, and its output. */
export function programsOf(path: string): Readonly<Record<"name" | "text" | "shown", string>>[] {
  const steps = /`(\w+\.mjs)`[^]*?^```js\n([^]*?)^```$[^]*?^```text\n([^]*?)^```$/gm;
  return [...read(path).matchAll(steps)].map(([, name = "", text = "", shown = ""]) => {
    return { name, text, shown };
  });
}

const AsyncFunction = Object.getPrototypeOf(async () => {}).constructor as new (
  ...parts: string[]
) => (...values: unknown[]) => Promise<void>;

/** Runs a block of TypeScript or JavaScript. `given` replaces its imports, and any globals. */
export async function runBlock(
  text: string,
  given: Readonly<Record<string, unknown>>,
): Promise<void> {
  const body = text.replace(/^import .*$/gm, "");
  const { code } = await transform(body, { loader: "ts", target: "es2022" });
  await new AsyncFunction(...Object.keys(given), code)(...Object.values(given));
}
