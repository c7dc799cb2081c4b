/** A topic that a group subscribes to. It is immutable: a changed topic is another object. */
export interface SubscribedTopic {
  readonly id: string;
  readonly name: string;
  readonly partitionCount: number;
  /** The known racks of a partition's replicas, in any order. */
  racksOf(partition: number): readonly string[];
}

/** The topics of the cluster, as the group coordinator sees them. */
export interface TopicsView {
  /** The metadata version, which increases with every change. */
  readonly version: number;
  /** The version in which the newest topic was created. */
  readonly newestTopicVersion: number;
  byName(name: string): SubscribedTopic | undefined;
  byId(id: string): SubscribedTopic | undefined;
  names(): Iterable<string>;
}
