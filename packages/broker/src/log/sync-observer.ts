/** Called when a segment or journal sync starts, so that its duration can be measured. */
export type SyncObserver = (file: "segment" | "journal", sync: Promise<void>) => void;
