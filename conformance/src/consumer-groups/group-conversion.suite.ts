import assert from "node:assert/strict";
import { kafkaTarget } from "@naru/harness/apache-kafka/server";
import type { RunningBroker, Target } from "@naru/harness/brokers/target";
import { apacheKafka } from "@naru/harness/prerequisites";
import { WireConnection } from "@naru/harness/wire/connection";
import type { Suite } from "../runner/suite.ts";
import { mixedScripts, twoLives, type MixedScript } from "./scripts/conversion-scripts.ts";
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
    await compareScripts({ target, check }, mixedScripts, { settings: onePartition, heardFrom });
    await check("a folder that changes hands: the group goes on as it was", () => swap(target));
  },
};

async function heardFrom(broker: RunningBroker, script: MixedScript): Promise<string[]> {
  using connection = await WireConnection.open(broker);
  using aside = await WireConnection.open(broker);
  const talk = new MixedProtocolSession(script.name, connection, aside);
  await talk.begin();
  await script.run(talk);
  await talk.records();
  return talk.heard;
}

/** Moves a mixed-protocol group's data directory between Naru and Kafka, in both directions. */
async function swap(target: Target): Promise<void> {
  const [fromKafka, fromOurs] = await Promise.all([
    heardFromTwo(kafkaTarget, target),
    heardFromTwo(target, kafkaTarget),
  ]);
  assert.equal(differences(fromKafka, fromOurs), "");
}

async function heardFromTwo(first: Target, second: Target): Promise<string[]> {
  const settings = { ...onePartition, ...twoLives.settings };
  await using before = await first.start({ settings });
  using connection = await WireConnection.open(before);
  const talk = new MixedProtocolSession(twoLives.name, connection, connection);
  await talk.begin();
  await twoLives.before(talk);
  await before.stop();
  await using after = await second.start({ settings, folder: before.folder });
  using next = await WireConnection.open(after);
  await talk.moveTo(next);
  await twoLives.after(talk);
  await talk.records();
  return talk.heard;
}
