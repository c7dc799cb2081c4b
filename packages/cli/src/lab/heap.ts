import { agentProcesses, GcLog, memoryBytesOf, observeProgram } from "@naru/lab/node";
import * as lab from "@naru/lab/tools";
import { messageOf } from "@naru/runtime";
import type { Io } from "../io.ts";
import type { Services } from "../services.ts";
import { brokerProgram } from "../local-cluster/broker-programs.ts";
import { bytesMaxOf, durationOf, payloadsOf } from "./flag-values.ts";
import { interruptible } from "./interruptible.ts";
import type { HeapOptions } from "./lab-options.ts";
import { LocalCluster } from "../local-cluster/local-cluster.ts";

const BROKER_ROUND_COUNT = 3;
/** Each broker run has three phases: warm-up, throughput and latency. */
const PHASES_PER_RUN = 3;

/** Runs `lab heap`. Returns 1 if the process failed with every heap configuration. */
export const heap = interruptible<HeapOptions>(async (options, services, io) => {
  const defaultHeaps = options.kafkaHome === undefined ? lab.nodeHeaps : lab.javaHeaps;
  const heaps =
    options.heap.length === 0
      ? defaultHeaps
      : options.heap.map((heapOptions) => ({ ...defaultHeaps[0]!, options: heapOptions }));
  const [key, defaultTimeout, measureHeaps] =
    options.program.length === 0
      ? ["broker.session.timeout.ms", "9s", measureBroker]
      : ["session.timeout.ms", "45s", measureProgram];
  const timeoutMs = durationOf("session-timeout", options.sessionTimeout ?? defaultTimeout);
  const timeMs = durationOf("time", options.time);
  const results = await measureHeaps({ heaps, timeMs, options, services, io });
  for (const line of lab.heapLines(results, { key, timeoutMs })) io.out(line);
  return results.some(({ failure }) => failure === undefined) ? 0 : 1;
});

interface Job {
  readonly heaps: readonly lab.Heap[];
  /** The run time per heap configuration. */
  readonly timeMs: number;
  readonly options: HeapOptions;
  readonly services: Services;
  readonly io: Io;
}

async function measureProgram(job: Job): Promise<lab.HeapResult[]> {
  const { program, kafkaHome, naruDefaults, sample } = job.options;
  const { runtime, stop: signal } = job.services;
  if (naruDefaults || (kafkaHome ?? sample) !== undefined) {
    throw new Error(
      "--kafka-home, --naru-defaults and --sample apply only to a broker and cannot be used with a program.",
    );
  }
  const heapFlag = program.find((arg) => /^--max[-_](semi|old)[-_]space[-_]size/.test(arg));
  if (heapFlag !== undefined)
    throw new Error(`${heapFlag} overrides NODE_OPTIONS. Remove it from the command.`);
  return runRounds(job, 1, (heap) =>
    observeProgram(program, { heap, runMs: job.timeMs, clock: runtime.clock, signal }),
  );
}

async function measureBroker(job: Job): Promise<lab.HeapResult[]> {
  const { options, services, io } = job;
  const { runtime, stop: signal } = services;
  const program = await brokerProgram(options);
  const load = {
    payloads: await payloadsOf(options.sample, services),
    bytesMax: bytesMaxOf(options),
    signal,
  };
  const settings = lab.layeredSettings([{ scope: "topic", key: "replication.factor", value: 1 }]);
  const phaseMs = job.timeMs / BROKER_ROUND_COUNT / PHASES_PER_RUN;

  using agents = agentProcesses(runtime.clock, 1);

  let rate: number | undefined;
  const results = await runRounds(job, BROKER_ROUND_COUNT, async (heap) => {
    using log = new GcLog();
    await using cluster = await LocalCluster.prepare({
      program,
      brokerCount: 1,
      runtime,
      signal,
      heap: log.options(heap),
    });
    const bench = new lab.SpeedBench({ ...load, cluster, agents });

    await bench.warmUp(settings, phaseMs);
    const [earlierCount, fromMs] = [log.pausesMs().length, runtime.clock.monotonicMs()];
    const { bytesPerSecond } = await bench.throughput(settings, phaseMs);
    rate ??= bytesPerSecond / 2;
    const { p99Ms } = await bench.latency(settings, phaseMs, rate);
    return {
      pausesMs: log.pausesMs().slice(earlierCount),
      elapsedMs: runtime.clock.monotonicMs() - fromMs,
      memoryBytes: log.memoryBytes() ?? memoryBytesOf(cluster.brokerPids[0]!),
      speed: { bytesPerSecond, p99Ms },
    };
  });

  if (rate !== undefined) {
    io.out(
      `One broker of ${program.name}; medians of ${BROKER_ROUND_COUNT} rounds; latency at ${lab.bytesText(rate)}/s.`,
    );
  }
  return results;
}

/** Runs each heap configuration once per round. One that fails is recorded and not retried. */
async function runRounds(
  { heaps, timeMs, services, io }: Job,
  roundCount: number,
  run: (heap: lab.Heap) => Promise<lab.HeapRun>,
): Promise<lab.HeapResult[]> {
  io.err(`Testing ${lab.countText(heaps.length, "heap")} for ${lab.durationText(timeMs)} each.`);

  const results = heaps.map((heap): lab.HeapResult => ({ heap, runs: [] }));
  for (const round of lab.indexes(roundCount)) {
    for (const result of results.filter(({ failure }) => failure === undefined)) {
      io.err(`round ${round + 1} of ${roundCount}: ${result.heap.options}`);
      try {
        result.runs.push(await run(result.heap));
      } catch (error) {
        services.stop.throwIfAborted();
        result.failure = messageOf(error);
      }
    }
  }
  return results;
}
