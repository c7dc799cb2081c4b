// The fixture whose offset metadata has two isolated keys at different positions, and completed
// ranges for the other keys.
import assert from "node:assert/strict";
import type * as Client from "@naru/client";
import { until } from "@naru/harness/waiting";
import * as listener from "@naru/listener";

const WAIT_MS_MAX = 60_000;
const TOPIC = "events";
const options = {
  groupId: "indexer",
  ordering: "key",
  concurrency: 8,
  isolateHotKeys: true,
  maxBufferedBytes: 65_536,
  consumer: { autoOffsetReset: "earliest" },
} as const;

const offsets: readonly number[] = Array.from({ length: 400 }, (_, offset) => offset);
/** The offset at which the release's handler hangs, by key. */
const hangsAt: Readonly<Record<string, number>> = { even: 10, odd: 31, "cold 379": 379 };

function keyAt(offset: number): string {
  if (offset % 10 === 9) return `cold ${offset}`;
  return offset % 2 === 0 ? "even" : "odd";
}

function isUnfinished(offset: number): boolean {
  return offset >= (hangsAt[keyAt(offset)] ?? Infinity);
}

/** Runs a release's listener until it has completed every record that no hung handler blocks. */
export async function isolateKeys(
  release: typeof Client & typeof listener,
  bootstrapServers: string,
): Promise<void> {
  await using kafka = new release.Kafka({ bootstrapServers });
  await kafka.admin().createTopic({ name: TOPIC });
  const producer = kafka.producer();
  for (const offset of offsets)
    await producer.send({ topic: TOPIC, key: keyAt(offset), value: "event".padEnd(1_000) });

  const remaining = new Set(offsets.filter((offset) => !isUnfinished(offset)));
  const listeners = new release.KafkaListeners(kafka);
  listeners.listen(TOPIC, options, async (_, { offset }) => {
    if (isUnfinished(offset)) await new Promise(() => {});
    remaining.delete(offset);
  });
  await listeners.start();
  await until("the other keys", WAIT_MS_MAX, () => remaining.size === 0 || undefined);
  assert.equal(listeners.states()[0]?.isolatedKeys, 2);
  await listeners.close({ timeoutMs: 2_000 });

  const [committed] = await kafka.admin().listConsumerGroupOffsets(options.groupId);
  assert.match(committed?.metadata ?? "", /^naru2k.+\.naru1/);
}

/** Checks that the current listener processes exactly the unfinished records. */
export async function resumesIsolatedKeys({ kafka }: { kafka: Client.Kafka }): Promise<void> {
  const handled: number[] = [];
  await using listeners = new listener.KafkaListeners(kafka);
  listeners.listen(TOPIC, options, (_, { offset }) => {
    handled.push(offset);
  });
  await listeners.start();

  await until("a commit at the log end", WAIT_MS_MAX, async () => {
    const [committed] = await kafka.admin().listConsumerGroupOffsets(options.groupId);
    return committed?.offset === offsets.length || undefined;
  });
  assert.deepEqual(
    handled.toSorted((left, right) => left - right),
    offsets.filter(isUnfinished),
  );
}
