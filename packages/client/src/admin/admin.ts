import type { Cluster } from "../cluster/cluster.ts";
import type { TopicPartition } from "../consumer/topic-partition.ts";
import { callForEach, callForOne } from "./calls/batched-call.ts";
import { withAdminRetries, type AdminCallOptions } from "./calls/call-options.ts";
import { alterConfigsOf, type ConfigAlteration } from "./configs/alter-configs.ts";
import type { ConfigResource } from "./configs/config-resources.ts";
import {
  describeConfigsOf,
  type Config,
  type DescribeConfigsOptions,
} from "./configs/describe-configs.ts";
import { listConfigResources } from "./configs/list-config-resources.ts";
import {
  alterConsumerGroupOffsetsOf,
  deleteConsumerGroupOffsetsOf,
  listConsumerGroupOffsetsOf,
  type AlterGroupOffsetsOptions,
  type GroupOffset,
  type ListGroupOffsetsOptions,
  type OffsetToAlter,
} from "./groups/consumer-group-offsets.ts";
import {
  describeClassicGroupsOf,
  describeConsumerGroupsOf,
  type ClassicGroupDescription,
  type ConsumerGroupDescription,
} from "./groups/consumer-groups.ts";
import { deleteConsumerGroupsOf } from "./groups/delete-groups.ts";
import {
  listGroupsBy,
  type GroupListing,
  type GroupListingOptions,
} from "./groups/group-listings.ts";
import {
  describeShareGroupsOf,
  type ShareGroupDescription,
} from "./groups/describe-share-groups.ts";
import {
  alterShareGroupOffsetsOf,
  deleteShareGroupOffsetsOf,
  listShareGroupOffsetsOf,
  type ShareGroupOffset,
  type ShareStartOffset,
} from "./groups/share-group-offsets.ts";
import type { GroupOffsetsSpec } from "./groups/offset-fetch.ts";
import {
  removeMembersFromConsumerGroup,
  type RemoveMembersOptions,
} from "./groups/remove-members.ts";
import {
  deleteRecordsOf,
  type DeletedRecords,
  type RecordsToDelete,
} from "./partitions/delete-records.ts";
import { electLeaders, type ElectedLeader, type ElectionType } from "./partitions/elect-leaders.ts";
import {
  listOffsetsOf,
  type ListedOffset,
  type ListOffsetsOptions,
  type OffsetQuery,
} from "./partitions/list-offsets.ts";
import {
  alterReassignmentsOf,
  listPartitionReassignments,
  type NewPartitionReassignment,
  type PartitionReassignment,
  type ReassignmentOptions,
} from "./partitions/reassignments.ts";
import { createPartitionsOf, type NewPartitions } from "./topics/create-partitions.ts";
import {
  createTopicsOf,
  type CreatedTopic,
  type CreateTopicsOptions,
  type NewTopic,
} from "./topics/create-topics.ts";
import { deleteTopicsOf } from "./topics/delete-topics.ts";
import {
  describeTopicsOf,
  type DescribeOptions,
  type TopicDescription,
} from "./topics/describe-topics.ts";
import { listTopics, type ListTopicsOptions, type TopicListing } from "./topics/list-topics.ts";
import type { TopicRef } from "./topics/topic-ref.ts";
import { abortTransaction, type AbortTransactionSpec } from "./transactions/abort-transaction.ts";
import {
  describeProducersOf,
  type DescribeProducersOptions,
  type PartitionProducers,
} from "./transactions/describe-producers.ts";
import {
  describeTransactionsOf,
  type TransactionDescription,
} from "./transactions/describe-transaction.ts";
import { fenceProducersOf, type FencedProducer } from "./transactions/fence-producer.ts";
import {
  listTransactions,
  type ListedTransaction,
  type ListTransactionsOptions,
} from "./transactions/list-transactions.ts";
import { ClusterAdmin } from "./cluster-admin.ts";

/**
 * The admin client, with the method names of Java's `Admin`. Create it with `kafka.admin()`. It
 * shares the connections of that `Kafka`.
 *
 * Every call accepts `{ signal, timeoutMs }`. Results are in the order of the input list. If some
 * items fail, the call rejects with a PartialFailureError whose `failures` has the errors by index.
 * The other items are not rolled back.
 */
export class Admin extends ClusterAdmin {
  readonly #cluster: Cluster;

  constructor(cluster: Cluster) {
    super(cluster);
    this.#cluster = cluster;
  }

  // Topics

  /** Creates a topic. Fails with TOPIC_ALREADY_EXISTS if it exists. */
  async createTopic(topic: NewTopic, options: CreateTopicsOptions = {}): Promise<CreatedTopic> {
    return callForOne(this.#cluster, topic, createTopicsOf(this.#cluster, options), options);
  }

  /** Creates several topics. Throws a `PartialFailureError` if any of them fails. */
  createTopics(
    topics: readonly NewTopic[],
    options: CreateTopicsOptions = {},
  ): Promise<CreatedTopic[]> {
    return callForEach(this.#cluster, topics, createTopicsOf(this.#cluster, options), options);
  }

  /** Deletes a topic and its records. */
  async deleteTopic(topic: TopicRef, options: AdminCallOptions = {}): Promise<void> {
    await callForOne(this.#cluster, topic, deleteTopicsOf(this.#cluster, options), options);
  }

  /** Deletes several topics. Throws a `PartialFailureError` if any of them fails. */
  async deleteTopics(topics: readonly TopicRef[], options: AdminCallOptions = {}): Promise<void> {
    await callForEach(this.#cluster, topics, deleteTopicsOf(this.#cluster, options), options);
  }

  /** Lists the topics that the client may describe. */
  listTopics(options: ListTopicsOptions = {}): Promise<TopicListing[]> {
    return listTopics(this.#cluster, options);
  }

  /** Returns a topic's partitions, with their leaders and replicas. */
  describeTopic(topic: TopicRef, options: DescribeOptions = {}): Promise<TopicDescription> {
    return callForOne(this.#cluster, topic, describeTopicsOf(this.#cluster, options), options);
  }

  /** Describes several topics, in the order given. */
  describeTopics(
    topics: readonly TopicRef[],
    options: DescribeOptions = {},
  ): Promise<TopicDescription[]> {
    return callForEach(this.#cluster, topics, describeTopicsOf(this.#cluster, options), options);
  }

  /** Increases the partition count of topics. The count cannot be decreased. */
  async createPartitions(
    topics: readonly NewPartitions[],
    options: CreateTopicsOptions = {},
  ): Promise<void> {
    await callForEach(this.#cluster, topics, createPartitionsOf(this.#cluster, options), options);
  }

  // Partitions

  /** Returns the earliest or latest offsets of partitions, or the offsets for timestamps. */
  listOffsets(
    partitions: readonly OffsetQuery[],
    options: ListOffsetsOptions = {},
  ): Promise<ListedOffset[]> {
    return callForEach(this.#cluster, partitions, listOffsetsOf(this.#cluster, options), options);
  }

  /** Deletes the records before an offset. */
  deleteRecords(
    partitions: readonly RecordsToDelete[],
    options: AdminCallOptions = {},
  ): Promise<DeletedRecords[]> {
    return callForEach(this.#cluster, partitions, deleteRecordsOf(this.#cluster, options), options);
  }

  /** Elects leaders for the given partitions, or for all partitions that need an election. */
  electLeaders(
    type: ElectionType,
    partitions?: readonly TopicPartition[],
    options: AdminCallOptions = {},
  ): Promise<ElectedLeader[]> {
    return electLeaders(this.#cluster, { type, partitions }, options);
  }

  /** Starts partition reassignments. Track their progress with `listPartitionReassignments`. */
  async alterPartitionReassignments(
    partitions: readonly NewPartitionReassignment[],
    options: ReassignmentOptions = {},
  ): Promise<void> {
    await callForEach(
      this.#cluster,
      partitions,
      alterReassignmentsOf(this.#cluster, options),
      options,
    );
  }

  /** Lists the reassignments in progress for the given partitions, or for all partitions. */
  listPartitionReassignments(
    partitions?: readonly TopicPartition[],
    options: AdminCallOptions = {},
  ): Promise<PartitionReassignment[]> {
    return listPartitionReassignments(this.#cluster, partitions, options);
  }

  // Configurations

  /** Returns the configuration of each resource, including defaults. */
  describeConfigs(
    resources: readonly ConfigResource[],
    options: DescribeConfigsOptions = {},
  ): Promise<Config[]> {
    return callForEach(
      this.#cluster,
      resources,
      describeConfigsOf(this.#cluster, options),
      options,
    );
  }

  /** Changes individual configuration keys. Other keys keep their values. */
  async incrementalAlterConfigs(
    alterations: readonly ConfigAlteration[],
    options: CreateTopicsOptions = {},
  ): Promise<void> {
    await callForEach(this.#cluster, alterations, alterConfigsOf(this.#cluster, options), options);
  }

  /** Lists the resources that have a configuration, optionally filtered by type. */
  listConfigResources(
    types: readonly ConfigResource["type"][] = [],
    options: AdminCallOptions = {},
  ): Promise<ConfigResource[]> {
    return withAdminRetries(this.#cluster, "admin: resources were not listed", options, () =>
      listConfigResources(this.#cluster, types),
    );
  }

  // Groups

  /** Lists the groups of all brokers. */
  listGroups(options: GroupListingOptions = {}): Promise<GroupListing[]> {
    return listGroupsBy(this.#cluster, options);
  }

  /** Describes consumer groups of either protocol. */
  describeConsumerGroups(
    groupIds: readonly string[],
    options: DescribeOptions = {},
  ): Promise<ConsumerGroupDescription[]> {
    const call = describeConsumerGroupsOf(this.#cluster, options);
    return callForEach(this.#cluster, groupIds, call, options);
  }

  /** Describes groups that use the classic rebalance protocol. */
  describeClassicGroups(
    groupIds: readonly string[],
    options: DescribeOptions = {},
  ): Promise<ClassicGroupDescription[]> {
    const call = describeClassicGroupsOf(this.#cluster, options);
    return callForEach(this.#cluster, groupIds, call, options);
  }

  /** Deletes empty groups and their committed offsets. */
  async deleteConsumerGroups(
    groupIds: readonly string[],
    options: AdminCallOptions = {},
  ): Promise<void> {
    await callForEach(this.#cluster, groupIds, deleteConsumerGroupsOf(this.#cluster), options);
  }

  /** Returns the committed offsets of one or more groups. */
  listConsumerGroupOffsets(
    group: string | GroupOffsetsSpec,
    options?: ListGroupOffsetsOptions,
  ): Promise<GroupOffset[]>;
  listConsumerGroupOffsets(
    groups: readonly GroupOffsetsSpec[],
    options?: ListGroupOffsetsOptions,
  ): Promise<GroupOffset[][]>;
  listConsumerGroupOffsets(
    groups: string | GroupOffsetsSpec | readonly GroupOffsetsSpec[],
    options: ListGroupOffsetsOptions = {},
  ): Promise<GroupOffset[] | GroupOffset[][]> {
    const call = listConsumerGroupOffsetsOf(this.#cluster, options);
    if (typeof groups === "string") {
      return callForOne(this.#cluster, { groupId: groups }, call, options);
    }
    if ("groupId" in groups) return callForOne(this.#cluster, groups, call, options);
    return callForEach(this.#cluster, groups, call, options);
  }

  /** Commits offsets for an empty group, or on behalf of one of its members. */
  async alterConsumerGroupOffsets(
    groupId: string,
    offsets: readonly OffsetToAlter[],
    options: AlterGroupOffsetsOptions = {},
  ): Promise<void> {
    const call = alterConsumerGroupOffsetsOf(this.#cluster, groupId, options);
    await callForEach(this.#cluster, offsets, call, options);
  }

  /** Deletes a group's offsets for topics that none of its members subscribes to. */
  async deleteConsumerGroupOffsets(
    groupId: string,
    partitions: readonly TopicPartition[],
    options: AdminCallOptions = {},
  ): Promise<void> {
    const call = deleteConsumerGroupOffsetsOf(this.#cluster, groupId);
    await callForEach(this.#cluster, partitions, call, options);
  }

  /** Removes members from a group, which starts a rebalance. */
  removeMembersFromConsumerGroup(
    groupId: string,
    options: RemoveMembersOptions = {},
  ): Promise<void> {
    return removeMembersFromConsumerGroup(this.#cluster, groupId, options);
  }

  // Share groups

  /** Describes share groups and their members. */
  describeShareGroups(
    groupIds: readonly string[],
    options: DescribeOptions = {},
  ): Promise<ShareGroupDescription[]> {
    const call = describeShareGroupsOf(this.#cluster, options);
    return callForEach(this.#cluster, groupIds, call, options);
  }

  /** Deletes empty groups and their state. As in Java, the group type is not checked. */
  deleteShareGroups(groupIds: readonly string[], options: AdminCallOptions = {}): Promise<void> {
    return this.deleteConsumerGroups(groupIds, options);
  }

  /** Returns the start offsets and lag of one or more share groups. */
  listShareGroupOffsets(
    group: string | GroupOffsetsSpec,
    options?: AdminCallOptions,
  ): Promise<ShareGroupOffset[]>;
  listShareGroupOffsets(
    groups: readonly GroupOffsetsSpec[],
    options?: AdminCallOptions,
  ): Promise<ShareGroupOffset[][]>;
  listShareGroupOffsets(
    groups: string | GroupOffsetsSpec | readonly GroupOffsetsSpec[],
    options: AdminCallOptions = {},
  ): Promise<ShareGroupOffset[] | ShareGroupOffset[][]> {
    const call = listShareGroupOffsetsOf(this.#cluster, options);
    const specs = typeof groups === "string" ? { groupId: groups } : groups;
    if ("groupId" in specs) return callForOne(this.#cluster, specs, call, options);
    return callForEach(this.#cluster, specs, call, options);
  }

  /** Sets the start offsets of an empty or new share group, and discards its delivery counts. */
  async alterShareGroupOffsets(
    groupId: string,
    offsets: readonly ShareStartOffset[],
    options: AdminCallOptions = {},
  ): Promise<void> {
    const call = alterShareGroupOffsetsOf(this.#cluster, groupId);
    await callForEach(this.#cluster, offsets, call, options);
  }

  /** Deletes the state of an empty share group in the given topics. */
  async deleteShareGroupOffsets(
    groupId: string,
    topics: readonly string[],
    options: AdminCallOptions = {},
  ): Promise<void> {
    const call = deleteShareGroupOffsetsOf(this.#cluster, groupId);
    await callForEach(this.#cluster, topics, call, options);
  }

  // Transactions

  /** Lists the transactional ids of all coordinators. */
  listTransactions(options: ListTransactionsOptions = {}): Promise<ListedTransaction[]> {
    return listTransactions(this.#cluster, options);
  }

  /** Describes the current transaction of each transactional id. */
  describeTransactions(
    transactionalIds: readonly string[],
    options: AdminCallOptions = {},
  ): Promise<TransactionDescription[]> {
    const call = describeTransactionsOf(this.#cluster);
    return callForEach(this.#cluster, transactionalIds, call, options);
  }

  /** Returns the active producers of partitions, with their open transactions. */
  describeProducers(
    partitions: readonly TopicPartition[],
    options: DescribeProducersOptions = {},
  ): Promise<PartitionProducers[]> {
    return callForEach(
      this.#cluster,
      partitions,
      describeProducersOf(this.#cluster, options),
      options,
    );
  }

  /** Fences the producers of transactional ids and aborts their open transactions. */
  fenceProducers(
    transactionalIds: readonly string[],
    options: AdminCallOptions = {},
  ): Promise<FencedProducer[]> {
    return callForEach(this.#cluster, transactionalIds, fenceProducersOf(this.#cluster), options);
  }

  /** Terminates the open transaction of a transactional id by fencing its producer (KIP-939). */
  async forceTerminateTransaction(
    transactionalId: string,
    options: AdminCallOptions = {},
  ): Promise<void> {
    await callForOne(this.#cluster, transactionalId, fenceProducersOf(this.#cluster), options);
  }

  /** Aborts a hanging transaction in one partition, bypassing its coordinator. */
  abortTransaction(spec: AbortTransactionSpec, options: AdminCallOptions = {}): Promise<void> {
    return abortTransaction(this.#cluster, spec, options);
  }
}
