import type { Kafka } from "@naru/client";
import type { DeadLetter } from "./dead-letter.ts";
import { DeadLettersError } from "./dead-letters-error.ts";
import { retryTopicsOf, type NamedRetryTopic } from "./retry-topic-names.ts";

/** Where a dead letter goes, and as what. */
export interface Route {
  readonly topic: string;
  readonly partitionCount: number;
  /** It is a retry topic of the record's source: the record goes on there, as failed once. */
  readonly isRetry: boolean;
  /** The one group that is to try it there; undefined when all that read the topic are. */
  readonly groupId: string | undefined;
}

interface Names {
  readonly topics: readonly string[];
  /** Groups, and whether they have members. */
  readonly groups: ReadonlyMap<string, boolean>;
}

/** Routes that are remembered. */
const ROUTE_COUNT_MAX = 1_000;

/** Finds where dead letters go: to the topic that was named, or to the first of their chain. */
export class Routes {
  readonly #kafka: Kafka;
  readonly #to: string | undefined;
  readonly #routes = new Map<string, Promise<Route>>();
  #names: Promise<Names> | undefined;

  constructor(kafka: Kafka, to: string | undefined) {
    this.#kafka = kafka;
    this.#to = to;
  }

  /** Rejects with NO_RETRY_TOPIC where names do not tell, and when the topic is not there. */
  of(letter: DeadLetter): Promise<Route> {
    const { topic, groupId } = letter.origin ?? {};
    const key = JSON.stringify([topic, groupId]);
    let route = this.#routes.get(key);
    if (route !== undefined) return route;
    // Anybody can write headers.
    if (this.#routes.size >= ROUTE_COUNT_MAX) this.#routes.clear();
    route = this.#find(letter);
    this.#routes.set(key, route);
    return route;
  }

  async #find(letter: DeadLetter): Promise<Route> {
    const { topic: source, groupId } = letter.origin ?? {};
    const own = source === undefined ? undefined : await this.#firstOf(source, groupId);
    const topic = this.#to ?? own?.name;
    if (topic === undefined) throw noRetryTopic(letter);
    const { partitions } = await this.#kafka.admin().describeTopic(topic);
    return {
      topic,
      partitionCount: partitions.length,
      isRetry: source !== undefined && retryTopicsOf(source, [topic]).length > 0,
      groupId: own === undefined ? undefined : groupId,
    };
  }

  /**
   * The first retry topic that the group reads, or the one that was named if it does. Others that
   * listen to the same source may have retry topics, too, and so may a chain of former times.
   */
  async #firstOf(
    source: string,
    groupId: string | undefined,
  ): Promise<NamedRetryTopic | undefined> {
    const isNamed = this.#to !== undefined;
    if (groupId === undefined || (isNamed && retryTopicsOf(source, [this.#to]).length === 0)) {
      return undefined;
    }
    this.#names ??= this.#askNames();
    const { topics, groups } = await this.#names;
    const known = retryTopicsOf(source, isNamed ? [this.#to] : topics).filter(({ suffix }) =>
      groups.has(groupId + suffix),
    );
    const read = known.find(({ suffix }) => groups.get(groupId + suffix));
    if (read !== undefined || known[0] === undefined) return read;
    const { name, suffix } = known[0];
    this.#kafka.logger.warn(
      `dead letters of ${source}: ${name} has no active consumer. The records stay there ` +
        `until a member of group ${groupId}${suffix} consumes them.`,
    );
    return known[0];
  }

  async #askNames(): Promise<Names> {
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

function noRetryTopic({ record, origin }: DeadLetter): DeadLettersError {
  const where = `${record.topic}-${record.partition} at offset ${record.offset}`;
  const source = origin === undefined ? "an unknown topic" : origin.topic;
  const of = origin?.groupId === undefined ? "" : ` of group ${origin.groupId}`;
  return new DeadLettersError(
    "NO_RETRY_TOPIC",
    `${where}: the record came from ${source}, and the first retry topic${of} cannot be ` +
      "determined. Nothing was sent. A destination topic is required.",
  );
}
