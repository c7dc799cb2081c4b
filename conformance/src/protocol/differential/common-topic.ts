import { calls } from "@naru/harness/wire/calls";
import type { BrokerPair } from "./broker-pair.ts";

const CREATE_VERSION = 7;
const TIMEOUT_MS = 10_000;

export interface CommonTopic {
  readonly name: string;
  readonly partitions?: number;
  readonly configs?: Readonly<Record<string, string>>;
}

/** Creates a topic on both brokers, and waits until both lead its partitions. */
export async function createCommonTopic(pair: BrokerPair, topic: CommonTopic): Promise<void> {
  const partitions = topic.partitions ?? 1;
  const configs = Object.entries(topic.configs ?? {}).map(([name, value]) => ({ name, value }));
  await pair.send(calls.createTopics, CREATE_VERSION, {
    topics: [
      {
        name: topic.name,
        numPartitions: partitions,
        replicationFactor: 1,
        assignments: [],
        configs,
      },
    ],
    timeoutMs: TIMEOUT_MS,
    validateOnly: false,
  });
  for (const side of pair.sides) await side.untilLeadersReady(topic.name, partitions);
}
