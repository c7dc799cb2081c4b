/**
 * The states of a transactional producer, each with its valid previous states.
 *
 *   Uninitialized ──> Initializing ──> Ready ──> InTransaction ──> Committing ──> Ready
 *                                                      │               │
 *                                                      v               │
 *         Ready or Initializing <── Aborting <── AbortableError <──────┘
 *
 * Initializing requests a producer id and epoch, which ends any open transaction of the
 * transactional id. AbortableError requires an abort. Unresolved means that EndTxn timed out, so
 * the outcome is unknown. FatalError is terminal.
 */
export const validPreviousStates = {
  Uninitialized: ["Initializing"],
  Initializing: ["Uninitialized", "Committing", "Aborting", "Unresolved"],
  Ready: ["Initializing", "Committing", "Aborting"],
  InTransaction: ["Ready"],
  AbortableError: ["InTransaction", "Committing"],
  Committing: ["InTransaction", "Unresolved"],
  Aborting: ["AbortableError", "Unresolved"],
  Unresolved: ["Committing", "Aborting"],
  FatalError: [
    "Uninitialized",
    "Initializing",
    "Ready",
    "InTransaction",
    "AbortableError",
    "Committing",
    "Aborting",
    "Unresolved",
  ],
} as const satisfies Record<string, readonly string[]>;

export type TransactionState = keyof typeof validPreviousStates;
