import assert from "node:assert/strict";
import { test } from "node:test";
import { batchesIn } from "@naru/protocol";
import { initProducerId } from "./init-producer-id.ts";
import { TransactionRig } from "./transaction.fixture.ts";

const KAFKA_BATCH_BYTES = 16_384;

// Goal: when many ids expire at once, all are deleted and no batch exceeds Kafka's size.
test("ids that expire together are deleted in batches of limited size", async () => {
  const rig = new TransactionRig();
  const ids = Array.from({ length: 1_000 }, (_, index) => `a-transactional-id-${index}`);
  for (const transactionalId of ids) {
    rig.identify(
      (context, to) =>
        initProducerId(context, { transactionalId, timeoutMs: 1_000, expected: undefined, to }),
      ({ error }) => assert.equal(error, "NONE"),
    );
  }
  const before = rig.log.batches.length;
  await rig.clock.advance(100_000);
  assert.equal(rig.state()!.transactions.size, 0);
  const batches = rig.log.batches.slice(before);
  const counts = batches.map((bytes) => [...batchesIn(bytes)][0]!.count);
  assert.equal(
    counts.reduce((sum, count) => sum + count, 0),
    ids.length,
  );
  assert.ok(batches.length > 1 && batches.every(({ length }) => length <= KAFKA_BATCH_BYTES));

  const logged = rig.infos.flatMap((line) => /(\d+) transactional ids have/.exec(line)?.[1] ?? []);
  assert.deepEqual(logged.map(Number), counts);
});
