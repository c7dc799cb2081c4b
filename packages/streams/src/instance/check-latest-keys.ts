import type { Consumer, ConsumerRecord, Topic, TopicPartition } from "@naru/client";
import { LinkedAbortController, messageOf } from "@naru/runtime";
import { bufferOf, bytesOf, partitionOf } from "../bytes/bytes.ts";
import { STRAY_SHARE_MAX, type SampledKey } from "../key-checks/join-partitioning.ts";
import { RECORD_SAMPLE_COUNT, type KeyChecks } from "../key-checks/key-checks.ts";
import { partitionName } from "./group-tasks.ts";
import { consumerOf, type InstanceParts } from "./instance-parts.ts";
import { unlessAborted } from "./retries.ts";

/** An offline partition delays the start by at most this time. */
const TIMEOUT_MS = 5_000;

/**
 * Checks the keys of the last records of all joined partitions, before any task runs. Committed
 * records are not read again, so they only serve as proof that their topic has the default
 * partitioning. A restart after NOT_CO_PARTITIONED needs that proof to fail again.
 */
export async function checkLatestKeys(
  parts: InstanceParts,
  keyChecks: KeyChecks,
  stopSignal: AbortSignal,
): Promise<void> {
  const { kafka, host, layout } = parts;
  const topics = layout.subTopologies
    .flatMap(({ sources }) => sources.flatMap((source) => (source.isInternal ? [] : source.topics)))
    .filter(
      ({ name }) => keyChecks.joinedTopics.has(name) && layout.topic(name)!.partitions.length > 1,
    );
  if (topics.length === 0) return;

  const partitions = topics.flatMap(({ name }) =>
    layout.topic(name)!.partitions.map((_, partition) => ({ topic: name, partition })),
  );
  const consumer = consumerOf(parts);
  const timeout = new LinkedAbortController(stopSignal);
  const timer = kafka.runtime.clock.schedule(TIMEOUT_MS, () => timeout.abort());
  const { signal } = timeout;
  const committedKeys: SampledKey[] = [];
  try {
    const group = { groupId: host.settings.applicationId, partitions };
    const offsets = await kafka.admin().listConsumerGroupOffsets(group, { signal });
    const committed = new Map(offsets.map((each) => [partitionName(each), each.offset]));
    await seekToLatest(consumer, partitions, signal);
    for await (const record of consumer.records({ until: "stable", signal })) {
      const topic = topics.find(({ name }) => name === record.topic)!;
      const sample = await unlessAborted(sampleOf(topic, record), signal);
      if (sample === undefined) continue;

      if (record.offset < committed.get(partitionName(record))!) committedKeys.push(sample);
      else keyChecks.add(sample);
    }
  } catch (error) {
    stopSignal.throwIfAborted();
    host.logger.info(
      `streams: not all joined partitions were sampled at the start. ${messageOf(error)}`,
    );
  } finally {
    timer.cancel();
    timeout.unlink();
    await consumer.close({ timeoutMs: 0 });
  }

  for (const [topic, samples] of Map.groupBy(committedKeys, (each) => each.topic)) {
    const { length } = layout.topic(topic)!.partitions;
    const placed = samples.filter(
      (each) => each.partition === partitionOf(bufferOf(each.bytes!), length),
    );
    if (placed.length >= (1 - STRAY_SHARE_MAX) * samples.length)
      for (const sample of placed) keyChecks.add({ ...sample, isCommitted: true });
  }
  keyChecks.checkJoins();
}

async function seekToLatest(
  consumer: Consumer,
  partitions: readonly TopicPartition[],
  signal: AbortSignal,
): Promise<void> {
  const [starts, ends] = await Promise.all([
    consumer.beginningOffsets(partitions, { signal }),
    consumer.endOffsets(partitions, { signal }),
  ]);

  await consumer.assign(partitions, { signal });
  for (const [at, end] of ends.entries())
    consumer.seek({
      ...end,
      offset: Math.max(starts[at]!.offset, end.offset - RECORD_SAMPLE_COUNT),
    });
}

async function sampleOf(
  { key: serde }: Topic,
  { topic, partition, key: bytes, value, headers }: ConsumerRecord,
): Promise<SampledKey | undefined> {
  if (bytes === null || value === null) return undefined;

  try {
    const key = (await serde.deserialize(bytes, { topic, isKey: true, headers })) ?? null;
    return key === null ? undefined : { topic, partition, key, bytes: bytesOf(bytes) };
  } catch {
    // Processing reports a key that cannot be deserialized.
    return undefined;
  }
}
