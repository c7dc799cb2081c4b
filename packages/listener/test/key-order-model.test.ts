// Goal: with key-ordered batches and with `orderingKey`, a key's records are delivered in order and
// never in two calls at once. None is lost, only crashes repeat any, only failures use attempts.
// Method: members join, leave and crash while their handlers fail records, throw and time out.
// The model knows each key's first incomplete record, and checks every call against it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { BROKER, clientOn, startBrokerOn } from "@naru/harness/simulation/simulated-broker";
import { bySize } from "@naru/harness/test-size";
import {
  KafkaListeners,
  type Listener,
  type ListenerOptions,
  type ListenerRecord,
} from "@naru/listener";
import { groupBy } from "@naru/runtime";
import { simulatedRuntime, type SimulatedRuntime } from "@naru/runtime/simulated";

const [SLOTS, BATCH_SIZE, ATTEMPTS, RECORD_COUNT] = [4, 12, 3, 1_500];
const backoff = { delay: 200 };
const modes = [
  { batch: true },
  { batch: true, orderingKey: documentOf },
  { batch: false, orderingKey: documentOf },
];
const policies = [
  { retry: { attempts: ATTEMPTS, backoff } },
  { retryableTopic: { attempts: ATTEMPTS, backoff } },
  { retry: { backoff } },
];

function documentOf({ headers }: Pick<ListenerRecord, "headers">): Buffer | null {
  return headers.get("document") ?? null;
}

interface Entry {
  readonly id: number;
  readonly partition: number;
  readonly key: string | null;
  /** The records with the same key and partition, or only this one if it has no key. */
  lane: Lane;
  failureCount: number;
  isSettled: boolean;
}

interface Lane {
  readonly entries: Entry[];
  /** The index of the first record that is not processed, forwarded or skipped. */
  next: number;
  runningOn?: Member | undefined;
  lastOwner?: Member;
}

interface Member {
  readonly kill: () => void;
  readonly listener: Listener;
  runningCount: number;
  hasCrashed: boolean;
}

class Model {
  readonly members: Member[] = [];
  /** A listener would catch and retry an assertion that fails in its handler. */
  readonly violations: string[] = [];
  readonly entries: Entry[];
  readonly #sim: SimulatedRuntime;
  readonly #options: ListenerOptions;
  #joinCount = 0;

  constructor(sim: SimulatedRuntime, partitionCount: number, options: ListenerOptions) {
    const { random } = sim;
    const keyCount = 3 + random.integer(80);
    this.#sim = sim;
    this.#options = options;
    this.entries = Array.from({ length: RECORD_COUNT }, (_, id) => {
      const key = [null, "hot", "hot"][random.integer(10)];
      const partition = random.integer(partitionCount);
      return {
        id,
        partition,
        key: key === undefined ? `k${random.integer(keyCount)}` : key,
      } as Entry;
    });

    const lanes = groupBy(this.entries, ({ id, key, partition }) => `${partition} ${key ?? id}`);
    for (const entries of lanes.values()) {
      const lane = { entries, next: 0 };
      for (const each of entries) Object.assign(each, { lane, failureCount: 0, isSettled: false });
    }
  }

  join(): void {
    this.#joinCount += 1;
    const node = this.#sim.node(`app-${this.#joinCount}`);
    const listener = new KafkaListeners(clientOn(node)).listen(
      "t",
      this.#options as { batch: true },
      (_, batch) =>
        this.#options.batch === true
          ? this.#handle(member, batch.records, (index) => batch.fail(index, new Error("deadlock")))
          : this.#handle(member, [batch as unknown as ListenerRecord], () =>
              assert.fail("deadlock"),
            ),
    );
    const member: Member = {
      kill: () => node.kill(),
      listener,
      runningCount: 0,
      hasCrashed: false,
    };

    listener.on("retried", ({ record, topic }) => {
      if (record.topic === "t" && topic !== undefined) this.#pass(member, this.#entryOf(record));
    });
    listener.on("dead", ({ record }) => {
      const entry = this.#entryOf(record);
      // After a timeout, the handler counts its failure later in this tick.
      this.#sim.clock.schedule(0, () =>
        this.#check(
          entry.failureCount >= ATTEMPTS || member.hasCrashed,
          entry,
          "had attempts left",
        ),
      );
      entry.isSettled = true;
      if (record.topic === "t") this.#pass(member, entry);
    });

    this.members.push(member);
    void listener.start().catch(() => {});
  }

  crash(): void {
    const member = this.members.shift()!;
    member.hasCrashed = true;
    member.kill();
  }

  async #handle(
    member: Member,
    records: readonly ListenerRecord[],
    fail: (index: number) => void,
  ): Promise<void> {
    const { clock, random } = this.#sim;
    if (member.hasCrashed) return;
    const entries = records.map((each) => this.#entryOf(each));
    const isSource = records[0]!.topic === "t";
    const lanes = groupBy(entries, ({ lane }) => lane);
    if (isSource) this.#checkCall(member, records, lanes);

    const draw = random.integer(100);
    member.runningCount += Number(isSource);
    const isTimedOut = await clock
      .after(draw === 0 ? 5_000 : 50 + 2 * draw, records[0]!.signal)
      .then(
        () => false,
        () => true,
      );
    member.runningCount -= Number(isSource);
    if (member.hasCrashed) return;

    const failsAll = isTimedOut || draw < 4;
    const failed = entries.filter(() => failsAll || random.integer(100) < 8);
    for (const delivered of lanes.values()) this.#complete(isSource && member, delivered, failed);

    if (failsAll) throw new Error("the database is down");
    for (const entry of failed) fail(entries.indexOf(entry));
  }

  /** Applies a call's result to one key's records. Retry topics have no `owner`, and no order. */
  #complete(owner: Member | false, delivered: readonly Entry[], failed: readonly Entry[]): void {
    if (owner) delivered[0]!.lane.runningOn = undefined;

    for (const entry of delivered) {
      if (failed.includes(entry)) {
        entry.failureCount += 1;
        return;
      }
      entry.isSettled = true;
      if (owner) this.#pass(owner, entry);
    }
  }

  #checkCall(member: Member, records: readonly ListenerRecord[], lanes: Map<Lane, Entry[]>): void {
    const first = this.#entryOf(records[0]!);
    this.#check(member.runningCount < SLOTS, first, "exceeds the concurrency");
    this.#check(records.length <= BATCH_SIZE, first, "starts too large a batch");

    for (const [index, record] of records.entries()) {
      const entry = this.#entryOf(record);
      this.#check(record.offset > (records[index - 1]?.offset ?? -1), entry, "is out of order");
      this.#check(record.attempt <= entry.failureCount + 1, entry, "has lost an attempt");
    }

    for (const [lane, delivered] of lanes) {
      if (lane.lastOwner?.hasCrashed === true)
        lane.next = Math.min(lane.next, lane.entries.indexOf(delivered[0]!));

      this.#check(lane.runningOn?.hasCrashed !== false, delivered[0]!, "overlaps with its key");
      for (const [index, entry] of delivered.entries())
        this.#check(lane.entries[lane.next + index] === entry, entry, "is repeated or early");
      Object.assign(lane, { runningOn: member, lastOwner: member });
    }
  }

  #pass(member: Member, entry: Entry): void {
    if (!member.hasCrashed) entry.lane.next = entry.lane.entries.indexOf(entry) + 1;
  }

  #entryOf({ value }: Pick<ListenerRecord, "value">): Entry {
    return this.entries[Number(value)]!;
  }

  #check(isValid: boolean, { id }: Entry, violation: string): void {
    if (!isValid) this.violations.push(`record ${id} ${violation}`);
  }
}

for (let seed = 0; seed < bySize({ small: 3, medium: 18, large: 180 }); seed += 1) {
  const mode = modes[seed % 3]!;
  const policy = policies[(seed + Math.floor(seed / 3)) % 3]!;

  test(`${Object.keys(mode).join(" and ")} keep each key in order, seed ${seed}`, () => {
    const sim = simulatedRuntime({ seed, isFast: true });
    const partitionCount = 1 + sim.random.integer(3);
    const model = new Model(sim, partitionCount, {
      ...mode,
      ...policy,
      groupId: "g",
      ordering: "key",
      concurrency: SLOTS,
      handlerTimeoutMs: 1_000,
      maxBufferedBytes: 400_000,
      consumer: {
        ...(seed % 2 === 0 ? { groupProtocol: "consumer" } : {}),
        autoOffsetReset: "earliest",
        maxPollRecords: BATCH_SIZE,
      },
    });

    return sim.run(async () => {
      await startBrokerOn(sim.node(BROKER), { "offsets.topic.num.partitions": 1 });
      const kafka = clientOn(sim.node("operator"));
      await kafka.admin().createTopic({ name: "t", numPartitions: partitionCount });
      await kafka.producer().send(
        model.entries.map(({ id, key, partition }) => ({
          topic: "t",
          partition,
          value: String(id),
          ...("orderingKey" in mode ? { key: "tenant", headers: { document: key } } : { key }),
        })),
      );

      const settledCount = () => model.entries.filter(({ isSettled }) => isSettled).length;
      const runUntil = async (count: number): Promise<void> => {
        for (let waitedMs = 0; settledCount() < count; waitedMs += 100) {
          assert.deepEqual(model.violations, []);
          assert.ok(waitedMs < 300_000, `only ${settledCount()} records are complete`);
          await sim.clock.after(100);
        }
      };

      model.join();
      for (let round = 1; round <= 4; round += 1) {
        await runUntil((RECORD_COUNT * (2 * round - 1)) / 10);
        model.join();
        await runUntil((RECORD_COUNT * 2 * round) / 10);
        if (round % 2 === 0) model.crash();
        else await model.members.shift()!.listener.stop();
      }
      await runUntil(RECORD_COUNT);
      await sim.clock.after(90_000);

      const offsets = await kafka.admin().listConsumerGroupOffsets("g");
      assert.deepEqual(model.violations, []);
      assert.equal(
        offsets.reduce((sum, { offset }) => sum + offset, 0),
        RECORD_COUNT,
      );
    });
  });
}
