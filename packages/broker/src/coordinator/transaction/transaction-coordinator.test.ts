import assert from "node:assert/strict";
import { test } from "node:test";
import { endTransactionV2 } from "./end-transaction-v2.ts";
import { initProducerId } from "./init-producer-id.ts";
import type { ProducerIdentity } from "./transaction-metadata.ts";
import { TransactionRig } from "./transaction.fixture.ts";

const transactionalId = "t";

/** Returns a rig with a transaction in PrepareCommit whose marker is still unacknowledged. */
function ending(): TransactionRig {
  const rig = new TransactionRig();
  rig.partitions.isHolding = true;
  let who: ProducerIdentity | undefined;
  rig.identify(
    (context, to) =>
      initProducerId(context, { transactionalId, timeoutMs: 1_000, expected: undefined, to }),
    (identity) => {
      who = identity;
    },
  );
  const { producerId, producerEpoch } = who!;
  const partitions = [{ topic: "orders", partition: 0 }];
  const written = { transactionalId, producerId, producerEpoch, partitions, verifyOnly: false };
  rig.coordinator.addOrVerifyPartitions(written, (errors) => assert.deepEqual(errors, ["NONE"]));
  const end = { transactionalId, producerId, producerEpoch, outcome: "COMMIT" } as const;
  rig.identify(
    (context, to) => endTransactionV2(context, { ...end, to }),
    ({ error }) => assert.equal(error, "NONE"),
  );
  return rig;
}

test("onceCompleted calls back when all partitions have written their markers", () => {
  const rig = ending();
  const events: string[] = [];
  rig.coordinator.onceCompleted(transactionalId, () => events.push("waits"));
  rig.coordinator.onceCompleted(transactionalId, () => events.push("gave up"))();
  assert.equal(events.length, 0);
  rig.partitions.respond("orders-0", "NONE");
  assert.deepEqual(events, ["waits"]);
  rig.coordinator.onceCompleted(transactionalId, () => events.push("late"));
  assert.deepEqual(events, ["waits", "late"]);
});
