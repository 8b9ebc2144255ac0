/** Where nodes can be reached, according to the nodes themselves and to the configuration. */
import { expect, test } from "vitest";

import type { Member } from "../../../src/raft/index.ts";
import { AddressBook } from "../../../src/replica/address-book.ts";

function at(id: string, host: string): Member {
  return { id, name: id, rpcAddr: `${host}:8400`, httpAddr: `${host}:5000` };
}

const silent = (): boolean => false;

const hostOf = (members: readonly Member[], id: string): string | undefined =>
  members.find((member) => member.id === id)?.rpcAddr;

test("what a member says about itself corrects the configuration", () => {
  const book = new AddressBook(silent);
  expect(hostOf(book.peers([at("a", "one")]), "a")).toBe("one:8400");
  expect(book.hear(at("a", "two"))).toBe(true);
  expect(book.hear(at("a", "two"))).toBe(false);
  expect(hostOf(book.peers([at("a", "one")]), "a")).toBe("two:8400");
});

test("a member keeps its tags until it announces others", () => {
  const book = new AddressBook(silent);
  book.hear({ ...at("a", "one"), tags: { zone: "x" } });
  // Not every message carries tags.
  book.hear(at("a", "two"));
  expect(book.heard("a")).toEqual({ ...at("a", "two"), tags: { zone: "x" } });
  book.hear({ ...at("a", "two"), tags: {} });
  expect(book.heard("a")?.tags).toEqual({});
});

test("a change of the configuration corrects what a member said before", () => {
  const book = new AddressBook(silent);
  book.peers([at("a", "one"), at("b", "other")]);
  book.hear(at("a", "two"));
  const changed = [at("a", "three"), at("b", "other")];
  expect(hostOf(book.peers(changed), "a")).toBe("three:8400");
  expect(hostOf(book.peers(changed), "a")).toBe("three:8400");
  book.hear(at("a", "four"));
  expect(hostOf(book.peers(changed), "a")).toBe("four:8400");
});

test("a member in contact keeps the address that it announced, whatever an older configuration says", () => {
  const contacts = new Set(["a"]);
  const book = new AddressBook((id) => contacts.has(id));
  book.peers([at("a", "one")]);
  book.hear(at("a", "three"));
  const late = [at("a", "two")];
  expect(hostOf(book.peers(late), "a")).toBe("three:8400");
  expect(book.isOutdated).toBe(false);
  contacts.clear();
  expect(book.isOutdated).toBe(true);
  expect(hostOf(book.peers(late), "a")).toBe("two:8400");
  expect(book.isOutdated).toBe(false);
  // It had only paused, and goes on over its old connection without a new handshake.
  contacts.add("a");
  expect(book.isOutdated).toBe(true);
  expect(hostOf(book.peers(late), "a")).toBe("three:8400");
  expect(book.isOutdated).toBe(false);
});

test("a member that connects again is dialled at the address that it announces, not at its configured one", () => {
  const book = new AddressBook(silent);
  book.peers([at("a", "one")]);
  book.hear(at("a", "three"));
  const late = [at("a", "two")];
  expect(hostOf(book.peers(late), "a")).toBe("two:8400");
  expect(book.hear(at("a", "three"))).toBe(true);
  expect(hostOf(book.peers(late), "a")).toBe("three:8400");
});

test("a new HTTP address is handled like a new gRPC address", () => {
  const book = new AddressBook(silent);
  const [before, after] = [at("a", "one"), { ...at("a", "one"), httpAddr: "one:6000" }];
  book.peers([before]);
  book.hear(before);
  expect(book.hear(after)).toBe(true);
  expect(book.peers([before])).toEqual([after]);
  const changed = { ...at("a", "one"), httpAddr: "one:7000" };
  expect(book.peers([changed])).toEqual([changed]);
});

test("remembers a limited number of non-members, and keeps the most recently heard", () => {
  const book = new AddressBook(() => true);
  for (let nth = 0; nth < 132; nth += 1) book.hear(at(`s${nth}`, `host${nth}`));
  book.hear(at("s0", "host0"));
  const peers = book.peers([at("a", "one")]);
  expect(peers).toHaveLength(129);
  expect(book.heard("s0")).toBeDefined();
  expect(book.heard("s4")).toBeUndefined();
  expect(book.heard("s5")).toBeDefined();
});

test("a new node can answer its leader after many members have called it", () => {
  const book = new AddressBook(() => true);
  book.hear(at("leader", "one"));
  for (let nth = 0; nth < 20; nth += 1) {
    book.hear(at(`member${nth}`, `host${nth}`));
    book.peers([]);
  }
  expect(hostOf(book.peers([]), "leader")).toBe("one:8400");
});

test("dials a removed member only while it is in contact", () => {
  const contacts = new Set(["a", "b"]);
  const book = new AddressBook((id) => contacts.has(id));
  const members = [at("a", "one"), at("b", "two")];
  for (const member of members) book.hear(member);
  expect(book.peers(members)).toHaveLength(2);
  expect(hostOf(book.peers([at("a", "one")]), "b")).toBe("two:8400");
  expect(book.isOutdated).toBe(false);
  contacts.delete("b");
  expect(book.isOutdated).toBe(true);
  expect(hostOf(book.peers([at("a", "one")]), "b")).toBeUndefined();
  expect(book.isOutdated).toBe(false);
  // The member had only paused and goes on over its old connection, or it connects again.
  contacts.add("b");
  expect(book.isOutdated).toBe(true);
  expect(book.hear(at("b", "two"))).toBe(true);
  expect(hostOf(book.peers([at("a", "one")]), "b")).toBe("two:8400");
});

test("a member keeps its disk format until it announces another", () => {
  const book = new AddressBook(silent);
  book.hear({ ...at("a", "one"), format: 2 });
  book.hear(at("a", "two"));
  expect(book.heard("a")?.format).toBe(2);
  book.hear({ ...at("a", "two"), format: 1 });
  expect(book.heard("a")?.format).toBe(1);
});

test("a member keeps its Kafka address until it announces another, or none", () => {
  const book = new AddressBook(silent);
  book.hear({ ...at("a", "one"), kafkaAddr: "one:9092" });
  book.hear(at("a", "two"));
  expect(book.heard("a")?.kafkaAddr).toBe("one:9092");
  book.hear({ ...at("a", "two"), kafkaAddr: "" });
  expect(book.heard("a")?.kafkaAddr).toBe("");
});

test("the first configuration that lists a node doesn't overrule the address that it announced", () => {
  const book = new AddressBook(silent);
  book.hear(at("a", "new"));
  expect(book.peers([at("a", "old")])).toEqual([at("a", "new")]);
});
