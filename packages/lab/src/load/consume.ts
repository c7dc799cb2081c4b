import type { Consumer, ConsumerRecord } from "@naru/client";
import type { Clock } from "@naru/runtime";
import type { Settings } from "../goals/settings.ts";

/** Commit interval of a consumer with `enable.auto.commit=false`, while records arrive. */
export const MANUAL_COMMIT_MS = 100;

/** Passes records to `onRecords` until the consumer closes. Commits if auto-commit is disabled. */
export async function consume(
  consumer: Consumer,
  { settings, clock }: { readonly settings: Settings; readonly clock: Clock },
  onRecords: (records: readonly ConsumerRecord[]) => void,
): Promise<void> {
  let commitAtMs = settings.consumer["enable.auto.commit"] === "false" ? 0 : Infinity;
  // A commit that fails during a rebalance is not retried, because the next commit covers it.
  const scheduleNextCommit = (): void => {
    commitAtMs = clock.monotonicMs() + MANUAL_COMMIT_MS;
  };
  await consumer.forEachBatch(({ records }) => {
    onRecords(records);
    if (clock.monotonicMs() < commitAtMs) return;
    commitAtMs = Infinity;
    consumer.commit().then(scheduleNextCommit, scheduleNextCommit);
  });
}
