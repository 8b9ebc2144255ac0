/** Makes the bytes of appends from a seed: sound, refused or malformed. */
import type { SeededRandom } from "../../../../src/testing/seeded-random.js";
import { tokenOf } from "../../../support/security/tokens.js";

type Header = [name: string, value: string];

const soundTargets = ["/Data", "/Data", "/data", "/logs/orders/data", "/logs/default/data"];
const oddTargets = [
  ...["/logs/none/data", "/logs/orders/data?id=1", "/logs/orders/data?id=2", "/logs/../data"],
  ...["/logs/%6frders/data", "/Data?key=a&header[b]=c", "/Data?w=1", "/Data?", "/Data?x=%ff"],
  ...["/Data/", "/DATA", "//Data", "http://a/Data", "/Data#a", "/Data?a b", "/dashboard/append"],
];
const oddLines = ["GET * HTTP/1.1", "POST * HTTP/1.0", "post * HTTP/1.1", "POST  * HTTP/1.1"];
const soundHeaders: readonly Header[] = [
  ["Connection", "keep-alive"],
  ["User-Agent", "test/1.0 (a; b)"],
  ["Accept", "*/*"],
  ["X-Forwarded-For", "10.0.0.1, 10.0.0.2"],
  ["traceparent", `00-${"a".repeat(32)}-${"b".repeat(16)}-01`],
];
const oddHeaders: readonly Header[] = [
  ...["close", "Keep-Alive", "upgrade", "keep-alive, close"].map((v): Header => ["Connection", v]),
  ...["chunked", "identity", ""].map((value): Header => ["Transfer-Encoding", value]),
  ...["0", "3", "+3", "03", "3, 3", "-1", ""].map((value): Header => ["Content-Length", value]),
  ...["https://page.example", "https://other.example"].map((value): Header => ["Origin", value]),
  ...["a, b", "\xff", "\xc3\xa9", "k".repeat(300)].map((v): Header => ["Idempotency-Key", v]),
  ["Authorization", `Bearer ${tokenOf("read")}`],
  ["Content-Encoding", "gzip"],
  ["Content-Type", "text/plain"],
  ["Sec-Fetch-Site", "cross-site"],
  ["Expect", "100-continue"],
  ["Upgrade", "websocket"],
  ["Proxy-Connection", "close"],
  ["Host", "b"],
  ["__proto__", "a"],
  ["Accept", "a\r\n b"],
  ["Content-Length ", "3"],
  ["User-Agent", "x".repeat(5000)],
];
/** A body that would be a request if a parser found the wrong end. */
const inner = "POST /Data HTTP/1.1\r\nHost: a\r\nContent-Length: 5\r\n\r\ninner";
const oddBodies = ["", "{", '{"mesage":1}', '{"message":1,"expectedOffset":0}', "0\r\n\r\n", inner];
const oddBytes = ["\r", "\n", "\r\n", "\r\n\r\n", " ", "\t", "\0", ":", "\x7f", "\x80", "0", "%"];

export class AppendBytes {
  readonly #random: SeededRandom;

  constructor(random: SeededRandom) {
    this.#random = random;
  }

  #pick<Item>(items: readonly Item[]): Item {
    return items[this.#random.integer(0, items.length - 1)] as Item;
  }

  /** One request, as Latin-1. @param oddness The chance for each part to be unusual or wrong. */
  request(oddness: number): string {
    const random = this.#random;
    const isOdd = (): boolean => random.chance(oddness);
    const isJson = random.chance(0.7);
    const text = "é".repeat(this.#pick([0, 1, 5, 60, 60, 60, 900, 8185, 8192, 20_000]));
    const sound = isJson
      ? JSON.stringify(random.chance(0.8) ? { message: text } : { messages: [text, 1], key: "k" })
      : this.#pick([text, text, inner]);
    const body = isOdd() ? this.#pick(oddBodies) : Buffer.from(sound).toString("latin1");
    const headers: Header[] = [
      ["Host", "a"],
      ["Content-Type", isJson ? "application/json" : "text/plain"],
      ["Content-Length", String(body.length + (isOdd() ? random.integer(-2, 2) : 0))],
      ["Authorization", `Bearer ${tokenOf("write")}`],
      ...soundHeaders.filter(() => random.chance(0.3)),
    ];
    if (random.chance(0.4)) headers.push(["Idempotency-Key", `key-${random.integer(0, 200)}`]);
    if (isOdd()) headers.splice(random.integer(0, headers.length - 1), 1);
    while (isOdd()) headers.push(this.#pick(oddHeaders));
    const lines: string[] = [];
    for (const [name, value] of headers) {
      const shown = this.#pick([name, name, name.toLowerCase(), name.toUpperCase()]);
      lines.splice(random.integer(0, lines.length), 0, `${shown}: ${value}\r\n`);
    }
    const target = this.#pick(isOdd() ? oddTargets : soundTargets);
    const line = (isOdd() ? this.#pick(oddLines) : "POST * HTTP/1.1").replace("*", target);
    let head = `${line}\r\n${lines.join("")}\r\n`;
    while (isOdd()) head = this.#damage(head);
    return head + body;
  }

  /** Inserts, replaces or removes bytes, often next to a line break. */
  #damage(text: string): string {
    const random = this.#random;
    const anywhere = random.integer(0, text.length);
    const nearBreak = Math.max(0, text.indexOf("\r", anywhere) + random.integer(-1, 2));
    const at = this.#pick([anywhere, nearBreak]);
    const anyByte = String.fromCharCode(random.integer(0, 255));
    const added = this.#pick([this.#pick(oddBytes), anyByte, ""]);
    return text.slice(0, at) + added + text.slice(at + random.integer(0, 2));
  }

  /** The bytes of a connection, in the pieces in which they are sent. */
  pieces(oddness: number): string[] {
    const random = this.#random;
    const pieces: string[] = [];
    for (let left = random.integer(1, 6); left > 0; left -= 1) {
      const isPipelined = oddness > 0 && random.chance(0.15);
      let rest = (isPipelined ? (pieces.pop() ?? "") : "") + this.request(oddness);
      while (random.chance(0.15)) {
        const afterHead = rest.indexOf("\r\n\r\n") + random.integer(1, 5);
        const at = this.#pick([random.integer(0, rest.length), afterHead]);
        pieces.push(rest.slice(0, at));
        rest = rest.slice(at);
      }
      pieces.push(rest);
    }
    return pieces.filter((piece) => piece !== "");
  }
}
