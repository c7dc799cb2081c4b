import type { SubscribedTopic, TopicsView } from "../coordinator/group/topics-view.ts";
import type { MetadataDelta } from "../metadata/metadata-delta.ts";
import type { MetadataImage } from "../metadata/metadata-image.ts";
import type { TopicImage } from "../metadata/topics-image.ts";

/** Adapts the topics of a metadata image for the group coordinator. */
export class GroupTopics {
  #newestTopicVersion = 0;
  /** Returns the same object for an unchanged topic, so that its hash is not recomputed. */
  #cache = new WeakMap<TopicImage, SubscribedTopic>();
  /** Invalidates the cache, because broker racks are part of a topic's hash. */
  #brokers: MetadataImage["brokers"] | undefined;

  applyDelta({ image, topics }: MetadataDelta): void {
    if (topics.created.length > 0) this.#newestTopicVersion = image.offset;
  }

  view(image: MetadataImage): TopicsView {
    const { topics, offset, brokers } = image;
    if (brokers !== this.#brokers) {
      this.#brokers = brokers;
      this.#cache = new WeakMap();
    }
    const toSubscribedTopic = (topic: TopicImage | undefined): SubscribedTopic | undefined =>
      topic === undefined ? undefined : this.#subscribedTopic(image, topic);
    return {
      version: offset,
      newestTopicVersion: this.#newestTopicVersion,
      byName: (name) => toSubscribedTopic(topics.byName(name)),
      byId: (id) => toSubscribedTopic(topics.byId(id)),
      names: () => Array.from(topics.all(), ({ name }) => name),
    };
  }

  #subscribedTopic(image: MetadataImage, topic: TopicImage): SubscribedTopic {
    let subscribed = this.#cache.get(topic);
    if (subscribed === undefined) {
      subscribed = subscribedTopic(image, topic);
      this.#cache.set(topic, subscribed);
    }
    return subscribed;
  }
}

/** Returns the names of the topics that a metadata delta creates, deletes or changes. */
export function changedTopics({ topics }: MetadataDelta): ReadonlySet<string> {
  const touched = [
    ...topics.created,
    ...topics.deleted,
    ...topics.changed.map((change) => change.topic),
  ];
  return new Set(touched.map(({ name }) => name));
}

function subscribedTopic({ brokers }: MetadataImage, topic: TopicImage): SubscribedTopic {
  const { id, name, partitions } = topic;
  return {
    id,
    name,
    partitionCount: partitions.size,
    racksOf: (partition) =>
      (partitions.get(partition)?.replicas ?? []).flatMap(
        (brokerId) => brokers.get(brokerId)?.rack ?? [],
      ),
  };
}
