import type { Kafka } from "@naru/client";
import { advise } from "@naru/runtime";
import type { ListenerSettings } from "./listener-settings.ts";

/** Advises a listener without a `concurrency` option whose `ordering` allows parallel calls. */
export function adviseOnDefaultConcurrency(kafka: Kafka, settings: ListenerSettings): void {
  const { id, ordering, batch, groupType } = settings;
  // One batch already holds many keys, and a share group has no other ordering to choose.
  if (ordering === "partition" || batch || groupType === "share") return;

  advise(
    kafka,
    "NARU_ORDERING_WITHOUT_CONCURRENCY",
    `listener '${id}': ordering is '${ordering}', but concurrency is not set, so the listener ` +
      "processes one record at a time. Set concurrency to the maximum number of parallel " +
      "handler calls. If one is intended, set concurrency: 1.",
    { subject: id },
  );
}
