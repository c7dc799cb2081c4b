import { toError } from "@naru/runtime";
import type { EpochSpan, FetchedChunk } from "./fetch/fetched-chunk.ts";
import type { RecordView } from "./fetch/record-view.ts";
import { ofPartition } from "./partition-error.ts";
import type { TopicPartition } from "./topic-partition.ts";

/** Fetches of one partition that wait to be read, at most: one is read while the next comes. */
const BUFFERED_COUNT_MAX = 2;

/**
 * One partition that a consumer reads.
 *
 *   committed <= done <= position <= fetchOffset <= highWatermark
 *              ^ all before it are done: the user asked for more, or committed
 *                       ^ the next record that is handed out
 *                                   ^ the next record that is asked of the broker
 */
export class AssignedPartition implements TopicPartition {
  readonly topic: string;
  readonly partition: number;
  /** The id of the topic that the offsets belong to; undefined before the first fetch. */
  topicId: string | undefined;
  /** -1 until a committed offset, a reset or a seek has said where to begin. */
  position = -1;
  done = -1;
  fetchOffset = -1;
  /** The leader epoch of the last record before `fetchOffset`; -1 when it is not known. */
  fetchEpoch = -1;
  /** What was committed last, so that nothing is committed twice. */
  committed = -1;
  /** What the group wrote beside the offset that reading began at; undefined without a commit. */
  metadata: string | null | undefined;
  /** -1 until the first response. */
  highWatermark = -1;
  lastStableOffset = -1;
  logStartOffset = -1;
  /** Records from here on are not handed out: the end that a loop stops at. */
  stopOffset = Number.POSITIVE_INFINITY;
  isPaused = false;
  /** It is being given back: no more records are handed out. */
  isRevoked = false;
  /** It was given back or lost. */
  isGone = false;
  isInFlight = false;
  /** A reader of whole fetches is working on `firstChunk`. */
  isChunkInProcess = false;
  /** When a fetch of it was answered last, in monotonic milliseconds. */
  fetchedMs = 0;
  /** Not fetched again before this, after an error; Infinity: until somebody asks for records. */
  retryAtMs = 0;
  /** Errors in a row. */
  attempts = 0;
  /** The replica to fetch from instead of the leader (KIP-392), until so long. */
  nearest: { readonly nodeId: number; readonly untilMs: number } | undefined;
  /** What was fetched from `done` on, by leader epoch. */
  #epochs: readonly EpochSpan[] = [];
  readonly #buffered: FetchedChunk[] = [];

  constructor({ topic, partition }: TopicPartition) {
    this.topic = topic;
    this.partition = partition;
  }

  get name(): string {
    return `${this.topic}-${this.partition}`;
  }

  get hasPosition(): boolean {
    return this.position >= 0;
  }

  /** The leader epoch of the last record before `done`; -1 when it is not known. */
  get doneEpoch(): number {
    return this.#epochBefore(this.done);
  }

  #epochBefore(offset: number): number {
    return this.#epochs.find(({ from, to }) => from < offset && offset <= to)?.leaderEpoch ?? -1;
  }

  get bufferedBytes(): number {
    return this.#buffered.reduce((sum, chunk) => sum + chunk.sizeBytes, 0);
  }

  /** Whether its records may be handed out now. */
  get isReadable(): boolean {
    return !this.isPaused && !this.isRevoked && this.position < this.stopOffset;
  }

  /** Whether more of it may be fetched now. */
  get isFetchable(): boolean {
    return (
      this.hasPosition &&
      !this.isPaused &&
      !this.isRevoked &&
      !this.isInFlight &&
      this.#buffered.length < BUFFERED_COUNT_MAX
    );
  }

  /** Begins at another offset, and forgets what was fetched. */
  seek(offset: number, leaderEpoch = -1): void {
    this.position = offset;
    this.done = offset;
    this.fetchOffset = offset;
    this.fetchEpoch = leaderEpoch;
    this.#epochs = [];
    this.#buffered.length = 0;
    this.attempts = 0;
    this.retryAtMs = 0;
  }

  /** Begins at another offset because the log demands it: what is in hand is still not done. */
  move(offset: number, leaderEpoch = -1): void {
    const done = this.done === this.position ? offset : Math.min(this.done, offset);
    this.seek(offset, leaderEpoch);
    this.done = done;
  }

  /** The topic was deleted and made anew: all of it is unread, and its commits are gone. */
  beginAnew(topicId: string): void {
    this.topicId = topicId;
    this.seek(0);
    this.committed = -1;
    this.highWatermark = -1;
    this.lastStableOffset = -1;
    this.stopOffset = Number.POSITIVE_INFINITY;
    this.nearest = undefined;
  }

  /** What was handed out before this offset is done. */
  doneUpTo(offset: number): void {
    this.done = Math.max(this.done, Math.min(offset, this.position));
  }

  /** Goes back to the first record that is not done. */
  rewind(): void {
    if (this.done === this.position) return;
    const epochs = this.#epochs;
    this.seek(this.done, this.doneEpoch);
    this.#epochs = epochs;
  }

  /** Frees the records that were not delivered yet. They are fetched again. */
  discardBuffered(): void {
    this.#buffered.length = 0;
    this.fetchOffset = this.position;
    this.fetchEpoch = this.#epochBefore(this.position);
    this.#epochs = this.#epochs.filter(({ from }) => from < this.position);
    for (const span of this.#epochs) span.to = Math.min(span.to, this.position);
  }

  /** Stops the buffered records from retaining those of other partitions. */
  detachBuffered(): void {
    for (const chunk of this.#buffered) chunk.detach();
  }

  add(chunk: FetchedChunk): void {
    this.attempts = 0;
    const { offset, epochs, isDamaged } = chunk.end();
    if (offset === this.fetchOffset && !isDamaged) return;
    this.fetchOffset = offset;
    this.fetchEpoch = epochs.at(-1)?.leaderEpoch ?? this.fetchEpoch;
    this.#epochs = [...this.#epochs.filter(({ to }) => to >= this.done), ...epochs];
    this.#buffered.push(chunk);
  }

  /** The oldest fetch that is here, for a reader of whole fetches in place of `next`. */
  get firstChunk(): FetchedChunk | undefined {
    return this.#buffered[0];
  }

  /** The first chunk was read up to its end, which is `offset`. */
  chunkDone(offset: number): void {
    this.#buffered.shift();
    this.position = offset;
    this.done = offset;
  }

  /**
   * The next record; undefined when none is here, or none may be handed out. With "this fetch" it
   * is undefined at the end of each fetch, too, where other partitions have their turn.
   */
  next(of: "this fetch" | "any fetch"): RecordView | undefined {
    if (!this.isReadable) return undefined;
    for (let chunk = this.#buffered[0]; chunk !== undefined; chunk = this.#buffered[0]) {
      const isDone = this.done === this.position;
      try {
        const record = chunk.next();
        // What is passed over needs nobody to be done with it.
        this.position = record?.offset ?? chunk.nextOffset;
        if (isDone) this.done = this.position;
        if (record !== undefined && record.offset >= this.stopOffset) {
          // Cleaning took the records before the end: this one is fetched again, for the next loop.
          this.move(record.offset);
          return undefined;
        }
        if (record !== undefined) {
          this.position = record.offset + 1;
          return record;
        }
      } catch (error) {
        // Whoever goes on after this meets the same batch again, and may seek past it.
        this.move(chunk.nextOffset);
        throw ofPartition(toError(error), this);
      }
      this.#buffered.shift();
      if (of === "this fetch") break;
    }
    return undefined;
  }
}
