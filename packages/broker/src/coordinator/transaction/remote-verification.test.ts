import assert from "node:assert/strict";
import { test } from "node:test";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { TransactionCoordinator } from "./transaction-coordinator.ts";

test("an append that throws after a remote verification stops the broker, not the process", async () => {
  const { clock } = simulatedRuntime({ seed: 1 });
  const failures: unknown[] = [];
  const coordinator = new TransactionCoordinator({
    clock,
    logger: silentLogger,
    markers: { write: () => {} },
    partitionCount: () => 1,
    partitionExists: () => true,
    newProducerId: () => undefined,
    config: () => assert.fail("the config should not be read"),
    forwardToCoordinator: () => Promise.resolve(["NONE"]),
    onFailure: (error) => failures.push(error),
  });
  const producer = { transactionalId: "payments", producerId: 1, producerEpoch: 0 };
  const partitions = [{ topic: "orders", partition: 0 }];
  const error = new Error("the append failed");

  coordinator.addOrVerifyPartitions({ ...producer, partitions, verifyOnly: false }, () => {
    throw error;
  });
  await clock.settle();

  assert.deepEqual(failures, [error]);
});

test("a verification creates the missing state topic, and fails with a retriable error", () => {
  const events: string[] = [];
  const coordinator = new TransactionCoordinator({
    clock: simulatedRuntime({ seed: 1 }).clock,
    logger: silentLogger,
    markers: { write: () => {} },
    partitionCount: () => undefined,
    createTopic: () => void events.push("create"),
    partitionExists: () => true,
    newProducerId: () => undefined,
    config: () => assert.fail("the config should not be read"),
    onFailure: assert.ifError,
  });
  const producer = { transactionalId: "payments", producerId: 1, producerEpoch: 0 };
  const partitions = [{ topic: "orders", partition: 0 }];

  coordinator.addOrVerifyPartitions({ ...producer, partitions, verifyOnly: false }, (errors) =>
    events.push(...errors),
  );

  assert.deepEqual(events, ["create", "COORDINATOR_NOT_AVAILABLE"]);
});
