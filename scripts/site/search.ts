/**
 * The settings of the site's search, which MiniSearch runs in the browser. Each section of a page
 * is one result.
 *
 * VitePress sends the functions under `miniSearch` to the browser as source text. So they must not
 * refer to anything outside themselves.
 */

/** Pages for maintainers, source files, and pages that mostly repeat or list the others. */
const leftOut = /^(files\/|src\/|test\/|docs\/(adr|internals)\/|CONTRIBUTING|(docs\/)?index\.md)/;

/** Drops filler words, and cuts endings, so that "retries" finds "retry" and "retrying". */
function processTerm(word: string): string | null {
  const fillers = "a an and are can do does for how i in is it my of on or s the to what why with";
  const term = word.toLowerCase();
  if (fillers.split(" ").includes(term)) return null;
  return term
    .replace(/(?<=...)ie[sd]$/, "y")
    .replace(/(?<=..[^su])s$/, "")
    .replace(/(?<=...)(ing|ed)$|(?<=.....)ion$/, "")
    .replace(/(?<=...)e$/, "")
    .replace(/(?<=..([glmnpt]))\1$/, "");
}

/** Ranks guides above the reference, and a page's opening above its other sections. */
function boostDocument(address: string, _term: string, section: { titles: string[] }): number {
  if (/CHANGELOG|reference\/releases/.test(address)) return 0.2;
  if (address.includes("reference/api")) return 0.4;
  const isGuide = /docs\/(guide\/|operate\/|troubleshooting)/.test(address);
  return (isGuide ? 1 : 0.7) * (section.titles.length === 0 ? 1.3 : 1);
}

export const search = {
  detailedView: true,
  _render: (
    text: string,
    page: { relativePath: string },
    markdown: { render(text: string, page: object): string },
  ) => (leftOut.test(page.relativePath) ? "" : markdown.render(text, page)),
  miniSearch: {
    options: { processTerm },
    searchOptions: {
      // A question often has a word that its answer lacks. Sections with more of the words win.
      combineWith: "OR",
      // Only the last word can be half typed.
      prefix: (_term: string, nth: number, terms: string[]) => nth === terms.length - 1,
      // A typo in a short word is usually another word.
      fuzzy: (term: string) => (term.length > 5 ? 0.2 : false),
      weights: { prefix: 0.2, fuzzy: 0.1 },
      boost: { title: 3, text: 2, titles: 1 },
      boostDocument,
    },
  },
};
