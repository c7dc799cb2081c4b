import type { Workers } from "@naru/runtime";

import { copyMapJob, indexKeysJob } from "./clean.job.ts";
import { OffsetMap, SLOT_BYTES } from "./offset-map.ts";
import type { OffsetMapState } from "./offset-map.ts";

/** The initial size, 96 KiB, which is enough for a log with few keys. */
const INITIAL_SLOTS = 4096;

export interface KeyMapLimits {
  /** `log.cleaner.dedupe.buffer.size`. */
  readonly memoryBytes: number;
  /** `log.cleaner.io.buffer.load.factor`. */
  readonly loadFactor: number;
  readonly decompressedBatchBytesMax: number;
}

/**
 * The offset map of one pass. It starts small and grows up to its limit, so that a broker with a
 * few thousand keys does not allocate Kafka's 128 MiB. During a resize, both maps are in memory.
 */
export class KeyMap {
  readonly #workers: Workers;
  readonly #limits: KeyMapLimits;
  readonly #slotsMax: number;
  #state: OffsetMapState;
  latestOffset = -1;
  /** Whether the map is full, so that keys above `latestOffset` were not added. */
  isFull = false;

  constructor(workers: Workers, limits: KeyMapLimits) {
    this.#workers = workers;
    this.#limits = limits;
    this.#slotsMax = Math.max(2, Math.floor(limits.memoryBytes / SLOT_BYTES));
    this.#state = this.#emptyMap(INITIAL_SLOTS);
  }

  get state(): OffsetMapState {
    return this.#state;
  }

  /** Adds the keys of complete batches. Returns an error message if a batch is unreadable. */
  async add(
    bytes: Uint8Array<ArrayBuffer>,
    range: { indexFlags: Uint8Array; records: number; startOffset: number },
  ): Promise<string | undefined> {
    await this.#ensureCapacity(range.records);
    const { indexFlags, startOffset } = range;
    const { decompressedBatchBytesMax } = this.#limits;
    const map = this.#state;
    const keysMax = this.#keysMax(slotsOf(map));
    const input = { bytes, indexFlags, map, startOffset, keysMax, decompressedBatchBytesMax };
    const indexed = await this.#workers.run(indexKeysJob, input, [bytes.buffer]);
    this.#state = { memory: map.memory, count: indexed.count };
    this.latestOffset = Math.max(this.latestOffset, indexed.latestOffset);
    this.isFull = indexed.isFull;
    return indexed.fault;
  }

  /** Grows the map, up to its limit, so that `keys` more keys fit. */
  async #ensureCapacity(keys: number): Promise<void> {
    const from = this.#state;
    const slots = slotsOf(from);
    const needed = from.count + keys;
    if (needed <= this.#keysMax(slots) || slots === this.#slotsMax) return;
    const targetSlots = Math.max(slots * 2, Math.ceil(needed / this.#limits.loadFactor) + 1);
    const to = this.#emptyMap(targetSlots);
    const count = await this.#workers.run(copyMapJob, { from, to });
    this.#state = { memory: to.memory, count };
  }

  /**
   * Rounds sizes above half the limit up to the limit, so that a resize needs at most 50% extra.
   */
  #emptyMap(slots: number): OffsetMapState {
    return OffsetMap.empty(slots > this.#slotsMax / 2 ? this.#slotsMax : slots);
  }

  #keysMax(slots: number): number {
    return Math.max(1, Math.min(slots - 1, Math.floor(slots * this.#limits.loadFactor)));
  }
}

function slotsOf({ memory }: OffsetMapState): number {
  return memory.byteLength / SLOT_BYTES;
}
