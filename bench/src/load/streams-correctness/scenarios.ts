import { setTimeout as sleep } from "node:timers/promises";
import type { Kafka } from "@naru/client";
import { outputConsumer, type StreamsApplication, sumOfCounts } from "../streams-application.ts";
import {
  CLOCK_AHEAD_MS,
  GRACE_MS,
  inputs,
  KILL_COUNT,
  PAYMENT_DELAY_MS,
  type ScenarioName,
  STOP,
  type Trial,
  UPTIME_MS,
} from "./correctness-load.ts";

const SEND_INTERVAL_MS = 200;
const PAGE_COUNT = 7;

export interface ScenarioContext {
  readonly kafka: Kafka;
  readonly trial: Trial;
  /** Starts the application in a new process, with the same state directory. */
  readonly start: () => Promise<StreamsApplication>;
  /** Reports why the result must not be published. */
  readonly warn: (text: string) => void;
}

/** Each scenario returns the count that is compared with the size of its input. */
export const scenarios: Record<ScenarioName, (context: ScenarioContext) => Promise<number>> = {
  async stop(context) {
    const first = await context.start();
    const restart = async () => {
      await sleep(STOP.afterMs);
      await first.close();
      await sleep(STOP.durationMs);
      return context.start();
    };
    const [second] = await Promise.all([restart(), sendLive(context, pageView)]);
    await closeAfterCommit(second);
    return sumOfCounts(context.kafka, context.trial.topics.output);
  },

  async join({ kafka, trial: { topics }, start }) {
    const { count, perSecond } = inputs.join;
    const nowMs = Date.now();
    const backlog = (topic: string, keyPrefix: string, delayMs: number) =>
      Array.from({ length: count }, (_, id) => ({
        topic,
        key: `${keyPrefix}-${id}`,
        value: String(id),
        timestamp: nowMs - ((count - id) * 1_000) / perSecond + delayMs,
      }));
    await using producer = kafka.producer();
    await producer.sendAll(backlog(topics.events, "order", 0));
    await producer.sendAll(backlog(topics.payments, "payment", PAYMENT_DELAY_MS));
    await closeAfterCommit(await start());

    await using consumer = outputConsumer(kafka, topics.output);
    const [paid, unpaid] = [new Set<string>(), new Set<string>()];
    for await (const { key, value } of consumer.records({ until: "end" }))
      (value === "paid" ? paid : unpaid).add(key!);
    return paid.difference(unpaid).size;
  },

  async clock(context) {
    const { kafka, trial } = context;
    const application = await context.start();
    await using producer = kafka.producer();
    const timestamp = Date.now() + CLOCK_AHEAD_MS;
    await producer.send({ topic: trial.topics.events, key: "ahead", value: "page", timestamp });
    await sendLive(context, () => ({ key: "live", value: "page" }));
    await closeAfterCommit(application);
    return sumOfCounts(kafka, trial.topics.output, "live");
  },

  async kills(context) {
    let application = await context.start();
    let isSending = true;
    const killRepeatedly = async () => {
      for (let kill = 1; kill <= KILL_COUNT; kill += 1) {
        await sleep(UPTIME_MS);
        if (!isSending) context.warn(`Kill ${kill} came after the last event.`);
        await application.kill();
        application = await context.start();
      }
    };
    const sent = sendLive(context, pageView).then(() => (isSending = false));
    await Promise.all([killRepeatedly(), sent]);
    await closeAfterCommit(application);
    return sumOfCounts(context.kafka, context.trial.topics.output);
  },
};

function pageView(index: number): { key: string; value: string } {
  return { key: `visitor-${index}`, value: `page-${index % PAGE_COUNT}` };
}

/** Sends the scenario's events at a steady rate. Each has the time of its send as its timestamp. */
async function sendLive(
  { kafka, trial, warn }: ScenarioContext,
  eventAt: typeof pageView,
): Promise<void> {
  const { count, perSecond } = inputs[trial.scenario];
  await using producer = kafka.producer();
  const startMs = performance.now();
  let sentCount = 0;
  while (sentCount < count) {
    await sleep(SEND_INTERVAL_MS);
    const sendMs = performance.now();
    const dueCount = Math.min(count, Math.floor(((sendMs - startMs) * perSecond) / 1_000));
    const sends = [];
    for (; sentCount < dueCount; sentCount += 1)
      sends.push(producer.send({ topic: trial.topics.events, ...eventAt(sentCount) }));
    await Promise.all(sends);
    if (performance.now() - sendMs > GRACE_MS) warn("A send took longer than the grace period.");
  }
}

async function closeAfterCommit(application: StreamsApplication): Promise<void> {
  await sleep(UPTIME_MS);
  await application.close();
}
