import assert from "node:assert/strict";
import { Kafka, type Admin } from "@naru/client";
import { kafkaHomeVariables } from "@naru/harness/apache-kafka/installation";
import { eventually, WAIT_TIMEOUT_MS } from "@naru/harness/brokers/mixed-nodes";
import { repository } from "@naru/harness/brokers/naru";
import { quorumPort } from "@naru/harness/ports";
import { apacheKafka } from "@naru/harness/prerequisites";
import { RunningProcess } from "@naru/harness/processes";
import { newDirectory } from "@naru/harness/temp-directories";
import { silentLogger } from "@naru/runtime";
import { checkOut } from "../../../tools/releases/checkout.ts";
import { interrupt, kill } from "../cluster/cli-session.ts";
import { JavaLoad } from "../cluster/java-load.ts";
import { loopbackHostMapper, NODE_IDS, untilHealthy } from "../cluster/three-machines.ts";
import { SkipError, type Suite, type SuiteContext } from "../runner/suite.ts";
import { cliOf } from "./started-naru.ts";

/** 0.10.0, the last release that left the internal topics of a grown node with one replica. */
const RELEASE = "d4d18da5";
const OFFSETS = "__consumer_offsets";
const SYSTEM_TOPICS = [OFFSETS, "__transaction_state", "_schemas"];
const GROUPS = Array.from({ length: 20 }, (_, index) => `job-${index}`);

interface Layout {
  /** The arguments of `naru start` for the single node, and for each node of the cluster. */
  readonly single: string;
  readonly lines: readonly string[];
  readonly bootstrapServers: string;
}

const layouts: Record<string, (controllerPort: number) => Layout> = {
  "brokers that joined a node": (port) => {
    const ports = [port - 1, port + 1, port + 3];
    const single = `--set listeners=PLAINTEXT://localhost:${port - 1},CONTROLLER://localhost:${port}`;
    const joins = (id: number): string =>
      `--controllers localhost:${port} --node-id ${id} --port ${ports[id - 1]}`;
    const bootstrapServers = ports.map((each) => `localhost:${each}`).join();
    return { single, lines: [single, joins(2), joins(3)], bootstrapServers };
  },
  "combined nodes": (port) => {
    const hosts = NODE_IDS.map(loopbackHostMapper());
    const voters = hosts.map((host) => `${host}:${port}`).join();
    const alone = hosts.map((host) => `--insecure-listen --host ${host} --port ${port - 1}`);
    return {
      single: alone[0]!,
      lines: alone.map((line) => `${line} --voters ${voters}`),
      bootstrapServers: hosts.map((host) => `${host}:${port - 1}`).join(),
    };
  },
};

export const grownCluster: Suite = {
  name: "grown-cluster",
  about: "with --all, a rolling upgrade replicates the internal topics of a node that 0.10.0 grew",
  targets: ["naru"],
  needs: [apacheKafka],
  limitMs: 9 * WAIT_TIMEOUT_MS,
  checkLimitMs: 4 * WAIT_TIMEOUT_MS,
  async run(context) {
    if (!context.isLong) throw new SkipError("it runs with --all only");
    for (const [name, layoutOf] of Object.entries(layouts)) {
      await context.check(`${name}: no record or committed offset is lost`, async () =>
        growAndUpgrade(layoutOf(await quorumPort()), context),
      );
    }
  },
};

async function growAndUpgrade(layout: Layout, { note }: SuiteContext): Promise<void> {
  const { single, lines, bootstrapServers } = layout;
  using release = checkOut(RELEASE);
  const directory = newDirectory("grown-cluster");
  const nodes: RunningProcess[] = [];
  const start = async (index: number, sources: string, line = lines[index]!): Promise<void> => {
    const flags = [...line.split(" "), "--data-dir", `${directory}/node-${index}`];
    nodes[index] = new RunningProcess(process.execPath, [...cliOf(sources), "start", ...flags], {
      env: kafkaHomeVariables(),
    });
    await nodes[index].line(0);
  };

  try {
    await start(0, release.directory, single);
    await createSystemTopics(bootstrapServers);
    await interrupt(nodes[0]!);
    await Promise.all(lines.map((_, index) => start(index, release.directory)));

    await using kafka = new Kafka({ bootstrapServers, logger: silentLogger });
    const admin = kafka.admin();
    await untilHealthy(kafka);
    await admin.createTopic({ name: "orders", numPartitions: 3, replicationFactor: 3 });
    assert.deepEqual(await inSyncCounts(admin, SYSTEM_TOPICS), [1]);

    using load = new JavaLoad(bootstrapServers, "orders", ["classic", "consumer"]);
    await using commits = new CommitLoad(admin);
    await load.waitForProgress();
    load.takeLongestGapMs();
    for (const index of lines.keys()) {
      await interrupt(nodes[index]!);
      await start(index, repository);
      await untilHealthy(kafka);
      await load.waitForProgress();
    }

    await admin.createTopic({ name: "new" });
    await eventually("three replicas", async () =>
      assert.deepEqual(await inSyncCounts(admin, [...SYSTEM_TOPICS, "new"]), [3]),
    );
    await moveOffsetsFromFirstNode(admin);
    const records = await load.finish();
    const rounds = await commits.finish();
    note(`${records} records, ${rounds} commits per group; gap: ${load.takeLongestGapMs()} ms`);
  } finally {
    await Promise.all(nodes.map(kill));
  }
}

async function createSystemTopics(bootstrapServers: string): Promise<void> {
  await using kafka = new Kafka({ bootstrapServers, logger: silentLogger });
  await kafka.admin().createTopic({ name: "_schemas" });
  await kafka.admin().createTopic({ name: "jobs" });
  await kafka
    .producer({ transactionalId: "setup" })
    .transaction((transaction) => transaction.send({ topic: "jobs", value: "first" }));
  for (const group of GROUPS) await commit(kafka.admin(), group, 0);
}

/** Leaves only the added replicas, so that the final offsets are read from them. */
async function moveOffsetsFromFirstNode(admin: Admin): Promise<void> {
  const { partitions } = await admin.describeTopic(OFFSETS);
  await admin.alterPartitionReassignments(
    partitions.map(({ partition }) => ({ topic: OFFSETS, partition, targetReplicas: [2, 3] })),
  );
  await eventually("two replicas", async () =>
    assert.deepEqual(await inSyncCounts(admin, [OFFSETS]), [2]),
  );
}

async function inSyncCounts(admin: Admin, topics: string[]): Promise<number[]> {
  const partitions = (await admin.describeTopics(topics)).flatMap((each) => each.partitions);
  return [...new Set(partitions.map(({ isr }) => isr.length))];
}

function commit(admin: Admin, group: string, offset: number): Promise<void> {
  return admin.alterConsumerGroupOffsets(group, [{ topic: "jobs", partition: 0, offset }]);
}

/** Advances the offset of each group in rounds, and checks that each round reads the last one. */
class CommitLoad implements AsyncDisposable {
  readonly #rounds: Promise<number>;
  #isStopped = false;

  constructor(admin: Admin) {
    this.#rounds = this.#run(admin);
    this.#rounds.catch(() => {});
  }

  /** Resolves to the number of rounds, or rejects if an offset was lost. */
  finish(): Promise<number> {
    this.#isStopped = true;
    return this.#rounds;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.finish().catch(() => {});
  }

  async #run(admin: Admin): Promise<number> {
    for (let round = 0; ; round += 1) {
      const isLast = this.#isStopped;
      for (const group of GROUPS) {
        const [committed] = await admin.listConsumerGroupOffsets(group);
        assert.equal(committed?.offset, round, `the offset of ${group}`);
        await commit(admin, group, round + 1);
      }
      if (isLast) return round;
    }
  }
}
