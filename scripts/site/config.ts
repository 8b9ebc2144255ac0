/**
 * The settings of VitePress. The pages are written for a git host, so these turn off the syntax
 * that only VitePress has: Vue's tags, `{{ }}`, attributes in braces, and smileys such as `:/`.
 */
import { anchorOf } from "../../test/repo/tidy/links.ts";
import { indexes } from "./pages.ts";
import { search } from "./search.ts";
import { sidebarOf } from "./sidebar.ts";

/** What we use of markdown-it, whose types are only installed with VitePress. */
interface Markdown {
  readonly renderer: {
    readonly rules: Record<"text" | "code_inline" | "softbreak", (...given: unknown[]) => string>;
  };
}

function keepText({ renderer: { rules } }: Markdown): void {
  const { text, code_inline: code } = rules;
  rules.text = (...given) =>
    text(...given)
      .replaceAll("{", "&#123;")
      .replaceAll("&lt;br&gt;", "<br>");
  // Vue would drop a line break between two elements, and so join two words.
  rules.softbreak = () => " ";
  rules.code_inline = (...given) => code(...given).replace("<code", "<code v-pre");
}

/** Makes room for wide tables and programs. Pictures are drawn for a light page. */
const style = `
html:root { --vp-code-font-size: 0.8125em }
#app .VPDoc .content-container { max-width: none }
#app .VPDoc > .container > .content { padding-inline: 0 }
#app .vp-doc :is(th, td) { padding: 6px 8px; vertical-align: top }
#app .vp-doc img { background: white; border-radius: 8px }`;

export const config = {
  title: "proglog",
  description: "A replicated commit log for Node.js",
  head: [
    // Keeps browsers from asking for an icon.
    ["link", { rel: "icon", href: "data:," }],
    ["style", {}, style],
  ],
  // Otherwise each page has a copy of the sidebar's data.
  metaChunk: true,
  markdown: {
    html: false,
    linkify: false,
    emoji: { shortcuts: {} },
    attrs: { disable: true },
    anchor: { slugify: anchorOf },
    config: keepText,
  },
  themeConfig: {
    nav: [
      { text: "Overview", link: "/overview" },
      { text: "Manual", link: "/docs/" },
      { text: "API", link: "/docs/reference/api" },
      { text: "Changelog", link: "/CHANGELOG" },
    ],
    sidebar: indexes.flatMap(sidebarOf).map((group, nth) => ({ ...group, collapsed: nth > 0 })),
    outline: [2, 3],
    search: { provider: "local", options: search },
  },
  vite: { build: { chunkSizeWarningLimit: 4000 } },
};
