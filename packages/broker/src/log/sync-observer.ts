/** Receives each sync of records when it starts, in order to time it. */
export type SyncObserver = (file: "segment" | "journal", sync: Promise<void>) => void;
