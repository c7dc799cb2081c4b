/**
 * `.kafka_cleanshutdown` is written by a clean shutdown, and removed by the next startup before any
 * other write. If it exists, log recovery is skipped. Otherwise each log is scanned from its
 * recovery point.
 *
 *   {"version":0,"brokerEpoch":9}
 *
 * `brokerEpoch` is the broker's epoch at shutdown. Without it, a controller with eligible leader
 * replicas (KIP-966) assumes that the broker has lost acknowledged records.
 */
export const CLEAN_SHUTDOWN = ".kafka_cleanshutdown";

/** The content of the file after a clean stop. */
export interface CleanShutdown {
  /** -1 if the file does not contain an epoch. */
  readonly brokerEpoch: number;
}

export function formatCleanShutdown({ brokerEpoch }: CleanShutdown): string {
  return JSON.stringify({ version: 0, brokerEpoch });
}

/** Parses the file. As in Kafka, a malformed file still indicates a clean shutdown. */
export function parseCleanShutdown(text: string): CleanShutdown {
  try {
    const { brokerEpoch } = JSON.parse(text) as { brokerEpoch?: unknown };
    return { brokerEpoch: Number.isSafeInteger(brokerEpoch) ? (brokerEpoch as number) : -1 };
  } catch {
    return { brokerEpoch: -1 };
  }
}
