import type { Kafka } from "@naru/client";
import type { KafkaListeners, Listener, ListenerOptions } from "@naru/listener";
import { messageOf } from "@naru/runtime";
import { SimulatedRandom, type SimulatedRuntime } from "@naru/runtime/simulated";
import type { Packages } from "../packages.ts";
import { JAVA_BATCHES } from "../program.ts";
import { idOf } from "../records.ts";
import { Testbed, simulationOf } from "../testbed.ts";
import type { Figures, Outcome } from "./figures.ts";
import { inputOf, type InputRecord } from "./input.ts";
import { Ledger } from "./ledger.ts";
import type { Load } from "./load.ts";
import { Sink, type Timeline } from "./sink.ts";

/** The time that a listener has after the input to finish its records. */
export const DRAIN_MS_MAX = 120_000;
/** Without a backlog, the group has this time to form before the input starts. */
const WARM_UP_MS = 5_000;
/** Bounds a run that hangs, for example in `start()`. */
const OVERRUN_MS_MAX = 600_000;
const SAMPLE_INTERVAL_MS = 250;

/** One process of the application. */
interface Member {
  readonly kafka: Kafka;
  readonly listeners: KafkaListeners;
  readonly listener: Listener;
}

/** Runs a load on virtual time. The seed determines the input, which is equal on every release. */
export async function runLoad(load: Load, naru: Packages, seed: number): Promise<Outcome> {
  const sim = simulationOf(naru, seed);
  const limitMs = load.inputMs + DRAIN_MS_MAX + OVERRUN_MS_MAX;
  const timeout = sim.clock.after(limitMs).then(() => ({ failure: "The run hung." }));

  try {
    return await sim.run(Promise.race([new LoadRun(load, naru, sim, seed).run(), timeout]));
  } catch (error) {
    return { failure: messageOf(error) };
  }
}

class LoadRun implements Timeline {
  readonly #load: Load;
  readonly #sim: SimulatedRuntime;
  readonly #testbed: Testbed;
  readonly #topics: string[];
  readonly #input: readonly InputRecord[];
  readonly #ledger: Ledger;
  readonly #sink: Sink;
  readonly #rereadBytes = new Map<Member, number>();
  readonly #members: Member[] = [];
  #isolatedKeys = 0;
  #startMs = 0;

  constructor(load: Load, naru: Packages, sim: SimulatedRuntime, seed: number) {
    const random = new SimulatedRandom(seed);
    this.#load = load;
    this.#sim = sim;
    this.#testbed = new Testbed({ partitionCount: 1, recordCount: 0 }, naru, sim);
    this.#topics = load.topics.map((_, index) => `topic-${index}`);
    this.#input = inputOf(load, random.fork("input"));
    this.#ledger = new Ledger(load, this.#input);
    this.#sink = new Sink(load, this.#ledger, this, random.fork("sink"));
  }

  nowMs(): number {
    return this.#sim.clock.monotonicMs() - this.#startMs;
  }

  sleep(durationMs: number): Promise<void> {
    return this.#testbed.sleep(Math.max(0, durationMs));
  }

  async run(): Promise<Figures> {
    const first = this.#createMember();
    await this.#createTopics();

    const send = this.#createSender();
    const backlog = this.#input.filter(({ sentMs }) => sentMs === 0);
    await send(backlog);

    this.#startMs = this.#sim.clock.monotonicMs() + (backlog.length > 0 ? 0 : WARM_UP_MS);
    await Promise.all([
      first.listeners.start(),
      this.#sendLive(send),
      this.#takeOver(),
      this.#scaleOut(),
      this.#untilFinished(),
    ]);
    const endMs = this.nowMs();

    await this.#sink.slowCall;
    return this.#figures(endMs);
  }

  async #createTopics(): Promise<void> {
    await this.#testbed.prepare();

    const topics = this.#load.topics.map(({ partitionCount }, index) => ({
      name: this.#topics[index]!,
      numPartitions: partitionCount,
    }));
    await this.#testbed.unmetered.admin().createTopics(topics);
  }

  #createSender(): (records: readonly InputRecord[]) => Promise<unknown> {
    const producer = this.#testbed.unmetered.producer(JAVA_BATCHES);

    return (records) =>
      producer.sendAll(
        records.map(({ id, topicIndex, partition, key }) => ({
          topic: this.#topics[topicIndex]!,
          partition,
          key,
          value: `${id}`.padEnd(this.#load.valueBytes),
        })),
      );
  }

  async #sendLive(send: (records: readonly InputRecord[]) => Promise<unknown>): Promise<void> {
    const live = this.#input.filter(({ sentMs }) => sentMs > 0);

    for (const [sentMs, records] of Map.groupBy(live, (record) => record.sentMs)) {
      await this.sleep(sentMs - this.nowMs());
      await send(records);
    }
  }

  /** Throws if the release does not support the options. */
  #createMember(): Member {
    const kafka = this.#testbed.kafka();
    const listeners = new this.#testbed.naru.listener.KafkaListeners(kafka);
    const { options } = this.#load;
    const consumer = { ...options.consumer, autoOffsetReset: "earliest" };
    const recordOf = (value: unknown): InputRecord => this.#input[idOf(value)]!;

    const listener = listeners.listen(
      this.#topics,
      { ...options, groupId: "workers", consumer } as ListenerOptions,
      (values: unknown) => this.#sink.write([values].flat().map(recordOf)),
    );
    listener.on("dead", ({ record }) => this.#ledger.skip(recordOf(record.value), this.nowMs()));

    const member = { kafka, listeners, listener };
    this.#members.push(member);
    return member;
  }

  async #takeOver(): Promise<void> {
    const { takeover } = this.#load;
    if (takeover === undefined) return;

    const { kafka, listeners, listener } = this.#createMember();
    await listeners.start();

    await this.sleep(takeover.atMs - this.nowMs());
    listener.pause();

    await this.sleep(takeover.pausedMs);
    await listeners.close();
    await kafka.close();
  }

  async #scaleOut(): Promise<void> {
    const { scaleOut } = this.#load;
    if (scaleOut === undefined) return;

    await this.sleep(scaleOut.atMs - this.nowMs());
    await this.#createMember().listeners.start();
  }

  async #untilFinished(): Promise<void> {
    const { inputMs, options } = this.#load;
    const isFinished = (): boolean => this.nowMs() >= inputMs && this.#ledger.unfinishedCount === 0;

    while (!isFinished() && this.nowMs() < inputMs + DRAIN_MS_MAX) {
      await this.sleep(SAMPLE_INTERVAL_MS);
      if (options.ordering === "key") this.#sampleIsolation();
    }
  }

  #sampleIsolation(): void {
    let isolatedKeys = 0;
    for (const member of this.#members) {
      const state = member.listener.state();
      isolatedKeys += state.isolatedKeys ?? 0;
      // A member that has left reports no bytes.
      if (state.rereadBytes) this.#rereadBytes.set(member, state.rereadBytes);
    }
    this.#isolatedKeys = Math.max(this.#isolatedKeys, isolatedKeys);
  }

  #figures(endMs: number): Figures {
    const { apiKeys, receivedBytes, reconnects } = this.#testbed.traffic;
    const inputBytes = this.#input.length * this.#load.valueBytes;

    return {
      ...this.#ledger.figures(endMs),
      failedCalls: this.#sink.failedCalls,
      handlerCalls: this.#sink.handlerCalls,
      requests: apiKeys.length,
      fetchedPerByte: Number((receivedBytes / inputBytes).toFixed(2)),
      reconnects,
      elapsedMs: Math.round(endMs),
      rereadBytes: [...this.#rereadBytes.values()].reduce((sum, bytes) => sum + bytes, 0),
      isolatedKeys: this.#isolatedKeys,
    };
  }
}
