import type { Kafka, ShareConsumer, ShareRecord } from "@naru/client";
import type { Findings } from "../checkers.ts";
import {
  doubleLocks,
  redeliveries,
  unfinishedRecords,
  type ShareHistory,
} from "../share-checkers.ts";
import { tappedNetwork } from "../share-tap.ts";
import {
  CLIENTS,
  RECOVERY_TIMEOUT_MS,
  longTimeouts,
  readAll,
  type WorkloadContext,
  type Workload,
} from "./workload.ts";

const TOPIC = "jobs";
const GROUP = "job-workers";
/** Fewer partitions than members, so that members share partitions. */
const PARTITION_COUNT = 2;
const DELIVERY_COUNT_LIMIT = 10;
const LOCK_MS = 15_000;

/** The members of a share group join and leave. They accept, reject, release and abandon jobs. */
export class ShareGroupWorkload implements Workload {
  readonly topics = [{ name: TOPIC, numPartitions: PARTITION_COUNT }];
  readonly #context: WorkloadContext;
  readonly #history: ShareHistory = { deliveries: [], completions: [], lostFetchTimesMs: [] };
  #isFinished = false;

  constructor(context: WorkloadContext) {
    this.#context = context;
  }

  async prepare(kafka: Kafka): Promise<void> {
    const set = {
      "share.auto.offset.reset": "earliest",
      "share.delivery.count.limit": String(DELIVERY_COUNT_LIMIT),
      "share.record.lock.duration.ms": String(LOCK_MS),
    };
    await kafka.admin().incrementalAlterConfigs([{ type: "group", name: GROUP, set }]);
  }

  run(): Promise<unknown> {
    return Promise.all([this.#produce(), ...CLIENTS.map((machine) => this.#runMember(machine))]);
  }

  async check(kafka: Kafka): Promise<Findings> {
    const history = this.#history;
    const log = await readAll(kafka, TOPIC);
    const exempt = history.deliveries.filter(({ leaderEpoch }) => leaderEpoch === undefined);
    this.#context.report(
      `${log.length} jobs, ${history.deliveries.length} deliveries (${exempt.length} across a leader change), ` +
        `${history.lostFetchTimesMs.length} lost fetches`,
    );
    return [
      ...((await isDrained(kafka)) ? [] : ["unfinished record: the share group still has lag."]),
      ...unfinishedRecords(history, log, DELIVERY_COUNT_LIMIT),
      ...redeliveries(history),
      ...doubleLocks(history),
    ];
  }

  async #produce(): Promise<void> {
    const { cluster, faultsEnded, deadline } = this.#context;
    const { clock, random } = cluster.sim;
    await using kafka = cluster.kafka("writer", longTimeouts);
    const producer = kafka.producer({
      deliveryTimeoutMs: RECOVERY_TIMEOUT_MS,
      maxBlockMs: RECOVERY_TIMEOUT_MS,
    });
    while (!faultsEnded.aborted) {
      const partition = random.integer(PARTITION_COUNT);
      const jobs = Array.from({ length: 1 + random.integer(5) }, () => ({
        topic: TOPIC,
        partition,
        value: random.integer(50) === 0 ? "poison" : "job",
      }));
      await producer.send(jobs);
      await clock.after(random.integer(5_000));
    }
    // A leader that was just elected cannot report its latest offset yet.
    while (!deadline.aborted && !(await isDrained(kafka).catch(() => false)))
      await clock.after(2_000);
    this.#isFinished = true;
  }

  async #runMember(machine: string): Promise<void> {
    const { faultsEnded, cluster } = this.#context;
    const { clock, random } = cluster.sim;
    while (!this.#isFinished) {
      const kafka = this.#tappedClient(machine);
      const consumer = kafka.shareConsumer({
        groupId: GROUP,
        topics: [TOPIC],
        shareAcknowledgementMode: "explicit",
        shareAcquireMode: random.integer(2) === 0 ? "record_limit" : "batch_optimized",
        maxPollRecords: 1 + random.integer(5),
        maxLockRenewalMs: random.integer(2) * LOCK_MS,
        fetchMaxWaitMs: 2_000,
      });
      const leaveMs = faultsEnded.aborted
        ? Infinity
        : clock.monotonicMs() + random.integer(120_000);
      while (!this.#isFinished && clock.monotonicMs() < leaveMs) {
        const records = await consumer.poll({ timeoutMs: 3_000 });
        await clock.after(random.integer(1_000));
        // A failed acknowledgement leads to a redelivery.
        await Promise.allSettled(records.map((record) => this.#handle(consumer, record)));
      }
      await kafka
        .close({ timeoutMs: 5_000 })
        .catch((error: unknown) =>
          this.#context.report(`closing a share consumer: ${String(error)}`),
        );
    }
  }

  async #handle(consumer: ShareConsumer, record: ShareRecord): Promise<void> {
    const { faultsEnded, cluster } = this.#context;
    const { clock, random } = cluster.sim;
    const choice = random.integer(30);
    if (choice === 0 && !faultsEnded.aborted) await clock.after(LOCK_MS + 2_000);
    if (String(record.value) === "poison" || choice > 25) return consumer.release(record);
    return choice > 23 ? consumer.reject(record) : consumer.accept(record);
  }

  #tappedClient(name: string): Kafka {
    const { cluster } = this.#context;
    const machine = cluster.machine(name);
    const network = tappedNetwork(machine.network, {
      clock: cluster.sim.clock,
      history: this.#history,
      leaderEpochs: (host) => {
        const { partitions } = cluster.image.topics.byName(TOPIC)!;
        const ledPartitions = [...partitions].filter(([, { leader }]) => `b${leader}` === host);
        return new Map(
          ledPartitions.map(([partition, { leaderEpoch }]) => [partition, leaderEpoch]),
        );
      },
    });
    const runtime = Object.create(machine, { network: { value: network } }) as typeof machine;
    return cluster.kafka(name, { ...longTimeouts, runtime });
  }
}

async function isDrained(kafka: Kafka): Promise<boolean> {
  const offsets = await kafka.admin().listShareGroupOffsets(GROUP);
  return offsets.filter(({ lag }) => lag === 0).length === PARTITION_COUNT;
}
