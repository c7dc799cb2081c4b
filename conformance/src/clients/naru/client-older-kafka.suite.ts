import assert from "node:assert/strict";
import { Kafka } from "@naru/client";
import { olderKafkaVersion } from "@naru/harness/apache-kafka/installation";
import { startKafka } from "@naru/harness/apache-kafka/server";
import type { RunningBroker } from "@naru/harness/brokers/target";
import { olderApacheKafka } from "@naru/harness/prerequisites";
import { clientScenarios } from "./scenarios.ts";
import { naruClients } from "../../consumer-groups/members/clients.ts";
import { GroupUnderLoad, quickGroups } from "../../consumer-groups/members/group-under-load.ts";
import type { Suite } from "../../runner/suite.ts";

/** Tests Naru's client against an older Apache Kafka, which exercises API version negotiation. */
export const clientOlderKafka: Suite = {
  name: "client-older-kafka",
  about: `@naru/client: producer, consumer and admin on Apache Kafka ${olderKafkaVersion}`,
  targets: ["naru"],
  needs: [olderApacheKafka],
  async run({ check, note }) {
    await using broker = await startKafka({
      version: olderKafkaVersion,
      format: [],
      settings: quickGroups,
    });
    for (const { name, since, run } of clientScenarios) {
      if (since === undefined) await check(name, () => run(broker.bootstrap));
      else note(`left out, needs Apache Kafka ${since}: ${name}`);
    }
    await check("members of a classic group join and leave, and nothing is lost", () =>
      shareTopic(broker),
    );
    await check("features that need a newer Kafka fail with a clear error", () =>
      askForTooMuch(broker.bootstrap),
    );
  },
};

async function shareTopic(broker: RunningBroker): Promise<void> {
  const client = naruClients.cooperative;
  const options = { name: "shared", partitions: 6, assignor: client.assignor };
  await using trial = await GroupUnderLoad.open(broker, options);
  const first = trial.join(client, "first", 2);
  await trial.stable("two are there");
  trial.join(client, "second", 1);
  await trial.stable("one more came");
  await trial.leave(first);
  await trial.stable("two left");
  await trial.finish();
}

async function askForTooMuch(bootstrapServers: string): Promise<void> {
  await using kafka = new Kafka({ bootstrapServers });
  const admin = kafka.admin();
  const refused = { code: "UNSUPPORTED_VERSION", retriable: false };
  await assert.rejects(admin.listConfigResources(), refused);
  await assert.rejects(admin.listTransactions({ transactionalIdPattern: "a.*" }), refused);
  await admin.createTopic({ name: "newer" });
  for (const topics of [["newer"], { pattern: "new.*" }]) {
    await using consumer = kafka.consumer({ groupId: "newer", groupProtocol: "consumer", topics });
    const message = /set groupProtocol to "classic"/;
    await assert.rejects(consumer.poll({ timeoutMs: 30_000 }), { ...refused, message });
  }
}
