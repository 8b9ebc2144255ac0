/** Tokens, certificates and permissions: who may do what, and which access files are refused. */
import { X509Certificate } from "node:crypto";

import { beforeAll, describe, expect, test } from "vitest";

import type { Caller } from "../../../src/common/caller.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import { Access, bearerOf, rights } from "../../../src/security/access.ts";
import type { Right } from "../../../src/security/access.ts";
import { LogScope } from "../../../src/security/log-scope.ts";
import { refusedWith } from "../../support/refused.ts";
import { TestAuthority } from "../../support/security/certificates.ts";
import type { TlsParts } from "../../support/security/certificates.ts";
import { accessContent, bearer, tokenOf } from "../../support/security/tokens.ts";

function refusal(run: () => unknown): ProglogError {
  try {
    run();
  } catch (error) {
    if (error instanceof ProglogError) return error;
    throw error;
  }
  throw new Error("nothing was refused");
}

function scopeIn(
  access: Access,
  header: string | undefined,
  needed: Right,
  caller: Caller = { isSecure: false },
) {
  return access.rules.permissionsOf({ token: bearerOf(header), caller }).scopeOf(needed);
}

describe("a token", () => {
  const access = new Access(accessContent);

  test.each(rights)(
    "with the %s right may do what this right and the lower ones allow, and no more",
    (right) => {
      const may = rights.filter((needed) => {
        try {
          scopeIn(access, `Bearer ${tokenOf(right)}`, needed);
          return true;
        } catch (error) {
          expect(error).toMatchObject({ code: "permission-denied", outcome: "not_applied" });
          return false;
        }
      });
      expect(may).toEqual(rights.slice(0, rights.indexOf(right) + 1));
    },
  );

  test.each([
    undefined,
    "",
    "Bearer",
    `Basic ${tokenOf("node")}`,
    tokenOf("node"),
    `Bearer ${tokenOf("node")}x`,
    `Bearer ${tokenOf("node").toUpperCase()}`,
    `Bearer ${tokenOf("node")} ${tokenOf("node")}`,
  ])("that isn't in the file is refused: %s", (authorization) => {
    const error = refusal(() => scopeIn(access, authorization, "read"));
    expect(error).toMatchObject({ code: "unauthenticated", outcome: "not_applied" });
    expect(error.retryable).toBe(false);
  });

  test("that nodes show each other is the first one in the file with the `node` right", () => {
    const second = { name: "next", right: "node", token: "n".repeat(16) };
    const { tokens } = accessContent;
    expect(new Access({ tokens: [...tokens, second] }).nodeToken).toBe(tokenOf("node"));
    const turned = new Access({ tokens: [second, ...tokens] });
    expect(turned.nodeToken).toBe(second.token);
    scopeIn(turned, `Bearer ${tokenOf("node")}`, "node");
  });
});

describe("a token that lists logs", () => {
  const orders = { name: "orders", right: "write", token: "o".repeat(16) };
  const scopeOf = (logs: unknown, needed: Right = "write"): LogScope => {
    const access = new Access({ tokens: [...accessContent.tokens, { ...orders, logs }] });
    return scopeIn(access, `Bearer ${orders.token}`, needed);
  };

  test("may only use these logs, and not change the cluster", () => {
    const scope = scopeOf(["orders", "audit-*"]);
    expect(["orders", "audit-", "audit-1"].filter((log) => !scope.has(log))).toEqual([]);
    expect(["default", "orders2", "audit", "Orders"].filter((log) => scope.has(log))).toEqual([]);
    expect(() => scope.check("default")).toThrow(refusedWith("permission-denied", '"default"'));
    expect(() => scope.checkWhole()).toThrow(refusedWith("permission-denied", "orders"));
    const dotted = scopeOf(["a.b", "c.*"]);
    expect(["a.b", "axb", "a.b.c", "c.1", "c-1"].filter((log) => dotted.has(log))).toEqual([
      "a.b",
      "c.1",
    ]);
    expect(scopeOf(["*"]).has("anything")).toBe(true);
    expect(scopeOf([]).has("default")).toBe(false);
    expect(scopeOf(undefined).isWhole).toBe(true);
  });

  test.each([["orders"], [{}], [["a b"]], [["a*b"]], [[""]], [[7]]])("refuses %j", (logs) => {
    expect(() => scopeOf(logs)).toThrow(refusedWith("invalid-request", "logs"));
  });
});

test("a caller without a token or certificate may use no log", () => {
  const scope = new LogScope([]);
  expect([scope.isWhole, scope.has("default")]).toEqual([false, false]);
});

/** The caller's highest right, or the reason why it has none. */
function rightOf(access: Access, caller: Caller, authorization?: string): string {
  const allowed = rights.filter((needed) => {
    try {
      scopeIn(access, authorization, needed, caller);
      return true;
    } catch {
      return false;
    }
  });
  return allowed.at(-1) ?? refusal(() => scopeIn(access, authorization, "read", caller)).message;
}

describe("a certificate", () => {
  const certificate = (name: string, right: string): object => ({ name, right, certificate: name });
  const tokens = [
    ...accessContent.tokens,
    certificate("orders.clients.example", "write"),
    { name: "reports", right: "read", certificate: "Reports of 2026" },
  ];
  const listed = { tokens };
  const plain: Caller = { isSecure: false };
  const unnamed: Caller = { isSecure: true };
  const callers = new Map<string, Caller>();
  const caller = (name: string): Caller => callers.get(name) ?? unnamed;

  beforeAll(async () => {
    const authority = await TestAuthority.make();
    const add = async (name: string, made: Promise<TlsParts>): Promise<void> => {
      const certificate = new X509Certificate((await made).cert);
      callers.set(name, { isSecure: true, certificate });
    };
    await add("node", authority.node());
    await add("reports", authority.client("Reports of 2026", { names: [] }));
    await add("false node", authority.client("node.proglog", { names: [] }));
    await add("wildcard", authority.client("*.proglog"));
    for (const name of ["orders.clients.example", "strange.example", "*.clients.example"]) {
      await add(name, authority.client(name));
    }
  });

  test("has the right of its entry in the file, by its DNS name or else its common name", () => {
    const access = new Access(listed, { requiresTls: true });
    expect(rightOf(access, caller("orders.clients.example"))).toBe("write");
    expect(rightOf(access, caller("reports"))).toBe("read");
    expect(rightOf(access, caller("node"))).toBe("node");
    const unlisted = "The certificate isn't in this node's access file.";
    for (const name of ["strange.example", "*.clients.example", "false node", "wildcard"]) {
      expect(rightOf(access, caller(name)), name).toBe(unlisted);
    }
  });

  test("and a token together give the higher right", () => {
    const access = new Access(listed, { requiresTls: true });
    const orders = caller("orders.clients.example");
    expect(rightOf(access, orders, bearer("read").authorization)).toBe("write");
    expect(rightOf(access, orders, bearer("admin").authorization)).toBe("admin");
    expect(rightOf(access, orders, "Bearer unknown")).toBe("write");
    expect(rightOf(access, unnamed, bearer("read").authorization)).toBe("read");
  });

  const given = (["read", "write", "admin"] as const).flatMap((right) =>
    [["a"], ["a", "b"], [], undefined].map((logs) => ({ right, logs })),
  );

  test.each(given)("and a token together allow what either of them allows: %j", (certified) => {
    for (const tokened of given) {
      const token = "t".repeat(16);
      const entries = [
        { name: "by-token", token, ...tokened },
        { name: "by-certificate", certificate: "strange.example", ...certified },
      ];
      const access = new Access({ tokens: [...tokens, ...entries] }, { requiresTls: true });
      for (const needed of rights) {
        const fit = [tokened, certified].filter(
          ({ right }) => rights.indexOf(right) >= rights.indexOf(needed),
        );
        const check = (): LogScope =>
          scopeIn(access, `Bearer ${token}`, needed, caller("strange.example"));
        const what = JSON.stringify({ tokened, needed });
        if (fit.length === 0) {
          expect(refusal(check).code, what).toBe("permission-denied");
          continue;
        }
        const mayUse = (log: string): boolean =>
          fit.some(({ logs }) => logs === undefined || logs.includes(log));
        const asked = ["a", "b", "default"];
        expect(
          asked.filter((log) => check().has(log)),
          what,
        ).toEqual(asked.filter(mayUse));
        expect(check().isWhole, what).toBe(fit.some(({ logs }) => logs === undefined));
      }
    }
  });

  test("that isn't valid is refused, even with a token", () => {
    const expired: Caller = { isSecure: true, fault: "has expired" };
    for (const requiresTls of [true, false]) {
      const access = new Access(listed, { requiresTls });
      expect(rightOf(access, expired, bearer("node").authorization)).toBe(
        "The caller's certificate has expired.",
      );
    }
  });

  test("is enough without an access file, and only a node's certificate can act as a node", () => {
    const access = new Access(undefined, { requiresTls: true });
    expect(rightOf(access, caller("strange.example"))).toBe("admin");
    expect(rightOf(access, caller("false node"))).toBe("admin");
    expect(rightOf(access, caller("wildcard"))).toBe("admin");
    expect(rightOf(access, caller("node"))).toBe("node");
    expect(rightOf(access, unnamed)).toMatch(/requires a certificate/);
    expect(rightOf(access, plain)).toMatch(/^This port requires TLS\. Use https/);
  });

  test("isn't needed while callers without TLS are still accepted", () => {
    const open = new Access(undefined, { requiresTls: false });
    expect(rightOf(open, plain)).toBe("node");
    const access = new Access(listed, { requiresTls: false });
    expect(rightOf(access, plain, bearer("node").authorization)).toBe("node");
    expect(rightOf(access, caller("node"))).toBe("node");
    expect(rightOf(access, plain)).toMatch(/requires a token/);
  });

  test("is needed to act as a node if TLS is required, so a stolen token isn't enough", () => {
    const access = new Access(listed, { requiresTls: true });
    expect(rightOf(access, unnamed, bearer("node").authorization)).toBe("admin");
    expect(new Access({ tokens: [] }, { requiresTls: true }).nodeToken).toBeUndefined();
  });

  test("never reduces a caller's rights until the file is enforced, and neither does a token", () => {
    const file = { ...listed, enforce: false };
    const access = new Access(file);
    expect(access.nodeToken).toBe(tokenOf("node"));
    for (const shown of [undefined, "Bearer unknown", bearer("read").authorization]) {
      expect(rightOf(access, plain, shown)).toBe("node");
    }
    const secure = new Access(file, { requiresTls: true });
    expect(rightOf(secure, caller("reports"))).toBe("admin");
    expect(rightOf(secure, unnamed, bearer("write").authorization)).toBe("write");
    expect(rightOf(secure, unnamed)).toMatch(/requires a certificate/);
    expect(rightOf(secure, plain, bearer("node").authorization)).toMatch(/requires TLS/);
  });
});

describe("an access file", () => {
  const node = { name: "nodes", right: "node", token: "secret-secret-secret" };
  const other = (fields: object): object => ({
    tokens: [node, { name: "a", right: "read" satisfies Right, token: "t".repeat(16), ...fields }],
  });

  test.each([
    [null, 'needs a list under "tokens"'],
    [[], 'needs a list under "tokens"'],
    [{ tokens: {} }, 'needs a list under "tokens"'],
    [{ tokens: [] }, 'needs a token with the "node" permission'],
    [{ tokens: [node], users: [] }, "has a top-level key other than tokens"],
    [{ tokens: [node], enforce: "no" }, 'needs true or false for "enforce"'],
    [other({ certificate: "a.example" }), "has both a token and a certificate in entry 2"],
    [other({ token: undefined, certificate: "" }), "needs the DNS name or common name"],
    [
      other({ token: undefined, certificate: "a.example", right: "node" }),
      `can't give the "node" permission to the certificate in entry 2`,
    ],
    [{ tokens: [node, node] }, "has the name of entry 2 twice"],
    [other({ token: node.token }), "has the token of entry 2 twice"],
    [other({ token: "short" }), "needs a token in entry 2, of 16"],
    [other({ token: 1234567890123456 }), "needs a token in entry 2, of 16"],
    [other({ token: "spaces are not in tokens" }), "needs a token in entry 2"],
    [
      other({ right: "root" }),
      'needs the field "right" in entry 2, set to one of read, write, admin, node',
    ],
    [other({ name: "" }), "needs a name in entry 2"],
    [
      other({ until: "tomorrow" }),
      "has a field other than name, right, token, certificate, issuer, claims, scope, logs and keys in entry 2",
    ],
    [
      { tokens: [{ ...node, logs: ["a"] }] },
      `can't limit the "node" permission to some logs in entry 1`,
    ],
    [{ tokens: [node, "token"] }, "needs a name in entry 2"],
    // A token in the wrong place, because a colon is missing or two fields are swapped.
    [{ tokens: [node], [node.token]: "node" }, "has a top-level key other"],
    [other({ [`token ${node.token}`]: null }), "has a field other"],
    [other({ name: node.token, token: "a" }), "needs a token in entry 2"],
    [other({ name: node.token, right: "" }), 'needs the field "right" in entry 2'],
    [
      {
        tokens: [
          { ...node, name: node.token },
          { ...node, name: node.token },
        ],
      },
      "twice",
    ],
  ])("is refused with a reason that doesn't show a token: %j", (content, why) => {
    const error = refusal(() => new Access(content));
    expect(error.code).toBe("invalid-request");
    expect(error.message).toContain(why);
    for (const secret of [node.token, "t".repeat(16), "spaces are"]) {
      expect(error.message).not.toContain(secret);
    }
  });
});
