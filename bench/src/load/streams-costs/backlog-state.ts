import * as fs from "node:fs";
import * as path from "node:path";
import type { Kafka } from "@naru/client";
import { memoryOf } from "../../measure/process-usage.ts";
import { type StreamsApplication, sumOfCounts } from "../streams-application.ts";
import { BACKLOG, type BacklogMetric, outputTopic, type Trial } from "./costs-load.ts";

/** Yields records in timestamp order, with one for each page in each window, until now. */
export function* backlogRecords(
  topic: string,
  count: number,
): Iterable<{ topic: string; key: string; value: string; timestamp: number }> {
  const stepMs = BACKLOG.windowMs / BACKLOG.keyCount;
  const startMs = Date.now() - count * stepMs;
  for (let index = 0; index < count; index += 1) {
    const value = `page-${index % BACKLOG.keyCount}`;
    yield { topic, key: `visitor-${index}`, value, timestamp: startMs + index * stepMs };
  }
}

/** Samples the state of an application until it has processed its backlog, and closes it. */
export async function measureState(
  kafka: Kafka,
  trial: Trial,
  application: StreamsApplication,
): Promise<Record<BacklogMetric, number>> {
  let peakBytes = 0;
  using _sampler = setInterval(() => {
    peakBytes = Math.max(peakBytes, directoryBytes(trial.stateDir));
  }, BACKLOG.sampleIntervalMs);

  const peakRowCount = Number(await application.process.line(1));
  const { peakMb } = memoryOf(application.process.pid);
  await application.close();
  return {
    "records counted": await sumOfCounts(kafka, outputTopic(trial, "update")),
    "peak rows": peakRowCount,
    "peak MB on disk": Number((peakBytes / 2 ** 20).toFixed(1)),
    "peak MB of memory": Math.round(peakMb),
  };
}

function directoryBytes(directory: string): number {
  return fs
    .globSync("**", { cwd: directory })
    .map((name) => fs.statSync(path.join(directory, name), { throwIfNoEntry: false }))
    .reduce((sum, stats) => sum + (stats?.isFile() ? stats.size : 0), 0);
}
