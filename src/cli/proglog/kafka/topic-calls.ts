/**
 * The CLI's calls for Kafka topics and consumer groups. Programs use a Kafka client or REST, so the
 * package doesn't export them.
 */
import type {
  GroupDescription,
  GroupReset,
  GroupsPage,
  GroupSummary,
  ResetGroupRequest,
  TopicDescription,
  TopicsPage,
} from "../../../common/api/kafka/topics.ts";
import type { CallOptions, Calls } from "../../../client/core/calls/calls.ts";
import { partsOf } from "../../../client/core/logs/log-base.ts";

export class TopicCalls {
  readonly #calls: Calls;
  readonly #options: CallOptions;

  /** @param options Apply to each call. */
  constructor(client: object, options: CallOptions) {
    this.#calls = partsOf(client).calls;
    this.#options = options;
  }

  async topics(prefix?: string): Promise<TopicDescription[]> {
    return this.#calls.run(this.#options, [], async (limits) => {
      const topics: TopicDescription[] = [];
      for (let after: string | null | undefined; after !== null;) {
        const page: TopicsPage = await this.#calls.ask("listTopics", { prefix, after }, limits);
        topics.push(...page.topics);
        after = page.next;
      }
      return topics;
    });
  }

  async topic(log: string): Promise<TopicDescription> {
    const calls = this.#calls;
    return calls.run(this.#options, [], async (limits) => calls.ask("findTopic", { log }, limits));
  }

  /** @param log Only the groups of this topic. */
  async groups(log?: string): Promise<GroupSummary[]> {
    return this.#calls.run(this.#options, [], async (limits) => {
      const groups: GroupSummary[] = [];
      for (let after: string | null | undefined; after !== null;) {
        const page: GroupsPage = await this.#calls.ask("listGroups", { log, after }, limits);
        groups.push(...page.groups);
        after = page.next;
      }
      return groups;
    });
  }

  async group(name: string): Promise<GroupDescription> {
    const calls = this.#calls;
    return calls.run(this.#options, [], async (limits) => calls.ask("findGroup", { name }, limits));
  }

  async reset(request: ResetGroupRequest): Promise<GroupReset> {
    const calls = this.#calls;
    return calls.change(this.#options, [], async (one) => calls.ask("resetGroup", request, one));
  }
}
