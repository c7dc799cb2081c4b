import { describeFailure, RunningProcess } from "@naru/harness/processes";
import {
  cpuSecondsOf,
  diskBytesOf,
  jvmCompilerSecondsOf,
  memoryOf,
} from "../../measure/process-usage.ts";
import type { Program } from "./programs.ts";
import { type Checkpoint, CPU_METRIC, type Metric, type Trial } from "./throughput-load.ts";

const LIMIT_MS = 600_000;

export interface TrialFigures extends Record<Metric, number> {
  /** The part of the CPU time per record that a JVM's compiler threads used. */
  readonly jitMicros: number;
}

/** Runs an application to its end, and samples its process at each checkpoint. */
export async function measureTrial(program: Program, trial: Trial): Promise<TrialFigures> {
  const [command, ...args] = program(trial);
  const application = new RunningProcess(command, args, { limitMs: LIMIT_MS });

  let lineIndex = 0;
  const usageAt = async (checkpoint: Checkpoint) => {
    while ((await application.line(lineIndex)) !== checkpoint) lineIndex += 1;
    const usage = usageOf(application.pid);
    application.write("\n");
    return usage;
  };
  const first = await usageAt("first");
  const half = await usageAt("half");
  const last = await usageAt("last");
  const closed = await usageAt("closed");

  const finished = await application.finish();
  if (finished.code !== 0) throw new Error(describeFailure(command, args, finished));

  const warmCount = trial.recordCount / 2;
  return {
    "records/s": warmCount / (last.seconds - half.seconds),
    [CPU_METRIC]: ((last.cpuSeconds - half.cpuSeconds) * 1e6) / warmCount,
    jitMicros: ((last.jitSeconds - half.jitSeconds) * 1e6) / warmCount,
    // Before its first record, Kafka Streams extracts RocksDB's library to a file.
    "bytes written per record": (closed.diskBytes - first.diskBytes) / trial.recordCount,
    "peak MB": closed.peakMb,
  };
}

function usageOf(pid: number) {
  return {
    seconds: performance.now() / 1_000,
    cpuSeconds: cpuSecondsOf(pid),
    jitSeconds: jvmCompilerSecondsOf(pid),
    diskBytes: diskBytesOf(pid),
    peakMb: memoryOf(pid).peakMb,
  };
}
