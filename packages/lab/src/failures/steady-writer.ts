import type { Kafka, Producer } from "@naru/client";
import type { Clock, Timer } from "@naru/runtime";
import { connect } from "../cluster/access.ts";
import type { LabCluster } from "../cluster/lab-cluster.ts";
import { partitionCountOf, type Settings } from "../goals/settings.ts";
import { Ledger } from "./ledger.ts";

/** Default interval between records of a partition. It sets the resolution of gaps and losses. */
export const TICK_MS = 200;

/** Writes numbered records to every partition, whether or not earlier ones were acknowledged. */
export class SteadyWriter {
  readonly ledger: Ledger;
  /** Takes effect at the next tick. */
  tickMs = TICK_MS;
  onAcknowledged: ((partition: number) => void) | undefined;
  readonly #clock: Clock;
  readonly #kafka: Kafka;
  readonly #producer: Producer;
  readonly #topic: string;
  readonly #partitionCount: number;
  #timer: Timer | undefined;

  constructor(cluster: LabCluster, topic: string, settings: Settings) {
    this.#clock = cluster.runtime.clock;
    this.#kafka = connect(cluster, { side: "producer", settings });
    this.#producer = this.#kafka.producer();
    this.#topic = topic;
    this.#partitionCount = partitionCountOf(settings);
    this.ledger = new Ledger(this.#partitionCount);
    this.#tick();
  }

  /** Stops writing, and waits up to `timeoutMs` for outstanding acknowledgements. */
  close(timeoutMs: number): Promise<void> {
    this.#timer?.cancel();
    return this.#kafka.close({ timeoutMs });
  }

  #tick(): void {
    const tick = this.ledger.tick(this.tickMs);
    for (let partition = 0; partition < this.#partitionCount; partition += 1) {
      this.#producer.send({ topic: this.#topic, partition, value: String(tick) }).then(
        () => {
          this.ledger.record("acknowledged", { partition, tick });
          this.onAcknowledged?.(partition);
        },
        // A failed send was never acknowledged, so it counts as unavailability and not as loss.
        () => {},
      );
    }
    this.#timer = this.#clock.schedule(this.tickMs, () => this.#tick());
  }
}
