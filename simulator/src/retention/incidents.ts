import type { TopicDescription } from "@naru/client";
import { pick } from "../nemesis.ts";
import { CONTROLLER } from "../simulated-cluster.ts";
import { BROKER_IDS, runningBrokers, SETTLE_MS, type Scenario } from "./scenario.ts";

const incidents: Readonly<Record<string, (scenario: Scenario) => Promise<void>>> = {
  "broker restart": (scenario) => restart(scenario, [anyBroker(scenario)]),

  "controller restart": (scenario) => restart(scenario, [CONTROLLER]),

  "cluster restart": (scenario) =>
    restart(scenario, [...BROKER_IDS.map((id) => `b${id}`), CONTROLLER]),

  "start or end of a broker outage": async (scenario) => {
    const offline = BROKER_IDS.find((id) => !scenario.cluster.isUp(`b${id}`));
    if (offline === undefined) await stop(scenario, anyBroker(scenario));
    else await scenario.cluster.start(`b${offline}`);
  },

  reassignment: async (scenario) => {
    const { kafka, random, report } = scenario;
    for (const { name: topic } of await describeAll(scenario)) {
      if (random.integer(2) === 0) continue;

      const ids = runningBrokers(scenario);
      const targetReplicas = [0, 1, 2].flatMap(() => ids.splice(random.integer(ids.length), 1));
      report(`move ${topic} to ${targetReplicas.join()}`);
      await kafka.admin().alterPartitionReassignments([{ topic, partition: 0, targetReplicas }]);
    }
  },
};

/**
 * Runs a random incident, and waits until exactly the running replicas are in sync. Returns the
 * time if a replica may have copied old records.
 */
export async function runIncident(scenario: Scenario): Promise<number | undefined> {
  const runningCount = runningBrokers(scenario).length;
  const [name, incident] = pick(scenario.random, Object.entries(incidents));
  scenario.report(name);
  await incident(scenario);

  do await scenario.clock.after(SETTLE_MS);
  while (!(await isStable(scenario)));

  const hasCopied = name === "reassignment" || runningBrokers(scenario).length > runningCount;
  return hasCopied ? scenario.clock.nowMs() : undefined;
}

async function isStable(scenario: Scenario): Promise<boolean> {
  const running = runningBrokers(scenario);
  const { nodes } = await scenario.kafka.admin().describeCluster();
  if (nodes.length !== running.length) return false;

  const partitions = (await describeAll(scenario)).flatMap((topic) => topic.partitions);
  return partitions.every(({ replicas, isr }) =>
    replicas.every((id) => isr.includes(id) === running.includes(id)),
  );
}

async function describeAll({ kafka }: Scenario): Promise<TopicDescription[]> {
  const topics = await kafka.admin().listTopics({ listInternal: true });
  return await kafka.admin().describeTopics(topics.map(({ name }) => name));
}

async function restart(scenario: Scenario, names: readonly string[]): Promise<void> {
  for (const name of names) await stop(scenario, name);
  await Promise.all(names.map((name) => scenario.cluster.start(name)));
}

async function stop({ cluster, random, report }: Scenario, name: string): Promise<void> {
  const method = pick(random, ["stop", "kill", "losePower"] as const);
  report(`${method} ${name}`);
  await cluster[method](name);
}

function anyBroker(scenario: Scenario): string {
  return `b${pick(scenario.random, runningBrokers(scenario))}`;
}
