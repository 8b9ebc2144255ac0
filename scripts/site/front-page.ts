/** The site's front page. Its program is the README's transaction, which a test runs. */
import { programsOf } from "../../test/e2e/documents/blocks.ts";

const settings = {
  layout: "home",
  hero: {
    name: "proglog",
    tagline:
      "A replicated commit log and job queue for Node.js, " +
      "for orders, payments and jobs that must not get lost.",
    actions: [
      { text: "Get started", link: "/overview" },
      { text: "Compare", link: "/docs/guide/comparison", theme: "alt" },
    ],
  },
  features: [
    {
      title: "Learn",
      details: "Start three nodes, kill the leader, and write your first programs.",
      linkText: "Tutorial",
      link: "/docs/guide/tutorial",
    },
    {
      title: "Build",
      details: "Generate a TypeScript service with a queue, a worker and tests.",
      linkText: "Start a project",
      link: "/docs/guide/install#start-a-project",
    },
    {
      title: "Run",
      details: "Deploy a cluster, then secure it, monitor it and back it up.",
      linkText: "Start nodes",
      link: "/docs/operate/start",
    },
  ],
};

export function frontPage(): string {
  const program = programsOf("README.md").find(({ text }) => text.includes(".transaction("));
  if (program === undefined) throw new Error("The README has no transaction for the front page.");
  return `---
${JSON.stringify(settings)}
---

## Store an event and its job in one commit

A [transaction](/docs/guide/transactions.md) stores both or neither, even if the leader crashes, so
you don't need an outbox table.

~~~js
${program.text}~~~
`;
}
