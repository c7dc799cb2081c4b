import { setTimeout as sleep } from "node:timers/promises";
import type { Kafka } from "@naru/client";
import { outputConsumer } from "../streams-application.ts";
import { LIVE, outputTopic, type ResultKind, type Trial } from "./costs-load.ts";

const LIMIT_MS = 90_000;

/** Sends live traffic to a running application, and measures the delays of its results in ms. */
export async function measureDelays(
  kafka: Kafka,
  trial: Trial,
  keyCount: number,
): Promise<Record<ResultKind, number[]>> {
  const keys = Array.from({ length: keyCount }, (_, index) => `page-${index}`);
  const fromMs = Date.now() + LIVE.warmUpMs;
  const untilMs = fromMs + LIVE.measuredMs;
  const sendTimes: number[] = [];
  const delays: Record<ResultKind, number[]> = { final: [], update: [] };
  /** The keys that have no result yet for a send after the measured period. */
  const pendingKeys = { final: new Set(keys), update: new Set(keys) };
  const lastCounts = new Map<string, number>();
  const isPending = (kind: ResultKind) => pendingKeys[kind].size > 0;

  /** Returns the key of a result, and the times of the sends that it is the response to. */
  const causesOf: Record<ResultKind, (key: string, value: string) => [string, number[]]> = {
    final(windowKey) {
      const [key, startMs] = windowKey.split(" ");
      const closeMs = Number(startMs) + LIVE.windowMs + LIVE.graceMs;
      return [key!, [sendTimes.find((sendMs) => sendMs >= closeMs)!]];
    },
    // The cache merges updates, so one count can be the first to include several records.
    update(key, count) {
      const included = sendTimes.slice(lastCounts.get(key) ?? 0, Number(count));
      lastCounts.set(key, Number(count));
      return [key, included];
    },
  };

  async function receive(kind: ResultKind): Promise<void> {
    await using consumer = outputConsumer(kafka, outputTopic(trial, kind));
    while (isPending(kind)) {
      if (Date.now() > untilMs + LIMIT_MS)
        throw new Error(`Timed out waiting for results in ${outputTopic(trial, kind)}.`);
      const records = await consumer.poll();
      const receiptMs = Date.now();
      for (const record of records) {
        const [key, causes] = causesOf[kind](record.key!, record.value!);
        for (const sendMs of causes) {
          if (sendMs >= untilMs) pendingKeys[kind].delete(key);
          else if (sendMs >= fromMs) delays[kind].push(receiptMs - sendMs);
        }
      }
    }
  }

  async function send(): Promise<void> {
    await using producer = kafka.producer();
    const topic = trial.input;
    while (isPending("final") || isPending("update")) {
      const timestamp = Date.now();
      sendTimes.push(timestamp);
      const records = keys.map((page, index) => {
        const key = trial.route === "direct" ? page : `visitor-${sendTimes.length}-${index}`;
        return { topic, key, value: page, timestamp };
      });
      // A random interval keeps the sends out of phase with the application's commits.
      await Promise.all([
        producer.send(records),
        sleep(LIVE.sendIntervalMs * (0.5 + Math.random())),
      ]);
    }
  }

  await Promise.all([send(), receive("final"), receive("update")]);
  return delays;
}
