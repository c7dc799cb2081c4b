/** The settings of the topic that `deadLetterTopic` writes to. */
export interface DeadLetterTopicOptions {
  /** Appended to the name of the source topic. Default: `-dlt`. */
  readonly suffix?: string | undefined;
  /** Whether to create missing topics at startup. Default: true. */
  readonly autoCreateTopics?: boolean | undefined;
  /** Partition count of a created topic. Default: that of the source topic. */
  readonly numPartitions?: number | undefined;
  /** Replication factor of a created topic. Default: the broker's default. */
  readonly replicationFactor?: number | undefined;
  /** Configuration of a created topic: `{ "retention.ms": "-1" }`. */
  readonly configs?: Readonly<Record<string, string>> | undefined;
}
