import assert from "node:assert/strict";
import * as path from "node:path";
import { Kafka } from "@naru/client";
import { startKafka } from "@naru/harness/apache-kafka/server";
import { spawnNaru, startNaru } from "@naru/harness/brokers/naru";
import type { RunningBroker, StartOptions } from "@naru/harness/brokers/target";
import { apacheKafka } from "@naru/harness/prerequisites";
import { within } from "@naru/harness/waiting";
import { WireConnection } from "@naru/harness/wire/connection";
import type { Suite } from "../runner/suite.ts";
import {
  append,
  verifyContents,
  fill,
  type ExpectedContents as Records,
} from "./sample-batches.ts";
import { enableShareGroups, ShareQueue, shareQueueSettings } from "./share-queue.ts";

type Start = (options: StartOptions) => Promise<RunningBroker>;
type Shutdown = "stop" | "kill";

interface DirectoryContents {
  readonly records: Records;
  readonly queue: ShareQueue;
}

const USER = "ann";
const quotas = [{ entity: { user: USER }, quotas: { producer_byte_rate: 1_000_000 } }];
const credential = { mechanism: "SCRAM-SHA-256", iterations: 4_096 } as const;

const settings = { ...shareQueueSettings, "offsets.topic.num.partitions": "1" };

const REFUSAL_LIMIT_MS = 10_000;

/**
 * Alternates Naru and Apache Kafka on one data directory. Each must continue from the other's
 * state.
 */
export const directorySwap: Suite = {
  name: "directory-swap",
  about: "Apache Kafka starts on Naru's data directory, and Naru starts on it afterwards",
  targets: ["naru"],
  needs: [apacheKafka],
  limitMs: 480_000,
  async run({ check, directory, isLong, note }) {
    const ends = ["stop", "kill"] as const;
    if (!isLong) note("--all adds: each way to end a broker in each direction");

    for (const end of isLong ? ends : (["kill"] as const)) {
      const shared = path.join(directory, `from-naru-${end}`);
      const shutdown = end === "stop" ? "stopped cleanly" : "killed";
      let contents: DirectoryContents | undefined;
      const requireContents = (): DirectoryContents => {
        assert.ok(contents, "the folder was not filled");
        return contents;
      };
      await check(`Naru fills a directory and is ${shutdown}`, async () => {
        contents = await populate(startNaru, shared, end);
      });
      await check(`Apache Kafka serves all records, appends, and is ${shutdown}`, async () => {
        await takeOver(startKafka, shared, requireContents(), end);
      });
      await check(`Naru serves all records again, appends, and is ${shutdown}`, async () => {
        await takeOver(startNaru, shared, requireContents(), end);
      });
      await check("Apache Kafka serves the records that Naru appended after its own", async () => {
        await takeOver(startKafka, shared, requireContents(), "stop");
      });
    }
    for (const end of isLong ? ends : (["stop"] as const)) {
      const shared = path.join(directory, `from-kafka-${end}`);
      await check(`Naru opens a directory that Apache Kafka filled, after a ${end}`, async () => {
        const contents = await populate(startKafka, shared, end);
        await takeOver(startNaru, shared, contents, "stop");
        await takeOver(startKafka, shared, contents, "stop");
      });
    }
    await check(
      "Naru does not start on a directory that Kafka or another Naru has locked",
      async () => {
        await checkLocks(path.join(directory, "held"));
      },
    );
  },
};

async function populate(
  start: Start,
  directory: string,
  end: Shutdown,
): Promise<DirectoryContents> {
  await using broker = await start({ directory, settings });
  using connection = await WireConnection.open(broker);
  // Log start offsets may be checkpointed only once a minute, so a kill can undo DeleteRecords.
  const records = await fill(connection, { deletesRecords: end === "stop" });
  await verifyContents(connection, records);
  const queue = new ShareQueue();
  await withClient(broker, async (kafka) => {
    const admin = kafka.admin();
    await admin.alterClientQuotas(quotas);
    await admin.alterUserScramCredentials([{ ...credential, user: USER, password: "secret" }]);
    // Naru enables share groups on first use.
    if (start === startKafka) await enableShareGroups(broker);
    await queue.create(kafka);
    await queue.runRound(kafka);
  });
  await broker[end]();
  return { records, queue };
}

async function takeOver(
  start: Start,
  directory: string,
  { records, queue }: DirectoryContents,
  end: Shutdown,
): Promise<void> {
  await using broker = await start({ directory, settings });
  using connection = await WireConnection.open(broker);
  await verifyContents(connection, records);
  await withClient(broker, async (kafka) => {
    const admin = kafka.admin();
    assert.deepEqual(await admin.describeClientQuotas(), quotas);
    const [user] = await admin.describeUserScramCredentials();
    assert.deepEqual(user, { user: USER, credentials: [credential] });
    await queue.runRound(kafka);
  });
  await append(connection, records, `after ${broker.pid}`);
  await verifyContents(connection, records);
  await broker[end]();
}

async function withClient(
  { bootstrap }: RunningBroker,
  work: (kafka: Kafka) => Promise<void>,
): Promise<void> {
  await using kafka = new Kafka({ bootstrapServers: bootstrap });
  await work(kafka);
}

async function checkLocks(directory: string): Promise<void> {
  for (const start of [startKafka, startNaru]) {
    await using holder = await start({ directory });
    const second = await spawnNaru({ directory });
    const exit = await within("the refusal", REFUSAL_LIMIT_MS, second.exited);
    assert.notEqual(exit.code, 0);
    assert.match(second.output, new RegExp(`lock.*${holder.pid}|${holder.pid}.*lock`, "is"));
    await holder.stop();
  }
}
