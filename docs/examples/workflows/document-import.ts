/**
 * The workflow of docs/guide/workflows.md. It reads a document's pages in parallel, and publishes
 * the document if somebody approves it within three days.
 */
import type { Client } from "proglog";

import { StepFailed, Workflow } from "./durable.ts";
import type { Step } from "./durable.ts";

export interface Services {
  readPage(file: string, page: number, signal: AbortSignal): Promise<string>;
  email(text: string, idempotencyKey: string): Promise<void>;
  publish(file: string, text: string): Promise<void>;
}
interface Upload {
  file: string;
  pageCount: number;
}
const dayMs = 86_400_000;

export function openImports(client: Client, services: Services) {
  const tasks = {
    read: {
      run: (at: { file: string; page: number }, { signal }: Step) =>
        services.readPage(at.file, at.page, signal),
      queue: { attempts: 10, activeMax: 20 },
    },
    email: { run: (text: string, { run, id }: Step) => services.email(text, `${run}/${id}`) },
    publish: { run: (doc: { file: string; text: string }) => services.publish(doc.file, doc.text) },
  };

  return new Workflow(client, "imports", tasks, async (steps, input: Upload) => {
    const { file, pageCount } = input;
    const readPage = async (page: number) => {
      try {
        return await steps.call("read", `page-${page}`, { file, page });
      } catch (error) {
        if (error instanceof StepFailed) return `[page ${page} is unreadable]`;
        throw error;
      }
    };
    const pages = await Promise.all(Array.from({ length: pageCount }, (_, n) => readPage(n + 1)));

    await steps.call("email", "ask", `Please approve ${file}.`);
    const approval = steps.receive<boolean>("approval");
    let isApproved = await Promise.race([approval, steps.sleep("two-days", 2 * dayMs)]);
    if (isApproved === undefined) {
      await steps.call("email", "remind", `${file} expires tomorrow.`);
      isApproved = await Promise.race([approval, steps.sleep("third-day", dayMs)]);
    }
    if (isApproved === undefined) return "expired";
    if (!isApproved) return "rejected";
    await steps.call("publish", "publish", { file, text: pages.join("\n") });
    return "published";
  });
}
