import type { NewTopic, SendRecords, Topic } from "@naru/client";
import type { Fault, ForcedRebalance, RequestFailure, RequestFilter } from "./fault-options.ts";
import type { TestRecordOf } from "./test-record.ts";

/** The options that `startTestBroker` and `startCluster` share. */
export interface TestKitOptions {
  /** Topics to create unless they exist: names, typed topics, or `{ name, numPartitions }`. */
  readonly topics?: readonly (string | Topic | NewTopic)[] | undefined;
  /** Starts a schema registry at `schemaRegistryUrl`. */
  readonly schemaRegistry?: boolean | undefined;
  /** Like `schemaRegistry`, but on this port instead of a free one. */
  readonly schemaRegistryPort?: number | undefined;
  /** Default timeout of the wait methods. Default: 4,000, or 60,000 in virtual time. */
  readonly timeoutMs?: number | undefined;
  /**
   * Maximum time that a consumer's fetch waits for records. Default: 20. By default, a cluster
   * limits only fetches in real time whose `fetch.min.bytes` is at most 1.
   */
  readonly fetchMaxWaitMs?: number | undefined;
}

/** Options for the wait methods. */
export interface WaitOptions {
  /** Overrides the `timeoutMs` of the broker or cluster. */
  readonly timeoutMs?: number | undefined;
}

/** Options for `waitForGroup`. */
export interface WaitForGroupOptions extends WaitOptions {
  /** Minimum number of members in each group. Default: 1. */
  readonly members?: number | undefined;
}

/** Options for `waitUntilConsumed`. */
export interface WaitUntilConsumedOptions extends WaitOptions {
  /** The result if a group skipped records by starting at the latest offset. Default: "fail". */
  readonly skippedRecords?: "fail" | "ignore" | undefined;
}

/** Options for `waitForRecords`. */
export interface WaitForRecordsOptions<R> extends WaitOptions {
  /** Minimum number of records. Default: 1. */
  readonly count?: number | undefined;
  /** Selects the records to count and return. */
  readonly where?: ((record: R) => boolean) | undefined;
}

/** The methods that a test broker and a test cluster share. They work with any Kafka client. */
export interface TestKit {
  /** URL of the schema registry, if the `schemaRegistry` option is set. */
  readonly schemaRegistryUrl: string | undefined;
  /** Sends a record or an array of records, like a producer. Injected faults do not apply. */
  readonly send: SendRecords;
  /** Creates a topic and resolves when its partitions have leaders. */
  createTopic(name: string, options?: Omit<NewTopic, "name">): Promise<void>;
  /**
   * Returns the records that a `read_committed` consumer would receive, ordered by partition and
   * offset. Rejects if the topic does not exist.
   */
  records<T extends string | Topic>(topic: T): Promise<TestRecordOf<T>[]>;
  /** Like `records`, but waits until the topic exists and has at least `count` records. */
  waitForRecords<T extends string | Topic>(
    topic: T,
    options?: WaitForRecordsOptions<TestRecordOf<T>>,
  ): Promise<TestRecordOf<T>[]>;
  /** Waits until the groups fetch all their partitions, so that they receive every new record. */
  waitForGroup(groupIds: string | readonly string[], options?: WaitForGroupOptions): Promise<void>;
  /**
   * Waits until the groups have committed or acknowledged all records of their topics and retry
   * topics, including records that they send to each other. Rejects if a group skipped records.
   */
  waitUntilConsumed(
    groupIds: string | readonly string[],
    options?: WaitUntilConsumedOptions,
  ): Promise<void>;
  /** Fails the next matching requests before they take effect. Other partitions are unaffected. */
  failNext(failure: RequestFailure): Fault;
  /** Handles the next matching requests, and closes the connection instead of responding. */
  loseNextResponse(filter: RequestFilter): Fault;
  /** Makes each member of a group rejoin after its next heartbeat, which `waitForGroup` awaits. */
  forceRebalance(groupId: string): Promise<ForcedRebalance>;
  /**
   * Returns the client IDs that have an open connection, or after `close`, those that had one when
   * it was called.
   */
  connectedClients(): Promise<string[]>;
}
