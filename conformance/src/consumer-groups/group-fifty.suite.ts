import type { RunningBroker } from "@naru/harness/brokers/target";
import { type Client, clients } from "./members/clients.ts";
import { eachClient } from "./members/each-client.ts";
import { GroupUnderLoad, quickGroups } from "./members/group-under-load.ts";
import { bothTargets, type Suite } from "../runner/suite.ts";

/** Not a multiple of the member count, so the assignment is uneven. */
const PARTITIONS = 60;
const MEMBERS = 50;
/** Number of clients tested concurrently. Fifty members already saturate a small machine. */
const AT_ONCE = 3;
/** The clients that run without `--all`. `group-life` runs every client with fewer members. */
const SHORT_FORM = /^(@naru|KafkaJS|confluent-kafka)/;

/** For each client, starts a group of fifty members and kills half of them at once. */
export const groupFifty: Suite = {
  name: "group-fifty",
  about: "fifty members of a client divide 60 partitions; half of them are killed",
  targets: bothTargets,
  needs: [],
  runsAlone: true,
  limitMs: 500_000,
  checkLimitMs: 180_000,
  async run(context) {
    const chosen = clients.filter(({ name }) => context.isLong || SHORT_FORM.test(name));
    if (!context.isLong) context.note("--all adds: Java, franz-go, kcat and Platformatic");

    await using broker = await context.target.start({ settings: quickGroups });
    await eachClient(context, chosen, AT_ONCE, (client, name) => divide(broker, client, name));
  },
};

async function divide(broker: RunningBroker, client: Client, name: string): Promise<void> {
  const options = { name, partitions: PARTITIONS, assignor: client.assignor };
  await using trial = await GroupUnderLoad.open(broker, options);
  trial.join(client, "a", MEMBERS / 2);
  const others = trial.join(client, "b", MEMBERS / 2);
  await trial.stable("fifty members");
  await trial.kill(others);
  await trial.stable("half were killed");
  await trial.finish();
}
