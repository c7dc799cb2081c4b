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
import { check, checkEach, isText, formatArgument } from "../errors/check.ts";
import { KafkaJSProtocolError } from "../errors/error-classes.ts";
import { protocolError, translate } from "../errors/translate.ts";
import { ConsumerLifecycle } from "./lifecycle.ts";
import { nonRetriable } from "./failures.ts";
import { nameOf, offsetLists, validatedOffset } from "./offset-lists.ts";
import { settingsOf } from "./consumer-settings.ts";
import type { PartitionSelection } from "./flow-control.ts";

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
  const lifecycle = new ConsumerLifecycle(
    link,
    settings,
    partitionAssigners.map((create) => create({ groupId, logger, cluster })),
  );

  const pauseOrResume =
    (verb: "pause" | "resume") =>
    (topicPartitions: PartitionSelection[] = []): void => {
      checkSelections(topicPartitions, verb);
      const isPaused = verb === "pause";
      requireInitialized(lifecycle.flowControl).setPaused(topicPartitions, { isPaused });
      logger
        .namespace("ConsumerGroup")
        .info(
          `${isPaused ? "Pausing" : "Resuming"} fetching from ${topicPartitions.length} topics`,
          { topicPartitions },
        );
    };

  return {
    connect: () => lifecycle.connect(),
    disconnect: () => lifecycle.disconnect(),
    subscribe: (subscription) => subscribe(link, lifecycle, subscription),
    stop: () => lifecycle.stop(),
    run: (runConfig = {}) => lifecycle.run(runConfig),
    commitOffsets: (offsets) => commitOffsets(link, lifecycle, offsets),
    seek(target) {
      const seekTarget = validatedOffset(target, EARLIEST);
      const flowControl = requireInitialized(lifecycle.flowControl);
      const group = lifecycle.current?.group;
      const name = nameOf(seekTarget);
      if (!group?.dispatcher.isCallerStale(name)) flowControl.seek(name, seekTarget.offset);
    },
    describeGroup: () => describeGroup(link, groupId),
    pause: pauseOrResume("pause"),
    paused() {
      const currentRun = lifecycle.current;
      const paused =
        currentRun?.group?.assignment.filter((each) => currentRun.flowControl.isPaused(each)) ?? [];
      return Object.entries(byTopic(paused)).map(([topic, partitions]) => ({ topic, partitions }));
    },
    resume: pauseOrResume("resume"),
    on: events.on,
    events: events.names<"consumer">(),
    logger: () => logger,
  };
}

function requireInitialized<State>(state: State | undefined): State {
  check(state, "Consumer group was not initialized, consumer#run must be called first");
  return state;
}

async function subscribe(
  link: ClusterLink,
  lifecycle: ConsumerLifecycle,
  {
    topic,
    topics,
    fromBeginning = false,
  }: Partial<ConsumerSubscribeTopic & ConsumerSubscribeTopics>,
): Promise<void> {
  check(lifecycle.current === undefined, "Cannot subscribe to topic while consumer is running");
  check(topic || topics, 'Missing required argument "topics"');
  const requested = topics ?? [topic!];
  check(Array.isArray(requested), 'Argument "topics" must be an array');
  checkEach(
    requested,
    (each) => isText(each) || each instanceof RegExp,
    (each) =>
      `Invalid topic ${String(each)} (${typeof each}), the topic name has to be a String or a RegExp`,
  );

  const existing = requested.every(isText) ? [] : await listTopics(link);
  // Use `search`, because `test` with the g flag is stateful and would skip every other topic.
  const names = requested.flatMap((each) =>
    isText(each) ? each : existing.filter((name) => name.search(each) >= 0),
  );

  const added = names.filter((name) => !lifecycle.subscriptions.has(name));
  // Subscribe before the metadata request, because applications call `run` without awaiting this.
  for (const name of names) lifecycle.subscriptions.set(name, fromBeginning);
  try {
    await followTopics(link, names);
  } catch (error) {
    // The application may catch this and run with its other topics. This one would fail every join.
    if (error instanceof KafkaJSProtocolError && !error.retriable)
      for (const name of added) lifecycle.subscriptions.delete(name);
    throw error;
  }
}

async function commitOffsets(
  link: ClusterLink,
  lifecycle: ConsumerLifecycle,
  requested: TopicPartitionOffsetAndMetadata[] = [],
): Promise<void> {
  const offsets = requested.map(({ metadata = null, ...rest }) => {
    const entry = validatedOffset(rest);
    check(
      metadata === null || isText(metadata),
      `Invalid offset metadata, expected string or null, received ${metadata}`,
    );
    return { ...entry, offset: String(entry.offset), metadata };
  });

  const currentRun = requireInitialized(lifecycle.current);
  await currentRun.joined;
  try {
    // Reject it here. The coordinator would accept it, because the member has since rejoined.
    if (offsets.some((entry) => currentRun.group?.dispatcher.isCallerStale(nameOf(entry))))
      throw protocolError("REBALANCE_IN_PROGRESS");
    await currentRun.group?.commits.commit(offsetLists(offsets));
  } catch (thrown) {
    const error = translate(thrown);
    if (isRetriable(error)) throw link.retry.retriesExceededError(error);
    // Keep the `type`, so that a commit rejected by a rebalance does not crash the consumer.
    throw Object.assign(nonRetriable(error), "type" in error && { type: error.type });
  }
}

function checkSelections(
  selections: readonly (PartitionSelection | undefined)[],
  verb: string,
): void {
  for (const selection of selections) {
    check(selection?.topic, `Invalid topic ${formatArgument(selection)}`);
    const { partitions = [] } = selection;
    const isValid = Array.isArray(partitions) && !partitions.map(Number).some(Number.isNaN);
    check(
      isValid,
      `Array of valid partitions required to ${verb} specific partitions instead of ${String(partitions)}`,
    );
  }
}
