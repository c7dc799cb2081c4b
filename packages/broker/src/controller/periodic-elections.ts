import type { Clock, Timer } from "@naru/runtime";
import type { MetadataRecordDraft } from "../metadata/metadata-record.ts";
import { NO_LEADER } from "../metadata/partition-image.ts";
import type { ControllerStep, ControllerView } from "./controller-step.ts";
import { topicConfigText } from "./controller-step.ts";
import { electLeader, type ElectionType } from "./elect-leaders.ts";

/** The intervals of automatic leader elections. */
export interface ElectionIntervals {
  /** Interval of preferred elections. Undefined if `auto.leader.rebalance.enable` is false. */
  readonly preferredMs: number | undefined;
  /** `unclean.leader.election.interval.ms` */
  readonly uncleanMs: number;
}

/** Maximum elections per round, as in Kafka. The rest follow after a short delay. */
const ELECTIONS_PER_ROUND_MAX = 1_000;
const NEXT_ROUND_DELAY_MS = 100;

/**
 * Runs one type of election for all partitions that need it. `PREFERRED` returns leadership to
 * preferred replicas that are back in sync. `UNCLEAN` elects leaders for leaderless partitions
 * whose topic allows it, even if the setting was enabled after the failure. The response is true if
 * more partitions may remain.
 */
export function runPeriodicElections(
  view: ControllerView,
  type: ElectionType,
): ControllerStep<boolean> {
  const records: MetadataRecordDraft[] = [];
  for (const topic of view.image.topics.all()) {
    for (const [partitionId, { leader, replicas }] of topic.partitions) {
      if (type === "PREFERRED" ? leader === replicas[0] : leader !== NO_LEADER) continue;
      if (type === "UNCLEAN" && !allowsUncleanElection(view, topic.name)) break;
      electLeader(view, { topic: topic.name, partitionId, type, records });
      if (records.length === ELECTIONS_PER_ROUND_MAX) return { records, response: true };
    }
  }
  return { records, response: false };
}

function allowsUncleanElection(view: ControllerView, topic: string): boolean {
  return topicConfigText(view, topic, "unclean.leader.election.enable") === "true";
}

/** Schedules the periodic preferred and unclean elections. */
export class PeriodicElections {
  readonly #clock: Clock;
  readonly #elect: (type: ElectionType) => Promise<boolean>;
  readonly #timers = new Map<ElectionType, Timer>();

  /** `elect` runs `runPeriodicElections`. */
  constructor(
    clock: Clock,
    { preferredMs, uncleanMs }: ElectionIntervals,
    elect: (type: ElectionType) => Promise<boolean>,
  ) {
    this.#clock = clock;
    this.#elect = elect;
    if (preferredMs !== undefined) this.#arm("PREFERRED", preferredMs, preferredMs);
    this.#arm("UNCLEAN", uncleanMs, uncleanMs);
  }

  close(): void {
    for (const timer of this.#timers.values()) timer.cancel();
    this.#timers.clear();
  }

  #arm(type: ElectionType, delayMs: number, intervalMs: number): void {
    const timer = this.#clock.schedule(delayMs, () => {
      void this.#elect(type).then((hasMore) => {
        if (this.#timers.has(type))
          this.#arm(type, hasMore ? NEXT_ROUND_DELAY_MS : intervalMs, intervalMs);
      });
    });
    this.#timers.set(type, timer);
  }
}
