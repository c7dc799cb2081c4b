import assert from "node:assert/strict";
import * as path from "node:path";
import { copyUnderKills, makeNumbers, type Mortal } from "../exactly-once/copy-under-kills.ts";
import { confluentKafka } from "../members/installs.ts";
import { Links } from "../naru/links.ts";
import { BROKERS, MortalCluster } from "../naru/mortal-cluster.ts";
import { apacheKafka, command } from "../runner/needs.ts";
import { seedOfRun } from "../runner/seed.ts";
import type { Suite } from "../runner/suite.ts";
import { until } from "../runner/waiting.ts";
import { calls } from "../wire/calls.ts";
import { WireConnection } from "../wire/connection.ts";

const records = { some: 100_000, all: 500_000 } as const;
const kills = { some: 9, all: 90 } as const;
const LIMIT_MS = { some: 400_000, all: 1_800_000 } as const;
const FENCE_LIMIT_MS = 60_000;
const BY_KAFKAJS = "by-kafkajs";

const settings = {
  "broker.session.timeout.ms": "3000",
  "broker.heartbeat.interval.ms": "500",
  // A program that was killed leaves a transaction open: it is soon aborted.
  "transaction.abort.timed.out.transaction.cleanup.interval.ms": "1000",
};

/**
 * One broker after the other dies, hangs or is cut off, and nobody who reads or writes can tell by
 * the records.
 */
export const clusterKills: Suite = {
  name: "cluster-kills",
  about:
    "100,000 records copied in transactions on three brokers that are killed, stopped and cut off",
  targets: ["naru"],
  needs: [apacheKafka, confluentKafka, command("kcat")],
  limitMs: LIMIT_MS.all,
  checkLimitMs: LIMIT_MS.all,
  async run(context) {
    const { check, folder, isLong, note } = context;
    const size = isLong ? "all" : "some";
    const seed = seedOfRun();
    note(`seed ${seed}`);
    using links = new Links();
    await using cluster = await MortalCluster.start({
      folder: path.join(folder, "cluster"),
      settings,
      links,
    });
    await makeNumbers(cluster.bootstrap, records[size], [BY_KAFKAJS]);
    await check(
      "copiers of Java, librdkafka, KafkaJS and our client: output equals input, in order",
      async () => {
        const faults = new Faults(cluster, links);
        await copyUnderKills(context, faults, {
          seed,
          records: records[size],
          killsMax: kills[size],
          transactionTimeoutMs: 10_000,
          kafkaJsTarget: BY_KAFKAJS,
        });
        note(`brokers were stopped ${faults.stops} times, and cut off ${faults.cuts} times`);
        assert.ok(faults.stops > 0 && faults.cuts > 0);
      },
    );
  },
};

/** Kills the brokers in turn. Before two of eight kills, another broker is stopped or cut off. */
class Faults implements Mortal {
  readonly bootstrap: string;
  kills = 0;
  stops = 0;
  cuts = 0;
  readonly #cluster: MortalCluster;
  readonly #links: Links;

  constructor(cluster: MortalCluster, links: Links) {
    this.bootstrap = cluster.bootstrap;
    this.#cluster = cluster;
    this.#links = links;
  }

  async killAndStart(): Promise<void> {
    const nodeId = BROKERS[this.kills % BROKERS.length]!;
    const other = (nodeId % BROKERS.length) + 1;
    if (this.kills % 8 === 0) {
      this.stops += 1;
      const { pid } = this.#cluster.broker(other);
      process.kill(pid, "SIGSTOP");
      await this.#untilFenced({ fenced: other, asked: nodeId });
      process.kill(pid, "SIGCONT");
    } else if (this.kills % 8 === 1) {
      this.cuts += 1;
      this.#links.cut(other);
      await this.#untilFenced({ fenced: other, asked: nodeId });
      this.#links.heal();
    }
    this.kills += 1;
    await this.#cluster.broker(nodeId).kill();
    await this.#cluster.startBroker(nodeId);
  }

  async #untilFenced({ fenced, asked }: { fenced: number; asked: number }): Promise<void> {
    using connection = await WireConnection.open(this.#cluster.broker(asked));
    await until(`the fencing of broker ${fenced}`, FENCE_LIMIT_MS, async () => {
      const { brokers } = await connection.response(calls.metadata, 8, { topics: [] });
      return brokers.some(({ nodeId }) => nodeId === fenced) ? undefined : true;
    });
  }
}
