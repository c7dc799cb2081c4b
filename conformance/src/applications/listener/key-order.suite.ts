import assert from "node:assert/strict";
import * as path from "node:path";
import { Kafka } from "@naru/client";
import { SeededRandom } from "@naru/harness/seeded-random";
import { bothTargets, type Suite } from "../../runner/suite.ts";
import { VersionLedger } from "./version-ledger.ts";

const PROGRAM = path.join(import.meta.dirname, "key-order-process.ts");
const TOPIC = "documents";
const [RECORD_COUNT, DOCUMENT_COUNT, PROCESS_COUNT] = [8_000, 120, 4];

export const keyOrder: Suite = {
  name: "key-order",
  about: "Key-ordered batches with orderingKey and partial failures, through kill -9",
  targets: bothTargets,
  needs: [],
  checkLimitMs: 180_000,
  async run({ target, check, note }) {
    await using broker = await target.start({
      settings: { "group.initial.rebalance.delay.ms": "0" },
    });

    await check("each document gets all its versions in order", async () => {
      await send(broker.bootstrap);

      const ledger = new VersionLedger();
      for (let round = 1; round <= PROCESS_COUNT; round += 1) {
        await ledger.runUntilKilled(
          (file) => [PROGRAM, broker.bootstrap, TOPIC, file],
          ({ size }) => size >= (RECORD_COUNT * round) / PROCESS_COUNT,
        );
      }

      note(`${ledger.repeatCount} records were repeated after ${PROCESS_COUNT - 1} kills`);
      assert.equal(ledger.applied.size, RECORD_COUNT);
    });
  },
};

/** Sends the versions of all documents with one Kafka key. */
async function send(bootstrapServers: string): Promise<void> {
  const random = new SeededRandom(1);
  const versions = Array.from({ length: DOCUMENT_COUNT }, () => 0);
  const records = Array.from({ length: RECORD_COUNT }, () => {
    const document = random.chance(0.1) ? 0 : random.below(DOCUMENT_COUNT);
    versions[document]! += 1;
    return { topic: TOPIC, key: "tenant", value: `${document} ${versions[document]}` };
  });

  await using kafka = new Kafka({ bootstrapServers });
  await kafka.admin().createTopic({ name: TOPIC, numPartitions: 1 });
  await kafka.producer().sendAll(records);
}
