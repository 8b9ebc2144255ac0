/** Real programs use the cluster that the guide's command starts. Only ports are replaced. */
import { spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import type { TestContext } from "vitest";

import { Client } from "../../../src/index.ts";
import { read, root } from "../../repo/tidy/tree.ts";
import { until } from "../../support/cluster/poll.ts";
import { freePorts } from "../../support/cluster/ports.ts";
import { cleanEnvironment } from "../../support/environment.ts";
import { skipWithout } from "../../support/needs.ts";
import { clientProgram, installedClients } from "./installed-clients.ts";
import {
  kafkaJs,
  kcat,
  needKafkaTools,
  needPython,
  outputOf,
  pythonSources,
} from "./kafka-cluster.ts";

const guide = read("docs/guide/kafka.md");
const directory = mkdtempSync(join(tmpdir(), "proglog-kafka-"));
let command: ChildProcess;
let brokers: string[];
let client: Client;
let httpPort: number;

/** The guide's blocks of a language. */
function blocksOf(language: string): string[] {
  const blocks = guide.matchAll(new RegExp(`^\`\`\`${language}\\n([^]*?)^\`\`\`$`, "gm"));
  return [...blocks].map(([, text = ""]) => text);
}

beforeAll(async () => {
  const [start = ""] = blocksOf("sh");
  const [rpcPort, kafkaPort] = [await freePorts(3), await freePorts(3)];
  httpPort = await freePorts(3);
  const ports = Object.entries({ http: httpPort, rpc: rpcPort, kafka: kafkaPort });
  const own = ports.flatMap(([name, port]) => [`--base-${name}-port`, String(port)]);
  const words = [...start.trim().split(" ").slice(1), "--data-dir", directory, ...own];
  command = spawn(process.execPath, [join(root, "bin", "proglog-node.js"), ...words], {
    stdio: ["ignore", "pipe", "inherit"],
    env: cleanEnvironment(),
  });
  let printed = "";
  command.stdout?.on("data", (text: Buffer) => (printed += text.toString()));
  brokers = await until("the cluster to form", async () =>
    /^Brokers for Kafka's clients: (\S+)\n/m.exec(printed)?.[1]?.split(","),
  );
  expect(brokers).toEqual([0, 1, 2].map((at) => `127.0.0.1:${kafkaPort + at}`));
  client = new Client({ servers: [`127.0.0.1:${rpcPort}`] });
});

afterAll(async () => {
  await client.close();
  command.kill("SIGINT");
  await once(command, "exit");
  rmSync(directory, { recursive: true, force: true });
});

/** Runs a module's source text. It finds the packages of `cwd`. */
async function node(source: string, cwd: string, ...words: string[]): Promise<string> {
  return outputOf(process.execPath, ["--input-type=module", "-", ...words], source, cwd);
}

async function clientsDirectory(context: TestContext): Promise<string> {
  const place = await installedClients();
  skipWithout(context, "registry", place === undefined ? "no registry answers" : undefined);
  return place ?? "";
}

test("the guide's program prints what the guide says, and REST has its record", async () => {
  const [program = ""] = blocksOf("js");
  expect(program).toContain("127.0.0.1:9092");
  const printed = await node(program.replaceAll("127.0.0.1:9092", brokers[0] ?? ""), root);
  expect(printed).toContain(blocksOf("text")[0]);
  const path = /curl 'http:\/\/127.0.0.1:5000(\S+)'/.exec(guide)?.[1] ?? "";
  const answer = await fetch(`http://127.0.0.1:${httpPort}${path}`);
  expect(await answer.json()).toMatchObject({ key: "order-1", message: "paid" });
});

const pythonWriters = `
import confluent_kafka, kafka, sys
value = "grüße".encode()
old = kafka.KafkaProducer(bootstrap_servers=sys.argv[1].split(","), compression_type="gzip")
old.send(sys.argv[2], value, b"kafka-python", [("by", b"kafka-python")]).get(60)
new = confluent_kafka.Producer({"bootstrap.servers": sys.argv[1], "enable.idempotence": True})
new.produce(sys.argv[2], value, b"confluent", headers=[("by", b"confluent")])
assert new.flush(60) == 0`;

const pythonReaders = `
import confluent_kafka, kafka, sys
def show(key, value, headers):
    sys.stdout.buffer.write(b"%s %s by=%s\\n" % (key, value, dict(headers)["by"]))
old = kafka.KafkaConsumer(sys.argv[2], bootstrap_servers=sys.argv[1].split(","), group_id="old",
    auto_offset_reset="earliest")
new = confluent_kafka.Consumer({"bootstrap.servers": sys.argv[1], "group.id": "new",
    "auto.offset.reset": "earliest"})
new.subscribe([sys.argv[2]])
for _, record in zip(range(6), old):
    show(record.key, record.value, record.headers)
for record in new.consume(6, 60):
    show(record.key(), record.value(), record.headers())
old.close()
new.close()`;

async function readWithKafkaJs(topic: string, count: number): Promise<string> {
  const consumer = kafkaJs(brokers).consumer({ groupId: topic, maxWaitTimeInMs: 100 });
  onTestFinished(async () => consumer.disconnect());
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  const lines: string[] = [];
  await consumer.run({
    async eachMessage({ message: { key, value, headers } }) {
      lines.push(`${String(key)} ${String(value)} by=${String(headers?.["by"])}\n`);
    },
  });
  return until("all records", async () => (lines.length < count ? undefined : lines.join("")));
}

test.for(pythonSources)(
  "six clients each read what all of them wrote, with %s's Python",
  async (topic, context) => {
    needKafkaTools(context);
    const program = needPython(context, topic);
    const python = async (source: string): Promise<string> =>
      outputOf(program, ["-", brokers.join(), topic], source);
    const place = await clientsDirectory(context);
    const log = client.log(topic, { create: true });
    await log.produce("grüße", { key: "Client", headers: { by: "Client" } });
    const producer = kafkaJs(brokers).producer();
    await producer.connect();
    const messages = [{ key: "kafkajs", value: "grüße", headers: { by: "kafkajs" } }];
    await producer.send({ topic, messages }).finally(async () => producer.disconnect());
    await kcat(brokers, ["-P", "-t", topic, "-k", "kcat", "-H", "by=kcat"], "grüße\n");
    await python(pythonWriters);
    const platformatic = await node(
      clientProgram("platformatic.mjs"),
      place,
      brokers.join(),
      topic,
      "6",
    );

    const writers = ["Client", "kafkajs", "kcat", "kafka-python", "confluent", "platformatic"];
    const expected = writers.map((name) => `${name} grüße by=${name}\n`).join("");
    let own = "";
    for await (const record of log.consume()) {
      own += `${record.key ?? ""} ${record.text()} by=${record.headers["by"] ?? ""}\n`;
    }
    const others = await Promise.all([
      readWithKafkaJs(topic, writers.length),
      kcat(brokers, ["-C", "-t", topic, "-c", "6", "-f", "%k %s %h\n"]),
      python(pythonReaders),
    ]);
    expect([own, platformatic, ...others]).toEqual([
      ...Array(4).fill(expected),
      expected + expected,
    ]);
  },
);

test.for(
  pythonSources.flatMap(
    (source) =>
      [
        [source, "confluent"],
        [source, "kafka-python"],
      ] as const,
  ),
)("the admin calls of %s's %s work", async ([source, name], context) => {
  const words = ["-", brokers.join(), `${source}-${name}`];
  expect(
    await outputOf(needPython(context, source), words, clientProgram(`${name}-admin.py`)),
  ).toBe("done\n");
});

test("a NestJS microservice answers requests", async (context) => {
  const place = await clientsDirectory(context);
  expect(await node(clientProgram("nest.mjs"), place, brokers.join())).toBe("3\n12\n");
});
