import assert from "node:assert/strict";
import * as path from "node:path";
import { repository } from "@naru/harness/brokers/naru";
import { outputWithoutWarnings, UNCODED_WARNINGS } from "@naru/harness/warnings";
import { RestartableCluster } from "../../cluster/restartable-cluster.ts";
import { bothTargets, type Suite } from "../../runner/suite.ts";

const example = path.join(repository, "examples", "orders-and-payments-streams", "src", "main.ts");
const LIMIT_MS = 900_000;

/** Runs the streams example under kills. The long form uses 200,000 orders and three brokers. */
export const streamsKills: Suite = {
  name: "streams-kills",
  about:
    "examples/orders-and-payments-streams: each paid order shipped once, by three processes under kill -9",
  targets: bothTargets,
  needs: [],
  limitMs: LIMIT_MS,
  checkLimitMs: LIMIT_MS,
  async run({ check, note, target, directory, isLong }) {
    await check("each paid order is shipped once", async () => {
      const settings = { "group.initial.rebalance.delay.ms": "0" };
      const replicated = {
        ...settings,
        "default.replication.factor": "3",
        "min.insync.replicas": "2",
      };
      await using brokers =
        isLong && target.name === "naru"
          ? await RestartableCluster.start({ directory, settings: replicated })
          : await target.start({ settings });
      const size = isLong ? ["--orders", "200000", "--kills", "15"] : ["--kills", "3"];
      const args = [
        "--conditions=@naru/source",
        example,
        "--bootstrap-server",
        brokers.bootstrap,
        ...size,
      ];
      const stdout = await outputWithoutWarnings(process.execPath, args, {
        expected: UNCODED_WARNINGS,
        limitMs: isLong ? LIMIT_MS : LIMIT_MS / 4,
      });
      assert.match(stdout, /^Each of \d+ paid orders was shipped once\.$/m);
      note(stdout.trim().split("\n").slice(-2).join("; "));
    });
  },
};
