/**
 * Starts the Chromium on the PATH for a test, driven by Playwright.
 *
 * A page's console messages and requests are recorded, so that tests can find unexpected ones.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";

import type { LaunchOptions, Page } from "playwright-core";

import { deadlineMs } from "./cluster/poll.ts";

/** The path of Chromium, or undefined if it isn't installed. */
export const chromium = ["chromium", "chromium-browser", "google-chrome", "google-chrome-stable"]
  .flatMap((name) => (process.env["PATH"] ?? "").split(":").map((path) => join(path, name)))
  .find((path) => existsSync(path));

/** The reason for `skipWithout`. */
export const whyNoBrowser = chromium === undefined ? "no Chromium on the PATH" : undefined;

/** One browser with one page. */
export interface Browser {
  readonly page: Page;
  /** The page's console messages, errors and violations of its Content-Security-Policy. */
  readonly said: string[];
  /** The addresses that the page requested. */
  readonly asked: string[];
  readonly close: () => Promise<void>;
}

/** Starts a browser with a new profile. */
export async function openBrowser(options: LaunchOptions = {}): Promise<Browser> {
  const playwright = await import("playwright-core");
  const browser = await playwright.chromium.launch({
    executablePath: chromium ?? "",
    ...options,
    args: ["--disable-gpu", ...(options.args ?? [])],
  });
  const page = await browser.newPage({ viewport: { width: 1280, height: 900 } });
  page.setDefaultTimeout(deadlineMs);
  const said: string[] = [];
  const asked: string[] = [];
  page.on("console", (message) => said.push(message.text()));
  page.on("pageerror", (error) => said.push(String(error.stack)));
  page.on("request", (request) => asked.push(request.url()));
  return { page, said, asked, close: async () => browser.close() };
}
