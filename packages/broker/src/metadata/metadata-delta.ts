/**
 * The changes made by one commit. They are collected during replay, because diffing two images with
 * a hundred thousand partitions would be too slow.
 */
import type { ConfigResource } from "./configs-image.ts";
import type { MetadataImage } from "./metadata-image.ts";
import { emptyImage } from "./metadata-image.ts";
import type { PartitionImage } from "./partition-image.ts";
import type { TouchedMetadata } from "./replay-record.ts";
import type { TopicImage } from "./topics-image.ts";

/** The net changes of one commit. */
export interface MetadataDelta {
  readonly previous: MetadataImage;
  /** The image after the commit. */
  readonly image: MetadataImage;
  readonly topics: TopicsDelta;
  /** The resources whose configuration changed. */
  readonly configs: readonly ConfigResource[];
  /** The ids of brokers that were registered, changed or unregistered. */
  readonly brokers: readonly number[];
  readonly featuresChanged: boolean;
}

export interface TopicsDelta {
  /** The created topics, from the new image. */
  readonly created: readonly TopicImage[];
  /** The deleted topics, from the previous image. */
  readonly deleted: readonly TopicImage[];
  /** Existing topics, with their added and changed partitions. */
  readonly changed: readonly TopicChange[];
}

export interface TopicChange {
  readonly topic: TopicImage;
  readonly partitions: readonly number[];
}

/** One partition of a delta. */
export interface PartitionDelta {
  readonly topic: TopicImage;
  readonly partition: number;
  /** Undefined for a new partition. */
  readonly before: PartitionImage | undefined;
  readonly after: PartitionImage;
}

/** Yields the partitions that a delta created or changed. Omits those of deleted topics. */
export function* changedPartitions(delta: MetadataDelta): Generator<PartitionDelta> {
  for (const topic of delta.topics.created) {
    for (const [partition, after] of topic.partitions) {
      yield { topic, partition, before: undefined, after };
    }
  }
  for (const { topic, partitions } of delta.topics.changed) {
    const previous = delta.previous.topics.byId(topic.id);
    for (const partition of partitions) {
      const after = topic.partitions.get(partition);
      if (after === undefined) continue;
      yield { topic, partition, before: previous?.partitions.get(partition), after };
    }
  }
}

/** Tracks the metadata that a commit's records touch, and builds the delta from it. */
export class MetadataChanges implements TouchedMetadata {
  #features = false;
  readonly #brokers = new Set<number>();
  readonly #topics = new Map<string, Set<number>>();
  readonly #configs = new Map<string, ConfigResource>();

  copy(): MetadataChanges {
    const copy = new MetadataChanges();
    copy.#features = this.#features;
    for (const id of this.#brokers) copy.#brokers.add(id);
    for (const [id, partitions] of this.#topics) copy.#topics.set(id, new Set(partitions));
    for (const [id, resource] of this.#configs) copy.#configs.set(id, resource);
    return copy;
  }

  markFeatures(): void {
    this.#features = true;
  }

  markBroker(id: number): void {
    this.#brokers.add(id);
  }

  markTopic(id: string): Set<number> {
    let partitions = this.#topics.get(id);
    if (partitions === undefined) this.#topics.set(id, (partitions = new Set()));
    return partitions;
  }

  markPartition(topicId: string, partition: number): void {
    this.markTopic(topicId).add(partition);
  }

  markConfig(resource: ConfigResource): void {
    this.#configs.set(`${resource.type}:${resource.name}`, resource);
  }

  /** Returns the delta between two images, comparing only the touched metadata. */
  toDelta(previous: MetadataImage, image: MetadataImage): MetadataDelta {
    const created: TopicImage[] = [];
    const deleted: TopicImage[] = [];
    const changed: TopicChange[] = [];
    for (const [id, partitions] of this.#topics) {
      const before = previous.topics.byId(id);
      const topic = image.topics.byId(id);
      if (topic === undefined) {
        if (before !== undefined) deleted.push(before);
      } else if (before === undefined) created.push(topic);
      else changed.push({ topic, partitions: [...partitions] });
    }

    const configs = [...this.#configs.values()].filter(
      ({ type, name }) => previous.configs.of(type, name) !== image.configs.of(type, name),
    );

    return {
      previous,
      image,
      topics: { created, deleted, changed },
      configs,
      brokers: [...this.#brokers],
      featuresChanged: this.#features,
    };
  }
}

/** Returns a whole image as a delta from the empty image, for a new subscriber. */
export function deltaFromEmpty(image: MetadataImage): MetadataDelta {
  return {
    previous: emptyImage,
    image,
    topics: { created: [...image.topics.all()], deleted: [], changed: [] },
    configs: [...image.configs.resources()],
    brokers: [...image.brokers.keys()],
    featuresChanged: true,
  };
}

/** Returns the delta between any two images, for a subscriber that missed the commits between. */
export function deltaBetween(previous: MetadataImage, image: MetadataImage): MetadataDelta {
  const changes = new MetadataChanges();
  changes.markFeatures();
  for (const { brokers, topics, configs } of [previous, image]) {
    for (const id of brokers.keys()) changes.markBroker(id);
    for (const { id, partitions } of topics.all()) {
      for (const partition of partitions.keys()) changes.markPartition(id, partition);
    }
    for (const resource of configs.resources()) changes.markConfig(resource);
  }
  return changes.toDelta(previous, image);
}
