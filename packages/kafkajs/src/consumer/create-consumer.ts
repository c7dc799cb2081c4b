import { EARLIEST, isRetriable } from "@naru/client/parts";
import type {
  Consumer,
  ConsumerConfig,
  ConsumerSubscribeTopic,
  ConsumerSubscribeTopics,
  TopicPartitionOffsetAndMetadata,
} from "../../types/index.js";
import { describeGroup } from "../admin/groups.ts";
import { listTopics } from "../admin/topics.ts";
import { assignerCluster } from "../assigners/assigner-cluster.ts";
import { byTopic, PartitionAssigners } from "../assigners/partition-assigners.ts";
import { ClusterLink, type KafkaContext } from "../cluster/cluster-link.ts";
import { followTopics } from "../cluster/topic-metadata.ts";
import { check, checkEach, isText, shown } from "../errors/check.ts";
import { KafkaJSProtocolError } from "../errors/error-classes.ts";
import { protocolError, translate } from "../errors/translate.ts";
import { ConsumerLifecycle } from "./lifecycle.ts";
import { nonRetriable } from "./failures.ts";
import { nameOf, offsetLists, validatedOffset } from "./offset-lists.ts";
import { settingsOf } from "./consumer-settings.ts";
import type { PartitionChoice } from "./flow-control.ts";

/** Creates a KafkaJS consumer. As in KafkaJS, its methods do not depend on `this`. */
export function createConsumer(context: KafkaContext, config: ConsumerConfig): Consumer {
  const settings = settingsOf(config);
  // As in KafkaJS, a consumer without `retry` has five retries, regardless of the Kafka's setting.
  const {
    groupId,
    retry = { retries: 5 },
    partitionAssigners = [PartitionAssigners.roundRobin],
  } = config;
  const link = new ClusterLink(context, "consumer", { ...config, retry });
  const { logger, events } = link;
  const cluster = assignerCluster(link, { isCommittedOnly: !config.readUncommitted });
  const life = new ConsumerLifecycle(
    link,
    settings,
    partitionAssigners.map((create) => create({ groupId, logger, cluster })),
  );
  const pauseOrResume =
    (verb: "pause" | "resume") =>
    (topicPartitions: PartitionChoice[] = []): void => {
      checkChoices(topicPartitions, verb);
      const isPaused = verb === "pause";
      initialized(life.flowControl).set(topicPartitions, { isPaused });
      logger
        .namespace("ConsumerGroup")
        .info(
          `${isPaused ? "Pausing" : "Resuming"} fetching from ${topicPartitions.length} topics`,
          { topicPartitions },
        );
    };
  return {
    connect: () => life.connect(),
    disconnect: () => life.disconnect(),
    subscribe: (subscription) => subscribe(link, life, subscription),
    stop: () => life.stop(),
    run: (runConfig = {}) => life.run(runConfig),
    commitOffsets: (offsets) => commitOffsets(link, life, offsets),
    seek(given) {
      const place = validatedOffset(given, EARLIEST);
      const flowControl = initialized(life.flowControl);
      const group = life.current?.group;
      const name = nameOf(place);
      if (!group?.dispatcher.isCallerStale(name)) flowControl.seek(name, place.offset);
    },
    describeGroup: () => describeGroup(link, groupId),
    pause: pauseOrResume("pause"),
    paused() {
      const start = life.current;
      const paused =
        start?.group?.assignment.filter((each) => start.flowControl.isPaused(each)) ?? [];
      return Object.entries(byTopic(paused)).map(([topic, partitions]) => ({ topic, partitions }));
    },
    resume: pauseOrResume("resume"),
    on: events.on,
    events: events.names<"consumer">(),
    logger: () => logger,
  };
}

function initialized<State>(state: State | undefined): State {
  check(state, "Consumer group was not initialized, consumer#run must be called first");
  return state;
}

async function subscribe(
  link: ClusterLink,
  life: ConsumerLifecycle,
  {
    topic,
    topics,
    fromBeginning = false,
  }: Partial<ConsumerSubscribeTopic & ConsumerSubscribeTopics>,
): Promise<void> {
  check(life.current === undefined, "Cannot subscribe to topic while consumer is running");
  check(topic || topics, 'Missing required argument "topics"');
  const wanted = topics ?? [topic!];
  check(Array.isArray(wanted), 'Argument "topics" must be an array');
  checkEach(
    wanted,
    (each) => isText(each) || each instanceof RegExp,
    (each) =>
      `Invalid topic ${String(each)} (${typeof each}), the topic name has to be a String or a RegExp`,
  );
  const existing = wanted.every(isText) ? [] : await listTopics(link);
  // Use `search`, because `test` with the g flag is stateful and would skip every other topic.
  const names = wanted.flatMap((each) =>
    isText(each) ? each : existing.filter((name) => name.search(each) >= 0),
  );
  const added = names.filter((name) => !life.subscriptions.has(name));
  // Subscribe before the metadata request, because applications call `run` without awaiting this.
  for (const name of names) life.subscriptions.set(name, fromBeginning);
  try {
    await followTopics(link, names);
  } catch (error) {
    // The application may catch this and run with its other topics. This one would fail every join.
    if (error instanceof KafkaJSProtocolError && !error.retriable)
      for (const name of added) life.subscriptions.delete(name);
    throw error;
  }
}

async function commitOffsets(
  link: ClusterLink,
  life: ConsumerLifecycle,
  given: TopicPartitionOffsetAndMetadata[] = [],
): Promise<void> {
  const offsets = given.map(({ metadata = null, ...rest }) => {
    const place = validatedOffset(rest);
    check(
      metadata === null || isText(metadata),
      `Invalid offset metadata, expected string or null, received ${metadata}`,
    );
    return { ...place, offset: String(place.offset), metadata };
  });
  const start = initialized(life.current);
  await start.joined;
  try {
    // Reject it here. The coordinator would accept it, because the member has since rejoined.
    if (offsets.some((place) => start.group?.dispatcher.isCallerStale(nameOf(place))))
      throw protocolError("REBALANCE_IN_PROGRESS");
    await start.group?.commits.commit(offsetLists(offsets));
  } catch (thrown) {
    const error = translate(thrown);
    if (isRetriable(error)) throw link.retry.exceeded(error);
    // Keep the `type`, so that a commit rejected by a rebalance does not crash the consumer.
    throw Object.assign(nonRetriable(error), "type" in error && { type: error.type });
  }
}

function checkChoices(choices: readonly (PartitionChoice | undefined)[], verb: string): void {
  for (const choice of choices) {
    check(choice?.topic, `Invalid topic ${shown(choice)}`);
    const { partitions = [] } = choice;
    const isRight = Array.isArray(partitions) && !partitions.map(Number).some(Number.isNaN);
    check(
      isRight,
      `Array of valid partitions required to ${verb} specific partitions instead of ${String(partitions)}`,
    );
  }
}
