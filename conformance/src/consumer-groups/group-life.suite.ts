import assert from "node:assert/strict";
import type { RunningBroker } from "@naru/harness/brokers/target";
import { type Client, clients } from "./members/clients.ts";
import { type Assignment, stickyAssignors } from "./members/assignment-checks.ts";
import { checkEachClient } from "./members/each-client.ts";
import { GroupUnderLoad, quickGroupSettings } from "./members/group-under-load.ts";
import { bothTargets, type Suite } from "../runner/suite.ts";

const PARTITIONS = 7;
/** Number of clients tested concurrently. The tests mostly wait for session timeouts. */
const CONCURRENCY = 6;

/** Tests membership changes in a group of one to five members, for each client and protocol. */
export const groupLife: Suite = {
  name: "group-life",
  about: "members of every client join, leave, are killed and hang; each record is read",
  targets: bothTargets,
  needs: [],
  limitMs: 400_000,
  checkLimitMs: 180_000,
  async run(context) {
    const libraries = Map.groupBy(clients, ({ name }) => name.split(" ")[0]);
    const oneOfEach = Array.from(libraries.values(), (variants) => variants.at(-1)!);
    if (!context.isLong) context.note("--all adds: every protocol and assignor of each client");

    await using broker = await context.target.start({ settings: quickGroupSettings });
    await checkEachClient(
      context,
      context.isLong ? clients : oneOfEach,
      CONCURRENCY,
      (client, name) => runMembershipChanges(broker, client, name),
    );
  },
};

async function runMembershipChanges(
  broker: RunningBroker,
  client: Client,
  name: string,
): Promise<void> {
  const options = { name, partitions: PARTITIONS, assignor: client.assignor };
  await using trial = await GroupUnderLoad.open(broker, options);
  trial.join(client, "a", 1);
  const one = await trial.untilStable("one member");
  const second = trial.join(client, "b", 1);
  const two = await trial.untilStable("two members");
  checkStickiness(client, one, two);
  const three = trial.join(client, "c", 3);
  const five = await trial.untilStable("five members");
  checkStickiness(client, two, five);
  await trial.leave(second);
  await trial.untilStable("one has left");
  await trial.kill(three);
  await trial.untilStable("three were killed");
  const last = trial.join(client, "d", 1);
  await trial.untilStable("one has come");
  trial.pause(last);
  await trial.untilStable("one hangs");
  trial.resume(last);
  await trial.untilStable("it is back");
  await trial.finish();
}

/** Asserts that, with a sticky assignor, existing members gain no partitions when members join. */
function checkStickiness(client: Client, before: Assignment, after: Assignment): void {
  if (!stickyAssignors.has(client.assignor)) return;
  for (const [member, owned] of before) {
    const gained = (after.get(member) ?? []).filter((one) => !owned.includes(one));
    assert.deepEqual(gained, [], `${member} had ${owned.join(", ")}`);
  }
}
