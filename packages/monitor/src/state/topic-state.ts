import type { PartitionView } from "@naru/client";
import { EndOffsets } from "./end-offsets.ts";

/** The topic configuration that the rules need. Infinity means no limit. */
export interface TopicLimits {
  readonly deletes: boolean;
  readonly compacts: boolean;
  readonly retentionMs: number;
  readonly retentionBytes: number;
  readonly segmentMs: number;
  readonly minInSyncReplicas: number;
}

/** The limits of a topic whose configuration is unknown. No data loss is forecast. */
export const unknownLimits: TopicLimits = {
  deletes: true,
  compacts: false,
  retentionMs: Infinity,
  retentionBytes: Infinity,
  segmentMs: Infinity,
  minInSyncReplicas: 1,
};

/** The monitor's state for one topic id. A recreated topic has a new state. */
export interface TopicState {
  readonly name: string;
  topicId: string;
  /** When the topic was seen to replace a topic of the same name. */
  readonly recreatedMs: number | undefined;
  /** Indexed by partition number. */
  readonly logs: PartitionState[];
  limits: TopicLimits;
  /** The last retry backoff found in a record's headers. 0 if the fetched records had none. */
  backoffMs?: number;
}

/** The monitor's state for one partition, shared by all groups. */
export class PartitionState {
  readonly topic: TopicState;
  readonly ends = new EndOffsets();
  view: PartitionView;
  startOffset = 0;
  /** The high watermark, or null if the leader did not return it in the last poll. */
  endOffset: number | null = null;
  /**
   * Age bounds for unobserved records, newest first. All records below `offset` precede `timeMs`.
   */
  readonly marks: { readonly timeMs: number; readonly offset: number }[] = [];
  /** The average record size on disk. */
  bytesPerRecord: number | undefined;
  /** Whether the broker's size limit is known to apply. Checked only while a group is late. */
  isSizeLimited = false;
  /** The first open transaction, if it blocks a group. */
  openTransaction: { readonly offset: number; readonly owner: string | null } | undefined;

  constructor(topic: TopicState, view: PartitionView) {
    this.topic = topic;
    this.view = view;
  }

  /** The effective `min.insync.replicas`. */
  get neededInSync(): number {
    return Math.min(this.topic.limits.minInSyncReplicas, this.view.replicas.length);
  }

  /** Below `min.insync.replicas`, the high watermark stops (KIP-966), and so does the lag. */
  get hasFewInSync(): boolean {
    return this.view.isr.length < this.neededInSync;
  }

  /** Whether consumers cannot receive new records. */
  get isUnreadable(): boolean {
    return this.endOffset === null || this.hasFewInSync;
  }

  /** The topic and partition, as in `orders-3`. */
  get name(): string {
    return `${this.topic.name}-${this.view.index}`;
  }
}
