// Generated from the tables in src/options by `npm run gen`. Edit those files, not this one.

/** Options for connecting to a cluster. */
export interface ClientKeyOptions {
  /**
   * host:port of one or more brokers. The client discovers the rest of the cluster from them.
   *
   * Kafka: `bootstrap.servers`. Default: `localhost:9092`.
   */
  readonly bootstrapServers?: string | readonly string[] | undefined;
  /**
   * Identifies this application in broker logs, metrics and quotas.
   *
   * Kafka: `client.id`. Default: `naru`.
   */
  readonly clientId?: string | undefined;
  /**
   * Maximum time to wait for a response. On timeout, the connection is closed.
   *
   * Kafka: `request.timeout.ms`. Default: `30000`.
   */
  readonly requestTimeoutMs?: number | undefined;
  /**
   * Maximum time to retry a call before it fails.
   *
   * Kafka: `default.api.timeout.ms`. Default: `60000`.
   */
  readonly defaultApiTimeoutMs?: number | undefined;
  /**
   * Initial delay before retrying a failed request. Doubles after each attempt.
   *
   * Kafka: `retry.backoff.ms`. Default: `100`.
   */
  readonly retryBackoffMs?: number | undefined;
  /**
   * Maximum delay before retrying a failed request.
   *
   * Kafka: `retry.backoff.max.ms`. Default: `1000`.
   */
  readonly retryBackoffMaxMs?: number | undefined;
  /**
   * Maximum time to establish a connection, including the TLS handshake.
   *
   * Kafka: `socket.connection.setup.timeout.ms`. Default: `10000`.
   */
  readonly socketConnectionSetupTimeoutMs?: number | undefined;
  /**
   * Initial delay before reconnecting to a broker. Doubles after each failed attempt.
   *
   * Kafka: `reconnect.backoff.ms`. Default: `50`.
   */
  readonly reconnectBackoffMs?: number | undefined;
  /**
   * Maximum delay before reconnecting to a broker.
   *
   * Kafka: `reconnect.backoff.max.ms`. Default: `1000`.
   */
  readonly reconnectBackoffMaxMs?: number | undefined;
  /**
   * A connection is closed after this time without a request. -1 keeps it open.
   *
   * Kafka: `connections.max.idle.ms`. Default: `540000`.
   */
  readonly connectionsMaxIdleMs?: number | undefined;
  /**
   * Maximum age of cluster metadata before it is refreshed, even if no request has failed.
   *
   * Kafka: `metadata.max.age.ms`. Default: `300000`.
   */
  readonly metadataMaxAgeMs?: number | undefined;
  /**
   * Not in Kafka. Compares the metadata of up to three brokers, to detect a stale or vanished
   * broker. Turn it off for a proxy whose broker list varies between responses.
   *
   * Kafka: `metadata.cross.check`. Default: `true`.
   */
  readonly metadataCrossCheck?: boolean | undefined;
}

/** Producer options for batching, delivery and retries. */
export interface ProducerOptions {
  /**
   * Acknowledgments required for a batch: all in-sync replicas (all), only the leader (1), or
   * none (0). With 0, no offsets are returned.
   *
   * Kafka: `acks`. Default: `all`.
   */
  readonly acks?: "all" | "-1" | "0" | "1" | -1 | 0 | 1 | undefined;
  /**
   * Whether retried batches are written exactly once and in order. If unset, it is disabled when
   * acks or retries has a conflicting value.
   *
   * Kafka: `enable.idempotence`. Default: `true`.
   */
  readonly enableIdempotence?: boolean | undefined;
  /**
   * Time to wait for more records before sending a batch. If unset, a batch is sent immediately
   * when its broker has no request in flight, so awaiting each send adds no delay.
   *
   * Kafka: `linger.ms`. Default: `5`.
   */
  readonly lingerMs?: number | undefined;
  /**
   * Batch size limit in bytes. 0 disables batching. If unset, queued batches of this size are
   * merged up to 256 KiB if the link is fast enough, except with acks=0.
   *
   * Kafka: `batch.size`. Default: `16384`.
   */
  readonly batchSize?: number | undefined;
  /**
   * Compression codec for record batches. Larger batches compress better.
   *
   * Kafka: `compression.type`. Default: `none`.
   */
  readonly compressionType?: "none" | "gzip" | "snappy" | "lz4" | "zstd" | undefined;
  /**
   * Compression level for gzip. -1 uses the codec's default.
   *
   * Kafka: `compression.gzip.level`. Default: `-1`.
   */
  readonly compressionGzipLevel?: number | undefined;
  /**
   * Compression level for zstd.
   *
   * Kafka: `compression.zstd.level`. Default: `3`.
   */
  readonly compressionZstdLevel?: number | undefined;
  /**
   * Maximum size in bytes of a request, and of one uncompressed record.
   *
   * Kafka: `max.request.size`. Default: `1048576`.
   */
  readonly maxRequestSize?: number | undefined;
  /**
   * Maximum total bytes of queued and in-flight batches. When the buffer is full, a send waits
   * for free space (backpressure).
   *
   * Kafka: `buffer.memory`. Default: `33554432`.
   */
  readonly bufferMemory?: number | undefined;
  /**
   * Maximum time that a send waits for topic metadata and for free space in buffer.memory.
   *
   * Kafka: `max.block.ms`. Default: `60000`.
   */
  readonly maxBlockMs?: number | undefined;
  /**
   * Maximum time from the creation of a batch to its success or failure, including retries. Must
   * be at least linger.ms + request.timeout.ms.
   *
   * Kafka: `delivery.timeout.ms`. Default: `120000`.
   */
  readonly deliveryTimeoutMs?: number | undefined;
  /**
   * Maximum number of retries after the first attempt. delivery.timeout.ms also limits retries.
   *
   * Kafka: `retries`. Default: `2147483647`.
   */
  readonly retries?: number | undefined;
  /**
   * Maximum in-flight requests per broker. With idempotence, the limit is 5 and order is
   * preserved. Without it, a value above 1 lets retries reorder records.
   *
   * Kafka: `max.in.flight.requests.per.connection`. Default: `5`.
   */
  readonly maxInFlightRequestsPerConnection?: number | undefined;
  /**
   * Maximum time to wait for a response. On timeout, the connection is closed. A longer value
   * that is inherited from the client is shortened to fit delivery.timeout.ms, but not below 30
   * seconds.
   *
   * Kafka: `request.timeout.ms`. Default: `30000`.
   */
  readonly requestTimeoutMs?: number | undefined;
  /**
   * Initial delay before retrying a batch. Doubles after each attempt.
   *
   * Kafka: `retry.backoff.ms`. Default: `100`.
   */
  readonly retryBackoffMs?: number | undefined;
  /**
   * Maximum delay before retrying a batch.
   *
   * Kafka: `retry.backoff.max.ms`. Default: `1000`.
   */
  readonly retryBackoffMaxMs?: number | undefined;
  /**
   * Enables transactions. Must be unique for each process and stable across restarts. A new
   * producer with the same id fences the previous one.
   *
   * Kafka: `transactional.id`. No default.
   */
  readonly transactionalId?: string | undefined;
  /**
   * Maximum time that a transaction can stay open before the coordinator aborts it. Must not
   * exceed the brokers' transaction.max.timeout.ms.
   *
   * Kafka: `transaction.timeout.ms`. Default: `60000`.
   */
  readonly transactionTimeoutMs?: number | undefined;
  /**
   * Partitioner: default, sticky, uniformSticky, roundRobin, random, consistent, murmur2, fnv1a
   * (also consistentRandom and similar variants), or the name of a Java partitioner class.
   *
   * Kafka: `partitioner.class`. Default: `default`.
   */
  readonly partitionerClass?: string | undefined;
  /**
   * Whether the default partitioner ignores record keys.
   *
   * Kafka: `partitioner.ignore.keys`. Default: `false`.
   */
  readonly partitionerIgnoreKeys?: boolean | undefined;
  /**
   * Whether the default partitioner sends fewer records to partitions with longer queues.
   *
   * Kafka: `partitioner.adaptive.partitioning.enable`. Default: `true`.
   */
  readonly partitionerAdaptivePartitioningEnable?: boolean | undefined;
  /**
   * The default partitioner skips partitions whose leader has accepted no batch for this long. 0
   * disables the check.
   *
   * Kafka: `partitioner.availability.timeout.ms`. Default: `0`.
   */
  readonly partitionerAvailabilityTimeoutMs?: number | undefined;
}

/** Consumer options for fetching, offset commits and group membership. */
export interface ConsumerKeyOptions {
  /**
   * Consumer group to join. Members of a group share the partitions of its topics. Without a
   * group, the consumer reads every partition and does not commit offsets.
   *
   * Kafka: `group.id`. No default.
   */
  readonly groupId?: string | undefined;
  /**
   * Enables static membership: the member keeps its partitions if it returns within the session
   * timeout. Must be unique for each member.
   *
   * Kafka: `group.instance.id`. No default.
   */
  readonly groupInstanceId?: string | undefined;
  /**
   * Rebalance protocol. With classic, the members assign partitions. With consumer, the group
   * coordinator does (KIP-848).
   *
   * Kafka: `group.protocol`. Default: `classic`.
   */
  readonly groupProtocol?: "classic" | "consumer" | undefined;
  /**
   * Partition assignors in order of preference: range, roundrobin, sticky, cooperative-sticky,
   * or the Java class names. The group uses one that all members support. Classic protocol only.
   *
   * Kafka: `partition.assignment.strategy`. Default: `range,cooperative-sticky`.
   */
  readonly partitionAssignmentStrategy?: string | readonly string[] | undefined;
  /**
   * Server-side assignor, which the broker must support: uniform or range. Consumer protocol
   * only.
   *
   * Kafka: `group.remote.assignor`. No default.
   */
  readonly groupRemoteAssignor?: string | undefined;
  /**
   * Where to start without a committed offset, or with one beyond the log end: earliest, latest
   * (Java's default), by_duration:PT1H (that long ago), or none, which throws an error. An
   * offset below the log start resumes there, except with none.
   *
   * Kafka: `auto.offset.reset`. Default: `earliest`.
   */
  readonly autoOffsetReset?: string | undefined;
  /**
   * Whether the offsets of processed records are committed automatically. A group's consumer can
   * be iterated only if this is set explicitly. forEach does not need it.
   *
   * Kafka: `enable.auto.commit`. Default: `true`.
   */
  readonly enableAutoCommit?: boolean | undefined;
  /**
   * Interval between automatic offset commits when enable.auto.commit is true.
   *
   * Kafka: `auto.commit.interval.ms`. Default: `5000`.
   */
  readonly autoCommitIntervalMs?: number | undefined;
  /**
   * Whether records of uncommitted transactions are returned. read_committed skips aborted
   * records and waits for open transactions to finish. Java's default is read_uncommitted.
   *
   * Kafka: `isolation.level`. Default: `read_committed`.
   */
  readonly isolationLevel?: "read_uncommitted" | "read_committed" | undefined;
  /**
   * Maximum number of records in one poll or batch.
   *
   * Kafka: `max.poll.records`. Default: `500`.
   */
  readonly maxPollRecords?: number | undefined;
  /**
   * Maximum time to process delivered records. After this time the member leaves the group so
   * that its partitions are reassigned. It rejoins on the next poll.
   *
   * Kafka: `max.poll.interval.ms`. Default: `300000`.
   */
  readonly maxPollIntervalMs?: number | undefined;
  /**
   * Maximum time without a heartbeat before the group removes the member. Classic protocol only.
   *
   * Kafka: `session.timeout.ms`. Default: `45000`.
   */
  readonly sessionTimeoutMs?: number | undefined;
  /**
   * Interval between heartbeats to the group coordinator. Classic protocol only.
   *
   * Kafka: `heartbeat.interval.ms`. Default: `3000`.
   */
  readonly heartbeatIntervalMs?: number | undefined;
  /**
   * Minimum bytes for a fetch response. The broker waits up to fetch.max.wait.ms for this much
   * data.
   *
   * Kafka: `fetch.min.bytes`. Default: `1`.
   */
  readonly fetchMinBytes?: number | undefined;
  /**
   * Maximum bytes returned by one fetch request, and maximum bytes buffered.
   *
   * Kafka: `fetch.max.bytes`. Default: `52428800`.
   */
  readonly fetchMaxBytes?: number | undefined;
  /**
   * Maximum time that the broker waits for fetch.min.bytes.
   *
   * Kafka: `fetch.max.wait.ms`. Default: `500`.
   */
  readonly fetchMaxWaitMs?: number | undefined;
  /**
   * Maximum bytes per partition in one fetch response. A single larger batch is still returned
   * whole. If this is not set, a fast consumer with a backlog in few partitions fetches more, up
   * to 10 MiB in total.
   *
   * Kafka: `max.partition.fetch.bytes`. Default: `1048576`.
   */
  readonly maxPartitionFetchBytes?: number | undefined;
  /**
   * Whether to verify the CRC of each record batch.
   *
   * Kafka: `check.crcs`. Default: `true`.
   */
  readonly checkCrcs?: boolean | undefined;
  /**
   * Rack of this client, matching the brokers' broker.rack. Brokers with a replica selector
   * direct it to the closest replica (KIP-392).
   *
   * Kafka: `client.rack`. Default: empty.
   */
  readonly clientRack?: string | undefined;
  /**
   * Whether a pattern subscription excludes Kafka's internal topics.
   *
   * Kafka: `exclude.internal.topics`. Default: `true`.
   */
  readonly excludeInternalTopics?: boolean | undefined;
  /**
   * Whether subscribing creates missing topics, if the broker also allows it.
   *
   * Kafka: `allow.auto.create.topics`. Default: `true`.
   */
  readonly allowAutoCreateTopics?: boolean | undefined;
  /**
   * How long to fetch from a preferred read replica before requesting a new one from the leader.
   *
   * Kafka: `metadata.max.age.ms`. Default: `300000`.
   */
  readonly metadataMaxAgeMs?: number | undefined;
  /**
   * Maximum time to retry calls such as endOffsets or commit before they fail.
   *
   * Kafka: `default.api.timeout.ms`. Default: `60000`.
   */
  readonly defaultApiTimeoutMs?: number | undefined;
  /**
   * Initial delay before retrying a failed request. Doubles after each attempt.
   *
   * Kafka: `retry.backoff.ms`. Default: `100`.
   */
  readonly retryBackoffMs?: number | undefined;
  /**
   * Maximum delay before retrying a failed request.
   *
   * Kafka: `retry.backoff.max.ms`. Default: `1000`.
   */
  readonly retryBackoffMaxMs?: number | undefined;
}

/** Share consumer options for fetching, locks and acknowledgements. */
export interface ShareConsumerKeyOptions {
  /**
   * Share group to join. Required.
   *
   * Kafka: `group.id`. No default.
   */
  readonly groupId?: string | undefined;
  /**
   * Where the group starts in a partition that it has not read: earliest, latest or
   * by_duration:<ISO 8601 duration>. It is written to the group's share.auto.offset.reset. The
   * default applies only to a new group.
   *
   * Kafka: `auto.offset.reset`. Default: `earliest`.
   */
  readonly autoOffsetReset?: string | undefined;
  /**
   * With read_committed, the group skips the records of aborted transactions. It is written to
   * the group's share.isolation.level. The default applies only to a new group.
   *
   * Kafka: `isolation.level`. Default: `read_committed`.
   */
  readonly isolationLevel?: "read_uncommitted" | "read_committed" | undefined;
  /**
   * With implicit, a record is accepted when the handler of forEach has finished, or when the
   * next record is requested. With explicit, a record stays locked until the application
   * accepts, releases or rejects it. Iteration requires this option.
   *
   * Kafka: `share.acknowledgement.mode`. Default: `implicit`.
   */
  readonly shareAcknowledgementMode?: "implicit" | "explicit" | undefined;
  /**
   * With record_limit, a fetch acquires no more records than requested. With batch_optimized,
   * Java's default, it acquires whole producer batches, which costs the broker less but
   * distributes slow work unevenly.
   *
   * Kafka: `share.acquire.mode`. Default: `record_limit`.
   */
  readonly shareAcquireMode?: "batch_optimized" | "record_limit" | undefined;
  /**
   * Maximum number of records in one poll or batch, and requested by one fetch.
   *
   * Kafka: `max.poll.records`. Default: `500`.
   */
  readonly maxPollRecords?: number | undefined;
  /**
   * Maximum time to keep renewing the lock of an unacknowledged record. The lock then expires
   * and the record is redelivered. 0 disables renewal. Java has no such key.
   *
   * Kafka: `max.lock.renewal.ms`. Default: `300000`.
   */
  readonly maxLockRenewalMs?: number | undefined;
  /**
   * Minimum bytes for a fetch response. The broker waits up to fetch.max.wait.ms for this much
   * data.
   *
   * Kafka: `fetch.min.bytes`. Default: `1`.
   */
  readonly fetchMinBytes?: number | undefined;
  /**
   * Maximum bytes returned by one fetch request.
   *
   * Kafka: `fetch.max.bytes`. Default: `52428800`.
   */
  readonly fetchMaxBytes?: number | undefined;
  /**
   * Maximum time that the broker waits for fetch.min.bytes.
   *
   * Kafka: `fetch.max.wait.ms`. Default: `500`.
   */
  readonly fetchMaxWaitMs?: number | undefined;
  /**
   * Whether to verify the CRC of each record batch.
   *
   * Kafka: `check.crcs`. Default: `true`.
   */
  readonly checkCrcs?: boolean | undefined;
  /**
   * Rack of this client, which is reported to the group coordinator.
   *
   * Kafka: `client.rack`. Default: empty.
   */
  readonly clientRack?: string | undefined;
  /**
   * Whether subscribing creates missing topics, if the broker also allows it.
   *
   * Kafka: `allow.auto.create.topics`. Default: `true`.
   */
  readonly allowAutoCreateTopics?: boolean | undefined;
  /**
   * Initial delay before retrying a failed request. Doubles after each attempt.
   *
   * Kafka: `retry.backoff.ms`. Default: `100`.
   */
  readonly retryBackoffMs?: number | undefined;
  /**
   * Maximum delay before retrying a failed request.
   *
   * Kafka: `retry.backoff.max.ms`. Default: `1000`.
   */
  readonly retryBackoffMaxMs?: number | undefined;
}
