import type { RunningBroker } from "@naru/harness/brokers/target";
import { type Client, migrationClients, rangeClients } from "./members/clients.ts";
import { skipUnlessAvailable } from "./members/each-client.ts";
import { GroupUnderLoad, quickGroupSettings } from "./members/group-under-load.ts";
import { bothTargets, type Suite } from "../runner/suite.ts";

const PARTITIONS = 10;

/** Tests groups whose members use different client libraries or protocols. */
export const groupMixed: Suite = {
  name: "group-mixed",
  about: "Java, librdkafka and franz-go members in one group, and both protocols in one",
  targets: bothTargets,
  needs: [],
  limitMs: 400_000,
  checkLimitMs: 150_000,
  async run({ target, check }) {
    await using broker = await target.start({ settings: quickGroupSettings });
    const { java, kcat, confluent, franz } = rangeClients;
    await check(
      "Java and librdkafka: either can lead the group, and either can be killed",
      async () => {
        await skipUnlessAvailable([java, kcat]);
        await runMixedClients(broker, "two-kinds", [java, kcat]);
      },
    );
    await check("librdkafka, franz-go, Java and kcat share one group", async () => {
      await skipUnlessAvailable([confluent, franz, java, kcat]);
      await runMixedClients(broker, "four-kinds", [confluent, franz, java, kcat]);
    });
    await check("an active group converts to the consumer protocol and back", async () => {
      await skipUnlessAvailable(Object.values(migrationClients));
      await migrateProtocols(broker);
    });
  },
};

/** Joins each client in turn, then kills the first client's members, including the group leader. */
async function runMixedClients(
  broker: RunningBroker,
  name: string,
  clients: readonly [Client, ...Client[]],
): Promise<void> {
  await using trial = await GroupUnderLoad.open(broker, {
    name,
    partitions: PARTITIONS,
    assignor: "range",
  });
  const [client, ...others] = clients;
  const first = trial.join(client, "first", 2);
  await trial.untilStable(`two members of ${client.name}`);
  for (const [index, other] of others.entries()) {
    trial.join(other, `other-${index}`, 2);
    await trial.untilStable(`with ${other.name}`);
  }
  await trial.kill(first);
  await trial.untilStable("without the first");
  trial.join(client, "again", 2);
  await trial.untilStable("with the first's client again");
  await trial.finish();
}

/**
 * Upgrades a live group to the consumer protocol and downgrades it again, by changing its members.
 */
async function migrateProtocols(broker: RunningBroker): Promise<void> {
  const { classic, consumer, confluent } = migrationClients;
  const options = { name: "moving", partitions: PARTITIONS, assignor: classic.assignor };
  await using trial = await GroupUnderLoad.open(broker, options);
  const old = trial.join(classic, "old", 2);
  await trial.untilStable("classic");
  const first = trial.join(consumer, "first", 2);
  await trial.untilStable("both protocols", "uniform");
  await trial.leave(old);
  await trial.untilStable("consumer", "uniform");
  const second = trial.join(confluent, "second", 1);
  trial.join(classic, "last", 2);
  await trial.untilStable("both again", "uniform");
  await trial.kill(second);
  await trial.leave(first);
  await trial.untilStable("classic again");
  await trial.finish();
}
