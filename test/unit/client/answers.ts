/** Fake answers to the API's operations, which replace a node or a whole transport in tests. */
import { Calls } from "../../../src/client/core/calls/calls.ts";
import type { CallsParts } from "../../../src/client/core/calls/calls.ts";
import { Servers } from "../../../src/client/core/servers/servers.ts";
import type { ServersParts } from "../../../src/client/core/servers/servers.ts";
import type { NodeCalls, RecordCalls } from "../../../src/client/grpc/node-calls.ts";
import type { Call, In, Limits, Name, Out } from "../../../src/common/api/operations.ts";
import type { Clock } from "../../../src/common/clock.ts";
import { randomFrom } from "../storage/simulated.ts";

export type Answers = { readonly [N in Name]?: (request: In<N>, one: Limits) => Promise<Out<N>> };

/** What a node answers: to operations, and to the calls about records. */
export type NodeAnswers = Answers & Partial<RecordCalls>;

function callOf(given: Answers): Call {
  const answers: Answers = { takeTicket: async () => Promise.resolve({ ticket: "1" }), ...given };
  return async (name, request, limits) => {
    const answer: Answers[typeof name] = answers[name];
    return answer?.(request, limits) ?? Promise.reject(new Error(`${name} has no answer`));
  };
}

export function nodeOf(answers: NodeAnswers): NodeCalls {
  return { ...answers, call: callOf(answers) } as unknown as NodeCalls;
}

/** Servers that belong to no cluster, and whose probes get these answers. */
export function serversOf(clock: Clock, more: Partial<ServersParts> = {}): Servers {
  const none = async () => Promise.resolve(undefined);
  const parts = { seeds: ["a"], clock, random: randomFrom(1), ask: none, probe: none };
  return new Servers({ ...parts, isPinged: true, ...more });
}

/** The calls of a client that makes a single try of each. */
export function callsOf(clock: Clock, answers: Answers, more: Partial<CallsParts> = {}): Calls {
  const call = callOf(answers);
  return new Calls({
    ...{ clock, random: randomFrom(1), readTimeoutMs: 1000, deliveryTimeoutMs: 5000 },
    // An endless pause ends a call.
    servers: serversOf(clock, {
      isPinged: false,
      random: { ...randomFrom(1), next: () => Infinity },
    }),
    transport: {
      call: async (_, ...asked) => call(...asked),
      findLog: async () => Promise.resolve({ id: 1, partitions: 1 }),
    },
    ...more,
  });
}
