import type { ErrorName } from "@naru/protocol";
import { BATCH_HEADER_BYTES } from "@naru/protocol";
import {
  decodeMetadataRecord,
  encodeMetadataRecord,
} from "@naru/protocol/messages/metadata-records";
import type { Clock } from "@naru/runtime";
import { assert } from "@naru/runtime";
import type { MetadataDelta } from "../metadata/metadata-delta.ts";
import type { MetadataImage } from "../metadata/metadata-image.ts";
import { MetadataReplay } from "../metadata/metadata-replay.ts";
import type { ControllerLog } from "./controller-log.ts";
import { METADATA_BATCH_BYTES_MAX, recordBytesAtMost } from "./controller-log.ts";
import type { ControllerStep } from "./controller-step.ts";

/** Maximum size of the queued operations that are combined into one batch. */
const GROUP_BYTES_MAX = 4_194_304;

const OPERATION_BYTES_MAX = METADATA_BATCH_BYTES_MAX - BATCH_HEADER_BYTES;

interface PendingOperation {
  readonly values: readonly Uint8Array[];
  readonly bytes: number;
  readonly delta: MetadataDelta | undefined;
  onCommitted(): void;
  onRolledBack(error: ErrorName): void;
  onFatalError(error: unknown): void;
}

export interface CommitQueueOptions {
  readonly clock: Clock;
  readonly log: ControllerLog;
  readonly image: MetadataImage;
  onCommitted(delta: MetadataDelta): void;
  /** Called when the log has failed. Its state is then unknown. */
  onFatalError(error: unknown): void;
}

/**
 * Applies controller operations in order and commits them in groups.
 *
 *   step 1 -> records -> replayed into the working image -+
 *   step 2 (sees step 1) -> records -> replayed ----------+- end of tick: one batch, one sync
 *                                                         v
 *                       step 1 is published to listeners and gets its response, then step 2 ...
 *
 * A response is returned only after its records are committed. A response without records also
 * waits for earlier operations, because it may reflect their changes. If the disk is full, all
 * queued operations fail and the working image is reset to the committed image.
 */
export class CommitQueue {
  readonly #options: CommitQueueOptions;
  #replay: MetadataReplay;
  #committedImage: MetadataImage;
  #nextOffset: number;
  #queue: PendingOperation[] = [];
  #isWriting = false;
  #isScheduled = false;
  #fatalError: unknown;
  #idleWaiters: (() => void)[] = [];

  constructor(options: CommitQueueOptions) {
    this.#options = options;
    this.#replay = new MetadataReplay(options.image);
    this.#committedImage = options.image;
    this.#nextOffset = options.log.endOffset;
  }

  get committedImage(): MetadataImage {
    return this.#committedImage;
  }

  /** The image with all operations applied, including uncommitted ones. */
  get workingImage(): MetadataImage {
    return this.#replay.image;
  }

  /** The offset of the next record. */
  get nextOffset(): number {
    return this.#nextOffset;
  }

  /**
   * Queues the records of a step. `errorResponse` creates the response if they cannot be committed.
   */
  commit<Response>(
    step: ControllerStep<Response>,
    errorResponse: (error: ErrorName) => Response,
  ): Promise<Response> {
    if (this.#fatalError !== undefined) return Promise.reject(this.#fatalError);
    const isFirst = this.#queue.length === 0 && !this.#isWriting;
    if (step.records.length === 0 && isFirst) return Promise.resolve(step.response);

    const values = step.records.map((record) => encodeMetadataRecord(record));
    const bytes = values.reduce((sum, value) => sum + recordBytesAtMost(value), 0);
    // All records of an operation are in one batch, so that a crash keeps all of them or none.
    if (bytes > OPERATION_BYTES_MAX) return Promise.resolve(errorResponse("RECORD_LIST_TOO_LARGE"));

    const delta = this.#stage(values);
    return new Promise((resolve, reject) => {
      this.#queue.push({
        values,
        bytes,
        delta,
        onCommitted: () => resolve(step.response),
        onRolledBack: (error) => resolve(errorResponse(error)),
        onFatalError: reject,
      });
      this.#schedule();
    });
  }

  /** Resolves when no operation is queued or being written. */
  whenIdle(): Promise<void> {
    if (this.#queue.length === 0 && !this.#isWriting) return Promise.resolve();
    return new Promise((resolve) => this.#idleWaiters.push(resolve));
  }

  /** Applies records to the working image from their encoded form, exactly as a restart would. */
  #stage(values: readonly Uint8Array[]): MetadataDelta | undefined {
    if (values.length === 0) return undefined;
    this.#nextOffset += values.length;
    const delta = this.#replay.replayBatch(
      values.map((value) => decodeMetadataRecord(value)),
      { lastOffset: this.#nextOffset - 1, epoch: this.#options.log.epoch },
    );
    assert(delta !== undefined, "the controller leaves no transaction open");
    return delta;
  }

  #schedule(): void {
    if (this.#isScheduled || this.#isWriting) return;
    this.#isScheduled = true;
    this.#options.clock.atEndOfTurn(() => {
      this.#isScheduled = false;
      void this.#write();
    });
  }

  async #write(): Promise<void> {
    this.#isWriting = true;
    while (this.#queue.length > 0) {
      const group = this.#takeGroup();
      const values = group.flatMap((pending) => pending.values);
      try {
        const outcome = values.length === 0 ? "committed" : await this.#options.log.append(values);
        if (outcome === "committed") this.#publish(group);
        else this.#rollBack(group);
      } catch (error) {
        this.#failPermanently(group, error);
      }
    }
    this.#isWriting = false;
    for (const resolve of this.#idleWaiters.splice(0)) resolve();
  }

  #publish(group: readonly PendingOperation[]): void {
    for (const pending of group) {
      if (pending.delta !== undefined) {
        this.#committedImage = pending.delta.image;
        this.#options.onCommitted(pending.delta);
      }
      pending.onCommitted();
    }
  }

  /** Fails a group and all later operations, which were computed from its changes. */
  #rollBack(group: readonly PendingOperation[]): void {
    this.#replay = new MetadataReplay(this.#committedImage);
    this.#nextOffset = this.#options.log.endOffset;
    for (const pending of [...group, ...this.#queue.splice(0)]) {
      pending.onRolledBack("KAFKA_STORAGE_ERROR");
    }
  }

  #takeGroup(): PendingOperation[] {
    let count = 0;
    for (let bytes = 0; count < this.#queue.length; count += 1) {
      bytes += this.#queue[count]!.bytes;
      if (count > 0 && bytes > GROUP_BYTES_MAX) break;
    }
    return this.#queue.splice(0, count);
  }

  #failPermanently(group: readonly PendingOperation[], error: unknown): void {
    this.#fatalError = error;
    for (const pending of [...group, ...this.#queue.splice(0)]) pending.onFatalError(error);
    this.#options.onFatalError(error);
  }
}
