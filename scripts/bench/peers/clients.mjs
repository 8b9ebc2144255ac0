/**
 * The usual Node.js clients of NATS and Redis, behind the methods of proglog's client that the
 * benchmark calls. Each keeps as many appends in flight as proglog's `ready()` allows.
 */
import { loadPeerPackage } from "./load-package.mjs";

const waitingMax = 4096;
/** How many records a reader asks for at once. */
const pageRecords = 4096;
const stream = "bench";

/** @param append Resolves when the server has acknowledged a value. */
function producer(append) {
  let waiting = 0;
  let wake;
  const answered = () => {
    waiting -= 1;
    wake?.();
    wake = undefined;
  };
  const nextAnswer = () => new Promise((resolve) => (wake = resolve));
  return {
    produce(value) {
      waiting += 1;
      const answer = append(value);
      answer.then(answered, answered);
      return answer;
    },
    ready: () => (waiting < waitingMax ? undefined : nextAnswer()),
    async flush() {
      while (waiting > 0) await nextAnswer();
    },
  };
}

export const clients = {
  /** peers.ts has created the stream. */
  async nats(servers) {
    const { connect } = loadPeerPackage("@nats-io/transport-node");
    const connection = await connect({ servers, ignoreClusterUpdates: true, noAsyncTraces: true });
    const jetstream = loadPeerPackage("@nats-io/jetstream").jetstream(connection, {
      timeout: 30_000,
    });
    return {
      ...producer((value) => jetstream.publish(stream, value)),
      async *consume() {
        let rest = (await (await jetstream.streams.get(stream)).info()).state.messages;
        // An ordered consumer sends no acknowledgements.
        const consumer = await jetstream.consumers.get(stream);
        const messages = await consumer.consume({ max_messages: pageRecords });
        try {
          for await (const { data } of messages) {
            yield { value: data };
            rest -= 1;
            if (rest === 0) return;
          }
        } finally {
          await messages.close();
        }
      },
    };
  },

  async redis([server]) {
    const { Redis } = loadPeerPackage("ioredis");
    const redis = new Redis(`redis://${server}`, { enableAutoPipelining: true });
    return {
      ...producer((value) => redis.xadd(stream, "*", "v", value)),
      async *consume() {
        for (let from = "-"; ;) {
          const page = await redis.xrangeBuffer(stream, from, "+", "COUNT", pageRecords);
          if (page.length === 0) return;
          for (const [, [, value]] of page) yield { value };
          from = `(${page.at(-1)[0]}`;
        }
      },
    };
  },
};
