/**
 * Collects the pages of the site: the front page, the README, and all that its links reach. As on a
 * git host, a source file and a folder each get a page.
 */
import { existsSync, readFileSync, statSync } from "node:fs";
import { extname, join, relative } from "node:path";

import { withAddresses } from "../../test/repo/tidy/links.ts";
import { filesUnder, read, root } from "../../test/repo/tidy/tree.ts";
import { frontPage } from "./front-page.ts";

/** The pages whose lists make the sidebar. */
export const indexes = ["docs/README.md", "docs/internals/README.md"];

const picture = /\.(svg|png)$/;

/** Where the site has a file of the project. */
export function placeOf(path: string): string {
  if (path === "README.md") return "/overview.md";
  if (picture.test(path)) return `/${path}`;
  if (path.endsWith(".md")) return `/${path.replace(/README\.md$/, "index.md")}`;
  // VitePress skips hidden files, and takes a name with an extension for a download.
  return `/files/${path.replaceAll(".", "_")}.md`;
}

function markdownOf(path: string): string {
  if (path.endsWith(".md")) return read(path).replace(/^<!--[^]*?-->$/gm, "");
  const title = `# \`${path}\`\n\n`;
  if (!statSync(join(root, path)).isDirectory()) {
    return `${title}~~~~${extname(path).slice(1)}\n${read(path)}~~~~\n`;
  }
  const items = filesUnder(path).map((file) => {
    const name = `\`${relative(path, file)}\``;
    const address = relative(join(path, ".."), file).replaceAll("\\", "/");
    return read(file).includes("\0") ? `- ${name}\n` : `- [${name}](${address})\n`;
  });
  return title + items.join("");
}

/** VitePress can't colour these, and would warn for each block. */
function withKnownLanguages(text: string): string {
  return text.replace(/(```|~~~)mjs$/gm, "$1js").replace(/```promql$/gm, "```text");
}

/** The content of each page and picture, by its place. */
export function collectPages(): Map<string, string | Buffer> {
  const pages = new Map<string, string | Buffer>([["/index.md", frontPage()]]);
  const paths = new Set(["README.md", "CHANGELOG.md", ...indexes]);
  // The set grows during the loop.
  for (const path of paths) {
    const content = picture.test(path)
      ? readFileSync(join(root, path))
      : withAddresses(path, withKnownLanguages(markdownOf(path)), (link) => {
          // VitePress reports the others as dead links.
          if (!link.path.startsWith("..") && existsSync(join(root, link.path)))
            paths.add(link.path);
          return link.path === path ? link.hash : placeOf(link.path) + link.hash;
        });
    pages.set(placeOf(path), content);
  }
  return pages;
}
