import * as path from "node:path";
import { copyUnderKills, makeNumbers } from "../exactly-once/copy-under-kills.ts";
import { confluentKafka } from "../members/installs.ts";
import { MortalCluster } from "../naru/mortal-cluster.ts";
import { apacheKafka, command } from "../runner/needs.ts";
import { seedOfRun } from "../runner/seed.ts";
import type { Suite } from "../runner/suite.ts";

const records = { some: 100_000, all: 500_000 } as const;
const kills = { some: 9, all: 90 } as const;
const LIMIT_MS = { some: 200_000, all: 1_800_000 } as const;

const settings = {
  "default.replication.factor": "3",
  "min.insync.replicas": "2",
  "transaction.state.log.min.isr": "2",
  // A program that was killed leaves a transaction open: it is soon aborted.
  "transaction.abort.timed.out.transaction.cleanup.interval.ms": "1000",
};

/** One broker after the other dies, and nobody who reads or writes can tell by the records. */
export const clusterKills: Suite = {
  name: "cluster-kills",
  about: "100,000 records copied in transactions on three brokers that are killed in turn",
  targets: ["naru"],
  needs: [apacheKafka, confluentKafka, command("kcat")],
  limitMs: LIMIT_MS.all,
  checkLimitMs: LIMIT_MS.all,
  async run(context) {
    const { check, folder, isLong, note } = context;
    const size = isLong ? "all" : "some";
    const seed = seedOfRun();
    note(`seed ${seed}`);
    await using cluster = await MortalCluster.start({
      folder: path.join(folder, "cluster"),
      settings,
    });
    await makeNumbers(cluster.bootstrap, records[size]);
    await check("copiers of Java, librdkafka and our client: output equals input, in order", () =>
      copyUnderKills(context, cluster, {
        seed,
        records: records[size],
        killsMax: kills[size],
        transactionTimeoutMs: 6_000,
      }),
    );
  },
};
