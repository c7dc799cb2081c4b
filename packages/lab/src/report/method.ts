import { DENSE_TICK_MS } from "../failures/failures.ts";
import { TICK_MS } from "../failures/steady-writer.ts";
import type { Goal } from "../goals/goal-settings.ts";
import { MANUAL_COMMIT_MS } from "../load/consume.ts";

/** The report's description of how each goal is measured. */
export const definitions: Readonly<Record<Goal, string>> = {
  throughput:
    "The bytes that consumers receive each second, before compression (1 MB is 1,048,576 bytes). " +
    "Producers send as fast as they can, but wait while consumers are more than a second behind. " +
    "Processor time per GB depends less on this one machine. The median of the rounds is shown; dots are single rounds.",
  latency:
    "The time from when a record should have been sent until its receipt, so that a stall is not hidden. " +
    "All contestants get the same rate; linger.ms and fetch.min.bytes act quite differently at another one. " +
    "The time by which the load was sent late is part of the latency.",
  durability:
    "Acknowledged records that are missing after a failure, divided by their rate. " +
    "The worst failure is shown; dots are single failures.",
  availability:
    "The longest time without an acknowledged write in any one partition; " +
    "when a consumer dies, without a received record. The worst failure is shown.",
};

/** The report's description of the methodology, which is the same for every run. */
export const method: readonly string[] = [
  "Each turn has a fresh topic, and its first quarter does not count. The baseline has two turns in each round.",
  "Speed is better or worse if it was so in all six rounds (by luck: once in 32), and by 5 % or more in the median. " +
    "It is the same if every round is within 10 %, and otherwise inconclusive. " +
    "If the baseline's own two turns are better or worse than each other, there are no verdicts.",
  "For failures a difference counts from a factor of 1.5 on; gaps below a second are all alike.",
  `During failures each partition gets a small numbered record every ${TICK_MS} ms, and every ${DENSE_TICK_MS} ms ` +
    "just before a leader is killed. All contestants meet a failure at the same moment.",
  `With enable.auto.commit=false consumers commit what they have received every ${MANUAL_COMMIT_MS} ms.`,
];
