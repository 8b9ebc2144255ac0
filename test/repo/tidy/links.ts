/** The links between the project's Markdown files, for the tests and for the site. */
import { existsSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";

/** A link to a file of the project. */
export interface Link {
  /** The path of the page that has the link, from the root. */
  readonly page: string;
  /** The path of its target, from the root. */
  readonly path: string;
  /** Empty, or starts with `#`. */
  readonly hash: string;
  /** It's only a path in code style, of a page that the package leaves out. */
  readonly isNamed: boolean;
}

const codeBlock = /^( *)(```|~~~)[^]*?^\1\2/gm;
const codeOrLink = new RegExp(
  [codeBlock, /`([^`]*)`/, /\]\(<?([^)\s>]+)>?(?: "[^"]*")?\)/]
    .map(({ source }) => source)
    .join("|"),
  "gm",
);
const leftOut = /^(docs\/(adr|internals)\/[\w-]+|CONTRIBUTING)\.md(#|$)/;

/** The README's tour of the code is for readers of the repository. The package has no source. */
export function isSourceTour({ page, path }: Link): boolean {
  return page === "README.md" && path.startsWith("src/");
}

/** The anchor that GitHub gives a heading. */
export function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/\[([^\]]*)\]\([^)]*\)/g, "$1")
    .replace(/[^\p{L}\p{N}\s_-]/gu, "")
    .trim()
    .replace(/\s/g, "-");
}

/** Gives each link of a page a new address. Named pages become links. */
export function withAddresses(
  page: string,
  text: string,
  addressOf: (link: Link) => string,
): string {
  const replace = (
    all: string,
    _indent: unknown,
    _fence: unknown,
    code = "",
    address = "",
    at = 0,
  ): string => {
    const isNamed = leftOut.test(code) && text[at + all.length] !== "]";
    if (!isNamed && /^([a-z][a-z0-9+.-]*:|$)/i.test(address)) return all;
    const [file = "", hash = ""] = (
      isNamed ? code : address.replace(/^#/, `${posix.basename(page)}#`)
    ).split(/(?=#)/);
    const path = isNamed ? file : posix.join(posix.dirname(page), file, ".");
    return `${isNamed ? `[${all}` : ""}](${addressOf({ page, path, hash, isNamed })})`;
  };
  return text.replace(codeOrLink, replace);
}

/** The links of a page, without those to other sites. */
export function linksOf(page: string, text: string): Link[] {
  const links: Link[] = [];
  withAddresses(page, text, (link) => {
    links.push(link);
    return "";
  });
  return links;
}

/** The pages that any file names by their path from the root, as messages and comments do. */
export function mentionsOf(file: string, text: string): Link[] {
  return Array.from(
    text.matchAll(/(?<![\w./-])(docs\/[\w/-]+\.md)(#[\w-]+)?/g),
    ([, path = "", hash = ""]) => ({ page: file, path, hash, isNamed: true }),
  );
}

/** The links that lead to no file or no heading under `root`: by default, those of the pages. */
export function brokenLinks(
  root: string,
  pages: readonly string[],
  links?: readonly Link[],
): Link[] {
  const texts = pages.map((page) => [page, readFileSync(join(root, page), "utf8")] as const);
  const headings = new Set(
    texts.flatMap(([page, text]) =>
      Array.from(
        text.replace(codeBlock, "").matchAll(/^#{1,6} +(.+)$/gm),
        ([, heading = ""]) => `${page}#${anchorOf(heading)}`,
      ),
    ),
  );
  return (links ?? texts.flatMap(([page, text]) => linksOf(page, text))).filter(({ path, hash }) =>
    hash !== "" && path.endsWith(".md")
      ? !headings.has(path + hash)
      : !existsSync(join(root, path)),
  );
}
