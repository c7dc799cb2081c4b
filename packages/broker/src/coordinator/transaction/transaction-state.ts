/**
 * The transaction states, each with Kafka's id and its valid previous states.
 *
 *   Empty ──> Ongoing ──> PrepareCommit ──> CompleteCommit
 *     │          └──────> PrepareAbort ───> CompleteAbort
 *     └──────────────────────^  (an empty transaction of a version 2 client)
 *
 * From either Complete state, the next transaction starts or InitProducerId returns to Empty.
 *
 * Kafka's states Dead (an expired id) and PrepareEpochFence (an open transaction that is being
 * aborted with a new epoch) never outlast one operation in Naru, and are never stored.
 */
export const transactionStates = {
  Empty: { id: 0, enteredFrom: ["Empty", "CompleteCommit", "CompleteAbort"] },
  Ongoing: { id: 1, enteredFrom: ["Ongoing", "Empty", "CompleteCommit", "CompleteAbort"] },
  PrepareCommit: { id: 2, enteredFrom: ["Ongoing"] },
  PrepareAbort: {
    id: 3,
    enteredFrom: ["Ongoing", "PrepareEpochFence", "Empty", "CompleteCommit", "CompleteAbort"],
  },
  CompleteCommit: { id: 4, enteredFrom: ["PrepareCommit"] },
  CompleteAbort: { id: 5, enteredFrom: ["PrepareAbort"] },
  Dead: { id: 6, enteredFrom: ["Empty", "CompleteCommit", "CompleteAbort"] },
  PrepareEpochFence: { id: 7, enteredFrom: ["Ongoing"] },
} as const satisfies Record<string, { id: number; enteredFrom: readonly string[] }>;
export type TransactionState = keyof typeof transactionStates;

const names = Object.keys(transactionStates) as TransactionState[];

export function transactionStateById(id: number): TransactionState | undefined {
  return names.find((name) => transactionStates[name].id === id);
}

export function isTransactionState(name: string): name is TransactionState {
  return Object.hasOwn(transactionStates, name);
}

export function isValidTransition(next: TransactionState, from: TransactionState): boolean {
  const allowed: readonly string[] = transactionStates[next].enteredFrom;
  return allowed.includes(from);
}

/**
 * Returns whether the outcome is decided and the markers are being written. Requests for the
 * transaction get CONCURRENT_TRANSACTIONS until it is complete.
 */
export function isPrepared(state: TransactionState): state is "PrepareCommit" | "PrepareAbort" {
  return state === "PrepareCommit" || state === "PrepareAbort";
}

/** Returns whether no transaction is open, so the id can start one, be reinitialized or expire. */
export function isIdle(state: TransactionState): boolean {
  return state === "Empty" || state === "CompleteCommit" || state === "CompleteAbort";
}
