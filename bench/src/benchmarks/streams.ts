import * as timers from "node:timers/promises";
import { Kafka, serdes, topic } from "@naru/client";
import { newDirectory } from "@naru/harness/temp-directories";
import { RunningProcess } from "@naru/harness/processes";
import { mergeWalJob } from "../../../packages/streams/src/node/merge-wal.job.ts";
import { naruInPageCache, availableBrokers, startAll } from "../brokers/available-brokers.ts";
import { bundleProgram } from "../load/bundle-program.ts";
import { cpuSecondsOf, memoryOf } from "../measure/process-usage.ts";
import type { Report } from "../measure/report.ts";
import { percentile, Spreads } from "../measure/spread.ts";
import type { Benchmark } from "../benchmark.ts";

const KEYS_ON_DISK = 1_000_000;
const wordCounts = topic("word-counts", { key: serdes.string, value: serdes.long });

/**
 * Measures only Naru. Kafka Streams buffers results for 30 s, and takes 45 s to reassign tasks
 * after a kill.
 */
export const streamsRestartBenchmark: Benchmark = {
  name: "streams-restart",
  about: "Word count with a million keys on disk: latency, and recovery after kill -9",
  async run(report, { rounds }) {
    await using bench = await WordCountBench.start(report);
    await bench.write(KEYS_ON_DISK, (index) => `w${index}`);
    report.line(
      `\nPauses of the event loop while it counts ${KEYS_ON_DISK} new keys, one run each:`,
    );
    for (const [id, flags] of Object.entries({
      restarted: [],
      small: ["--max-semi-space-size=4"],
    })) {
      const application = bench.startWordCount(id, flags);
      await bench.waitForCounts(KEYS_ON_DISK, application);
      const cost = `${cpuSecondsOf(application.pid)} CPU-seconds, peak ${memoryOf(application.pid).peakMb.toFixed(0)} MB`;
      application.endInput();
      await application.exited;
      const [p50, p99, longest] = (JSON.parse(application.stdout) as number[]).map((ms) =>
        ms.toFixed(1),
      );
      report.line(
        `  ${["node", ...flags].join(" ")}: p50 ${p50} ms, p99 ${p99} ms, longest ${longest} ms; ${cost}`,
      );
    }
    let program = bench.startWordCount("restarted");
    const spreads = new Spreads();
    for (let round = 0; round < rounds; round += 1) {
      const latencies: number[] = [];
      for (let index = 0; index < 500; index += 1)
        latencies.push(await timers.setTimeout(2).then(() => bench.resultMs(`r${round}-${index}`)));
      spreads.of("p50").add(percentile(latencies, 0.5));
      program.signal("SIGKILL");
      await program.exited;
      program = bench.startWordCount("restarted");
      spreads.of("restart").add(await bench.resultMs(`after-kill-${round}`));
      spreads.of("MB").add(memoryOf(program.pid).peakMb);
    }
    program.signal("SIGKILL");
    report.line(
      `At least once, from send through a repartition and a count to the reader, p50: ` +
        `${spreads.of("p50").toString()} ms`,
    );
    report.line(
      `From kill -9 to the next result: ${spreads.of("restart").toString()} ms, in ` +
        `${spreads.of("MB").toString()} MB`,
    );
  },
};

/** A broker with the word count topics, and a client that produces lines and consumes counts. */
class WordCountBench implements AsyncDisposable {
  readonly stateDir = newDirectory("bench-streams");
  readonly bootstrap: string;
  readonly #program: string;
  readonly #stop: () => Promise<void>;
  readonly #kafka: Kafka;
  readonly #producer;
  readonly #consumer;

  private constructor(bootstrap: string, program: string, stop: () => Promise<void>) {
    this.bootstrap = bootstrap;
    this.#program = program;
    this.#stop = stop;
    this.#kafka = new Kafka({ bootstrapServers: bootstrap });
    this.#producer = this.#kafka.producer();
    this.#consumer = this.#kafka.consumer({
      topics: [wordCounts],
      autoOffsetReset: "earliest",
      isolationLevel: "read_committed",
    });
  }

  static async start(report: Report): Promise<WordCountBench> {
    const { broker } = (await startAll(await availableBrokers(report, [naruInPageCache])))[0]!;
    const bench = new WordCountBench(
      broker.bootstrap,
      await bundleProgram("streams", [mergeWalJob]),
      () => broker.stop(),
    );
    await bench.#kafka
      .admin()
      .createTopics(["lines", wordCounts.name].map((name) => ({ name, numPartitions: 6 })));
    return bench;
  }

  startWordCount(applicationId: string, flags: readonly string[] = []): RunningProcess {
    const options = {
      applicationId,
      bootstrapServers: this.bootstrap,
      stateDir: this.stateDir,
      processingGuarantee: "at_least_once",
    };
    return new RunningProcess(process.execPath, [...flags, this.#program, JSON.stringify(options)]);
  }

  async write(length: number, line: (index: number) => string): Promise<void> {
    await this.#producer.sendAll(
      Array.from({ length }, (_, index) => ({
        topic: "lines",
        partition: index % 6,
        value: line(index),
      })),
    );
  }

  /** Consumes counts until they add up to `total` words. */
  async waitForCounts(total: number, program: RunningProcess): Promise<void> {
    const counts = new Map<string | null, number>();
    for (let sum = 0; sum < total;) {
      if (!program.isRunning) throw new Error(`word count has ended.\n${program.output}`);
      for (const { key, value } of await this.#consumer.poll()) {
        sum += value! - (counts.get(key) ?? 0);
        counts.set(key, value!);
      }
    }
  }

  /** Returns the time from producing a new word to consuming its count. */
  async resultMs(word: string): Promise<number> {
    const beganMs = performance.now();
    await this.#producer.send({ topic: "lines", key: word, value: word });
    for (let isRead = false; !isRead;)
      isRead = (await this.#consumer.poll()).some(({ key }) => key === word);
    return performance.now() - beganMs;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#kafka.close();
    await this.#stop();
  }
}
