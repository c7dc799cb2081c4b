import type { RunningBroker } from "@naru/harness/brokers/target";
import { apacheKafka } from "@naru/harness/prerequisites";
import { WireConnection } from "@naru/harness/wire/connection";
import type { Suite } from "../runner/suite.ts";
import { groupScripts, type GroupScript } from "./scripts/consumer-group-scripts.ts";
import { ConsumerGroupSession } from "./scripts/consumer-group-session.ts";
import { compareScripts } from "./scripts/compare-scripts.ts";

/** Uses one offsets partition and no linger, so that each operation writes its own batch. */
const unbatchedSettings = {
  "offsets.topic.num.partitions": "1",
  "group.coordinator.append.linger.ms": "0",
};

/**
 * Sends the same KIP-848 requests to both brokers, and compares responses and coordinator records.
 */
export const consumerProtocol: Suite = {
  name: "consumer-protocol",
  about: "scripted KIP-848 sessions: Naru's responses and records equal Apache Kafka's",
  targets: ["naru"],
  needs: [apacheKafka],
  limitMs: 300_000,
  checkLimitMs: 120_000,
  async run(run) {
    await compareScripts(run, groupScripts, { settings: unbatchedSettings, transcriptOf });
  },
};

async function transcriptOf(broker: RunningBroker, script: GroupScript): Promise<string[]> {
  using connection = await WireConnection.open(broker);
  const session = new ConsumerGroupSession(connection, script.name);
  await session.begin();
  await script.run(session);
  await session.records();
  return session.transcript;
}
