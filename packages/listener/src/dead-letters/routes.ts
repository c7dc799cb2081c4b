import type { Kafka } from "@naru/client";
import { advise } from "@naru/runtime";
import type { DeadLetter, Origin } from "./dead-letter.ts";
import { DeadLettersError } from "./dead-letters-error.ts";
import { retryTopicsOf, type NamedRetryTopic } from "./retry-topic-names.ts";

/** The destination of a redriven dead letter. */
export interface Route {
  readonly topic: string;
  readonly partitionCount: number;
  /** Whether this is a retry topic of the record's source, so the record needs retry headers. */
  readonly isRetry: boolean;
  /** The only group that should retry the record, or undefined for all groups on the topic. */
  readonly groupId: string | undefined;
}

interface TopicsAndGroups {
  readonly topics: readonly string[];
  /** Whether each group has members, by group ID. */
  readonly groups: ReadonlyMap<string, boolean>;
}

/** Maximum number of cached routes. */
const ROUTE_COUNT_MAX = 1_000;

/** Resolves the destination of dead letters: the topic `to`, or else their first retry topic. */
export class Routes {
  readonly #kafka: Kafka;
  readonly #to: string | undefined;
  readonly #routes = new Map<string, Promise<Route>>();
  /** The route of the previous dead letter, which the next one usually shares. */
  #last: { readonly origin: Origin | undefined; readonly route: Promise<Route> } | undefined;
  #topicsAndGroups: Promise<TopicsAndGroups> | undefined;

  constructor(kafka: Kafka, to: string | undefined) {
    this.#kafka = kafka;
    this.#to = to;
  }

  /**
   * Rejects with NO_RETRY_TOPIC if no destination can be inferred. Also rejects if it is missing.
   */
  of(letter: DeadLetter): Promise<Route> {
    const { origin } = letter;
    const last = this.#last;
    if (last && last.origin?.topic === origin?.topic && last.origin?.groupId === origin?.groupId)
      return last.route;

    const key = JSON.stringify([origin?.topic, origin?.groupId]);
    // The key comes from untrusted headers, so the cache must be bounded.
    if (!this.#routes.has(key) && this.#routes.size >= ROUTE_COUNT_MAX) this.#routes.clear();
    const route = this.#routes.getOrInsertComputed(key, () => this.#find(letter));
    this.#last = { origin, route };
    return route;
  }

  async #find(letter: DeadLetter): Promise<Route> {
    const { topic: source, groupId } = letter.origin ?? {};
    const retryTopic =
      source === undefined ? undefined : await this.#firstRetryTopicOf(source, groupId);
    const topic = this.#to ?? retryTopic?.name;
    if (topic === undefined) throw noRetryTopicError(letter);
    const { partitions } = await this.#kafka.admin().describeTopic(topic);
    return {
      topic,
      partitionCount: partitions.length,
      isRetry: source !== undefined && retryTopicsOf(source, [topic]).length > 0,
      groupId: retryTopic === undefined ? undefined : groupId,
    };
  }

  /**
   * Returns the first retry topic that the group consumes. With `to`, only that topic is
   * considered. The group is checked because other listeners of the same source, or an earlier
   * configuration, may have retry topics too.
   */
  async #firstRetryTopicOf(
    source: string,
    groupId: string | undefined,
  ): Promise<NamedRetryTopic | undefined> {
    const hasExplicitTarget = this.#to !== undefined;
    if (
      groupId === undefined ||
      (hasExplicitTarget && retryTopicsOf(source, [this.#to]).length === 0)
    ) {
      return undefined;
    }

    this.#topicsAndGroups ??= this.#listTopicsAndGroups();
    const { topics, groups } = await this.#topicsAndGroups;
    const candidates = retryTopicsOf(source, hasExplicitTarget ? [this.#to] : topics).filter(
      ({ suffix }) => groups.has(groupId + suffix),
    );
    const activeTopic = candidates.find(({ suffix }) => groups.get(groupId + suffix));
    if (activeTopic !== undefined || candidates[0] === undefined) return activeTopic;

    const { name, suffix } = candidates[0];
    advise(
      this.#kafka,
      "NARU_RETRY_TOPIC_UNREAD",
      `dead letters of ${source}: ${name} has no active consumer. The records stay there ` +
        `until a member of group ${groupId}${suffix} consumes them.`,
    );
    return candidates[0];
  }

  async #listTopicsAndGroups(): Promise<TopicsAndGroups> {
    const admin = this.#kafka.admin();
    const [topics, groups] = await Promise.all([admin.listTopics(), admin.listGroups()]);
    return {
      topics: topics.map(({ name }) => name),
      groups: new Map(
        groups.map(({ groupId, groupState }) => [groupId, !/^(?:empty|dead)$/i.test(groupState)]),
      ),
    };
  }
}

function noRetryTopicError({ record, origin }: DeadLetter): DeadLettersError {
  const location = `${record.topic}-${record.partition} at offset ${record.offset}`;
  const source = origin === undefined ? "an unknown topic" : origin.topic;
  const groupText = origin?.groupId === undefined ? "" : ` of group ${origin.groupId}`;
  return new DeadLettersError(
    "NO_RETRY_TOPIC",
    `${location}: the record came from ${source}, and the first retry topic${groupText} cannot be ` +
      "determined. Nothing was sent. A destination topic is required.",
  );
}
