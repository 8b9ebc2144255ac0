/** When a connection keeps its process alive. */
import { expect, test, vi } from "vitest";

import { keepProcess } from "../../../../src/wire/link/client-internals.ts";
import { streamInterceptorOf } from "../../../../src/wire/link/stream-interceptor.ts";

test("a call takes a reference to its session only after an idle stream has dropped it", () => {
  const session = { remoteSettings: {}, on: vi.fn(), ref: vi.fn(), unref: vi.fn() };
  const transport = { session, activeCalls: new Set(["stream"]) };
  const intercept = streamInterceptorOf(transport as never, { streamsMax: Infinity });
  const call = () => intercept({} as never, () => ({ http2Stream: { on: vi.fn() } }) as never);
  call();
  expect(session.ref).not.toHaveBeenCalled();
  keepProcess({ decoder: {}, transport }, false);
  call();
  call();
  expect([session.unref.mock.calls.length, session.ref.mock.calls.length]).toEqual([1, 1]);
});
