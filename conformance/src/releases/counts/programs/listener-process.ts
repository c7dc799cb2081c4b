import type { Kafka } from "@naru/client";
import type { KafkaListeners } from "@naru/listener";
import { idOf } from "../records.ts";
import type { Testbed } from "../testbed.ts";

/** The options that all listeners share. */
export const GROUP = { groupId: "workers", consumer: { autoOffsetReset: "earliest" } } as const;

type Register = (listeners: KafkaListeners, kafka: Kafka) => unknown;

/** Starts an application process. Returns a function that stops it gracefully. */
export async function startProcess(
  testbed: Testbed,
  register: Register,
): Promise<() => Promise<void>> {
  const kafka = testbed.kafka();
  const listeners = new testbed.naru.listener.KafkaListeners(kafka);
  register(listeners, kafka);
  await listeners.start();

  return async () => {
    await listeners.close();
    await kafka.close();
  };
}

/** Runs one process until all records are handled. */
export async function runProcess(testbed: Testbed, register: Register): Promise<void> {
  await startProcess(testbed, register);
  await testbed.untilHandled();
}

/** Runs two processes until all records are handled, and replaces each of them twice. */
export async function runRollingRestarts(testbed: Testbed, register: Register): Promise<void> {
  const stops = [await startProcess(testbed, register), await startProcess(testbed, register)];

  for (const fraction of [0.15, 0.3, 0.45, 0.6]) {
    await testbed.untilHandled(fraction);
    await stops.shift()!();
    stops.push(await startProcess(testbed, register));
  }
  await testbed.untilHandled();
}

/** Creates a handler that takes 20 ms, and fails the first two attempts of one record in 20. */
export function flakyHandler(testbed: Testbed): (value: string) => Promise<void> {
  const attempts = new Map<number, number>();

  return (value) => {
    const id = idOf(value);
    const attempt = (attempts.get(id) ?? 0) + 1;
    attempts.set(id, attempt);

    if (id % 20 === 0 && attempt <= 2) testbed.fail(new Error("The service is unavailable."));
    return testbed.handle([value], 20);
  };
}
