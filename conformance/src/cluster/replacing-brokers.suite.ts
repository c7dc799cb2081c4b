import { MixedNodes, WAIT_TIMEOUT_MS } from "@naru/harness/brokers/mixed-nodes";
import { apacheKafka } from "@naru/harness/prerequisites";
import { untilReplicasEqual } from "./equal-replicas.ts";
import { JavaLoad } from "./java-load.ts";
import { replaceBrokers } from "./replace-brokers.ts";
import { SkipError, type Suite } from "../runner/suite.ts";

const rounds = [
  { kind: "java", name: "Java by Java, as the control" },
  { kind: "naru", name: "Java by Naru" },
  { kind: "java", name: "Naru by Java" },
] as const;

/** Tests the rolling replacement that docs/operating/replace-brokers.md describes. */
export const replacingBrokers: Suite = {
  name: "replacing-brokers",
  about: "three Java brokers become Naru brokers and Java again, under Java clients",
  targets: ["naru"],
  needs: [apacheKafka],
  limitMs: 8 * WAIT_TIMEOUT_MS,
  checkLimitMs: 2 * WAIT_TIMEOUT_MS,
  async run({ check, note, isLong }) {
    if (!isLong) throw new SkipError("it runs with --all; side-by-side replaces two brokers");
    const settings = { "min.insync.replicas": 2 };
    await using nodes = await MixedNodes.create({ controllers: 1, brokers: 3, settings });
    const ids = nodes.brokerIds;
    await Promise.all(ids.map((id) => nodes.start(id, "java")));
    await nodes.admin.createTopic({ name: "orders", numPartitions: 3, replicationFactor: 3 });
    using load = new JavaLoad(nodes.bootstrap, "orders", ["classic", "consumer"]);
    for (const { kind, name } of rounds) {
      await check(name, async () =>
        note(`${name}: longest gap ${await replaceBrokers(nodes, load, { ids, kind })} ms`),
      );
    }
    await check("every record exists once, and the replicas are identical", async () => {
      note(`${await load.finish()} records`);
      await untilReplicasEqual(nodes, ["orders", "__consumer_offsets"]);
    });
  },
};
