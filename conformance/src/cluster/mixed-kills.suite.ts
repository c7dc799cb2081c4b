import assert from "node:assert/strict";
import { Kafka } from "@naru/client";
import {
  eventually,
  MixedNodes,
  WAIT_TIMEOUT_MS,
  untilInSync,
} from "@naru/harness/brokers/mixed-nodes";
import { apacheKafka, command } from "@naru/harness/prerequisites";
import { seedOfRun } from "@naru/harness/seed";
import {
  copyUnderKills,
  createNumberTopics,
  TARGETS,
  type Restartable,
} from "../transactions/copy-under-kills.ts";
import { confluentKafka } from "../runner/toolchains.ts";
import { untilReplicasEqual } from "./equal-replicas.ts";
import { bothTargets, SkipError, type Suite } from "../runner/suite.ts";

const RECORDS = 100_000;
const settings = {
  "default.replication.factor": 3,
  "min.insync.replicas": 2,
  "transaction.abort.timed.out.transaction.cleanup.interval.ms": 1_000,
};

/** With `--target apache-kafka`, all four brokers run Apache Kafka, as a control. */
export const mixedKills: Suite = {
  name: "mixed-kills",
  about: "100,000 records copied in transactions on two Java and two Naru brokers, under faults",
  targets: bothTargets,
  needs: [apacheKafka, confluentKafka, command("kcat")],
  limitMs: 8 * WAIT_TIMEOUT_MS,
  checkLimitMs: 5 * WAIT_TIMEOUT_MS,
  async run(context) {
    const { check, note, isLong, target } = context;
    if (!isLong) throw new SkipError("it runs with --all");
    const seed = seedOfRun();
    note(`seed ${seed}`);
    await using nodes = await MixedNodes.create({ controllers: 3, brokers: 4, settings });
    const targetKind = target.name === "naru" ? "naru" : "java";
    await Promise.all(
      nodes.brokerIds.map((id) => nodes.start(id, id % 2 === 0 ? targetKind : "java")),
    );
    await createNumberTopics(nodes.bootstrap, RECORDS);
    const plan = { seed, records: RECORDS, killsMax: 10, transactionTimeoutMs: 20_000 };
    await check("output equals input, in order", () =>
      copyUnderKills(context, faultsOf(nodes, note), plan),
    );
    await check("the replicas are equal, byte for byte", () =>
      untilReplicasEqual(nodes, [...TARGETS, "__consumer_offsets", "__transaction_state"]),
    );
  },
};

/** Cycles through SIGKILL and SIGSTOP of each kind of broker, and SIGKILL of the quorum leader. */
function faultsOf(nodes: MixedNodes, note: (text: string) => void): Restartable {
  const kill = async (id: number): Promise<void> => {
    note(`kill -9 of broker ${id} (${nodes.kinds.get(id)})`);
    await nodes.end(id, "SIGKILL");
    await nodes.start(id);
  };
  const pause = async (id: number): Promise<void> => {
    note(`SIGSTOP of broker ${id} (${nodes.kinds.get(id)})`);
    await using other = new Kafka({ bootstrapServers: nodes.address(1) });
    nodes.process(id).signal("SIGSTOP");
    await eventually("its fencing", async () => {
      const cluster = await other.admin().describeCluster();
      assert.ok(cluster.nodes.every(({ nodeId }) => nodeId !== id));
    });
    nodes.process(id).signal("SIGCONT");
  };
  const killLeader = async (): Promise<void> => {
    const { leaderId } = await nodes.admin.describeMetadataQuorum();
    note(`kill -9 of the quorum's leader ${leaderId}`);
    await nodes.end(leaderId, "SIGKILL");
    nodes.launch(leaderId);
  };
  const faults = [() => kill(2), () => pause(3), killLeader, () => pause(4), () => kill(1)];
  const restartable = {
    bootstrap: nodes.bootstrap,
    kills: 0,
    async killAndStart() {
      await untilInSync(nodes.admin);
      await eventually("preferred leaders", () => nodes.admin.electLeaders("preferred"));
      await faults[restartable.kills++ % faults.length]!();
    },
  };
  return restartable;
}
