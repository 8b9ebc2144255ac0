/**
 * Where the values of options come from, and what each source refuses or ignores.
 */
import { describe, expect, test } from "vitest";

import { mebibyte } from "../../../../src/agent/options/option-kinds.ts";
import { describeSource, resolveOptions } from "../../../../src/agent/options/option-sources.ts";
import type {
  OptionInputs,
  ResolvedOptions,
} from "../../../../src/agent/options/option-sources.ts";
import { decodeText } from "../../../../src/common/text/decode.ts";
import { UsageError } from "../../../../src/common/usage-error.ts";

function resolve(
  inputs: Partial<Omit<OptionInputs, "readFile">> & { readonly file?: string | Buffer },
): ResolvedOptions {
  const { argv = {}, env = {}, file } = inputs;
  return resolveOptions({
    argv: file === undefined ? argv : { config: "node.yaml", ...argv },
    env,
    hostname: "h",
    readFile: (path) => {
      if (path !== "node.yaml") throw Object.assign(new Error("no"), { code: "ENOENT" });
      return decodeText(Buffer.from(file ?? ""), `The file ${path}`);
    },
  });
}

describe("the value of an option", () => {
  const file = "httpAddr: 127.0.0.1:3";
  const env = { PROGLOG_HTTP_ADDR: "127.0.0.1:2" };
  const argv = { "http-addr": "127.0.0.1:1" };

  test("comes from the flag, the environment, the file or the default, in this order", () => {
    expect(resolve({ argv, env, file }).values.httpAddr).toBe("127.0.0.1:1");
    expect(resolve({ env, file }).values.httpAddr).toBe("127.0.0.1:2");
    expect(resolve({ file }).values.httpAddr).toBe("127.0.0.1:3");
    expect(resolve({}).values.httpAddr).toBe("127.0.0.1:5000");
  });

  test("has a source that can be shown", () => {
    const source = (inputs: Parameters<typeof resolve>[0]): string =>
      describeSource(resolve(inputs).sources.httpAddr);
    expect(source({ argv, env, file })).toBe("flag --http-addr");
    expect(source({ env, file })).toBe("environment PROGLOG_HTTP_ADDR");
    expect(source({ file })).toBe("file node.yaml");
    expect(source({})).toBe("default");
  });

  test("can come from a file that the environment names", () => {
    const { values, sources } = resolve({
      argv: {},
      env: { PROGLOG_CONFIG: "node.yaml" },
    });
    expect(values.config).toBe("node.yaml");
    expect(sources.config.kind).toBe("environment");
  });

  test("can be empty in a flag, but an empty variable is ignored", () => {
    expect(resolve({ argv: { join: "" }, env: { PROGLOG_JOIN: "a:1" } }).values.join).toEqual([]);
    expect(resolve({ env: { PROGLOG_JOIN: "" }, file: "join: a:1" }).values.join).toEqual(["a:1"]);
  });
});

describe("flags", () => {
  test("can't be unknown or given twice", () => {
    expect(() => resolve({ argv: { "http-port": "1" } })).toThrow(
      "There is no option --http-port.",
    );
    expect(() => resolve({ argv: { voters: ["3", "5"] } })).toThrow("--voters is given 2 times");
  });

  test("can repeat --tag, and a file can have its tags as keys", () => {
    const tag = { zone: "eu-1", rack: "r7" };
    expect(resolve({ argv: { tag: ["zone=eu-1", "rack=r7"] } }).values.tag).toEqual(tag);
    expect(resolve({ env: { PROGLOG_TAG: "zone=eu-1,rack=r7" } }).values.tag).toEqual(tag);
    expect(resolve({ file: "tag: { zone: eu-1, rack: r7 }" }).values.tag).toEqual(tag);
    expect(resolve({}).values.tag).toEqual({});
  });

  test("can repeat --join and --allow-origin", () => {
    const origins = ["https://a.example", "https://b.example"];
    expect(resolve({ argv: { "allow-origin": origins } }).values.allowOrigin).toEqual(origins);
    expect(resolve({ argv: { join: ["a:1", "b:1,c:1"] } }).values.join).toHaveLength(3);
  });
});

describe("the environment", () => {
  test.each(['"/data"', "'/data'", "/data\n", "/data\r\n", "/data ", ' "/data" '])(
    "can't have a path like %j, with quotes or a line end that an env file passed on",
    (path) => {
      expect(() => resolve({ env: { PROGLOG_DATA_DIR: path } })).toThrow("PROGLOG_DATA_DIR ");
      expect(resolve({ argv: { "data-dir": path } }).values.dataDir).toBe(path);
    },
  );

  test("causes a warning if it has an unknown name", () => {
    const { warnings } = resolve({ env: { PROGLOG_HTTP_PORT_NUMBER: "1", OTHER: "x" } });
    expect(warnings).toEqual(["There is no option PROGLOG_HTTP_PORT_NUMBER. It is ignored."]);
  });

  test.each([
    ...["ACCESSFILE", "_ACCESS_FILE", "ACCESS__FILE", "ACESS_FILE", "ACCESS_FIEL", "ACES_FILE"],
    ...["ACCESS_FILE_PATH", "NODE_ACCESS_FILE", "access_file"],
  ])("can't have the misspelt name PROGLOG_%s", (name) => {
    const env = { [`PROGLOG_${name}`]: "a.yaml" };
    expect(() => resolve({ env })).toThrow(UsageError);
    expect(() => resolve({ env })).toThrow("Did you mean PROGLOG_ACCESS_FILE?");
  });

  test("can have names that are far from every option", () => {
    const names = [
      "VERSION",
      "IMAGE",
      "URL",
      "HOME",
      "DIR",
      "ADMIN_TOKEN",
      "JOB_KEY",
      "JOB_OFFSET",
    ];
    const env = Object.fromEntries(names.map((name) => [`PROGLOG_${name}`, "x"]));
    expect(resolve({ env }).warnings).toHaveLength(names.length);
  });

  test("can have the variables that Kubernetes adds for a Service called proglog", () => {
    const env = {
      PROGLOG_PORT: "tcp://10.0.0.1:8400",
      PROGLOG_SERVICE_HOST: "10.0.0.1",
      PROGLOG_SERVICE_PORT: "8400",
      PROGLOG_SERVICE_PORT_RPC: "8400",
      PROGLOG_PORT_8400_TCP: "tcp://10.0.0.1:8400",
      PROGLOG_PORT_8400_TCP_PROTO: "tcp",
      PROGLOG_PORT_8400_TCP_PORT: "8400",
      PROGLOG_PORT_8400_TCP_ADDR: "10.0.0.1",
      PROGLOG_GATEWAY_SERVICE_HOST: "10.0.0.2",
      PROGLOG_GATEWAY_PORT_5000_TCP_ADDR: "10.0.0.2",
    };
    expect(resolve({ env }).warnings).toEqual([]);
  });

  test("can have the variables of the command proglog", () => {
    const env = { PROGLOG_SERVER: "a:1", PROGLOG_TOKEN: "secret", PROGLOG_LOG: "orders" };
    expect(resolve({ env }).warnings).toEqual([]);
  });

  test("can't have a wrong value for an option", () => {
    const env = { PROGLOG_VOTERS: "two" };
    expect(() => resolve({ env })).toThrow(`PROGLOG_VOTERS can't be "two"`);
  });
});

describe("the options file", () => {
  test("can be JSON or YAML, and can be empty", () => {
    const json = `{"maxRecordBytes": "2MiB", "join": ["a:1", "b:1"], "bootstrap": false}`;
    const yaml = "maxRecordBytes: 2097152\njoin: a:1,b:1\nbootstrap: false\n";
    for (const file of [json, yaml]) {
      const { values } = resolve({ file });
      expect(values.maxRecordBytes).toBe(2 * mebibyte);
      expect(values.join).toEqual(["a:1", "b:1"]);
      expect(values.bootstrap).toBe(false);
    }
    expect(resolve({ file: "# nothing\n" }).values.voters).toBe(5);
  });

  test.each([
    ["httpPort: 1", "There is no option httpPort, but the options file node.yaml sets it."],
    ["config: other.yaml", "no option config"],
    ["__proto__: 1", "no option __proto__"],
    ["voters: 4", "voters in node.yaml can't be 4"],
    ["httpAddr:", "httpAddr in node.yaml can't be null"],
    ["\nvoters: 4", "See line 2."],
    ["\nvoter: 3", "See line 2."],
    ["dataDir: !ENV DATA", "unknown tag"],
    ["- a", "must consist of keys and values"],
    ["voters: 3\nvoters: 5", "neither valid JSON nor YAML"],
    [" ".repeat(1024 * 1024 + 1), "larger than 1 MiB"],
  ])("is refused if it contains %j", (file, message) => {
    expect(() => resolve({ file })).toThrow(UsageError);
    expect(() => resolve({ file })).toThrow(message);
  });

  test.each([Buffer.from("voters: 3", "utf16le"), Buffer.from("dataDir: é", "latin1")])(
    "is refused by name if it isn't UTF-8: %#",
    (file) => {
      expect(() => resolve({ file })).toThrow(UsageError);
      expect(() => resolve({ file })).toThrow(/^The file node.yaml .* Save the file as UTF-8.$/);
    },
  );

  test("must be readable", () => {
    expect(() => resolve({ argv: { config: "no.yaml" } })).toThrow("no.yaml doesn't exist.");
  });
});
