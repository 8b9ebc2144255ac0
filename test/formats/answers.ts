/** Asks a node over HTTP, which every release speaks, for everything that it holds. */
import { until } from "../support/cluster/poll.ts";

export type Answer = Readonly<Record<string, unknown>>;

/** Sends a request such as `PUT /logs/orders`. The answer has the body's fields, and `status`. */
export async function ask(
  httpAddr: string,
  request: string,
  body?: object,
  headers: Readonly<Record<string, string>> = {},
): Promise<Answer> {
  const [method = "", path = ""] = request.split(" ");
  const sent =
    body === undefined
      ? { headers }
      : { headers: { "content-type": "application/json", ...headers }, body: JSON.stringify(body) };
  const response = await fetch(`http://${httpAddr}${path}`, { method, ...sent });
  const text = await response.text();
  return { ...(text === "" ? {} : (JSON.parse(text) as Answer)), status: response.status };
}

export interface LogAnswers {
  readonly log: Answer;
  readonly records: readonly Answer[];
  readonly cursors: readonly Answer[];
}

/** A topic from before format 13 still takes its name together with an id. */
function idOf(log: Answer, parameter = "logId"): string {
  return log["partitions"] === undefined ? "" : `?${parameter}=${String(log["id"])}`;
}

/** The description, the records and the cursors of each log, by its name. */
export async function everything(httpAddr: string): Promise<Record<string, LogAnswers>> {
  const list = async (path: string, field: string): Promise<Answer[]> =>
    (await ask(httpAddr, `GET ${path}`))[field] as Answer[];
  const all: Record<string, LogAnswers> = {};
  for (const log of await list("/logs", "logs")) {
    const name = String(log["name"]);
    const records = await list(`/logs/${name}/data${idOf(log, "id")}`, "messages");
    all[name] = {
      log,
      records,
      cursors: await list(`/logs/${name}/cursors${idOf(log)}`, "cursors"),
    };
  }
  return all;
}

export interface QueueAnswers {
  readonly queue: Answer;
  readonly dead: readonly Answer[];
  readonly delayed: readonly Answer[];
}

/** The description, the dead jobs and the delayed jobs of each queue, by its path. */
export async function queuesOf(httpAddr: string): Promise<Record<string, QueueAnswers>> {
  const all: Record<string, QueueAnswers> = {};
  for (const listed of (await ask(httpAddr, "GET /queues"))["queues"] as Answer[]) {
    const path = `/logs/${String(listed["log"])}/queues/${String(listed["name"])}`;
    const id = `?id=${String(listed["id"])}`;
    const jobs = async (state: string): Promise<Answer[]> =>
      (await ask(httpAddr, `GET ${path}/${state}${id}`))["jobs"] as Answer[];
    const [dead, delayed] = [await jobs("dead"), await jobs("delayed")];
    all[path] = { queue: await ask(httpAddr, `GET ${path}${id}`), dead, delayed };
  }
  return all;
}

/** Finishes jobs until none waits. @returns Their offsets, by their key. */
export async function drain(httpAddr: string, path: string): Promise<Record<string, unknown[]>> {
  const started: Record<string, unknown[]> = {};
  await until("the end of the waiting jobs", async () => {
    const taken = await ask(httpAddr, `POST ${path}/take`, { worker: "w", max: 9, waitMs: 100 });
    const jobs = taken["jobs"] as Answer[];
    for (const { key = "none", offset } of jobs) (started[String(key)] ??= []).push(offset);
    const done = jobs.map(({ lease }) => lease);
    await ask(httpAddr, `POST ${path}/settle`, { worker: "w", done });
    return (await ask(httpAddr, `GET ${path}`))["waiting"] === 0 || undefined;
  });
  return started;
}

/** The schedules or the erasures of each log, by its name. */
export async function listsOf(
  httpAddr: string,
  kind: "schedules" | "erasures",
): Promise<Record<string, Answer[]>> {
  const all: Record<string, Answer[]> = {};
  for (const log of (await ask(httpAddr, "GET /logs"))["logs"] as Answer[]) {
    const name = String(log["name"]);
    all[name] = (await ask(httpAddr, `GET /logs/${name}/${kind}${idOf(log)}`))[kind] as Answer[];
  }
  return all;
}
