import { setTimeout as after } from "node:timers/promises";
import { removeDirectory } from "@naru/harness/temp-directories";
import { output, RunningProcess } from "@naru/harness/processes";
import { upperBoundServer } from "../brokers/limit.ts";
import type { MeasuredBroker } from "../brokers/measured-broker.ts";
import { untilListening, untilServing } from "../load/serving.ts";
import { temporaryTopic } from "../load/topics.ts";
import { WarmTools } from "../load/warm-tools.ts";
import { LoopDelay } from "../measure/loop-delay.ts";
import { countCpu, machineCpuSeconds, memoryOf } from "../measure/process-usage.ts";
import { KAFKA, KAFKA_FLUSHING, UPPER_BOUND, NARU } from "./figure.ts";
import { type Load, LoadMeasurements } from "./load.ts";
import { interleave, type TableConfig } from "./table-config.ts";

const WARM_UP_SCALE = 0.5;
const IDLE_POLL_MS = 30;
const IDLE_POLLS_MAX = 12;
const IDLE_CORES = 0.15;

/** Deletes segment files immediately, and disables the initial rebalance delay. */
const settings = { "log.segment.delete.delay.ms": "0", "group.initial.rebalance.delay.ms": "0" };

/** A broker and the topic that it uses for one load. */
interface Target {
  readonly name: string;
  readonly broker: MeasuredBroker;
  readonly topic: string;
}

/** The brokers under test. All keep running across loads, and only one is loaded at a time. */
export class Testbed {
  readonly brokers = new Map<string, MeasuredBroker>();
  /** Undefined if Apache Kafka is not part of the run. */
  readonly tools: WarmTools | undefined;
  /** The results of all loads so far. */
  readonly measured: LoadMeasurements[] = [];
  readonly #setting: TableConfig;
  readonly #delays = { broker: new LoopDelay(), idle: new LoopDelay() };
  /** An idle Node process, as a baseline for event-loop delays caused by the machine. */
  readonly #idleProcess = new RunningProcess(
    process.execPath,
    ["--eval", "process.stdin.resume()"],
    {
      env: this.#delays.idle.env,
    },
  );
  #topicCount = 0;

  private constructor(setting: TableConfig) {
    this.#setting = setting;
    this.tools = setting.contestants.has(KAFKA) ? new WarmTools() : undefined;
  }

  static async start(setting: TableConfig): Promise<Testbed> {
    const testbed = new Testbed(setting);
    for (const [name, contestant] of setting.contestants) {
      const env = name === NARU ? testbed.#delays.broker.env : {};
      testbed.brokers.set(name, await contestant.spawn({ settings, env }));
    }
    for (const broker of testbed.brokers.values()) await untilServing(broker);
    return testbed;
  }

  /** Returns an unused topic name. */
  newTopic(): string {
    return `measured-${(this.#topicCount += 1)}`;
  }

  /** Runs a load against each broker: one warm-up trial, then one trial per round. */
  async measure(load: Load): Promise<LoadMeasurements> {
    const { rounds, longRounds, progress } = this.#setting;
    progress(load.name);
    const measured = new LoadMeasurements(load.name);
    await using stack = new AsyncDisposableStack();
    const targets = await this.#targets(load, stack);
    for (const target of targets) {
      await load.prepare?.({ ...target, lengthScale: 1 });
      await output("sync", []);
      await load.run({ ...target, lengthScale: load.warmUpScale ?? WARM_UP_SCALE });
    }
    for (const target of interleave(targets, load.isLong === true ? longRounds : rounds)) {
      await this.untilIdle();
      await runTrial(load, target, measured);
    }
    await this.untilIdle();
    measured.longestIterationMs.add(NARU, await this.#longestIterationMs(load, targets[0]!));
    for (const { name, broker } of targets) measured.memoryMb.add(name, memoryOf(broker.pid).nowMb);
    this.measured.push(measured);
    return measured;
  }

  /** Waits briefly for JIT compilation, garbage collection and file deletion to finish. */
  async untilIdle(): Promise<void> {
    const pids = [...this.brokers.values(), this.tools].flatMap((each) => each?.pid ?? []);
    for (let step = 0; step < IDLE_POLLS_MAX; step += 1) {
      const counters = pids.map(countCpu);
      await after(IDLE_POLL_MS);
      const seconds = counters.reduce((sum, count) => sum + count(), 0);
      if (seconds < (IDLE_CORES * IDLE_POLL_MS) / 1_000) return;
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#idleProcess.signal("SIGKILL");
    await this.tools?.close();
    for (const broker of this.brokers.values()) await removeBroker(broker);
  }

  async #targets(load: Load, stack: AsyncDisposableStack): Promise<Target[]> {
    const { partitions = 1, others = [] } = load;
    const targets: Target[] = [];
    const add = async (name: string, broker: MeasuredBroker, configs = {}): Promise<void> => {
      const topic = this.newTopic();
      stack.use(await temporaryTopic(broker, { topic, partitions, configs }));
      targets.push({ name, broker, topic });
    };
    for (const [name, broker] of this.brokers) await add(name, broker);
    const kafka = this.brokers.get(KAFKA);
    if (others.includes(KAFKA_FLUSHING) && kafka !== undefined)
      await add(KAFKA_FLUSHING, kafka, { "flush.messages": "1" });
    if (others.includes(UPPER_BOUND)) {
      const broker = stack.adopt(await upperBoundServer.spawn(), removeBroker);
      await untilListening(broker);
      targets.push({ name: UPPER_BOUND, broker, topic: this.newTopic() });
    }
    return targets;
  }

  /** Runs a separate trial, because monitoring the event loop uses CPU time. */
  async #longestIterationMs(load: Load, target: Target): Promise<number> {
    const stopWatchers = [
      this.#delays.broker.watch(target.broker.pid),
      this.#delays.idle.watch(this.#idleProcess.pid),
    ];
    await load.run({ ...target, lengthScale: WARM_UP_SCALE });
    const [brokerMs, idleMs] = await Promise.all(stopWatchers.map((end) => end()));
    return Math.max(0, brokerMs! - idleMs!);
  }
}

async function runTrial(load: Load, target: Target, measured: LoadMeasurements): Promise<void> {
  // Unsynced writes from the previous trial would stall the writes and syncs of this one.
  await output("sync", []);

  const [brokerSeconds, machineSeconds] = [countCpu(target.broker.pid), machineCpuSeconds()];
  const work = await load.run({ ...target, lengthScale: 1 });
  const broker = brokerSeconds();
  if (load.countsMachine === true) await output("sync", []);

  measured.add(target.name, work, { broker, machine: machineCpuSeconds() - machineSeconds });
}

/** Kills a broker and deletes its data directory. */
export async function removeBroker(broker: MeasuredBroker): Promise<void> {
  await broker.kill();
  removeDirectory(broker.directory);
}
