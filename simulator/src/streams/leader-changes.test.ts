import assert from "node:assert/strict";
import { test } from "node:test";
import { serdes, topic } from "@naru/client";
import { bySize } from "@naru/harness/test-size";
import { silentLogger } from "@naru/runtime";
import { KafkaStreams, StreamsBuilder } from "@naru/streams";
import { SimulatedCluster } from "../simulated-cluster.ts";
import { SimulatedFiles } from "./simulated-files.ts";

const rows = topic("rows", { key: serdes.string, value: serdes.string });
const CHANGELOG = { topic: "app-rows-changelog", partition: 0 };

type Guarantee = "at_least_once" | "exactly_once_v2";

/** A table whose changelog has three replicas, and one machine that keeps its store. */
class Rig {
  readonly cluster = new SimulatedCluster(1);
  readonly kafka = this.cluster.kafka("client");
  readonly warnings: string[] = [];
  readonly #files = new SimulatedFiles();
  readonly #processingGuarantee: Guarantee;

  constructor(processingGuarantee: Guarantee) {
    this.#processingGuarantee = processingGuarantee;
  }

  /** Runs an instance during `work`. Returns the number of records that it restored. */
  async runInstance(work?: () => Promise<void>): Promise<number> {
    const builder = new StreamsBuilder();
    builder.table(rows, { store: "rows" });
    const logger = { ...silentLogger, warn: (line: string) => void this.warnings.push(line) };
    await using kafka = this.cluster.kafka("app", { logger });
    await using streams = new KafkaStreams(kafka, builder, {
      applicationId: "app",
      replicationFactor: 3,
      processingGuarantee: this.#processingGuarantee,
      openStorage: this.#files.open,
    });

    await streams.start();
    await work?.();
    return streams.metrics()["restore-total"];
  }

  async send(key: string): Promise<void> {
    await using producer = this.kafka.producer();
    await producer.send({ topic: rows, key, value: "" });
    await this.cluster.sim.clock.after(500);
  }

  /** Makes the next broker the leader of the changelog. */
  async moveLeader(): Promise<void> {
    const leader = (): number =>
      this.cluster.image.topics.byName(CHANGELOG.topic)!.partitions.get(0)!.leader;
    const targetReplicas = [0, 1, 2].map((step) => ((leader() + step) % 3) + 1);

    await this.kafka.admin().alterPartitionReassignments([{ ...CHANGELOG, targetReplicas }]);
    await this.kafka.admin().electLeaders("preferred", [CHANGELOG]);
    await this.cluster.sim.clock.after(500);
    assert.equal(leader(), targetReplicas[0]);
  }
}

const both: Guarantee[] = ["at_least_once", "exactly_once_v2"];

for (const guarantee of bySize({ small: both.slice(0, 1), medium: both, large: both })) {
  test(`${guarantee}: leader changes of a changelog do not rebuild its store`, async () => {
    const rig = new Rig(guarantee);

    await rig.cluster.run(async () => {
      await rig.cluster.startAll();
      await rig.kafka.admin().createTopic({ name: rows.name, replicationFactor: 3 });

      // The leader changes between two writes, before the checkpoint, and after it.
      await rig.runInstance(async () => {
        await rig.send("a");
        await rig.moveLeader();
        await rig.send("b");
        await rig.moveLeader();
      });
      await rig.moveLeader();

      assert.equal(await rig.runInstance(), 0);
    });
    assert.deepEqual([...rig.warnings, ...rig.cluster.failures], []);
  });
}
