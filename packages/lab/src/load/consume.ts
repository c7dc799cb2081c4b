import type { Consumer, ConsumerRecord } from "@naru/client";
import type { Clock } from "@naru/runtime";
import type { Settings } from "../goals/settings.ts";

/** How often a consumer without `enable.auto.commit` commits while records come. */
export const MANUAL_COMMIT_MS = 100;

/** Hands on records until the consumer is closed, and commits where the client does not. */
export async function consume(
  consumer: Consumer,
  { settings, clock }: { readonly settings: Settings; readonly clock: Clock },
  onRecords: (records: readonly ConsumerRecord[]) => void,
): Promise<void> {
  let commitAtMs = settings.consumer["enable.auto.commit"] === "false" ? 0 : Infinity;
  // A commit that a rebalance refuses is made up for by the next one.
  const committed = (): void => {
    commitAtMs = clock.monotonicMs() + MANUAL_COMMIT_MS;
  };
  for await (const { records } of consumer.batches()) {
    onRecords(records);
    if (clock.monotonicMs() < commitAtMs) continue;
    commitAtMs = Infinity;
    consumer.commit().then(committed, committed);
  }
}
