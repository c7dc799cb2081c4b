import {
  fetchBatchesCall,
  PublicAdmin,
  type Cluster,
  type FetchedBatches,
  type PartitionView,
} from "@naru/client/tools";
import { ProtocolError, readRecords, ZERO_UUID, type RecordBatch } from "@naru/protocol";
import { messageOf, TextDecoder } from "@naru/runtime";
import { RegistryState } from "./registry-state.ts";

const FETCH_BYTES = 4 * 1024 * 1024;
const WARNINGS_MAX = 20;
const utf8 = new TextDecoder();

/**
 * Replays the schemas topic on demand. It fetches directly, because a consumer hides aborted
 * records and cannot confirm in one round trip that it has reached the end.
 */
export class TopicReader {
  readonly state = new RegistryState();
  /** The next offset to replay. */
  position: number;
  /** The record whose outcome the writer needs. `isCommitted` is set when it is replayed. */
  watchedRecord: { readonly offset: number; isCommitted: boolean } | undefined;
  readonly #cluster: Cluster;
  readonly #topic: string;
  #currentCatchUp: Promise<unknown> = Promise.resolve();
  #queuedCatchUp: Promise<void> | undefined;
  #topicId: string | undefined;
  #confirmedEpoch = 0;
  /** The partition's metadata at the time of the last successful fetch. */
  #fetchedView: PartitionView | undefined;
  #skippedCount = 0;

  constructor(cluster: Cluster, { topic, offset }: { topic: string; offset: number }) {
    this.#cluster = cluster;
    this.#topic = topic;
    this.position = offset;
  }

  /** Replays all records that were stable at the time of the call. Callers share fetches. */
  catchUp(): Promise<void> {
    this.#queuedCatchUp ??= this.#currentCatchUp.then(async () => {
      this.#queuedCatchUp = undefined;
      const end = await this.#replayNext();
      while (this.position < end) await this.#replayNext();
    });
    this.#currentCatchUp = this.#queuedCatchUp.catch(() => undefined);
    return this.#queuedCatchUp;
  }

  /** Returns whether a cross-check confirms the leader of the last fetch. */
  async isLeaderCurrent(): Promise<boolean> {
    const { crossCheck, metadata } = this.#cluster;
    const fetchedView = this.#fetchedView;
    await crossCheck.confirmLeaders([{ topic: this.#topic, partition: 0 }]);
    return metadata.isLeaderCurrent(this.#topic, fetchedView);
  }

  /** Replays one fetch response, and returns the last stable offset. */
  async #replayNext(): Promise<number> {
    const { batches, aborted, lastStableOffset } = await this.#fetch();
    for (const batch of batches) {
      if (!batch.crcIsValid)
        throw new Error(`The batch at offset ${batch.baseOffset} of ${this.#topic} is corrupt.`);
      if (!batch.isControl) this.#replay(batch, { isAborted: aborted.has(batch) });
      this.position = Math.max(this.position, batch.nextOffset);
    }
    if (batches.length === 0 && this.position < lastStableOffset)
      throw new ProtocolError(
        "OFFSET_NOT_AVAILABLE",
        `${this.#topic} returned no records at offset ${this.position}.`,
      );
    return lastStableOffset;
  }

  #replay(batch: RecordBatch, { isAborted }: { isAborted: boolean }): void {
    for (const { offset, key, value } of readRecords(batch)) {
      if (offset < this.position || key === null) continue;
      if (offset === this.watchedRecord?.offset) this.watchedRecord.isCommitted = !isAborted;
      const record = { key: utf8.decode(key), value: value && utf8.decode(value) };
      try {
        if (isAborted) this.state.replayAborted(record);
        else this.state.replay(record);
      } catch (error) {
        this.#skippedCount += 1;
        const level = this.#skippedCount > WARNINGS_MAX ? "debug" : "warn";
        this.#cluster.logger[level](
          `Skipping offset ${offset} of ${this.#topic}: ${messageOf(error)}.`,
        );
      }
    }
  }

  /** Offsets and ids start over in a recreated topic, so the replayed state would be wrong. */
  #checkTopicId(): void {
    const id = this.#cluster.metadata.topic(this.#topic)?.topicId;
    // During an upgrade to Kafka 2.8, only some brokers report an id.
    if (id === undefined || id === ZERO_UUID) return;
    this.#topicId ??= id;
    if (id !== this.#topicId)
      throw new Error("The topic was deleted and recreated. Restart the registry.");
  }

  /**
   * A new leader's high watermark can lag, which would hide acknowledged schemas. ListOffsets
   * succeeds only after the high watermark has caught up (KIP-207).
   */
  async #confirmLeader(): Promise<void> {
    const topic = this.#topic;
    const epoch = this.#cluster.metadata.partition(topic, 0)?.leaderEpoch ?? 0;
    if (epoch <= this.#confirmedEpoch) return;
    await new PublicAdmin(this.#cluster).listOffsets([{ topic, partition: 0, spec: "latest" }]);
    this.#confirmedEpoch = epoch;
  }

  async #fetch(): Promise<FetchedBatches> {
    const cluster = this.#cluster;
    const topic = this.#topic;
    const positions = [{ topic, partition: 0, offset: this.position }];
    const request = {
      places: positions,
      maxBytes: FETCH_BYTES,
      partitionMaxBytes: FETCH_BYTES,
      isCommitted: true,
    };

    if (cluster.metadata.leaderOf(topic, 0) === undefined) await cluster.refresh([topic]);
    this.#checkTopicId();
    await this.#confirmLeader();

    try {
      const view = cluster.metadata.partition(topic, 0);
      const leader = cluster.metadata.currentLeaderOf({ topic, partition: 0 });
      const [fetched] =
        leader === undefined ? [] : await cluster.requestNode(leader, fetchBatchesCall, request);
      const error = fetched?.error ?? cluster.metadata.errorOf(topic) ?? "LEADER_NOT_AVAILABLE";
      if (error === "NONE") {
        this.#fetchedView = view;
        return fetched!;
      }

      const fix =
        error === "OFFSET_OUT_OF_RANGE" ? " The topic was truncated. Restart the registry." : "";
      throw new ProtocolError(error, `Fetching from ${topic} failed with ${error}.${fix}`);
    } catch (error) {
      await cluster.refresh([topic]);
      throw error;
    }
  }
}
