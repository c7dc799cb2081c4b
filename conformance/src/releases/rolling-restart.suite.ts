import * as path from "node:path";
import { Kafka } from "@naru/client";
import { PATIENCE_MS } from "@naru/harness/brokers/mixed-nodes";
import { repository } from "@naru/harness/brokers/naru";
import { apacheKafka } from "@naru/harness/prerequisites";
import { RunningProcess } from "@naru/harness/processes";
import { silentLogger } from "@naru/runtime";
import { checkOut } from "../../../tools/releases/checkout.ts";
import { interrupt, kill, quorumPort } from "../cluster/cli-session.ts";
import { JavaLoad } from "../cluster/java-load.ts";
import { untilHealthy } from "../cluster/three-machines.ts";
import { SkipError, type Suite, type SuiteContext } from "../runner/suite.ts";

const LAST_RELEASE = "a4d27f1e";

/** Tests the procedure in docs/operating/upgrading.md. Requires the repository's git history. */
export const rollingRestart: Suite = {
  name: "rolling-restart",
  about: "with --all, a cluster of the last release is upgraded and rolled back under load",
  targets: ["naru"],
  needs: [apacheKafka],
  limitMs: 5 * PATIENCE_MS,
  checkLimitMs: 4 * PATIENCE_MS,
  async run(context) {
    if (!context.isLong) throw new SkipError("it runs with --all only");
    await context.check("no acknowledged record is lost or duplicated", () => upgrade(context));
  },
};

async function upgrade({ folder, note }: SuiteContext): Promise<void> {
  using release = checkOut(LAST_RELEASE);
  const port = await quorumPort();
  const ports = [port - 1, port + 1, port + 3];
  const lines = [
    `--role controller --port ${port} --set default.replication.factor=3 --set min.insync.replicas=2`,
    ...ports.map(
      (own, index) => `--controllers localhost:${port} --node-id ${index + 1} --port ${own}`,
    ),
  ];
  const nodes: RunningProcess[] = [];
  const start = async (index: number, sources: string): Promise<void> => {
    const main = ["--conditions=@naru/source", path.join(sources, "packages/cli/src/main.ts")];
    const flags = [...lines[index]!.split(" "), "--data-dir", `${folder}/node-${index}`];
    nodes[index] = new RunningProcess(process.execPath, [...main, "start", ...flags]);
    await nodes[index].line(0);
  };
  try {
    for (const index of lines.keys()) await start(index, release.directory);
    const bootstrapServers = ports.map((each) => `localhost:${each}`).join();
    await using kafka = new Kafka({ bootstrapServers, logger: silentLogger });
    await kafka.admin().createTopic({ name: "orders", numPartitions: 3 });
    using load = new JavaLoad(bootstrapServers, "orders", ["classic", "consumer"]);
    await load.waitForProgress();
    load.takeLongestGapMs();
    for (const sources of [repository, release.directory]) {
      for (const index of lines.keys()) {
        await interrupt(nodes[index]!);
        await start(index, sources);
        await untilHealthy(kafka);
        await load.waitForProgress();
      }
    }
    note(`${await load.finish()} records; longest gap: ${load.takeLongestGapMs()} ms`);
  } finally {
    await Promise.all(nodes.map(kill));
  }
}
