import type { RunningBroker } from "@naru/harness/brokers/target";
import {
  type Client,
  kafkaJsClient,
  migrationClients,
  naruClients,
  rangeClients,
} from "./members/clients.ts";
import { skipUnlessAvailable } from "./members/each-client.ts";
import { GroupUnderLoad, quickGroupSettings } from "./members/group-under-load.ts";
import { bothTargets, type Suite } from "../runner/suite.ts";

const PARTITIONS = 6;

/** Pairs of a Naru client and a third-party client that share a group. */
const clientPairs: readonly (readonly [string, Client, Client])[] = [
  ["java-range", naruClients.range, rangeClients.java],
  ["java-cooperative", naruClients.cooperative, migrationClients.classic],
  ["java-consumer", naruClients.consumer, migrationClients.consumer],
  ["kafkajs", naruClients.roundRobin, kafkaJsClient],
];

/** Tests Naru's consumer in groups that also contain third-party consumers. */
export const clientGroups: Suite = {
  name: "client-groups",
  about: "@naru/client in groups with Java's consumer and KafkaJS: joining, leaving, killed",
  targets: bothTargets,
  needs: [],
  limitMs: 400_000,
  checkLimitMs: 150_000,
  async run({ target, check, isLong, note }) {
    if (!isLong) note("--all adds: the range assignor with Java");
    await using broker = await target.start({ settings: quickGroupSettings });
    for (const [name, naruClient, other] of clientPairs.slice(isLong ? 0 : 1)) {
      await check(
        `${naruClient.name} and ${other.name} share a group without losing a record`,
        async () => {
          await skipUnlessAvailable([naruClient, other]);
          await runMixedGroup(broker, { name, naruClient, other });
        },
      );
    }
  },
};

/** Joins and kills members so that each client is the group leader once and is killed once. */
async function runMixedGroup(
  broker: RunningBroker,
  {
    name,
    naruClient,
    other,
  }: { readonly name: string; readonly naruClient: Client; readonly other: Client },
): Promise<void> {
  const options = { name, partitions: PARTITIONS, assignor: naruClient.assignor };
  await using trial = await GroupUnderLoad.open(broker, options);
  const first = trial.join(naruClient, "first", 2);
  await trial.untilStable("ours alone");
  const second = trial.join(other, "second", 1);
  await trial.untilStable("the other came");
  await trial.kill(first);
  await trial.untilStable("ours was killed");
  const third = trial.join(naruClient, "third", 2);
  await trial.untilStable("ours came again");
  await trial.kill(second);
  await trial.untilStable("the other was killed");
  trial.join(naruClient, "fourth", 1);
  await trial.untilStable("one more");
  await trial.leave(third);
  await trial.untilStable("two left");
  await trial.finish();
}
