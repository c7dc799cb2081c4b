/**
 * Tracks producers whose first batch of a transaction awaits verification by the coordinator
 * (KIP-890). This state is not durable, so a batch is verified again after a restart.
 *
 * A guard identifies one verification. It prevents this race:
 *   1. The coordinator confirms that the partition is part of transaction A.
 *   2. A is aborted, and its marker is appended.
 *   3. The response from step 1 arrives, and the waiting batch opens a hanging transaction.
 * The marker removes the state, which invalidates the guard from step 1.
 */

/** The guard value of a batch that needs no verification. */
export const NO_GUARD = 0;

/** Describes the first batch of a transaction before it is appended. */
export interface TransactionBegin {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly baseSequence: number;
  /** Whether the epoch is bumped for every transaction, so that sequences restart at 0. */
  readonly bumpsEpoch: boolean;
}

export interface VerificationState {
  readonly guard: number;
  readonly bumpsEpoch: boolean;
  readonly sinceMs: number;
  epoch: number;
  /** The lowest sequence of all waiting batches, which has to be appended first. */
  lowestSequence: number;
}

export class VerificationStates {
  readonly #states = new Map<number, VerificationState>();
  #lastGuard = NO_GUARD;

  find(producerId: number): VerificationState | undefined {
    // Fast path: the map is usually empty, since only transactional producers need a guard.
    return this.#states.size === 0 ? undefined : this.#states.get(producerId);
  }

  /**
   * Returns the guard with which the batch may be appended once the coordinator has verified it.
   */
  begin(begin: TransactionBegin, nowMs: number): number {
    const { producerId, producerEpoch: epoch, baseSequence, bumpsEpoch } = begin;
    const state = this.#states.get(producerId);
    if (state === undefined) {
      this.#lastGuard += 1;
      const guard = this.#lastGuard;
      const lowestSequence = baseSequence;
      this.#states.set(producerId, { guard, bumpsEpoch, sinceMs: nowMs, epoch, lowestSequence });
      return guard;
    }
    if (epoch === state.epoch) {
      state.lowestSequence = Math.min(state.lowestSequence, baseSequence);
    } else if (epoch > state.epoch) {
      state.epoch = epoch;
      state.lowestSequence = baseSequence;
    }
    return state.guard;
  }

  /** Removes a producer's state when one of its transactional batches or markers is appended. */
  onAppended(batch: {
    readonly producerId: number;
    readonly producerEpoch: number;
    readonly isControl: boolean;
  }): void {
    if (this.#states.size === 0) return;
    const state = this.#states.get(batch.producerId);
    if (state === undefined) return;
    // With KIP-890, a marker has the epoch of the producer's next transaction, whose first batch
    // may already be waiting. Keep the state for that batch.
    const endsPreviousTransaction = batch.isControl && batch.producerEpoch === state.epoch;
    if (state.bumpsEpoch && endsPreviousTransaction) return;
    this.#states.delete(batch.producerId);
  }

  /** Removes states whose batch was not appended within `expirationMs`. */
  expire(nowMs: number, expirationMs: number): void {
    for (const [producerId, { sinceMs }] of this.#states) {
      if (nowMs - sinceMs >= expirationMs) this.#states.delete(producerId);
    }
  }
}
