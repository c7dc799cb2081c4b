import * as fs from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { Kafka } from "@naru/client";
import { newDirectory } from "@naru/harness/temp-directories";
import { until } from "@naru/harness/waiting";
import { silentLogger } from "@naru/runtime";
import type { MeasuredBroker, StartOptions } from "../brokers/measured-broker.ts";
import { naru } from "../brokers/naru.ts";
import { untilServing } from "../load/serving.ts";
import { countCpu, memoryOf } from "../measure/process-usage.ts";

const SAMPLE_MS = 10;
const IDLE_MS = 200;
const IDLE_CPU_RATIO = 0.08;
export const STEP_LIMIT_MS = 180_000;

/** The cost of one step to the broker process. */
export interface Cost {
  readonly cpuMs: number;
  readonly memoryMb: number;
  readonly descriptorCount: number;
  /** The longest event-loop iteration, in wall-clock time and in main-thread CPU time. */
  readonly stallMs: number;
  readonly stallCpuMs: number;
}

/** A broker with a 512 MB heap, and the costs of the steps that it has run. */
export class GrowingBroker implements AsyncDisposable {
  readonly costs: Map<string, Cost> = new Map();
  process!: MeasuredBroker;
  kafka!: Kafka;
  readonly #stallFile = `${newDirectory("bench-stall")}/longest`;

  async start(): Promise<void> {
    await this.#spawn({});
    await untilServing(this.process);
    this.kafka = new Kafka({ bootstrapServers: this.process.bootstrap, logger: silentLogger });
  }

  async step(name: string, work: () => Promise<unknown>): Promise<void> {
    await this.#takeStall();
    await this.#measure(name, work);
  }

  /** Stops the broker cleanly, and measures its startup until `untilReady` resolves. */
  async restart(settings = {}, untilReady = async (): Promise<void> => {}): Promise<void> {
    const { directory, port } = this.process;
    await this.process.stop();
    await this.#spawn({ directory, port, settings });
    await this.#measure("restart", async () => {
      await until("the restart", STEP_LIMIT_MS, () => untilServing(this.process).then(() => true));
      await untilReady();
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.kafka.close({ timeoutMs: 0 });
    await this.process.kill();
    fs.rmSync(this.process.directory, { recursive: true });
  }

  async #spawn(options: StartOptions): Promise<void> {
    const probe = import.meta.resolve("../measure/longest-iteration.mjs");
    const env = {
      NODE_OPTIONS: `--max-old-space-size=512 --import=${probe}`,
      TURN_FILE: this.#stallFile,
      TURN_TICK_MS: "5",
    };
    // With the default delay, file deletion would run during a step only at the larger size.
    this.process = await naru("Naru", { "log.segment.delete.delay.ms": "3600000" }).spawn({
      ...options,
      env,
    });
  }

  async #measure(name: string, work: () => Promise<unknown>): Promise<void> {
    const { pid } = this.process;
    const peak = { memoryMb: 0, descriptorCount: 0 };
    const sample = (): void => {
      // Linux 6.2 and later report the number of descriptors as the directory's size.
      const count = fs.statSync(`/proc/${pid}/fd`).size || fs.readdirSync(`/proc/${pid}/fd`).length;
      peak.descriptorCount = Math.max(peak.descriptorCount, count);
      peak.memoryMb = Math.max(peak.memoryMb, memoryOf(pid).nowMb);
    };
    const cpuSeconds = countCpu(pid);
    const sampler = setInterval(sample, SAMPLE_MS);
    await work()
      .then(() => untilIdle(pid))
      .finally(() => clearInterval(sampler));
    sample();
    const cpuMs = cpuSeconds() * 1_000;
    const stall = await this.#takeStall();
    this.costs.set(name, { cpuMs, ...peak, stallMs: stall.wallMs, stallCpuMs: stall.cpuMs });
  }

  /** Returns the longest iteration since the previous call. */
  #takeStall(): Promise<{ wallMs: number; cpuMs: number }> {
    fs.writeFileSync(this.#stallFile, "");
    process.kill(this.process.pid, "SIGUSR2");
    return until("the longest stall", STEP_LIMIT_MS, () => {
      const text = fs.readFileSync(this.#stallFile, "utf8");
      return text === "" ? undefined : (JSON.parse(text) as { wallMs: number; cpuMs: number });
    });
  }
}

/** Waits for the end of background work, so that it counts toward the step that caused it. */
async function untilIdle(pid: number): Promise<void> {
  await until("an idle broker", STEP_LIMIT_MS, async () => {
    const cpuSeconds = countCpu(pid);
    await sleep(IDLE_MS);
    return cpuSeconds() * 1_000 < IDLE_MS * IDLE_CPU_RATIO || undefined;
  });
}
