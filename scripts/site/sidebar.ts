/** Makes the sidebar from an index: its headings, and the link that starts each item of a list. */
import { linksOf } from "../../test/repo/tidy/links.ts";
import { read } from "../../test/repo/tidy/tree.ts";
import { placeOf } from "./pages.ts";

interface Group {
  readonly text: string;
  readonly collapsed: boolean;
  readonly items: (Group | { readonly text: string; readonly link: string })[];
}

export function sidebarOf(index: string): Group[] {
  const groups: Group[] = [];
  let current: Group | undefined;
  const entries = read(index).matchAll(/^(###?) (.+)|^(?:-|\d+\.) \[([^\]]+)\]\(.+?\)/gm);
  for (const [line, level, heading, label = ""] of entries) {
    // VitePress takes it as HTML.
    const text = (heading ?? label).replaceAll("`", "").replaceAll("<", "&lt;");
    if (level === undefined) {
      for (const { path, hash } of linksOf(index, line))
        current?.items.push({ text, link: placeOf(path) + hash });
    } else {
      current = { text, collapsed: true, items: [] };
      (level === "##" ? groups : groups.at(-1)?.items)?.push(current);
    }
  }
  return groups.filter(({ items }) => items.length > 0);
}
