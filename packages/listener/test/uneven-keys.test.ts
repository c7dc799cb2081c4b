// Goal: no slot idles while another key has a record, unless the partition has used its memory.
// Each key stays in order, no record is lost or repeated, and the queues stay within the budget.
// Method: members join and leave while they process a seeded backlog of hot, slow and failing keys.
// The model knows the log and the handler calls, and finds the records that could have started.
import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { BROKER, clientOn, startBrokerOn } from "@naru/harness/simulation/simulated-broker";
import { bySize } from "@naru/harness/test-size";
import { KafkaListeners, type Listener, type OrderingKey } from "@naru/listener";
import type { Random } from "@naru/runtime";
import { simulatedRuntime, type SimulatedRuntime } from "@naru/runtime/simulated";
import { PartitionWorker } from "../src/scheduling/partition-worker.ts";

const [SLOTS, BUDGET_BYTES, VALUE_BYTES] = [10, 600_000, 1_000];
/** The most that an unfinished record counts for, with its key. */
const RECORD_BYTES = VALUE_BYTES + 820;
const CHECK_MS = 500;
const consumers = [
  { groupProtocol: "consumer" },
  {},
  { partitionAssignmentStrategy: ["cooperative-sticky"] },
] as const;

interface Entry {
  readonly key: string;
  readonly partition: number;
  readonly offset: number;
  isDone?: boolean;
  startedBy?: PartitionWorker;
}

interface Member {
  readonly listener: Listener;
  /** Includes partitions that are being revoked, which still use memory. */
  readonly partitions: Set<number>;
  runningCount: number;
}

function randomLogs(random: Random, partitionCount: number): Entry[][] {
  return Array.from({ length: partitionCount }, (_, partition) => {
    const [hotPercent, failingPercent] = [random.integer(30), 1 + random.integer(15)];
    return Array.from({ length: 1_800 / partitionCount }, (_, offset) => {
      const draw = random.integer(100);
      let key = draw === 99 ? `slow-${offset}` : `key-${random.integer(200)}`;
      if (draw < failingPercent) key = `failing-${random.integer(10)}`;
      else if (draw < failingPercent + hotPercent) key = "hot";
      return { key, partition, offset };
    });
  });
}

class Model {
  readonly members: Member[] = [];
  /** A listener would catch and retry an assertion that fails in its handler. */
  readonly violations: string[] = [];
  isFailing = true;
  readonly #sim: SimulatedRuntime;
  readonly #logs: Entry[][];
  readonly #workerOf: (partition: number) => PartitionWorker;
  #delayed: Entry[] = [];

  constructor(context: TestContext, sim: SimulatedRuntime, logs: Entry[][]) {
    const { mock } = context.mock.method(PartitionWorker.prototype, "enqueue");
    this.#sim = sim;
    this.#logs = logs;
    this.#workerOf = (partition) =>
      mock.calls
        .map((call) => call.this as PartitionWorker)
        .findLast((each) => each.partition === partition)!;
  }

  join(consumer: (typeof consumers)[number], orderingKey: OrderingKey | undefined): void {
    const options = {
      orderingKey,
      groupId: "g",
      ordering: "key",
      concurrency: SLOTS,
      // The model expects every waiting record to be in memory.
      isolateHotKeys: false,
      maxBufferedBytes: BUDGET_BYTES,
      retry: { backoff: { delay: 4_000 } },
      consumer: { ...consumer, autoOffsetReset: "earliest", maxPartitionFetchBytes: 20_000 },
    } as const;
    const listener = new KafkaListeners(clientOn(this.#sim.node("app"))).listen(
      "t",
      options,
      (_, { partition, offset }) => this.#handle(member, this.#logs[partition]![offset]!),
    );
    const member: Member = { listener, partitions: new Set(), runningCount: 0 };
    listener.on("assigned", ({ partitions }) => {
      for (const { partition } of partitions) member.partitions.add(partition);
    });
    listener.on("revoked", ({ partitions }) => {
      for (const { partition } of partitions) member.partitions.delete(partition);
    });

    this.members.push(member);
    void listener.start().catch(() => {});
  }

  async checkFor(durationMs: number): Promise<void> {
    for (let ms = 0; ms < durationMs; ms += CHECK_MS) {
      await this.#sim.clock.after(CHECK_MS);

      // A record may wait for a fetch, but not from one check to the next.
      const delayed = this.members.flatMap((member) => this.#delayedBy(member));
      assert.deepEqual(
        delayed.filter((each) => this.#delayed.includes(each)),
        [],
      );
      assert.deepEqual(this.violations, []);
      this.#delayed = delayed;
    }
  }

  async #handle(member: Member, entry: Entry): Promise<void> {
    const { key, partition, offset } = entry;
    const expected = this.#logs[partition]!.find((each) => each.key === key && !each.isDone);
    if (entry !== expected) this.violations.push(`${partition}@${offset} is repeated or early`);

    entry.startedBy = this.#workerOf(partition);
    if (this.isFailing && key.startsWith("failing")) throw new Error("the account is locked");

    member.runningCount += 1;
    await this.#sim.clock.after(
      key.startsWith("slow") ? 3_000 : 50 + this.#sim.random.integer(100),
    );
    member.runningCount -= 1;
    if (entry.isDone) this.violations.push(`${partition}@${offset} ran twice`);
    entry.isDone = true;
  }

  /** Returns the records that a member's idle slots should have started. */
  #delayedBy({ partitions, runningCount }: Member): Entry[] {
    const workers = [...partitions].flatMap((partition) => this.#workerOf(partition) ?? []);
    const queuedBytes = workers.reduce((sum, { bytes }) => sum + bytes, 0);
    assert.ok(queuedBytes <= BUDGET_BYTES);
    if (runningCount === SLOTS) return [];

    return workers.flatMap((worker) => {
      const unfinished = this.#logs[worker.partition]!.filter(({ isDone }) => !isDone);
      const startedCount = unfinished.findLastIndex(({ startedBy }) => startedBy === worker) + 1;
      assert.ok(worker.bytes >= startedCount * VALUE_BYTES, "every retained record is counted");
      if (worker.isClosed) return [];

      const shareBytes = (BUDGET_BYTES - queuedBytes + worker.bytes) / (workers.length + 1);
      const withinBound = unfinished.slice(0, ((7 / 8) * shareBytes) / RECORD_BYTES);
      return withinBound.filter(
        (entry) =>
          entry.startedBy !== worker && unfinished.find(({ key }) => key === entry.key) === entry,
      );
    });
  }
}

for (let seed = 1; seed <= bySize({ small: 1, medium: 4, large: 120 }); seed += 1) {
  test(`a hot, slow or failing key delays only itself, through rebalances, seed ${seed}`, (context) => {
    const sim = simulatedRuntime({ seed, isFast: true });
    const logs = randomLogs(sim.random, [1, 3, 2, 6][seed % 4]!);
    const model = new Model(context, sim, logs);
    const orderingKey: OrderingKey | undefined =
      seed % 5 === 2 ? ({ partition, offset }) => logs[partition]![offset]!.key : undefined;

    return sim.run(async () => {
      await startBrokerOn(sim.node(BROKER), { "offsets.topic.num.partitions": 1 });
      const kafka = clientOn(sim.node("operator"));
      const value = Buffer.alloc(VALUE_BYTES);
      await kafka.admin().createTopic({ name: "t", numPartitions: logs.length });
      await kafka.producer({ batchSize: 16_384 }).send(
        logs.flat().map(({ key, partition }) => ({
          topic: "t",
          key: orderingKey ? "tenant" : key,
          partition,
          value,
        })),
      );

      for (let round = 0; round < 3; round += 1) {
        model.join(consumers[seed % 3]!, orderingKey);
        await model.checkFor(3_000 + sim.random.integer(6_000));
        if (round > 0) await model.members.shift()!.listener.stop();
      }
      await model.checkFor(20_000);

      model.isFailing = false;
      for (let count = 0; logs.flat().some(({ isDone }) => !isDone); count += 1) {
        assert.ok(count < 30, "every record is processed");
        await model.checkFor(5_000);
      }
    });
  });
}
