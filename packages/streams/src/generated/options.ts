// Generated from src/options/streams-configs.ts by `npm run gen`: change that file, not this one.

/** The keys of Kafka Streams, in camel case. */
export interface StreamsKeyOptions {
  /**
   * The name of the application: its group, the first part of its internal topics, and its state
   * folder.
   *
   * Kafka: `application.id`. No default.
   */
  readonly applicationId?: string | undefined;
  /**
   * With exactly_once_v2, results, changelogs and offsets are committed in one transaction.
   *
   * Kafka: `processing.guarantee`. Default: `at_least_once`.
   */
  readonly processingGuarantee?: "at_least_once" | "exactly_once_v2" | undefined;
  /**
   * none, all, naru, or a comma list of reuse.ktable.source.topics, merge.repartition.topics and
   * single.store.self.join. Changing it changes the internal topics.
   *
   * Kafka: `topology.optimization`. Default: `none`.
   */
  readonly topologyOptimization?: string | undefined;
  /**
   * The folder for stores and for each process's identity. Unless it is set, naru-streams in the
   * folder for temporary files.
   *
   * Kafka: `state.dir`. No default.
   */
  readonly stateDir?: string | undefined;
  /**
   * The type of stores that name none. Java's rocksDB means on disk, so sqlite, which needs Node
   * 22.13.
   *
   * Kafka: `default.dsl.store`. Default: `sqlite`.
   */
  readonly defaultDslStore?: "sqlite" | "rocksDB" | "in_memory" | undefined;
  /**
   * The host:port at which this instance answers queries. Other instances name it for keys that
   * are here.
   *
   * Kafka: `application.server`. No default.
   */
  readonly applicationServer?: string | undefined;
  /**
   * The start of reading in a source topic for which the application has no offset.
   *
   * Kafka: `auto.offset.reset`. Default: `earliest`.
   */
  readonly autoOffsetReset?: "earliest" | "latest" | undefined;
  /**
   * The longest time between commits; with exactly_once_v2 it is 100 unless it is set. A commit
   * also comes when 8 MiB of changed rows wait for it.
   *
   * Kafka: `commit.interval.ms`. Default: `30000`.
   */
  readonly commitIntervalMs?: number | undefined;
  /**
   * The size of the record cache over all stores. It keeps a key's updates back until a commit,
   * or until its task has nothing left to read. With 0 every update goes out.
   *
   * Kafka: `statestore.cache.max.bytes`. Default: `10485760`.
   */
  readonly statestoreCacheMaxBytes?: number | undefined;
  /**
   * The number of records in a task's queue above which their partition is paused.
   *
   * Kafka: `buffered.records.per.partition`. Default: `1000`.
   */
  readonly bufferedRecordsPerPartition?: number | undefined;
  /**
   * How long a task waits for records in an empty partition before it goes on with the others.
   * With 0 it waits only for those that lie on the broker already, with -1 never.
   *
   * Kafka: `max.task.idle.ms`. Default: `0`.
   */
  readonly maxTaskIdleMs?: number | undefined;
  /**
   * How long errors that may pass, such as timeouts, may go on before the instance fails.
   *
   * Kafka: `task.timeout.ms`. Default: `300000`.
   */
  readonly taskTimeoutMs?: number | undefined;
  /**
   * The replication factor of internal topics; -1 is the broker's default.
   *
   * Kafka: `replication.factor`. Default: `-1`.
   */
  readonly replicationFactor?: number | undefined;
  /**
   * How often committed records are deleted from repartition topics.
   *
   * Kafka: `repartition.purge.interval.ms`. Default: `30000`.
   */
  readonly repartitionPurgeIntervalMs?: number | undefined;
  /**
   * How long the files of a task are kept after it has moved to another instance.
   *
   * Kafka: `state.cleanup.delay.ms`. Default: `600000`.
   */
  readonly stateCleanupDelayMs?: number | undefined;
  /**
   * The time that is added to a window store's retention to give that of its changelog.
   *
   * Kafka: `windowstore.changelog.additional.retention.ms`. Default: `86400000`.
   */
  readonly windowstoreChangelogAdditionalRetentionMs?: number | undefined;
  /**
   * Whether a store or repartition topic with a generated name is refused (KIP-1111).
   *
   * Kafka: `ensure.explicit.internal.resource.naming`. Default: `false`.
   */
  readonly ensureExplicitInternalResourceNaming?: boolean | undefined;
  /**
   * The response to a record that a source's serde cannot read. In code also a function.
   *
   * Kafka: `deserialization.exception.handler`. Default: `fail`.
   */
  readonly deserializationExceptionHandler?: "fail" | "continue" | undefined;
  /**
   * The response to an error of a function in the topology (KIP-1033). In code also a function.
   *
   * Kafka: `processing.exception.handler`. Default: `fail`.
   */
  readonly processingExceptionHandler?: "fail" | "continue" | undefined;
  /**
   * The response to a result that cannot be serialized or that is refused, as for its size. In
   * code also a function.
   *
   * Kafka: `production.exception.handler`. Default: `fail`.
   */
  readonly productionExceptionHandler?: "fail" | "continue" | undefined;
  /**
   * The topic that gets the input record of each failure, with the error in its headers
   * (KIP-1034).
   *
   * Kafka: `errors.dead.letter.queue.topic.name`. No default.
   */
  readonly errorsDeadLetterQueueTopicName?: string | undefined;
  /**
   * Only 1 is accepted: an instance is one event loop. Start more processes.
   *
   * Kafka: `num.stream.threads`. Default: `1`.
   */
  readonly numStreamThreads?: number | undefined;
  /**
   * The protocol by which instances divide the tasks.
   *
   * Kafka: `group.protocol`. Default: `classic`.
   */
  readonly groupProtocol?: "classic" | undefined;
}
