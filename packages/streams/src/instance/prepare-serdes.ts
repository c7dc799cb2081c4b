import type { Serdes } from "../bytes/codec.ts";
import { prepareSerde } from "../bytes/prepared-serde.ts";
import { changelogTopic } from "../state/store-spec.ts";
import { storeTopic, type TaskHost } from "../task/task-host.ts";
import { topicName } from "../topology/plan.ts";

/** Prepares the serdes of all stores and repartition topics, because tasks cannot await. */
export async function prepareSerdes(host: TaskHost): Promise<void> {
  const { applicationId } = host.settings;
  for (const { serde, topic: name, isKey } of host.plan.embeddedSerdes) {
    const topic = `${applicationId}-${name}`;
    await prepareSerde(serde, { topic, internalTopic: topic, isKey });
  }
  for (const { stores, sources } of host.plan.subTopologies()) {
    for (const store of stores)
      await prepare(store, storeTopic(host, store), changelogTopic(applicationId, store));
    for (const source of sources.filter(({ isInternal }) => isInternal)) {
      for (const topic of source.topics)
        await prepare(topic, topicName(applicationId, source, topic));
    }
  }
}

async function prepare(
  { key, value }: Serdes,
  topic: string,
  internalTopic = topic,
): Promise<void> {
  await prepareSerde(key, { topic, internalTopic, isKey: true });
  await prepareSerde(value, { topic, internalTopic, isKey: false });
}
