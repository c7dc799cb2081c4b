import { DENSE_TICK_MS } from "../failures/failures.ts";
import { TICK_MS } from "../failures/steady-writer.ts";
import type { Goal } from "../goals/goal-settings.ts";
import { MANUAL_COMMIT_MS } from "../load/consume.ts";

/** The report's description of how each goal is measured. */
export const goalDefinitions: Readonly<Record<Goal, string>> = {
  throughput:
    "The bytes that consumers receive each second, before compression (1 MB is 1,048,576 bytes). " +
    "Producers send as fast as they can, but wait while consumers are more than a second behind. " +
    "CPU time per GB is less specific to this machine. The median of the rounds is shown; dots are single rounds.",
  latency:
    "The time from when a record should have been sent until its receipt, so that a stall is not hidden. " +
    "All configurations run at the same rate. The effects of linger.ms and fetch.min.bytes depend on that rate. " +
    "Latency includes delays in the load generator.",
  durability:
    "Acknowledged records that are missing after a failure, divided by their rate. " +
    "The worst failure is shown; dots are single failures.",
  availability:
    "The longest time without an acknowledged write in any one partition; " +
    "when a consumer dies, without a received record. The worst failure is shown.",
};

/** The report's description of the methodology, which is the same for every run. */
export const methodology: readonly string[] = [
  "Each measurement uses a new topic, and its first quarter is discarded as warmup. The baseline is measured twice per round.",
  "A result is better or worse if all six rounds agree (a 1 in 32 chance for equal configurations), " +
    "and the median difference is at least 5 %. " +
    "It is the same if every round is within 10 %, and otherwise inconclusive. " +
    "If the two baseline measurements differ by this rule, there are no verdicts.",
  "Failure results must differ by a factor of at least 1.5. Outages shorter than a second are treated as equal.",
  `During failures each partition gets a small numbered record every ${TICK_MS} ms, and every ${DENSE_TICK_MS} ms ` +
    "just before a leader is killed. Each failure affects all configurations simultaneously.",
  `With enable.auto.commit=false consumers commit what they have received every ${MANUAL_COMMIT_MS} ms.`,
];
