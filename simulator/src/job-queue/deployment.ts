import type { Kafka, Producer } from "@naru/client";
import type { Random } from "@naru/runtime";
import { positionOf, type JobEntry } from "./ledger.ts";
import { Worker, type Application } from "./worker.ts";

const ADMIN_ATTEMPTS_MAX = 24;
const RETRY_MS = 5_000;

/** A deployed job queue: its workers, the job producer, and administrative operations. */
export class Deployment {
  readonly application: Application;
  readonly workers: readonly Worker[];
  readonly kafka: Kafka;
  /** The partition count of each topic that jobs are sent to. */
  readonly partitionCounts = new Map<string, number>();
  readonly #producer: Producer;

  constructor(application: Application, workerCount: number) {
    this.application = application;
    this.workers = Array.from(
      { length: workerCount },
      (_, at) => new Worker(`worker${at}`, application),
    );
    this.kafka = application.cluster.kafka("producer");
    this.#producer = this.kafka.producer({ lingerMs: 0 });
  }

  /** Sends jobs to random partitions. */
  send(random: Random, count: number, job: Partial<JobEntry> = {}): Promise<JobEntry[]> {
    const topics = [...this.partitionCounts.keys()];
    const sends = Array.from({ length: count }, async () => {
      const topic = job.topic ?? topics[random.integer(topics.length)]!;
      const durationMs = random.integer(random.integer(20) === 0 ? 2_000 : 50);
      const entry = this.application.ledger.add({ topic, durationMs, crashCount: 0, ...job });
      const partition = random.integer(this.partitionCounts.get(topic)!);
      const send = () => this.#producer.send({ topic, partition, value: entry.id });
      // Retries once, because a broker with stale metadata may not know a new partition yet.
      entry.location = positionOf(
        await send().catch(() => this.application.clock.after(RETRY_MS).then(send)),
      );
      return entry;
    });
    return Promise.all(sends);
  }

  /** Stops workers simultaneously, and then starts their replacements. */
  async restart(workers = this.workers): Promise<void> {
    await this.application.ledger.interrupt(() => Promise.all(workers.map((each) => each.stop())));
    await Promise.all(workers.map((each) => each.start()));
  }

  /** Creates a topic or adds partitions. A request that fails may still have taken effect. */
  async ensurePartitions(name: string, count: number): Promise<void> {
    const admin = this.kafka.admin();
    for (let attempt = 0; attempt < ADMIN_ATTEMPTS_MAX; attempt += 1) {
      const topic = await admin.describeTopic(name).catch(() => undefined);
      if ((topic?.partitions.length ?? 0) >= count) return;
      const request =
        topic === undefined
          ? admin.createTopic({ name, numPartitions: count })
          : admin.createPartitions([{ name, totalCount: count }]);
      const [{ status }] = await Promise.allSettled([request]);
      if (status === "fulfilled") return;
      await this.application.clock.after(RETRY_MS);
    }
    throw new Error(`Topic ${name} did not get ${count} partitions.`);
  }
}
