// Generated from src/options/streams-configs.ts by `npm run gen`. Edit that file, not this one.

/** Kafka Streams configuration keys, in camel case. */
export interface StreamsKeyOptions {
  /**
   * Application name. Used as the consumer group id, the prefix of internal topics and the name
   * of the state directory.
   *
   * Kafka: `application.id`. No default.
   */
  readonly applicationId?: string | undefined;
  /**
   * Processing guarantee. With exactly_once_v2, results, changelogs and offsets are committed in
   * one transaction. With at_least_once, the default in Java, a crash can count records twice.
   *
   * Kafka: `processing.guarantee`. Default: `exactly_once_v2`.
   */
  readonly processingGuarantee?: "at_least_once" | "exactly_once_v2" | undefined;
  /**
   * none, all, naru, or a comma-separated list of reuse.ktable.source.topics,
   * merge.repartition.topics and single.store.self.join. Changing this setting changes the
   * internal topics.
   *
   * Kafka: `topology.optimization`. Default: `none`.
   */
  readonly topologyOptimization?: string | undefined;
  /**
   * Directory for state stores and process ids. Defaults to naru-streams in the system's
   * temporary directory, or to naru-streams-UID if another user has taken that.
   *
   * Kafka: `state.dir`. No default.
   */
  readonly stateDir?: string | undefined;
  /**
   * Default type of state stores. Both sqlite and Java's rocksDB select SQLite. Only the storage
   * option selects RocksDB.
   *
   * Kafka: `default.dsl.store`. Default: `sqlite`.
   */
  readonly defaultDslStore?: "sqlite" | "rocksDB" | "in_memory" | undefined;
  /**
   * The host:port at which this instance serves interactive queries. Other instances report it
   * for keys that this instance hosts.
   *
   * Kafka: `application.server`. No default.
   */
  readonly applicationServer?: string | undefined;
  /**
   * Where to start reading a source topic that has no committed offset.
   *
   * Kafka: `auto.offset.reset`. Default: `earliest`.
   */
  readonly autoOffsetReset?: "earliest" | "latest" | undefined;
  /**
   * Maximum time between commits. A commit also runs when uncommitted store changes reach 8 MiB.
   * Unless you set this option, the interval grows to 3000 during a backlog. With at_least_once,
   * it defaults to 30000, and a task also commits within about a second of flushing its cache
   * for lack of input.
   *
   * Kafka: `commit.interval.ms`. Default: `100`.
   */
  readonly commitIntervalMs?: number | undefined;
  /**
   * Total size of the record cache for all stores. The cache holds back a key's updates until a
   * commit, or until the task has no more input. With 0, every update is forwarded.
   *
   * Kafka: `statestore.cache.max.bytes`. Default: `10485760`.
   */
  readonly statestoreCacheMaxBytes?: number | undefined;
  /**
   * Maximum records buffered in a task's queue before their partition is paused.
   *
   * Kafka: `buffered.records.per.partition`. Default: `1000`.
   */
  readonly bufferedRecordsPerPartition?: number | undefined;
  /**
   * Maximum time that a task waits for an empty partition before it processes its other
   * partitions. With 0, it waits only for records that are already on the broker, and for the
   * rows of a joined table that the application is still computing. With -1, it never waits.
   *
   * Kafka: `max.task.idle.ms`. Default: `0`.
   */
  readonly maxTaskIdleMs?: number | undefined;
  /**
   * Maximum time to retry transient errors, such as timeouts, before the instance fails.
   *
   * Kafka: `task.timeout.ms`. Default: `300000`.
   */
  readonly taskTimeoutMs?: number | undefined;
  /**
   * Replication factor of internal topics. -1 uses the broker's default.
   *
   * Kafka: `replication.factor`. Default: `-1`.
   */
  readonly replicationFactor?: number | undefined;
  /**
   * Interval between purges of committed records from repartition topics.
   *
   * Kafka: `repartition.purge.interval.ms`. Default: `30000`.
   */
  readonly repartitionPurgeIntervalMs?: number | undefined;
  /**
   * Time to keep a task's local state after the task has moved to another instance.
   *
   * Kafka: `state.cleanup.delay.ms`. Default: `600000`.
   */
  readonly stateCleanupDelayMs?: number | undefined;
  /**
   * Time added to a window store's retention to get the retention of its changelog.
   *
   * Kafka: `windowstore.changelog.additional.retention.ms`. Default: `86400000`.
   */
  readonly windowstoreChangelogAdditionalRetentionMs?: number | undefined;
  /**
   * Whether to reject stores and repartition topics that have generated names (KIP-1111).
   *
   * Kafka: `ensure.explicit.internal.resource.naming`. Default: `false`.
   */
  readonly ensureExplicitInternalResourceNaming?: boolean | undefined;
  /**
   * Source topics whose keys are not checked against the partitioning of their joins, such as a
   * table whose rows are written to every partition. Kafka Streams has no such check.
   *
   * Kafka: `copartition.check.exclude`. Default: empty.
   */
  readonly copartitionCheckExclude?: string | readonly string[] | undefined;
  /**
   * How to handle a record that a source's serde cannot deserialize. In code, this can also be a
   * function.
   *
   * Kafka: `deserialization.exception.handler`. Default: `fail`.
   */
  readonly deserializationExceptionHandler?: "fail" | "continue" | undefined;
  /**
   * How to handle an error thrown by a function in the topology (KIP-1033). In code, this can
   * also be a function.
   *
   * Kafka: `processing.exception.handler`. Default: `fail`.
   */
  readonly processingExceptionHandler?: "fail" | "continue" | undefined;
  /**
   * How to handle a result that cannot be serialized or is rejected, for example as too large.
   * In code, this can also be a function.
   *
   * Kafka: `production.exception.handler`. Default: `fail`.
   */
  readonly productionExceptionHandler?: "fail" | "continue" | undefined;
  /**
   * Dead-letter topic that receives the input record of each failure, with the error in its
   * headers (KIP-1034).
   *
   * Kafka: `errors.dead.letter.queue.topic.name`. No default.
   */
  readonly errorsDeadLetterQueueTopicName?: string | undefined;
  /**
   * Must be 1, because an instance runs on one event loop. To scale out, start more processes.
   *
   * Kafka: `num.stream.threads`. Default: `1`.
   */
  readonly numStreamThreads?: number | undefined;
  /**
   * Rebalance protocol used to assign tasks to instances.
   *
   * Kafka: `group.protocol`. Default: `classic`.
   */
  readonly groupProtocol?: "classic" | undefined;
}
