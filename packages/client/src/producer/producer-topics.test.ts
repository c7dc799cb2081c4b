import assert from "node:assert/strict";
import { test } from "node:test";
import { withSimulatedBroker, BROKER } from "@naru/harness/simulation/simulated-broker";
import { silentLogger } from "@naru/runtime";
import { Kafka, type ProducerOptions } from "../index.ts";

test("a producer warns once if its partitioner ignores the keys that it is given", () =>
  withSimulatedBroker(3, async (sim) => {
    const warnings: string[] = [];
    const logger = { ...silentLogger, warn: (line: string) => void warnings.push(line) };
    const kafka = new Kafka({
      bootstrapServers: `${BROKER}:9092`,
      runtime: sim.node("app"),
      logger,
    });
    const warningsOf = async (options: ProducerOptions, record: object) => {
      const producer = kafka.producer(options);
      for (const value of ["a", "b"]) await producer.send({ topic: "t", value, ...record });
      return warnings.splice(0).join("\n");
    };

    for (const partitionerClass of ["uniformSticky", "RoundRobinPartitioner", "random"]) {
      assert.match(
        await warningsOf({ partitionerClass }, { key: "k" }),
        /^producer: topic t: the configured partitioner.class ignores keys.*$/,
      );
      assert.equal(await warningsOf({ partitionerClass }, {}), "");
      assert.equal(await warningsOf({ partitionerClass }, { key: "k", partition: 1 }), "");
      assert.equal(
        await warningsOf({ partitionerClass, partitionerIgnoreKeys: true }, { key: "k" }),
        "",
      );
    }
    assert.equal(await warningsOf({ partitionerClass: "sticky" }, { key: "k" }), "");
  }));
