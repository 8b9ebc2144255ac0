/**
 * A real S3 server on 127.0.0.1, behind a proxy that can delay, hang or cut it.
 *
 * It's Garage, from the PATH or from where get-garage.sh puts it. With PROGLOG_TEST_S3=seaweedfs,
 * it's SeaweedFS (`weed`, from the PATH).
 */
import { execFile, spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { homedir, tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { promisify } from "node:util";

import { freePort, freePorts } from "./cluster/ports.ts";
import { until } from "./cluster/poll.ts";
import { TcpProxy } from "./cluster/tcp-proxy.ts";

/**
 * The variables for whatever loads the S3 library. With them, it looks for credentials and
 * settings nowhere else.
 */
export const s3Environment = {
  AWS_ACCESS_KEY_ID: "GK0123456789abcdef01234567",
  AWS_SECRET_ACCESS_KEY: "5ec2e7".repeat(11).slice(0, 64),
  AWS_SESSION_TOKEN: "",
  AWS_PROFILE: "",
  AWS_REGION: "us-east-1",
  AWS_CONFIG_FILE: join(import.meta.dirname, "no-such-file"),
  AWS_SHARED_CREDENTIALS_FILE: join(import.meta.dirname, "no-such-file"),
  AWS_CA_BUNDLE: "",
  HTTPS_PROXY: "",
  https_proxy: "",
  AWS_EC2_METADATA_DISABLED: "true",
} as const;

const bucketName = "test";
const portCount = 8;
export const isSeaweed = process.env["PROGLOG_TEST_S3"] === "seaweedfs";
const userCache = process.env["XDG_CACHE_HOME"] ?? join(homedir(), ".cache");
const program = [join(userCache, "proglog/garage/bin"), process.env["PATH"] ?? ""]
  .flatMap((directories) => directories.split(delimiter))
  .map((directory) => join(directory, isSeaweed ? "weed" : "garage"))
  .find((path) => existsSync(path));

/** Why this machine can't start the server, for `skipWithout(context, "garage", …)`. */
export const whyNoS3Server =
  program === undefined ? "test/support/get-garage.sh installs an S3 server" : undefined;

/** How to start one kind of server, and how to set it up once it runs. */
interface Recipe {
  readonly words: readonly string[];
  readonly prepare: () => Promise<void>;
  readonly createBucket: (name: string) => Promise<void>;
}

function garage(
  directory: string,
  port: number,
  run: (...words: string[]) => Promise<string>,
): Recipe {
  const { AWS_ACCESS_KEY_ID: key, AWS_SECRET_ACCESS_KEY: secret } = s3Environment;
  const settings = [
    'metadata_dir = "meta"',
    'data_dir = "data"',
    "replication_factor = 1",
    'compression_level = "none"',
    `rpc_bind_addr = "127.0.0.1:${port + 1}"`,
    `rpc_public_addr = "127.0.0.1:${port + 1}"`,
    `rpc_secret = "${"1".repeat(64)}"`,
    "[s3_api]",
    's3_region = "us-east-1"',
    `api_bind_addr = "127.0.0.1:${port}"`,
  ];
  writeFileSync(join(directory, "garage.toml"), settings.join("\n"));
  return {
    words: ["server"],
    async prepare() {
      await until("Garage to start", async () => {
        const [id = ""] = (await run("node", "id", "-q")).split("@");
        return run("layout", "assign", "-z", "a", "-c", "100G", id);
      });
      await run("layout", "apply", "--version", "1");
      await until("Garage's layout", async () => run("key", "import", "--yes", key, secret));
    },
    async createBucket(name) {
      await run("bucket", "create", name);
      await run("bucket", "allow", "--read", "--write", name, "--key", key);
    },
  };
}

function seaweed(port: number): Recipe {
  const ports = ["s3", "master", "volume", "filer"].flatMap((part, at) => [
    `-${part}.port=${port + 2 * at}`,
    `-${part}.port.grpc=${port + 2 * at + 1}`,
  ]);
  const flags =
    "-dir=data -ip=127.0.0.1 -ip.bind=127.0.0.1 -master.telemetry=false -master.peers=none " +
    "-master.volumeSizeLimitMB=1024 -volume.max=100 -s3 -s3.port.iceberg=0";
  return {
    words: ["server", ...flags.split(" "), ...ports],
    async prepare() {
      await until("SeaweedFS to start", async () => fetch(`http://127.0.0.1:${port}/status`));
    },
    async createBucket(name) {
      const folder = `http://127.0.0.1:${port + 6}/buckets/${name}/`;
      await until("SeaweedFS to create a bucket", async () => {
        const made = await fetch(folder, { method: "POST" });
        return made.ok || undefined;
      });
    },
  };
}

export class S3Server {
  /** `delay`, `cut` (requests hang), `reset` and `heal` act on all requests to `endpoint`. */
  readonly proxy: TcpProxy;
  /** The value for `--bucket-endpoint`. */
  readonly endpoint: string;
  /** The server without the proxy. */
  readonly directEndpoint: string;
  readonly createBucket: Recipe["createBucket"];
  readonly #child: ChildProcess;
  readonly #directory: string;
  readonly #kill = (): void => void this.#child.kill("SIGKILL");

  private constructor(child: ChildProcess, directory: string, proxy: TcpProxy, recipe: Recipe) {
    this.createBucket = recipe.createBucket;
    this.#child = child;
    this.#directory = directory;
    this.proxy = proxy;
    this.endpoint = `http://127.0.0.1:${proxy.port}`;
    this.directEndpoint = `http://127.0.0.1:${proxy.targetPort}`;
    process.once("exit", this.#kill);
  }

  /** Starts a server with one empty bucket. @param parent Where it keeps its files. */
  static async start(parent = tmpdir()): Promise<S3Server> {
    if (program === undefined) throw new Error(whyNoS3Server);
    const cwd = mkdtempSync(join(parent, "proglog-s3-"));
    mkdirSync(join(cwd, "data"));
    const port = await freePorts(portCount);
    const env = { ...s3Environment, GARAGE_CONFIG_FILE: "garage.toml", RUST_LOG: "error" };
    const run = async (...words: string[]): Promise<string> =>
      (await promisify(execFile)(program, words, { cwd, env })).stdout;
    const recipe = isSeaweed ? seaweed(port) : garage(cwd, port, run);
    const proxy = await TcpProxy.listen(await freePort(), port);
    const child = spawn(program, recipe.words, { cwd, env, stdio: "ignore" });
    const server = new S3Server(child, cwd, proxy, recipe);
    try {
      await recipe.prepare();
      await recipe.createBucket(bucketName);
    } catch (error) {
      await server.close();
      throw error;
    }
    return server;
  }

  /** The value for `--bucket`. Tests that share a server take a prefix each. */
  address(prefix: string): string {
    return `s3://${bucketName}/${prefix}`;
  }

  /** The flags of a node or a command. Its process also needs `s3Environment`. */
  flags(prefix: string): string[] {
    return ["--bucket", this.address(prefix), "--bucket-endpoint", this.endpoint];
  }

  /** Flips a bit in each of the server's own files that has this text. @returns Their number. */
  damageFilesWith(text: string): number {
    const all = readdirSync(join(this.#directory, "data"), {
      recursive: true,
      withFileTypes: true,
    });
    let count = 0;
    for (const { parentPath, name } of all.filter((entry) => entry.isFile())) {
      const bytes = readFileSync(join(parentPath, name));
      const at = bytes.indexOf(text);
      if (at < 0) continue;
      bytes.writeUInt8(bytes.readUInt8(at) ^ 1, at);
      writeFileSync(join(parentPath, name), bytes);
      count += 1;
    }
    return count;
  }

  async close(): Promise<void> {
    process.off("exit", this.#kill);
    if (this.#child.exitCode === null && this.#child.signalCode === null) {
      this.#kill();
      await once(this.#child, "exit");
    }
    await this.proxy.close();
    // SeaweedFS leaves a socket there for most of its ports.
    for (const name of isSeaweed ? readdirSync("/tmp") : []) {
      const at = Number(/^seaweedfs-.*-(\d+)\.sock$/.exec(name)?.[1]) - this.proxy.targetPort;
      if (at >= 0 && at < portCount) rmSync(join("/tmp", name));
    }
    rmSync(this.#directory, { recursive: true, force: true });
  }
}
