import assert from "node:assert/strict";
import { kafkaTarget } from "@naru/harness/apache-kafka/server";
import type { RunningBroker, Target } from "@naru/harness/brokers/target";
import { apacheKafka } from "@naru/harness/prerequisites";
import { WireConnection } from "@naru/harness/wire/connection";
import type { Suite } from "../runner/suite.ts";
import { mixedScripts, brokerHandover, type MixedScript } from "./scripts/conversion-scripts.ts";
import { differences } from "./scripts/line-differences.ts";
import { MixedProtocolSession } from "./scripts/mixed-protocol-session.ts";
import { compareScripts } from "./scripts/compare-scripts.ts";

const onePartition = { "offsets.topic.num.partitions": "1" };

/** Sends the same mixed-protocol group requests to both brokers, and compares the results. */
export const groupConversion: Suite = {
  name: "group-conversion",
  about: "a group converts between protocols: Naru's responses and records equal Apache Kafka's",
  targets: ["naru"],
  needs: [apacheKafka],
  limitMs: 300_000,
  checkLimitMs: 60_000,
  async run({ target, check }) {
    await compareScripts({ target, check }, mixedScripts, { settings: onePartition, transcriptOf });
    await check("the group is unchanged after the other broker takes over the directory", () =>
      checkBrokerSwap(target),
    );
  },
};

async function transcriptOf(broker: RunningBroker, script: MixedScript): Promise<string[]> {
  using connection = await WireConnection.open(broker);
  using blockingConnection = await WireConnection.open(broker);
  const session = new MixedProtocolSession(script.name, connection, blockingConnection);
  await session.begin();
  await script.run(session);
  await session.records();
  return session.transcript;
}

/** Moves a mixed-protocol group's data directory between Naru and Kafka, in both directions. */
async function checkBrokerSwap(target: Target): Promise<void> {
  const [fromKafka, fromNaru] = await Promise.all([
    transcriptAcrossBrokers(kafkaTarget, target),
    transcriptAcrossBrokers(target, kafkaTarget),
  ]);
  assert.equal(differences(fromKafka, fromNaru), "");
}

async function transcriptAcrossBrokers(first: Target, second: Target): Promise<string[]> {
  const settings = { ...onePartition, ...brokerHandover.settings };
  await using before = await first.start({ settings });
  using connection = await WireConnection.open(before);
  const session = new MixedProtocolSession(brokerHandover.name, connection, connection);
  await session.begin();
  await brokerHandover.before(session);
  await before.stop();
  await using after = await second.start({ settings, directory: before.directory });
  using next = await WireConnection.open(after);
  await session.moveTo(next);
  await brokerHandover.after(session);
  await session.records();
  return session.transcript;
}
