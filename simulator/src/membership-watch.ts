import {
  changedPartitions,
  type MetadataDelta,
} from "../../packages/broker/src/metadata/metadata-delta.ts";
import type { Findings } from "./checkers.ts";
import { ControllerImage } from "./controller-image.ts";
import { CONTROLLER, type SimulatedCluster } from "./simulated-cluster.ts";

const POLL_MS = 200;

/**
 * Checks two invariants on the controller's synced log:
 *
 *   no broker is fenced while all nodes are healthy and can open connections to the controller
 *   a follower returns to the ISR only if its leader has received a fetch since it left
 */
export class MembershipWatch {
  readonly findings: Findings = [];
  /** Until this time, a fault may justify fencing. */
  mayFenceUntilMs = 0;
  readonly #cluster: SimulatedCluster;
  readonly #image = new ControllerImage();
  /** For each replica that has left the ISR, the time of the last poll that found it in the ISR. */
  readonly #lastInSyncMs = new Map<string, number>();
  #lastPollMs = 0;

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
  }

  async watch(signal: AbortSignal): Promise<void> {
    const { clock } = this.#cluster.sim;
    while (!signal.aborted) {
      this.#image.read(this.#cluster.disk(CONTROLLER), (delta) => {
        this.#checkFencing(delta);
        this.#checkIsr(delta);
      });
      this.#lastPollMs = clock.monotonicMs();
      await clock.after(POLL_MS);
    }
  }

  #checkFencing({ brokers, previous, image }: MetadataDelta): void {
    if (this.#lastPollMs < this.mayFenceUntilMs) return;
    for (const id of brokers) {
      if (previous.brokers.get(id)?.fenced === false && image.brokers.get(id)?.fenced === true)
        this.#report(`needless fencing: broker ${id} could reach the controller`);
    }
  }

  #checkIsr(delta: MetadataDelta): void {
    for (const { topic, partition, before, after } of changedPartitions(delta)) {
      if (before === undefined) continue;
      const nameOf = (id: number): string => `${topic.name}-${partition} on broker ${id}`;
      for (const id of before.isr) {
        if (!after.isr.includes(id)) this.#lastInSyncMs.set(nameOf(id), this.#lastPollMs);
      }
      // An election can add the new leader.
      for (const id of after.isr.filter((each) => ![...before.isr, after.leader].includes(each))) {
        const fetchedMs = this.#cluster.lastFetchMs({ leaderId: before.leader, followerId: id });
        if (fetchedMs < (this.#lastInSyncMs.get(nameOf(id)) ?? 0))
          this.#report(`rejoin without a fetch: ${nameOf(id)}`);
      }
    }
  }

  #report(finding: string): void {
    this.findings.push(`${finding}, at ${Math.round(this.#lastPollMs)} ms.`);
  }
}
