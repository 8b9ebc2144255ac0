/**
 * Checks the project's files for rules that no compiler or linter checks.
 *
 * Forbidden texts are put together from parts here, so that this file doesn't report itself.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";

import { describe, expect, test } from "vitest";

import config, { stages } from "../../../vitest.config.ts";
import { brokenLinks, isSourceTour, linksOf, mentionsOf } from "./links.ts";
import { filesUnder, read, root, sourceFiles } from "./tree.ts";

const columnsMax = 100;
const textFile = /(\.(tsx?|js|mjs|cjs|json|md|ya?ml|proto|sh|txt|tpl|html|css)|Dockerfile|\/run)$/;
const lineCommentOrString = /\.(tsx?|js|mjs)$/;

/** Returns every line of the files that the check rejects, as `path:line: text`. */
function linesThat(files: readonly string[], refuses: (line: string) => boolean): string[] {
  return files.flatMap((path) =>
    read(path)
      .split("\n")
      .flatMap((line, at) => (refuses(line) ? [`${path}:${at + 1}: ${line.trim()}`] : [])),
  );
}

const allText = filesUnder(".").filter((path) => textFile.test(path));
const ours = allText.filter((path) => !path.startsWith("src/gen/") && path !== "package-lock.json");
const code = ours.filter((path) => lineCommentOrString.test(path));

describe("source files", () => {
  test("start with a doc comment of at least two lines", () => {
    const opening = /^(?:#!.*\n)?\/\*\*([\s\S]*?)\*\//;
    const bare = sourceFiles().filter((path) => {
      const text = opening.exec(read(path))?.[1] ?? "";
      return text.split("\n").filter((line) => /[^\s*]/.test(line)).length < 2;
    });
    expect(bare).toEqual([]);
  });

  test("have lines of at most 100 columns", () => {
    expect(linesThat(sourceFiles(), (line) => line.length > columnsMax)).toEqual([]);
  });

  test("export no variable that can be reassigned", () => {
    expect(linesThat(sourceFiles(), (line) => /^export (let|var) /.test(line))).toEqual([]);
  });

  test("end with one line break and have no trailing spaces", () => {
    const ragged = ours.filter((path) => !/[^\n]\n$/.test(read(path)) && read(path) !== "");
    expect(ragged).toEqual([]);
    expect(linesThat(code, (line) => /[ \t]$/.test(line))).toEqual([]);
  });

  test("are named in kebab case", () => {
    const files = code.filter((path) => /^(src|test|scripts)\//.test(path));
    const named = /^([a-z0-9.-]+\/)*[a-z0-9]+(-[a-z0-9]+)*(\.[a-z0-9-]+)*$/;
    expect(files.filter((path) => !named.test(path))).toEqual([]);
  });
});

describe("code", () => {
  test("has no notes for later", () => {
    const later = new RegExp(`\\b(${["TO" + "DO", "FIX" + "ME", "X" + "XX"].join("|")})\\b`);
    expect(linesThat(ours, (line) => later.test(line))).toEqual([]);
  });

  test("gives a reason for each disabled rule", () => {
    const directive = new RegExp(["eslint", "disable"].join("-"));
    const escape = new RegExp("@ts-" + "(ignore|expect-error|nocheck)");
    const bare = (line: string): boolean =>
      (directive.test(line) && !/ -- \S/.test(line)) ||
      (escape.test(line) && !new RegExp(`${escape.source}:? +\\S`).test(line));
    expect(linesThat(code, bare)).toEqual([]);
  });

  test("has no focused tests", () => {
    const alone = /\b(test|it|describe)\.only\b/;
    const tests = code.filter((path) => path.endsWith(".test.ts"));
    expect(linesThat(tests, (line) => alone.test(line) && !line.includes("alone ="))).toEqual([]);
  });
});

describe("every file", () => {
  test("contains no address of a package registry and no path of a build machine", () => {
    const hosts = [
      ["registry", "npmjs", "org"],
      ["registry", "yarnpkg", "com"],
      ["npm", "pkg", "github", "com"],
    ].map((parts) => parts.join("\\."));
    const places = ["work/(main|shared)", "root/", "tmp/bash"].map(
      (place) => `(?<![\\w.])/${place}`,
    );
    const banned = new RegExp([...hosts, ...places].join("|"));
    const files = [...allText, ".npmrc"].filter((path) => existsSync(join(root, path)));
    expect(linesThat(files, (line) => banned.test(line))).toEqual([]);
  });
});

describe("documents", () => {
  const documents = ours.filter((path) => path.endsWith(".md"));

  test("have no broken links", () => {
    expect(brokenLinks(root, documents)).toEqual([]);
  });

  test("have each page and heading that a message, an alert, the chart or a comment names", () => {
    const mentions = ours.flatMap((path) => mentionsOf(path, read(path)));
    expect(mentions.map(({ page }) => page)).toContain("deploy/helm/proglog/templates/_update.tpl");
    expect(brokenLinks(root, documents, mentions)).toEqual([]);
  });

  test("link only to the package's files, if they are in the package", () => {
    const { files } = JSON.parse(read("package.json")) as { readonly files: string[] };
    const rules = ["README.md", "LICENSE", "package.json", ...files];
    const isPacked = (path: string): boolean =>
      rules
        .findLast((rule) => `${path}/`.startsWith(`${rule.replace("!", "")}/`))
        ?.startsWith("!") === false;
    const leaving = documents.filter(isPacked).flatMap((page) =>
      linksOf(page, read(page))
        .filter((link) => !link.isNamed && !isSourceTour(link) && !isPacked(link.path))
        .map(({ path }) => `${page}: ${path}`),
    );
    expect(leaving, "Name the path in code style instead (CONTRIBUTING.md)").toEqual([]);
  });

  test("cite only decision records that exist", () => {
    const records = new Set(
      filesUnder("docs/adr").map((path) => /(\d{4})-[a-z0-9-]+\.md$/.exec(path)?.[1]),
    );
    const cited = ours.flatMap((path) =>
      [...read(path).matchAll(/\bADR-(\d{4})\b|docs\/adr\/(\d{4})/g)].map((found) => ({
        path,
        record: found[1] ?? found[2],
      })),
    );
    expect(cited.filter(({ record }) => !records.has(record))).toEqual([]);
  });

  test("give all decision records the same form", () => {
    const records = filesUnder("docs/adr").filter((path) => !path.endsWith("/README.md"));
    const badlyFormed = records.filter((path) => {
      const headings = [...read(path).matchAll(/^## (.+)$/gm)].map((found) => found[1]);
      const [title = ""] = read(path).split("\n");
      const number = /(\d{4})-/.exec(path)?.[1] ?? "no number";
      const sections = ["Context", "Decision", "What we gave up"];
      return !title.startsWith(`# ${number}. `) || headings.join() !== sections.join();
    });
    expect(badlyFormed).toEqual([]);
  });
});

describe("the changelog", () => {
  const lines = read("CHANGELOG.md").split("\n");

  test("starts with unreleased changes, and lists releases by number and date", () => {
    const releases = lines.filter((line) => /^## /.test(line));
    expect(lines[0]).toBe("# Changelog");
    expect(releases[0]).toBe("## Unreleased");
    const form = /^## \d+\.\d+\.\d+ \(\d{4}-\d{2}-\d{2}\)$/;
    expect(releases.slice(1).filter((line) => !form.test(line))).toEqual([]);
  });

  test("has the version of package.json as its next or newest release", () => {
    const { version } = JSON.parse(read("package.json")) as { readonly version: string };
    const named = /^(?:## |This is version )(\d+\.\d+\.\d+)/m.exec(lines.join("\n"));
    expect(named?.[1]).toBe(version);
  });

  test("names the commit of each release but the newest, which can't contain its own hash", () => {
    const [, , , ...older] = lines.join("\n").split(/^## /m);
    const bare = older.filter((text) => !/^This release is commit `[\da-f]{7,}`/m.test(text));
    expect(bare.map((text) => text.split("\n")[0])).toEqual([]);
  });

  test("sorts each release under Safety, Added, Changed and Fixed, in this order", () => {
    const order = ["### Safety", "### Added", "### Changed", "### Fixed"];
    let last = -1;
    for (const line of lines) {
      if (/^## /.test(line)) last = -1;
      if (!/^### /.test(line)) continue;
      expect(order.slice(last + 1)).toContain(line);
      last = order.indexOf(line);
    }
  });

  test("has only headings, paragraphs and entries", () => {
    const stray = lines.filter((line) => !/^(#{1,3} .+|(- |  )?\S.*|)$/.test(line));
    expect(stray).toEqual([]);
  });
});

describe("the index of documents", () => {
  test("links to every page", () => {
    const pages = filesUnder("docs").filter((path) => path.endsWith(".md"));
    const unlisted = pages.filter((path) => {
      // The folders that the package leaves out have indexes of their own.
      const folder = /^docs\/(adr|internals)\//.exec(path)?.[0] ?? "docs/";
      const index = `${folder}README.md`;
      return path !== index && !read(index).includes(`](${path.slice(folder.length)})`);
    });
    expect(unlisted).toEqual([]);
  });
});

describe("the workflow", () => {
  test("tests with the command that the README names", () => {
    const command = "npm ci && npm test";
    // It installs once, and gets the tools between the two halves of the command.
    expect(read(".ci/run")).toMatch(/^ *npm ci$[^]*^tested "npm test"$/m);
    if (existsSync(join(root, "README.md"))) expect(read("README.md")).toContain(command);
  });

  test("runs each stage once with --all", () => {
    const quick = read("package.json").match(/(?<="test": .*_STAGE=)\w+(?= vitest run")/g) ?? [];
    const later = read(".ci/run").match(/(?<=_STAGE=)\w+(?= .*vitest run"$)/gm) ?? [];
    expect([...quick, ...later]).toEqual(stages);
  });

  test("has at most twelve suites", () => {
    expect(config.test?.projects?.length).toBeLessThanOrEqual(12);
  });
});
