/**
 * Adds a client's token to its requests. A server refuses a token before it does anything, so a
 * refused request can be sent again with a new one.
 */
import type { RefusalCode, TokenSource } from "../core/servers/token.ts";

const refusals: Readonly<Partial<Record<number, RefusalCode>>> = {
  401: "unauthenticated",
  403: "permission-denied",
};

export function fetchWith(
  send: typeof fetch,
  token: string | TokenSource | undefined,
): typeof fetch {
  if (token === undefined) return send;
  return async (input, init) => {
    let last: Response | undefined;
    const sendWith = async (text: string): Promise<Response> => {
      // Frees the connection of a refusal. With some frameworks' `fetch`, this never settles.
      last?.body?.cancel().catch(() => undefined);
      const headers = new Headers(init?.headers);
      headers.set("authorization", `Bearer ${text}`);
      last = await send(input, { ...init, headers });
      return last;
    };
    if (typeof token === "string") return sendWith(token);
    const signal = init?.signal ?? new AbortController().signal;
    return token.call(sendWith, ({ status }) => refusals[status], signal);
  };
}
