import assert from "node:assert/strict";
import * as fs from "node:fs";
import type { Kafka } from "@naru/client";
import { eventually } from "@naru/harness/brokers/mixed-nodes";
import { nodeRuntime } from "@naru/runtime/node";
import { kill } from "./cli-session.ts";
import { NODE_IDS, ThreeMachines, untilHealthy } from "./three-machines.ts";

const { disk } = nodeRuntime();
const ADMIN = "naru-secure/admin.properties";
const FEW_PARTITIONS =
  "--set offsets.topic.num.partitions=3 --set transaction.state.log.num.partitions=3";
/** With unclean elections, Kafka would elect an empty replica as soon as its broker registers. */
const TOPICS = {
  orders: {},
  prices: { "cleanup.policy": "compact" },
  clicks: { "unclean.leader.election.enable": "true" },
};

/** Three secure combined nodes, and a ledger of everything that they have acknowledged. */
export class LedgerCluster implements AsyncDisposable {
  readonly machines: ThreeMachines;
  /** `<topic> <value>` of each acknowledged record. */
  records: string[] = [];
  #settings = "";

  static async create(kafkaVersion?: string): Promise<LedgerCluster> {
    return new LedgerCluster(await ThreeMachines.create(kafkaVersion));
  }

  private constructor(machines: ThreeMachines) {
    this.machines = machines;
  }

  /** Starts a new cluster with topics, records, an offset, a user, ACLs and a dynamic config. */
  async fill(): Promise<void> {
    const first = this.start([1]);
    await eventually("certificates", () => fs.accessSync(`${this.dataDir(1)}/.lock`));
    this.machines.copyCertificates(1);
    await Promise.all([first, this.start([2, 3])]);

    await using kafka = this.client();
    const admin = kafka.admin();
    await untilHealthy(kafka);
    for (const [name, configs] of Object.entries(TOPICS))
      await admin.createTopic({ name, numPartitions: 3, configs });
    await this.produce();
    await admin.alterConsumerGroupOffsets("billing", [
      { topic: "orders", partition: 0, offset: 7 },
    ]);
    await this.run("user create alice");
    await this.run("acl allow alice --produce orders");
    await this.run("topic alter __transaction_state --config min.insync.replicas=1");
    await untilHealthy(kafka);

    this.#settings = await this.#describeSettings(kafka);
    assert.match(this.#settings, /User:alice/);
  }

  /** Copies the directories and the ledger of a stopped cluster. */
  restore(original: LedgerCluster): void {
    for (const id of NODE_IDS)
      fs.cpSync(original.machines.on(id).folder, this.machines.on(id).folder, { recursive: true });
    fs.appendFileSync(
      this.machines.file(1, ADMIN),
      `\nbootstrap.servers=${this.machines.bootstrap}\n`,
    );

    this.records = [...original.records];
    this.#settings = original.#settings;
  }

  dataDir(id: number): string {
    return this.machines.file(id, "naru-data");
  }

  command(id: number, flags = ""): string {
    return this.machines.command(id, `--secure ${FEW_PARTITIONS} ${flags}`.trim());
  }

  async start(ids: readonly number[] = NODE_IDS, flags = ""): Promise<void> {
    await Promise.all(ids.map((id) => this.machines.start(id, this.command(id, flags))));
  }

  /** Kills nodes at once, and waits until their controllers have exited too. */
  async kill(ids: readonly number[] = NODE_IDS): Promise<void> {
    await Promise.all(ids.map((id) => kill(this.machines.nodes.get(id)!)));
    for (const id of ids)
      await eventually("the lock", () => disk.lock(`${this.dataDir(id)}/.lock`).release());
  }

  /** Rebuilds the quorum on the first node, joins the others to it, and returns the report. */
  async rebuild([first, ...others]: readonly number[], flags = ""): Promise<string> {
    const { machines } = this;
    const voters = NODE_IDS.map((id) => machines.controller(id)).join();
    const confirmed = `--yes ${flags}`.trim();
    const report = await machines.on(first!).run(`quorum rebuild --voters ${voters} ${confirmed}`);

    const [join] = /quorum rebuild .*--join \S+/.exec(report)!;
    for (const id of others) await machines.on(id).run(`${join} ${confirmed}`);
    return report;
  }

  client(): Kafka {
    return this.machines.client(this.machines.file(1, ADMIN));
  }

  run(line: string): Promise<string> {
    return this.machines.on(1).run(`${line} --command-config ${ADMIN}`);
  }

  /** Writes to every partition, idempotently and in a transaction. */
  async produce(): Promise<void> {
    await using kafka = this.client();
    const batch = (): { topic: string; partition: number; key: string; value: string }[] =>
      Object.keys(TOPICS).flatMap((topic) =>
        Array.from({ length: 30 }, (_, index) => {
          const value = String(this.records.length);
          this.records.push(`${topic} ${value}`);
          return { topic, partition: index % 3, key: value, value };
        }),
      );

    const producer = kafka.producer();
    await Promise.all(batch().map((record) => producer.send(record)));
    await kafka.producer({ transactionalId: "import" }).transaction(async (transaction) => {
      await Promise.all(batch().map((record) => transaction.send(record)));
    });
  }

  /** Checks that the cluster accepts writes, and has exactly the contents of the ledger. */
  async verify(): Promise<void> {
    await using kafka = this.client();
    await untilHealthy(kafka);
    await this.produce();

    await eventually("the ledger's records", async () => {
      const topics = Object.keys(TOPICS);
      await using consumer = kafka.consumer({
        topics,
        autoOffsetReset: "earliest",
        isolationLevel: "read_committed",
      });
      const read: string[] = [];
      for await (const { topic, value } of consumer.records({ until: "end" }))
        read.push(`${topic} ${String(value)}`);
      assert.deepEqual(read.toSorted(), this.records.toSorted());
    });

    assert.equal(await this.#describeSettings(kafka), this.#settings);
    assert.equal((await kafka.admin().describeMetadataQuorum()).voters.length, 3);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.machines[Symbol.asyncDispose]();
  }

  async #describeSettings(kafka: Kafka): Promise<string> {
    const admin = kafka.admin();
    const names = [...Object.keys(TOPICS), "__transaction_state"];
    const configs = await admin.describeConfigs(names.map((name) => ({ type: "topic", name })));
    const lines = [
      ...configs.map(({ entries }) => Array.from(entries.values(), ({ value }) => value)),
      ...(await admin.describeAcls()),
      ...(await admin.describeUserScramCredentials()),
      ...(await admin.listConsumerGroupOffsets("billing")),
    ];
    return lines
      .map((each) => JSON.stringify(each))
      .toSorted()
      .join("\n");
  }
}
