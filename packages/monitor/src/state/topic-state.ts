import type { PartitionView } from "@naru/client";
import { EndOffsets } from "./end-offsets.ts";

/** The keys of a topic's configuration that the rules need. Infinity stands for no limit. */
export interface TopicLimits {
  readonly deletes: boolean;
  readonly compacts: boolean;
  readonly retentionMs: number;
  readonly retentionBytes: number;
  readonly minInSyncReplicas: number;
}

/** The limits of a topic whose configuration is not known: nothing is foreseen. */
export const unknownLimits: TopicLimits = {
  deletes: true,
  compacts: false,
  retentionMs: Infinity,
  retentionBytes: Infinity,
  minInSyncReplicas: 1,
};

/** One topic of one id: a topic that is deleted and made anew is another one. */
export interface WatchedTopic {
  readonly name: string;
  readonly topicId: string;
  /** When it was seen to take the place of a topic of the same name. */
  readonly recreatedMs: number | undefined;
  /** By partition. */
  readonly logs: WatchedLog[];
  limits: TopicLimits;
}

/** What is known of one partition, whoever reads it. */
export class WatchedLog {
  readonly topic: WatchedTopic;
  readonly ends = new EndOffsets();
  view: PartitionView;
  startOffset = 0;
  /** The high watermark; null when the leader did not tell it at the last look. */
  endOffset: number | null = null;
  /**
   * From before the first observation, newest first: all records below `offset` precede `timeMs`.
   */
  readonly marks: { readonly timeMs: number; readonly offset: number }[] = [];
  /** On disk, on average. */
  bytesPerRecord: number | undefined;
  /** The first open transaction, where a group stands still. */
  openTransaction: { readonly offset: number; readonly owner: string | null } | undefined;

  constructor(topic: WatchedTopic, view: PartitionView) {
    this.topic = topic;
    this.view = view;
  }

  /** `orders-3` */
  get name(): string {
    return `${this.topic.name}-${this.view.index}`;
  }
}
