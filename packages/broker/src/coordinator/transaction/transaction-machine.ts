import type { CoordinatorMachine } from "../runtime/coordinator-machine.ts";
import {
  decodeTransaction,
  encodeTransaction,
  type TransactionRecord,
} from "./transaction-record.ts";
import { TransactionShardState, type TransactionShardOptions } from "./transaction-shard-state.ts";
import { isPrepared } from "./transaction-state.ts";
import type { SendMarkers, TransactionStep, TransactionTimer } from "./transaction-step.ts";
import { resumeTransactions, onTransactionTimer } from "./transaction-timers.ts";

/**
 * The state machine for one partition of `__transaction_state`. It replays records, handles timers
 * and resumes transactions after a load. Request handlers are called directly, not through it.
 */
export class TransactionMachine implements CoordinatorMachine<
  TransactionShardState,
  TransactionRecord,
  TransactionTimer,
  SendMarkers
> {
  readonly state: TransactionShardState;

  constructor(coordinatorEpoch: number, options: TransactionShardOptions) {
    this.state = new TransactionShardState(coordinatorEpoch, options);
  }

  decode(key: Uint8Array, value: Uint8Array | null): TransactionRecord | undefined {
    return decodeTransaction(key, value);
  }

  encode(record: TransactionRecord): { key: Uint8Array; value: Uint8Array | null } {
    return encodeTransaction(record, this.state.config.transactionVersion);
  }

  replay({ transactionalId, metadata }: TransactionRecord): void {
    const { transactions, pendingMarkers } = this.state;
    if (metadata === null) transactions.delete(transactionalId);
    else transactions.set(transactionalId, metadata);
    if (metadata === null || !isPrepared(metadata.state)) pendingMarkers.delete(transactionalId);
  }

  /** Unused in practice. Neither Kafka nor Naru writes transactional batches to this topic. */
  replayInTransaction(record: TransactionRecord): void {
    this.replay(record);
  }

  replayTransactionEnd(): void {}

  onLoaded(step: TransactionStep): void {
    resumeTransactions({ state: this.state, step });
  }

  onTimer(timer: TransactionTimer, step: TransactionStep): void {
    onTransactionTimer({ state: this.state, step }, timer);
  }
}
