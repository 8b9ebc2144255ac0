/** When a client asks its token callback for a token. */
import { expect, test, vi } from "vitest";

import { TokenSource } from "../../../../src/client/core/servers/token.ts";
import { ManualClock, turns } from "../manual-clock.ts";

const { signal } = new AbortController();

function world() {
  const clock = new ManualClock();
  let count = 0;
  const ask = vi.fn<() => string | Promise<string>>(() => `t${(count += 1)}`);
  const source = new TokenSource(ask, clock);
  const send = vi.fn(async (token: string) => Promise.resolve(token));
  const call = async (good: string) =>
    source.call(send, (token) => (token === good ? undefined : "unauthenticated"), signal);
  return { clock, ask, source, send, call };
}

test("calls that are refused together share one new token", async () => {
  const { ask, call } = world();
  expect(await Promise.all(["t2", "t2", "t2"].map(call))).toEqual(["t2", "t2", "t2"]);
  expect(ask).toHaveBeenCalledTimes(2);
});

test("a call is repeated once, and never with the same token", async () => {
  const { ask, send, call } = world();
  await call("none");
  ask.mockReturnValue("same");
  await call("none");
  expect(send.mock.calls.flat()).toEqual(["t1", "t2", "same"]);
});

test("a call that waits outlives several tokens", async () => {
  const { clock, send, call } = world();
  send.mockImplementation(async (token) =>
    turns()
      .then(async () => clock.advance(2000))
      .then(() => token),
  );
  expect(await call("t4")).toBe("t4");
});

test("a stream gives up only if a replacement is refused at once", async () => {
  const { clock, source } = world();
  const refuse = async (afterMs: number, wasAccepted = false): Promise<boolean> => {
    const mayRetry = source.watchStream();
    await source.token();
    await turns();
    await clock.advance(afterMs);
    return mayRetry(wasAccepted);
  };
  const answers = [await refuse(0), await refuse(5000), await refuse(0, true), await refuse(0)];
  expect(answers).toEqual([true, true, true, false]);
});

test.each([
  ["throws", async () => Promise.reject(new Error("down")), "unavailable"],
  ["hangs", async () => new Promise<string>(() => undefined), "unavailable"],
  ["returns nothing", () => undefined as never, "unauthenticated"],
])("a function that %s is asked again later", async (_, answer, code) => {
  const { clock, ask, source } = world();
  ask.mockImplementationOnce(answer);
  const failure = source.token().catch((error: unknown) => error);
  await clock.advance(1);
  await clock.advance(10_000);
  expect(await failure).toMatchObject({ code, outcome: "not_applied" });
  await clock.advance(250);
  expect([await source.token(), clock.timerCount]).toEqual(["t1", 0]);
});

test("a stream that starts while the function fails survives its later token", async () => {
  const { clock, ask, source } = world();
  source.watchStream()(true);
  await turns();
  ask.mockRejectedValueOnce(new Error("down"));
  const mayRetry = source.watchStream();
  await turns();
  await clock.advance(5000);
  expect(mayRetry(false)).toBe(true);
});

test("a denial asks the function once, and keeps the token if the function fails", async () => {
  const { ask, source, send } = world();
  const deny = async () => source.call(send, () => "permission-denied", signal);
  expect(await Promise.all([deny(), deny()])).toEqual(["t2", "t2"]);
  ask.mockRejectedValue(new Error("down"));
  expect([await deny(), await source.token()]).toEqual(["t2", "t2"]);
  expect([ask.mock.calls.length, send.mock.calls.length]).toEqual([3, 5]);
});
