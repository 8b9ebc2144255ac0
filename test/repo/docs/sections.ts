/** Finds the sections of a page, so that a test doesn't depend on their order or their level. */
import { anchorOf } from "../tidy/links.ts";
import { read } from "../tidy/tree.ts";

interface Section {
  readonly level: number;
  readonly anchor: string;
  /** From its heading to the next heading that isn't below it. */
  readonly text: string;
}

/** Matches code blocks too, because a comment in one can look like a heading. */
const blockOrHeading = /^ *```[^]*?^ *```$|^(#+) (.+)$/gm;

export function sectionsOf(path: string): Section[] {
  const page = read(path);
  const headings = [...page.matchAll(blockOrHeading)].flatMap(({ 1: marks, 2: title, index }) =>
    marks === undefined ? [] : { level: marks.length, anchor: anchorOf(title ?? ""), index },
  );
  return headings.map(({ level, anchor, index }) => {
    const next = headings.find((other) => other.index > index && other.level <= level);
    return { level, anchor, text: page.slice(index, next?.index) };
  });
}

/** The text of the section that a link names, written `path#anchor`. */
export function sectionAt(link: string): string {
  const [path = "", anchor] = link.split("#");
  const section = sectionsOf(path).find((one) => one.anchor === anchor);
  if (section === undefined) throw new Error(`${link} doesn't exist.`);
  return section.text;
}
