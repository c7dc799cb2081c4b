// Compares windows and joins with a plain computation, for input that arrives within its grace
// period. NARU_SEED_COUNT sets the number of runs of each topology.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Producer } from "@naru/client";
import { seedsOfTest, withSeed } from "@naru/harness/seed";
import { SeededRandom } from "@naru/harness/seeded-random";
import type { KafkaStreams } from "@naru/streams";
import { output, StreamsFixture } from "../test-cluster.ts";
import { buildQuery, GRACE_MS, queries, type Event, type Query } from "./queries.ts";

const [SECOND, MINUTE, HOUR] = [1_000, 60_000, 3_600_000];
const KEYS = ["a", "b", "c", "d", "e"];
const SIDES = ["left", "right"] as const;
const OPTIONS = { consumer: { sessionTimeoutMs: 6_000, heartbeatIntervalMs: 1_000 } };

/** The producers of a run, and the events that they have sent. */
class Input {
  readonly events: Event[] = [];
  readonly #fixture: StreamsFixture;
  readonly #random: SeededRandom;
  readonly #producer: Producer;
  readonly #partitionCount: number | undefined;

  /** Without a partition count, each event goes to the partition of its key. */
  constructor(fixture: StreamsFixture, random: SeededRandom, partitionCount: number | undefined) {
    this.#fixture = fixture;
    this.#random = random;
    this.#producer = fixture.kafka.producer();
    this.#partitionCount = partitionCount;
  }

  /** Writes the events of the past, most of them to the first partitions. */
  async sendHistory(): Promise<void> {
    const spanMs = this.#random.pick([0, 2 * MINUTE, 40 * MINUTE, 4 * HOUR]);
    const count = Math.min(spanMs / 500, 500);
    const startMs = this.#nowMs - spanMs;
    const sends = Array.from({ length: count }, (_, at) =>
      this.#send(startMs + Math.floor((spanMs * at) / count)),
    );
    await Promise.all(sends);
  }

  async sendLive(untilMs: number): Promise<void> {
    while (this.#nowMs < untilMs) {
      await this.#send(this.#nowMs);
      await this.#fixture.sim.clock.after(this.#random.below(800));
    }
  }

  /** Sends an event for each key, because only a later record closes a partition's windows. */
  async sendToAllKeys(): Promise<void> {
    const timestamp = this.#nowMs;
    await Promise.all(
      KEYS.flatMap((key) => SIDES.map((side) => this.#append({ side, key, timestamp }))),
    );
  }

  #send(arrivalMs: number): Promise<unknown> {
    const random = this.#random;
    const aheadMs = random.chance(0.02) ? random.pick([20 * SECOND, 50 * MINUTE]) : 0;
    const timestamp = arrivalMs + aheadMs - random.below(GRACE_MS - 200);
    return this.#append({ side: random.pick(SIDES), key: random.pick(KEYS), timestamp });
  }

  #append(fields: Omit<Event, "id">): Promise<unknown> {
    const { side, key, timestamp } = fields;
    const id = this.events.push({ ...fields, id: this.events.length + 1 });
    const count = this.#partitionCount;
    const partition = count && Math.floor(this.#random.next() ** 2 * count);
    return this.#producer.send({ topic: side, partition, key, value: `${key} ${id}`, timestamp });
  }

  get #nowMs(): number {
    return Math.floor(this.#fixture.sim.clock.nowMs());
  }
}

/** Stops, kills, freezes and starts the instances of two machines. Leaves at least one running. */
async function disturb(
  fixture: StreamsFixture,
  { random, query, untilMs }: { random: SeededRandom; query: Query; untilMs: number },
): Promise<void> {
  const { clock } = fixture.sim;
  const running = new Map<string, KafkaStreams>();
  const start = (name: string): void => {
    const streams = fixture.create(query.builder, OPTIONS, name);
    running.set(name, streams);
    streams.start().catch((error: { code?: string }) => assert.equal(error.code, "NOT_RUNNING"));
  };

  fixture.machine("two").clock.jumpWall(-random.below(2 * SECOND));
  start("one");
  while (clock.nowMs() < untilMs) {
    await clock.after(random.below(random.pick([4 * SECOND, 20 * SECOND])));
    const name = random.pick(["one", "two"]);
    const fault = random.pick(["close", "kill", "freeze"]);
    if (!running.has(name)) start(name);
    else if (fault === "freeze") {
      fixture.machine(name).pause();
      await clock.after(random.below(20 * SECOND));
      fixture.machine(name).resume();
    } else {
      if (fault === "kill") fixture.kill(name);
      else await running.get(name)!.close();
      running.delete(name);
    }
  }
  if (running.size === 0) start("one");
}

async function runTrial(name: string, seed: number): Promise<void> {
  const random = new SeededRandom(seed);
  const numPartitions = random.pick([1, 2, 3, 4]);
  const isKeyed = random.chance(0.25);
  const query = buildQuery(name, random, isKeyed);

  const run = async (fixture: StreamsFixture): Promise<void> => {
    const { clock } = fixture.sim;
    await fixture.kafka.admin().createTopics(SIDES.map((side) => ({ name: side, numPartitions })));
    const input = new Input(fixture, random, isKeyed ? undefined : numPartitions);
    await input.sendHistory();

    const untilMs = clock.nowMs() + MINUTE;
    await Promise.all([input.sendLive(untilMs), disturb(fixture, { random, query, untilMs })]);
    for (let round = 0; round < 6; round += 1) {
      await input.sendToAllKeys();
      await clock.after(15 * SECOND);
    }

    const records = await fixture.records(output.name);
    const lines = (
      query.isFinal ? records : new Map(records.map((each) => [String(each.key), each]))
    )
      .values()
      .filter(({ value }) => value !== null)
      .map(({ key, value }) => `${String(key)}=${String(value)}`)
      .toArray();
    const expected = query.expected(input.events);
    const optional = new Set<string>();
    const required = expected.flatMap(({ key, value, dueMs }) => {
      if (!query.isFinal || dueMs <= untilMs + GRACE_MS) return `${key}=${value}`;
      optional.add(`${key}=${value}`);
      return [];
    });

    assert.ok(required.length > 0);
    assert.deepEqual(lines.filter((line) => !optional.delete(line)).sort(), required.sort());
    assert.deepEqual(
      fixture.warnings.filter((line) => /dropped|stream time/.test(line)),
      [],
    );
  };
  await StreamsFixture.run(1, run, { "group.initial.rebalance.delay.ms": 0 });
}

for (const [index, name] of Object.keys(queries).entries()) {
  test(`${name}: the results are complete after backlogs, faults and wrong clocks`, async () => {
    for (const seed of seedsOfTest({ first: 1_000 * index, count: 2 }))
      await withSeed(seed, () => runTrial(name, seed));
  });
}
