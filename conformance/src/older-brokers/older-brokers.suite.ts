import assert from "node:assert/strict";
import { Kafka } from "@naru/client";
import { olderKafkaVersion } from "@naru/harness/apache-kafka/installation";
import { startKafka } from "@naru/harness/apache-kafka/server";
import {
  startZooKeeperCluster,
  zooKeeperKafka,
} from "@naru/harness/apache-kafka/zookeeper-cluster";
import { olderApacheKafka, type Prerequisite } from "@naru/harness/prerequisites";
import { clientScenarios } from "../clients/naru/scenarios.ts";
import { quickGroupSettings } from "../consumer-groups/members/group-under-load.ts";
import { kfake, startKfake } from "../report-card/other-brokers.ts";
import { SkipError, type Check, type Suite } from "../runner/suite.ts";
import { brokerSettings } from "./imitated-cluster.ts";
import { NEWEST } from "./releases.ts";
import { runScenarios } from "./scenarios.ts";

interface Cluster {
  readonly title: string;
  readonly release: string;
  readonly need: Prerequisite;
  /** Features that the brokers advertise but do not implement. */
  readonly excluded?: readonly string[];
  start(): Promise<AsyncDisposable & { readonly bootstrap: string }>;
}

function withZooKeeper(version: string): Cluster {
  return {
    title: `Apache Kafka ${version}, two brokers with ZooKeeper`,
    release: releaseOf(version),
    need: zooKeeperKafka(version),
    start: () => startZooKeeperCluster(version, brokerSettings),
  };
}

function releaseOf(version: string): string {
  return version.split(".", 2).join(".");
}

const defaultCluster = withZooKeeper("2.8.2");

const longRunClusters: readonly Cluster[] = [
  withZooKeeper("2.1.1"),
  withZooKeeper("2.6.3"),
  {
    title: `Apache Kafka ${olderKafkaVersion}, one node in KRaft mode`,
    release: releaseOf(olderKafkaVersion),
    need: olderApacheKafka,
    start: () => startKafka({ version: olderKafkaVersion, format: [] }),
  },
  {
    title: "kfake, three brokers",
    release: NEWEST,
    need: kfake,
    excluded: ["reassignments", "`broker rebalance`"],
    start: startKfake,
  },
];

/** Runs the scenarios on brokers other than Naru's. */
export const olderBrokers: Suite = {
  name: "older-brokers",
  about:
    "the libraries and the CLI on Kafka 2.8 and the client on 3.9, and with --all everything on 2.1, 2.6, 3.9 and kfake",
  targets: ["naru"],
  needs: [defaultCluster.need, olderApacheKafka],
  limitMs: 1_200_000,
  checkLimitMs: 600_000,
  async run({ check, isLong }) {
    for (const cluster of isLong ? [defaultCluster, ...longRunClusters] : [defaultCluster]) {
      await check(cluster.title, async () => {
        const missing = await cluster.need.missing();
        if (missing !== undefined) throw new SkipError(missing);

        await using started = await cluster.start();
        await runScenarios(started.bootstrap, [cluster.release], cluster.excluded);
      });
    }
    await checkClient(check);
  },
};

/** Runs the scenarios of the `client` suite, which need a KRaft node of their own. */
async function checkClient(check: Check): Promise<void> {
  const version = olderKafkaVersion;
  await using broker = await startKafka({ version, format: [], settings: quickGroupSettings });
  for (const { name, since, run } of clientScenarios) {
    if (since === undefined) await check(`${version}: ${name}`, () => run(broker.bootstrap));
  }
  await check(`${version}: features that need a newer Kafka fail with a clear error`, () =>
    useNewerFeatures(broker.bootstrap),
  );
}

async function useNewerFeatures(bootstrapServers: string): Promise<void> {
  await using kafka = new Kafka({ bootstrapServers });
  const admin = kafka.admin();
  const unsupported = { code: "UNSUPPORTED_VERSION", retriable: false };
  await assert.rejects(admin.listConfigResources(), unsupported);
  await assert.rejects(admin.listTransactions({ transactionalIdPattern: "a.*" }), unsupported);

  await admin.createTopic({ name: "newer" });
  for (const topics of [["newer"], { pattern: "new.*" }]) {
    await using consumer = kafka.consumer({ groupId: "newer", groupProtocol: "consumer", topics });
    const message = /set groupProtocol to "classic"/;
    await assert.rejects(consumer.poll({ timeoutMs: 30_000 }), { ...unsupported, message });
  }
}
