import type { RunningBroker } from "@naru/harness/brokers/target";
import { type Client, clients } from "./members/clients.ts";
import { checkEachClient } from "./members/each-client.ts";
import { GroupUnderLoad, quickGroupSettings } from "./members/group-under-load.ts";
import { bothTargets, type Suite } from "../runner/suite.ts";

/** Not a multiple of the member count, so the assignment is uneven. */
const PARTITIONS = 60;
const MEMBERS = 50;
/** Number of clients tested concurrently. Fifty members already saturate a small machine. */
const CONCURRENCY = 3;
/** The clients that run without `--all`. `group-life` runs every client with fewer members. */
const DEFAULT_CLIENTS = /^(@naru|KafkaJS|confluent-kafka)/;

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
    const chosen = clients.filter(({ name }) => context.isLong || DEFAULT_CLIENTS.test(name));
    if (!context.isLong) context.note("--all adds: Java, franz-go, kcat and Platformatic");

    await using broker = await context.target.start({ settings: quickGroupSettings });
    await checkEachClient(context, chosen, CONCURRENCY, (client, name) =>
      runFiftyMembers(broker, client, name),
    );
  },
};

async function runFiftyMembers(broker: RunningBroker, client: Client, name: string): Promise<void> {
  const options = { name, partitions: PARTITIONS, assignor: client.assignor };
  await using trial = await GroupUnderLoad.open(broker, options);
  trial.join(client, "a", MEMBERS / 2);
  const others = trial.join(client, "b", MEMBERS / 2);
  await trial.untilStable("fifty members");
  await trial.kill(others);
  await trial.untilStable("half were killed");
  await trial.finish();
}
