import { Kafka } from "@naru/client";
import { kafkaHomeVariables } from "@naru/harness/apache-kafka/installation";
import { WAIT_TIMEOUT_MS } from "@naru/harness/brokers/mixed-nodes";
import { repository } from "@naru/harness/brokers/naru";
import { quorumPort } from "@naru/harness/ports";
import { apacheKafka } from "@naru/harness/prerequisites";
import { RunningProcess } from "@naru/harness/processes";
import { newDirectory } from "@naru/harness/temp-directories";
import { silentLogger } from "@naru/runtime";
import { checkOut } from "../../../tools/releases/checkout.ts";
import { LAST_RELEASE } from "../../../tools/releases/release-list.ts";
import { interrupt, kill } from "../cluster/cli-session.ts";
import { JavaLoad } from "../cluster/java-load.ts";
import { loopbackHostMapper, NODE_IDS, untilHealthy } from "../cluster/three-machines.ts";
import { SkipError, type Suite, type SuiteContext } from "../runner/suite.ts";
import { cliOf } from "./started-naru.ts";

interface Layout {
  /** The arguments of `naru start` for each node, in the order of the upgrade. */
  readonly lines: readonly string[];
  readonly bootstrapServers: string;
}

const layouts: Record<string, (controllerPort: number) => Layout> = {
  "a dedicated controller": (port) => {
    const ports = [port - 1, port + 1, port + 3];
    const lines = [
      `--role controller --port ${port} --set default.replication.factor=3 --set min.insync.replicas=2`,
      ...ports.map(
        (nodePort, index) =>
          `--controllers localhost:${port} --node-id ${index + 1} --port ${nodePort}`,
      ),
    ];
    return { lines, bootstrapServers: ports.map((each) => `localhost:${each}`).join() };
  },
  "combined nodes": (port) => {
    const hosts = NODE_IDS.map(loopbackHostMapper());
    const voters = hosts.map((host) => `${host}:${port}`).join();
    return {
      lines: hosts.map(
        (host) => `--insecure-listen --voters ${voters} --host ${host} --port ${port - 1}`,
      ),
      bootstrapServers: hosts.map((host) => `${host}:${port - 1}`).join(),
    };
  },
};

/** Tests the procedure in docs/operating/upgrading.md. Requires the repository's git history. */
export const rollingRestart: Suite = {
  name: "rolling-restart",
  about: "with --all, a cluster of the last release is upgraded and rolled back under load",
  targets: ["naru"],
  needs: [apacheKafka],
  limitMs: 9 * WAIT_TIMEOUT_MS,
  checkLimitMs: 4 * WAIT_TIMEOUT_MS,
  async run(context) {
    if (!context.isLong) throw new SkipError("it runs with --all only");
    for (const [name, layoutOf] of Object.entries(layouts)) {
      await context.check(`${name}: no acknowledged record is lost or duplicated`, async () =>
        upgrade(layoutOf(await quorumPort()), context),
      );
    }
  },
};

async function upgrade({ lines, bootstrapServers }: Layout, { note }: SuiteContext): Promise<void> {
  using release = checkOut(LAST_RELEASE);
  const directory = newDirectory("rolling-restart");
  const nodes: RunningProcess[] = [];
  const start = async (index: number, sources: string): Promise<void> => {
    const flags = [...lines[index]!.split(" "), "--data-dir", `${directory}/node-${index}`];
    nodes[index] = new RunningProcess(process.execPath, [...cliOf(sources), "start", ...flags], {
      env: kafkaHomeVariables(),
    });
    await nodes[index].line(0);
  };
  try {
    await Promise.all(lines.map((_, index) => start(index, release.directory)));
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
