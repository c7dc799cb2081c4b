import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { slow } from "@naru/harness/test-size";
import { CommandRig } from "../command.fixture.ts";
import { readLedger } from "./ledger.ts";

test("a missing shipment and a duplicated one do not cancel out", slow, async () => {
  const { sim } = await CommandRig.start();

  const ledger = await sim.run(async () => {
    await using kafka = new Kafka({ runtime: sim, bootstrapServers: "localhost:9092" });
    const producer = kafka.producer();
    for (const key of ["a", "b", "b"]) await producer.send({ topic: "shipments", key, value: "" });
    return await readLedger(kafka, ["a", "b", "c"]);
  });

  assert.deepEqual(ledger, { once: 1, missing: 1, duplicated: 1 });
});
