import type { Admin, TopicDescription, TopicPartition } from "@naru/client";
import { createWithFirstAccepted, isRecreated } from "@naru/client/parts";
import { ProtocolError } from "@naru/protocol";
import { advise, messageOf } from "@naru/runtime";
import { changelogTopic } from "../state/store-spec.ts";
import { codeOf, throwInvalidTopology, StreamsError } from "../streams-error.ts";
import { isInMemory, type TaskHost } from "../task/task-host.ts";
import { isGenerated } from "../topology/graph.ts";
import { topicsOf, type SubTopology } from "../topology/plan.ts";
import { raiseChangelogRetention } from "./changelog-retention.ts";
import { createDeadLetterTopic } from "./dead-letter-topic.ts";
import { internalTopics, type InternalTopic } from "./internal-topics.ts";
import { highestCount, partitionCounts } from "./co-partitioning.ts";
import { TopicFlow } from "./topic-flow.ts";
import { possibleOwners } from "./topic-owners.ts";

const RETENTION_KEYS = ["retention.ms", "retention.bytes"];

/** One task of the application, on any instance. */
export interface TaskLayout {
  /** Sub-topology and partition, as in "0_3". */
  readonly id: string;
  readonly subTopology: SubTopology;
  readonly partition: number;
  readonly partitions: readonly TopicPartition[];
}

/** The application's topics on the cluster, and the tasks derived from their partitions. */
export class TopicLayout {
  tasks: readonly TaskLayout[] = [];
  readonly internal: readonly InternalTopic[];
  readonly subTopologies: readonly SubTopology[];
  readonly flow: TopicFlow;
  readonly #host: TaskHost;
  readonly #admin: Admin;
  readonly #sourceTopics: readonly string[];
  #topics: ReadonlyMap<string, TopicDescription> = new Map();

  constructor(host: TaskHost, admin: Admin) {
    const { plan, settings } = host;
    this.#host = host;
    this.#admin = admin;
    this.internal = internalTopics(plan, settings);
    this.subTopologies = plan.subTopologies();
    this.flow = new TopicFlow(plan, settings.applicationId);
    this.#sourceTopics = topicsOf(
      "",
      this.subTopologies.flatMap(({ sources }) => sources.filter(({ isInternal }) => !isInternal)),
    );
    if (this.#sourceTopics.length === 0)
      throwInvalidTopology(
        "The topology has no source topic. Add one with builder.stream or builder.table.",
      );
    checkUnloggedStores(host, this.subTopologies);
    const unnamed = this.internal.map(({ name }) => name).filter(isGenerated);
    if (settings.ensureExplicitInternalResourceNaming && unnamed.length > 0) {
      throwInvalidTopology(
        `These topics have generated names: ${unnamed.join(", ")}. Give their operators a name and a store.`,
      );
    }
  }

  topic(name: string): TopicDescription | undefined {
    return this.#topics.get(name);
  }

  /** Validates all topics, raises the retention of changelogs, and creates the missing topics. */
  async prepare(): Promise<void> {
    const { topics, counts } = await this.#describeAndValidate();
    const missing = this.internal.filter(({ name }) => !topics.has(name));
    await this.#checkShiftedNames(missing);
    await Promise.all(
      this.internal
        .filter(({ name }) => topics.has(name))
        .map((topic) => raiseChangelogRetention(topic, this.#admin, this.#host.logger)),
    );

    const { replicationFactor } = this.#host.settings;
    await Promise.all(
      missing.map(({ name, configs: preferred, fallbackConfigs = [] }) =>
        createWithFirstAccepted([preferred, ...fallbackConfigs], (configs) =>
          this.#admin.createTopic({
            name,
            configs,
            replicationFactor,
            numPartitions: counts.get(name),
          }),
        ).catch(ignoreErrorCode("TOPIC_ALREADY_EXISTS")),
      ),
    );

    await this.refresh();
    await createDeadLetterTopic(this.#host, this.#admin, [...this.#topics.keys()]);
    await this.#warnOfUncompacted();
  }

  /** Refreshes topic metadata and tasks. Throws if a topic was deleted or no longer matches. */
  async refresh(): Promise<void> {
    const { topics, counts } = await this.#describeAndValidate();
    const deletedTopic = [...this.#topics.values()].find(({ name, topicId: before }) => {
      const now = topics.get(name)?.topicId;
      return now === undefined || isRecreated({ before, now });
    });
    if (deletedTopic !== undefined) {
      throw new StreamsError(
        "MISSING_SOURCE_TOPIC",
        `Topic ${deletedTopic.name} was deleted while the application was running. Restart to ` +
          "continue without that topic's records, or run 'naru streams reset' first to start " +
          "over.",
      );
    }

    const missingTopic = this.internal.find(({ name }) => !topics.has(name));
    if (missingTopic !== undefined)
      throw new ProtocolError(
        "UNKNOWN_TOPIC_OR_PARTITION",
        `Internal topic ${missingTopic.name} is missing from the broker's metadata.`,
      );

    this.#topics = topics;
    this.tasks = this.subTopologies
      .filter(({ isGlobal }) => !isGlobal)
      .flatMap((subTopology) => {
        const names = topicsOf(this.#host.settings.applicationId, subTopology.sources);
        return Array.from({ length: highestCount(names, counts) }, (_, partition) => {
          const partitions = names
            .filter((name) => partition < counts.get(name)!)
            .map((topic) => ({ topic, partition }));
          return { id: `${subTopology.id}_${partition}`, subTopology, partition, partitions };
        });
      });
  }

  async #describeAndValidate(): Promise<{
    topics: Map<string, TopicDescription>;
    counts: Map<string, number>;
  }> {
    const {
      plan,
      settings: { applicationId },
    } = this.#host;
    const names = [...this.#sourceTopics, ...this.internal.map(({ name }) => name)];
    const found = await Promise.all(
      names.map((name) =>
        this.#admin.describeTopic(name).catch(ignoreErrorCode("UNKNOWN_TOPIC_OR_PARTITION")),
      ),
    );
    const topics = new Map(
      found.filter((each) => each !== undefined).map((each) => [each.name, each]),
    );

    const missingSources = this.#sourceTopics.filter((name) => !topics.has(name));
    if (missingSources.length > 0) {
      throw new StreamsError(
        "MISSING_SOURCE_TOPIC",
        `A source topic does not exist: ${missingSources.join(", ")}. Create it first: naru topic ` +
          `create ${missingSources.join(" ")}`,
      );
    }

    const counts = partitionCounts(
      plan,
      applicationId,
      new Map(this.#sourceTopics.map((name) => [name, topics.get(name)!.partitions.length])),
    );
    for (const { name, changelogOf } of this.internal) {
      if (changelogOf !== undefined)
        counts.set(name, highestCount(topicsOf(applicationId, changelogOf.sources), counts));
      const count = topics.get(name)?.partitions.length;
      if (count === undefined || count === counts.get(name)) continue;
      throw new StreamsError(
        "WRONG_PARTITION_COUNT",
        `Internal topic ${name} has ${count} partitions, expected ${counts.get(name)}, so ` +
          "keys would be routed to the wrong state. Stop the application and run 'naru streams " +
          `reset ${applicationId}'. The application then reprocesses its input from the start.`,
      );
    }

    return { topics, counts };
  }

  /** Throws NAMES_SHIFTED if a missing topic may be the new name of an unused generated one. */
  async #checkShiftedNames(missing: readonly InternalTopic[]): Promise<void> {
    const { plan, settings } = this.#host;
    const { applicationId } = settings;
    const needed = missing
      .filter(({ name, changelogOf }) => isGenerated(name) || changelogOf !== undefined)
      .map(({ name }) => name);
    if (needed.length === 0) return;

    const all = (await this.#admin.listTopics()).map(({ name }) => name);
    // A store that is now restored from its source topic may have left its changelog behind.
    const own = [
      ...this.internal.map(({ name }) => name),
      ...plan.restoredFrom.keys().map((name) => changelogTopic(applicationId, { name })),
    ];
    const unused = all
      .filter((topic) => isGenerated(topic) && !own.includes(topic))
      .filter((topic) => needed.some(isGenerated) || topic.endsWith("-changelog"))
      .filter((topic) => possibleOwners(topic, all).includes(applicationId));
    if (unused.length === 0) return;

    const longerIds = (await this.#admin.listGroups())
      .map(({ groupId }) => groupId)
      .filter((id) => id.startsWith(`${applicationId}-`));
    const orphans = unused.filter(
      (topic) => !possibleOwners(topic, all).some((id) => longerIds.includes(id)),
    );
    if (orphans.length === 0) return;

    throw new StreamsError(
      "NAMES_SHIFTED",
      "Generated names have shifted, and state would be lost: the topology needs " +
        `${needed.join(", ")}, but the cluster has ${orphans.join(", ")}. An unnamed store was ` +
        "given a name, or an operator was added or removed upstream of it. To keep the state, " +
        'give the store its old name with { store: "..." }. If the store was removed on purpose, ' +
        `delete its topics. To start over, run 'naru streams reset ${applicationId}'.`,
    );
  }

  async #warnOfUncompacted(): Promise<void> {
    const { plan, logger } = this.#host;
    const resources = topicsOf("", [...plan.restoredFrom.values()]).map(
      (name) => ({ type: "topic", name }) as const,
    );

    try {
      for (const { name, entries } of await this.#admin.describeConfigs(resources)) {
        const policy = entries.get("cleanup.policy")?.value;
        const isUnlimited = RETENTION_KEYS.every((key) => entries.get(key)?.value === "-1");
        if (policy === "compact" || isUnlimited) continue;

        advise(
          { logger },
          "NARU_STREAMS_TOPIC_NOT_COMPACTED",
          `streams: topic ${name} serves as the changelog of its table, but its cleanup.policy ` +
            `is ${policy}, expected compact. Restoring would lose old rows.`,
        );
      }
    } catch (error) {
      logger.info(
        `streams: the cleanup.policy of the tables' topics was not checked. ${messageOf(error)}`,
      );
    }
  }
}

/** A transaction cannot include a store's file, so neither guarantee holds for such a store. */
function checkUnloggedStores({ plan, settings }: TaskHost, all: readonly SubTopology[]): void {
  const store = all
    .flatMap(({ stores }) => stores)
    .find(
      (each) =>
        each.logging === false && !isInMemory(each, settings) && !plan.restoredFrom.has(each.name),
    );
  if (store === undefined || settings.isGuaranteeSet) return;

  throwInvalidTopology(
    `Store ${store.name} has logging: false, so transactions do not cover it, and a crash can lose ` +
      "its last committed updates. Remove that option, or set processingGuarantee to accept the " +
      'risk. It is lower with "at_least_once", which commits less often than "exactly_once_v2".',
  );
}

function ignoreErrorCode(code: string): (error: unknown) => undefined {
  return (error) => {
    if (codeOf(error) !== code) throw error;
  };
}
