import type { Random } from "@naru/runtime";
import { BROKERS } from "../simulated-cluster.ts";
import type { Deployment } from "./deployment.ts";

/** The workers subscribe to this topic before it exists. */
export const LATE_TOPIC = "created-later";

type Episode = (deployment: Deployment, random: Random) => Promise<unknown>;
/** Named episodes. The episodes of one table run sequentially. */
export type Episodes = Readonly<Record<string, Episode>>;

/** Episodes caused by operators and downstream systems. */
export const operations: Episodes = {
  deploy: (deployment, random) => Promise.all([deployment.restart(), deployment.send(random, 3)]),

  async "rolling deploy"(deployment, random) {
    for (const worker of deployment.workers) {
      await Promise.all([deployment.restart([worker]), deployment.send(random, 2)]);
    }
  },

  async pauses(deployment, random) {
    const { application, workers } = deployment;
    application.isDatabaseDown = random.integer(2) === 0;
    for (let count = 0; count < 8; count += 1) {
      for (const { listener } of workers) if (random.integer(5) > 0) listener?.pause();
      await deployment.send(random, 1);
      await application.clock.after(random.integer(random.integer(16) === 0 ? 60_000 : 1_000));
      for (const { listener } of workers) listener?.resume();
      await application.clock.after(random.integer(1_500));
    }
    application.isDatabaseDown = false;
  },

  async "outage with restarts"(deployment, random) {
    const { application, workers } = deployment;
    application.isDatabaseDown = true;
    application.ledger.backlogs.push(
      await deployment.send(random, 50 * workers.length, { durationMs: 5 }),
    );
    for (let count = 3 + random.integer(4); count > 0; count -= 1) {
      await application.clock.after(1_000 + random.integer(5_000));
      await deployment.restart();
    }
    application.isDatabaseDown = false;
  },

  async "new subscription"(deployment, random) {
    const { application, workers, kafka, partitionCounts } = deployment;
    const topic = `subscribed-${application.topics.length}`;
    await deployment.ensurePartitions(topic, 2);
    // The ledger has no entry for this record, so delivering it is reported as a violation.
    if (application.options.groupType === "share")
      await kafka.producer().send({ topic, value: "old" });
    application.topics = [...application.topics, topic];
    await deployment.restart(workers.slice(0, 1));
    partitionCounts.set(topic, 2);
    await deployment.send(random, 6, { topic });
  },

  async "topic creation"(deployment, random) {
    const { application, workers, partitionCounts } = deployment;
    // Waits for an assignment, because an empty group cannot distinguish a new topic from an
    // existing one.
    while (!workers.some(({ listener }) => listener?.state().assignedPartitions.length)) {
      await application.clock.after(500);
    }
    await deployment.ensurePartitions(LATE_TOPIC, 2);
    partitionCounts.set(LATE_TOPIC, 2);
    await deployment.send(random, 6, { topic: LATE_TOPIC });
  },
};

/** Episodes that run concurrently with `operations`. */
export const incidents: Episodes = {
  // The number of crashes is finite, because a consumer group has no delivery limit.
  "crashing job": (deployment, random) =>
    Promise.all([
      deployment.send(random, 4),
      deployment.send(random, 1, { crashCount: 1 + random.integer(6) }),
      deployment.send(random, 4),
    ]),

  async "new partitions"(deployment, random) {
    const count = deployment.partitionCounts.get("jobs")! + 1;
    await deployment.ensurePartitions("jobs", count);
    deployment.partitionCounts.set("jobs", count);
    await deployment.send(random, 8, { topic: "jobs" });
  },

  "broker failover": ({ kafka, application: { cluster, clock, ledger } }, random) =>
    ledger.interrupt(async () => {
      const broker = BROKERS[random.integer(BROKERS.length)]!;
      await cluster[(["stop", "kill", "losePower"] as const)[random.integer(3)]!](broker);
      await clock.after(random.integer(20_000));
      await cluster.start(broker);
      await cluster.waitUntilInSync(kafka, ["jobs"]);
    }),
};
