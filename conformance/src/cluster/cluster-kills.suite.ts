import assert from "node:assert/strict";
import * as path from "node:path";
import { apacheKafka, command } from "@naru/harness/prerequisites";
import { seedOfRun } from "@naru/harness/seed";
import { until } from "@naru/harness/waiting";
import { calls } from "@naru/harness/wire/calls";
import { WireConnection } from "@naru/harness/wire/connection";
import {
  copyUnderKills,
  createNumberTopics,
  type Restartable,
} from "../transactions/copy-under-kills.ts";
import { confluentKafka } from "../runner/toolchains.ts";
import { NetworkProxy } from "./network-proxy.ts";
import { BROKERS, RestartableCluster } from "./restartable-cluster.ts";
import type { Suite } from "../runner/suite.ts";

const records = { some: 100_000, all: 500_000 } as const;
const kills = { some: 9, all: 90 } as const;
const LIMIT_MS = { some: 400_000, all: 1_800_000 } as const;
const FENCE_LIMIT_MS = 60_000;
const KAFKAJS_TOPIC = "by-kafkajs";

const settings = {
  "broker.session.timeout.ms": "3000",
  "broker.heartbeat.interval.ms": "500",
  // Quickly abort the open transactions of killed copiers.
  "transaction.abort.timed.out.transaction.cleanup.interval.ms": "1000",
};

/** Checks exactly-once delivery while brokers are killed, suspended and partitioned in turn. */
export const clusterKills: Suite = {
  name: "cluster-kills",
  about:
    "100,000 records copied in transactions on three brokers that are killed, stopped and cut off",
  targets: ["naru"],
  needs: [apacheKafka, confluentKafka, command("kcat")],
  limitMs: LIMIT_MS.all,
  checkLimitMs: LIMIT_MS.all,
  async run(context) {
    const { check, directory, isLong, note } = context;
    const size = isLong ? "all" : "some";
    const seed = seedOfRun();
    note(`seed ${seed}`);
    using links = new NetworkProxy();
    await using cluster = await RestartableCluster.start({
      directory: path.join(directory, "cluster"),
      settings,
      links,
    });
    await createNumberTopics(cluster.bootstrap, records[size], [KAFKAJS_TOPIC]);
    await check(
      "Java, librdkafka, KafkaJS and Naru copy each record exactly once, in order",
      async () => {
        const faults = new Faults(cluster, links);
        await copyUnderKills(context, faults, {
          seed,
          records: records[size],
          killsMax: kills[size],
          transactionTimeoutMs: 10_000,
          kafkaJsTarget: KAFKAJS_TOPIC,
        });
        note(
          `brokers were stopped ${faults.suspensions} times, and cut off ${faults.isolations} times`,
        );
        assert.ok(faults.suspensions > 0 && faults.isolations > 0);
      },
    );
  },
};

/**
 * Kills the brokers in turn. In every eight kills, one is preceded by suspending another broker and
 * one by isolating another broker.
 */
class Faults implements Restartable {
  readonly bootstrap: string;
  kills = 0;
  suspensions = 0;
  isolations = 0;
  readonly #cluster: RestartableCluster;
  readonly #proxy: NetworkProxy;

  constructor(cluster: RestartableCluster, links: NetworkProxy) {
    this.bootstrap = cluster.bootstrap;
    this.#cluster = cluster;
    this.#proxy = links;
  }

  async killAndStart(): Promise<void> {
    const nodeId = BROKERS[this.kills % BROKERS.length]!;
    const other = (nodeId % BROKERS.length) + 1;
    if (this.kills % 8 === 0) {
      this.suspensions += 1;
      const { pid } = this.#cluster.broker(other);
      process.kill(pid, "SIGSTOP");
      await this.#untilFenced({ fenced: other, observer: nodeId });
      process.kill(pid, "SIGCONT");
    } else if (this.kills % 8 === 1) {
      this.isolations += 1;
      this.#proxy.isolate(other);
      await this.#untilFenced({ fenced: other, observer: nodeId });
      this.#proxy.heal();
    }
    this.kills += 1;
    await this.#cluster.broker(nodeId).kill();
    await this.#cluster.startBroker(nodeId);
  }

  async #untilFenced({ fenced, observer }: { fenced: number; observer: number }): Promise<void> {
    using connection = await WireConnection.open(this.#cluster.broker(observer));
    await until(`the fencing of broker ${fenced}`, FENCE_LIMIT_MS, async () => {
      const { brokers } = await connection.response(calls.metadata, 8, { topics: [] });
      return brokers.some(({ nodeId }) => nodeId === fenced) ? undefined : true;
    });
  }
}
