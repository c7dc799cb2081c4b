import assert from "node:assert/strict";
import * as fs from "node:fs";
import type { Kafka } from "@naru/client";
import { eventually } from "@naru/harness/brokers/mixed-nodes";
import { nodeRuntime } from "@naru/runtime/node";
import { copyLikeKubectl } from "../storage/kubectl-copy.ts";
import { kill } from "./cli-session.ts";
import {
  MIXED_TOPICS,
  MixedWorkload,
  WORKLOAD_SETTINGS,
  type TopicLayout,
} from "./mixed-workload.ts";
import { NODE_IDS, ThreeMachines, untilHealthy } from "./three-machines.ts";

const { disk } = nodeRuntime();
const ADMIN_CONFIG = "naru-secure/admin.properties";
/** Has an ACL for each topic that is created after the mixed topics. */
const READER = "User:reader";

interface ClusterOptions {
  readonly kafkaVersion?: string | undefined;
  readonly brokerSettings?: Readonly<Record<string, number>>;
}

/** Three secure combined nodes with the mixed workload, a user, ACLs and a dynamic config. */
export class LedgerCluster implements AsyncDisposable {
  readonly machines: ThreeMachines;
  readonly workload: MixedWorkload;
  readonly #flags: string;
  readonly #readerTopics: string[] = [];
  #settings = "";

  static async create({
    kafkaVersion,
    brokerSettings,
  }: ClusterOptions = {}): Promise<LedgerCluster> {
    const settings = Object.entries({ ...WORKLOAD_SETTINGS, ...brokerSettings });
    const flags = settings.map(([key, value]) => `--set ${key}=${value}`).join(" ");
    return new LedgerCluster(await ThreeMachines.create(kafkaVersion), flags);
  }

  private constructor(machines: ThreeMachines, flags: string) {
    this.machines = machines;
    this.workload = new MixedWorkload(machines, machines.file(1, ADMIN_CONFIG));
    this.#flags = flags;
  }

  /** Starts a new cluster, and writes its first data. */
  async startAndSeed(): Promise<void> {
    const first = this.start([1]);
    await eventually("certificates", () => fs.accessSync(`${this.dataDir(1)}/.lock`));
    this.machines.copyCertificates(1);
    await Promise.all([first, this.start([2, 3])]);

    await using kafka = this.client();
    await untilHealthy(kafka);
    await this.workload.createTopics(MIXED_TOPICS, NODE_IDS);
    await this.workload.produce();
    await this.run("user create alice");
    await this.run("acl allow alice --produce orders");
    await this.run("topic alter __transaction_state --config min.insync.replicas=1");
    await untilHealthy(kafka);

    this.#settings = await this.#describeSettings(kafka);
    assert.match(this.#settings, /User:alice/);
  }

  /** Copies the ledger of a stopped cluster, and its directories as `kubectl cp` does. */
  restore(original: LedgerCluster): void {
    for (const id of NODE_IDS)
      copyLikeKubectl({
        from: original.machines.on(id).directory,
        to: this.machines.on(id).directory,
      });
    fs.appendFileSync(
      this.machines.file(1, ADMIN_CONFIG),
      `\nbootstrap.servers=${this.machines.bootstrap}\n`,
    );

    this.workload.copyFrom(original.workload);
    this.#settings = original.#settings;
  }

  dataDir(id: number): string {
    return this.machines.file(id, "naru-data");
  }

  command(id: number, flags = ""): string {
    return this.machines.command(id, `--secure ${this.#flags} ${flags}`.trim());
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
    const rebuildFlags = `--yes ${flags}`.trim();
    const report = await machines
      .on(first!)
      .run(`quorum rebuild --voters ${voters} ${rebuildFlags}`);

    const [join] = /quorum rebuild .*--join \S+/.exec(report)!;
    for (const id of others) await machines.on(id).run(`${join} ${rebuildFlags}`);
    return report;
  }

  client(): Kafka {
    return this.machines.client(this.machines.file(1, ADMIN_CONFIG));
  }

  run(line: string): Promise<string> {
    return this.machines.on(1).run(`${line} --command-config ${ADMIN_CONFIG}`);
  }

  /** Creates a topic on these brokers, and an ACL for it. */
  async createTopic(
    name: string,
    brokerIds: readonly number[],
    layout: TopicLayout = {},
  ): Promise<void> {
    await this.workload.createTopics({ [name]: layout }, brokerIds);

    await using kafka = this.client();
    const topic = { resourceType: "topic", resourceName: name, patternType: "literal" } as const;
    await kafka
      .admin()
      .createAcls([
        { ...topic, principal: READER, host: "*", operation: "read", permissionType: "allow" },
      ]);
    this.#readerTopics.push(name);
  }

  /** Checks that the cluster is healthy, has its data, and accepts writes. */
  async verify(): Promise<void> {
    await using kafka = this.client();
    await untilHealthy(kafka);
    // New writes would hide the loss of offsets and of compacted values.
    await this.verifyData();

    await this.workload.produce();
    await this.workload.verify();
    assert.equal((await kafka.admin().describeMetadataQuorum()).voters.length, 3);
  }

  /** Checks the records, offsets, configs, users and ACLs without writing. */
  async verifyData(): Promise<void> {
    await this.workload.verify();

    await using kafka = this.client();
    await eventually("the acknowledged metadata", async () => {
      assert.equal(await this.#describeSettings(kafka), this.#settings);

      const acls = await kafka.admin().describeAcls({ principal: READER });
      assert.deepEqual(
        acls.map(({ resourceName }) => resourceName).toSorted(),
        this.#readerTopics.toSorted(),
      );
    });
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.machines[Symbol.asyncDispose]();
  }

  async #describeSettings(kafka: Kafka): Promise<string> {
    const admin = kafka.admin();
    const names = [...Object.keys(MIXED_TOPICS), "__transaction_state"];
    const configs = await admin.describeConfigs(names.map((name) => ({ type: "topic", name })));
    const lines = [
      ...configs.map(({ entries }) => Array.from(entries.values(), ({ value }) => value)),
      ...(await admin.describeAcls()).filter(({ principal }) => principal !== READER),
      ...(await admin.describeUserScramCredentials()),
    ];
    return lines
      .map((each) => JSON.stringify(each))
      .toSorted()
      .join("\n");
  }
}
