import assert from "node:assert/strict";
import { KafkaTools } from "@naru/harness/apache-kafka/tools";
import { naruCommand } from "@naru/harness/brokers/naru";
import type { RunningBroker } from "@naru/harness/brokers/target";
import { apacheKafka, command } from "@naru/harness/prerequisites";
import { output } from "@naru/harness/processes";
import { WireConnection } from "@naru/harness/wire/connection";
import { batchOf, createTopic, offsetAt, produce, textRecord } from "@naru/harness/wire/topic";
import { lastStableOffset, transactionalProducer } from "@naru/harness/wire/transactions";
import { bothTargets, type Suite } from "../runner/suite.ts";

const at = { topic: "payments", partition: 0 };
const LATEST = -1;
const HOUR_MS = 3_600_000;

/**
 * A transaction that its coordinator does not track blocks read_committed consumers forever. It can
 * occur when partition verification is disabled, and an operator must find and abort it.
 */
export const hangingTransaction: Suite = {
  name: "hanging-transaction",
  about: "kafka-transactions finds and aborts a transaction that its coordinator does not know",
  targets: bothTargets,
  needs: [apacheKafka, command("kcat")],
  async run({ target, check }) {
    using tools = new KafkaTools();
    await check("verification rejects a batch outside a transaction", async () => {
      await using broker = await target.start();
      using connection = await WireConnection.open(broker);
      await createTopic(connection, at.topic);
      assert.equal(await produceWithoutAdding(connection, "refused"), "INVALID_TXN_STATE");
      assert.equal(await offsetAt(connection, at, LATEST), 0);
    });
    const settings = { "transaction.partition.verification.enable": "false" };
    await using broker = await target.start({ settings });
    using connection = await WireConnection.open(broker);
    await createTopic(connection, at.topic);
    const run = (argLine: string): Promise<string> =>
      tools.output("kafka-transactions", [
        "--bootstrap-server",
        broker.bootstrap,
        ...argLine.split(" "),
      ]);

    await check("without verification, the batch blocks read_committed consumers", async () => {
      await produce(connection, at, batchOf([textRecord(null, "before")]));
      assert.equal(await produceWithoutAdding(connection, "hanging"), "NONE");
      await produce(connection, at, batchOf([textRecord(null, "after")]));
      assert.equal(await lastStableOffset(connection, at), 1);
      assert.equal(await offsetAt(connection, at, LATEST), 4);
      assert.deepEqual(await readCommitted(broker), ["before"]);
    });
    await check("describe-producers shows the transaction's first offset", async () => {
      const rows = rowsOf(await run("describe-producers --topic payments --partition 0"));
      assert.deepEqual(
        rows.map((row) => row.at(-1)),
        ["1"],
      );
    });
    for (const scopeFlags of [
      "--broker-id 1",
      "--topic payments",
      "--topic payments --partition 0",
    ]) {
      await check(`find-hanging ${scopeFlags} finds the transaction`, async () => {
        const rows = rowsOf(await run(`find-hanging ${scopeFlags}`));
        assert.deepEqual(
          rows.map(([topic, partition, , , , start]) => [topic, partition, start]),
          [["payments", "0", "1"]],
        );
      });
    }
    await check("find-hanging ignores a transaction that is not old enough", async () => {
      assert.deepEqual(
        rowsOf(await run("find-hanging --broker-id 1 --max-transaction-timeout 90")),
        [],
      );
    });
    await check("abort ends the transaction, and prints nothing", async () => {
      assert.equal(await run("abort --topic payments --partition 0 --start-offset 1"), "");
      assert.equal(await lastStableOffset(connection, at), 5);
      assert.deepEqual(await readCommitted(broker), ["before", "after"]);
    });
    await check("find-hanging finds nothing after the abort", async () => {
      assert.deepEqual(rowsOf(await run("find-hanging --broker-id 1")), []);
    });
    await check("naru transaction abort also ends a hanging transaction", () =>
      abortWithNaru(connection, broker.bootstrap),
    );
  },
};

async function abortWithNaru(connection: WireConnection, bootstrap: string): Promise<void> {
  assert.equal(await produceWithoutAdding(connection, "hanging-too"), "NONE");
  assert.equal(await lastStableOffset(connection, at), 5);

  const flags = [`--bootstrap-server=${bootstrap}`, "--partition=payments:0", "--start-offset=5"];
  await output(naruCommand, ["transaction", "abort", ...flags]);
  assert.equal(await lastStableOffset(connection, at), 8);
}

/** Sends an hour-old transactional batch without adding its partition to the transaction. */
async function produceWithoutAdding(
  connection: WireConnection,
  transactionalId: string,
): Promise<string> {
  const { producerId, producerEpoch } = await transactionalProducer(connection, transactionalId);
  const timestamp = Date.now() - HOUR_MS;
  const records = ["lost", "lost too"].map((value) => textRecord(null, value, timestamp));
  const batch = batchOf(records, {
    producerId,
    producerEpoch,
    baseSequence: 0,
    isTransactional: true,
  });
  const appended = await produce(connection, at, batch, { transactionalId });
  return appended?.error ?? "closed";
}

async function readCommitted(broker: RunningBroker): Promise<string[]> {
  const args = `-b ${broker.bootstrap} -C -t ${at.topic} -p 0 -o beginning -e -q`.split(" ");
  const values = await output("kcat", [...args, "-X", "isolation.level=read_committed"]);
  return values.split("\n").filter((line) => line !== "");
}

/** Returns the cells of a table, without the header row. */
function rowsOf(table: string): string[][] {
  const lines = table.split("\n").filter((line) => line.trim() !== "");
  return lines.slice(1).map((line) =>
    line
      .trimEnd()
      .split("\t")
      .map((cell) => cell.trim()),
  );
}
