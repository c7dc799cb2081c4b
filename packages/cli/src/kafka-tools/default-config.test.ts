import assert from "node:assert/strict";
import { test } from "node:test";
import { CommandRig } from "../command.fixture.ts";
import { kafkaTools } from "./tool-table.ts";

type ClientTool = Exclude<keyof typeof kafkaTools, "kafka-storage">;

const commandLines: Record<ClientTool, string> = {
  "kafka-acls": "--list",
  "kafka-broker-api-versions": "",
  "kafka-configs": "--describe --entity-type topics",
  "kafka-console-consumer": "--topic a --timeout-ms 10",
  "kafka-console-producer": "--topic a",
  "kafka-console-share-consumer": "--topic a --timeout-ms 10",
  "kafka-consumer-groups": "--list",
  "kafka-consumer-perf-test": "--topic a --num-records 1",
  "kafka-e2e-latency": "--topic a --num-records 1 --producer-acks 1 --record-size 1",
  "kafka-get-offsets": "",
  "kafka-groups": "--list",
  "kafka-leader-election": "--election-type preferred --all-topic-partitions",
  "kafka-producer-perf-test": "--topic a --num-records 1 --throughput -1 --record-size 1",
  "kafka-reassign-partitions": "--list",
  "kafka-share-groups": "--list",
  "kafka-streams-application-reset": "--application-id a",
  "kafka-topics": "--list",
  "kafka-transactions": "list",
};

for (const [name, argLine] of Object.entries(commandLines)) {
  test(`${name} reads NARU_COMMAND_CONFIG, unless --command-config is given`, async (context) => {
    process.env["NARU_COMMAND_CONFIG"] = "default.properties";
    context.after(() => void delete process.env["NARU_COMMAND_CONFIG"]);
    const rig = await CommandRig.start();
    rig.files.set("default.properties", "security.protocol=FROM_VARIABLE");
    rig.files.set("own.properties", "security.protocol=FROM_FLAG");
    const errorOf = async (flags: string): Promise<string> => {
      const line = `${flags}--bootstrap-server localhost:9092 ${argLine}`.trim();
      return (await rig.kafkaTool(name as ClientTool, line)).err;
    };
    assert.match(await errorOf(""), /FROM_VARIABLE/);
    assert.match(await errorOf("--command-config own.properties "), /FROM_FLAG/);
  });
}
