import type { RunningBroker } from "@naru/harness/brokers/target";
import {
  type Client,
  kafkaJsClient,
  movingClients,
  naruClients,
  rangeClients,
} from "./members/clients.ts";
import { needClients } from "./members/each-client.ts";
import { GroupUnderLoad, quickGroups } from "./members/group-under-load.ts";
import { bothTargets, type Suite } from "../runner/suite.ts";

const PARTITIONS = 6;

/** Pairs of a Naru client and a third-party client that share a group. */
const clientPairs: readonly (readonly [string, Client, Client])[] = [
  ["java-range", naruClients.range, rangeClients.java],
  ["java-cooperative", naruClients.cooperative, movingClients.classic],
  ["java-consumer", naruClients.consumer, movingClients.consumer],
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
  async run({ target, check }) {
    await using broker = await target.start({ settings: quickGroups });
    for (const [name, naruClient, other] of clientPairs) {
      await check(
        `${naruClient.name} and ${other.name} share a group without losing a record`,
        async () => {
          await needClients([naruClient, other]);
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
  await trial.stable("ours alone");
  const second = trial.join(other, "second", 1);
  await trial.stable("the other came");
  await trial.kill(first);
  await trial.stable("ours was killed");
  const third = trial.join(naruClient, "third", 2);
  await trial.stable("ours came again");
  await trial.kill(second);
  await trial.stable("the other was killed");
  trial.join(naruClient, "fourth", 1);
  await trial.stable("one more");
  await trial.leave(third);
  await trial.stable("two left");
  await trial.finish();
}
