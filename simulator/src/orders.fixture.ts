import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import type { Kafka, TopicDescription } from "@naru/client";
import { slow } from "@naru/harness/test-size";
import { silentLogger } from "@naru/runtime";
import { BROKERS, SimulatedCluster } from "./simulated-cluster.ts";
import { readAll } from "./workloads/workload.ts";

type Config = Readonly<Record<string, string | number>>;

export const ORDERS = { topic: "orders", partition: 0 };
/** Longer than the high watermark checkpoint interval and the broker session timeout. */
export const SETTLE_MS = 11_000;
/** Matches the log lines that report a damaged replica. */
export const DAMAGE = /^ERROR .*(copy the records from the leader|older copy|only replica)/;

interface Setup {
  readonly config?: Config;
  readonly topic?: Readonly<Record<string, string>>;
  readonly replicas?: readonly number[];
  readonly hasElr?: boolean;
  readonly diskCapacityBytes?: number;
  readonly seed?: number;
}

/** A cluster with the topic "orders": one partition, led by broker 1. */
export class OrdersRig {
  readonly cluster: SimulatedCluster;
  readonly kafka: Kafka;
  readonly lines: string[] = [];
  readonly acknowledged: string[] = [];

  constructor({ config = {}, seed = 1, diskCapacityBytes }: Setup) {
    const at = (level: string) => (line: string) => void this.lines.push(`${level} ${line}`);
    const logger = { ...silentLogger, info: at("INFO"), warn: at("WARN"), error: at("ERROR") };
    this.cluster = new SimulatedCluster(seed, { config, logger, diskCapacityBytes });
    this.kafka = this.cluster.kafka("app", { logger: silentLogger });
  }

  async send(count: number): Promise<void> {
    await using producer = this.kafka.producer();
    for (let index = 0; index < count; index += 1) {
      const value = `<${this.acknowledged.length}>`;
      await producer.send({ ...ORDERS, key: value, value });
      this.acknowledged.push(value);
    }
  }

  /** Writes one segment for each count. The topic needs `segment.ms=1000`. */
  async sendSegments(...counts: number[]): Promise<void> {
    for (const count of counts) {
      await this.send(count);
      await this.wait(2_000);
    }
  }

  wait(ms = SETTLE_MS): Promise<void> {
    return this.cluster.sim.clock.after(ms);
  }

  async stop(...names: string[]): Promise<void> {
    for (const name of names) await this.cluster.stop(name);
  }

  /** Starts brokers sequentially, with time for a leader election after each. */
  async start(...names: string[]): Promise<void> {
    for (const name of names) {
      await this.cluster.start(name);
      await this.wait(3_000);
    }
  }

  get leader(): number {
    return this.cluster.image.topics.byName("orders")!.partitions.get(0)!.leader;
  }

  async describe(): Promise<TopicDescription["partitions"][number]> {
    return (await this.kafka.admin().describeTopic("orders")).partitions[0]!;
  }

  async values(): Promise<string[]> {
    return (await readAll(this.kafka, "orders")).map(({ value }) => value);
  }

  /** Makes a broker the leader, once all replicas are in sync. */
  async lead(id: number): Promise<void> {
    const targetReplicas = [id, ...[1, 2, 3].filter((each) => each !== id)];
    await this.cluster.waitUntilInSync(this.kafka, ["orders"]);
    await this.kafka.admin().alterPartitionReassignments([{ ...ORDERS, targetReplicas }]);
    if (this.leader !== id) await this.kafka.admin().electLeaders("preferred", [ORDERS]);
    await this.wait(1_000);
    assert.equal(this.leader, id);
  }

  /** Makes each replica the leader in turn, and asserts that it returns the expected values. */
  async assertEverywhere(expected = this.acknowledged): Promise<void> {
    for (const name of BROKERS) {
      await this.lead(Number(name.slice(1)));
      assert.deepEqual(await this.values(), expected, name);
    }
  }

  logged(pattern: RegExp): string[] {
    return this.lines.filter((line) => pattern.test(line));
  }
}

export function ordersTest(
  name: string,
  setup: Setup,
  run: (rig: OrdersRig, context: TestContext) => Promise<void>,
): void {
  test(name, slow, async (context) => {
    const rig = new OrdersRig(setup);
    const { topic: configs = {}, replicas = [1, 2, 3], hasElr = true } = setup;
    const story = async (): Promise<void> => {
      await rig.cluster.startAll();
      const admin = rig.kafka.admin();
      if (!hasElr) {
        const feature = "eligible.leader.replicas.version";
        await admin.updateFeatures([{ name: feature, level: 0, type: "safe-downgrade" }]);
      }
      await admin.createTopic({ name: "orders", replicasAssignments: [replicas], configs });
      await run(rig, context);
    };
    const hang = rig.wait(3_600_000).then(() => assert.fail(rig.lines.join("\n")));
    await rig.cluster.run(() => Promise.race([story(), hang]));
  });
}
