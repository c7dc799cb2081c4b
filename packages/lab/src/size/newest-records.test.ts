import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { BROKER, withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { newestRecords } from "./newest-records.ts";

test("the newest records are read without the group of the client's configuration", () =>
  withSimulatedBroker(1, async (sim) => {
    const bootstrapServers = `${BROKER}:9092`;
    await using kafka = new Kafka({
      bootstrapServers,
      runtime: sim.node("lab"),
      consumer: { groupId: "app" },
    });
    await kafka.producer().send({ topic: "t", value: "a" });

    const records = await newestRecords(
      kafka,
      [{ topic: "t", partition: 0 }],
      new AbortController().signal,
    );
    assert.equal(records.length, 1);
    assert.deepEqual(await kafka.admin().listGroups(), []);
  }));
