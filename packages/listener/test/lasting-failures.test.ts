import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka, topic, type Serde } from "@naru/client";
import { sample } from "@naru/harness/test-size";
import { KafkaListeners, Reject } from "@naru/listener";
import { silentLogger } from "@naru/runtime";
import { startCluster } from "@naru/testing";

const DENIED = "TOPIC_AUTHORIZATION_FAILED";
const share = { groupType: "share", retryableTopic: { attempts: 1 } } as const;
const transactional = { transactional: true } as const;

/** The message, the listener's options, and the failing API. Without one, a serde fails. */
const failures = [
  ["cannot be read", {}, { api: "Fetch", error: DENIED }],
  ["cannot consume", {}, { api: "Heartbeat", error: "GROUP_AUTHORIZATION_FAILED" }],
  ["cannot consume", share, { api: "ShareFetch", error: DENIED }],
  [
    "could not be written",
    { retryableTopic: { attempts: 1 } },
    { api: "Produce", error: DENIED, topic: "t-dlt" },
  ],
  ["was aborted", transactional, { api: "TxnOffsetCommit", error: DENIED }],
  [
    "transaction commit.*\\n.*was aborted",
    transactional,
    { api: "EndTxn", error: "COORDINATOR_LOAD_IN_PROGRESS" },
  ],
  ["until the serde", {}, undefined],
  ["until the serde", { batch: true }, undefined],
] as const;

for (const [text, options, failure] of sample(failures)) {
  test(`"${text}" and its recovery are logged once with ${JSON.stringify(options)}`, async () => {
    await using cluster = await startCluster({ brokers: 1, time: "virtual", seed: 1 });
    await cluster.createTopic("t");
    const lines: string[] = [];
    const log = (line: string): void => void lines.push(line);
    const logger = { ...silentLogger, warn: log, error: log };
    const runtime = cluster.runtime("app");

    await cluster.run(async () => {
      await using kafka = new Kafka({ ...cluster.clientOptions(), runtime, logger });
      let isSerdeDown = failure === undefined;
      const value: Serde<string> = {
        serialize: String,
        deserialize(bytes) {
          if (isSerdeDown) throw Object.assign(new Error("No registry."), { retriable: true });
          return String(bytes);
        },
      };
      await using listeners = new KafkaListeners(kafka);
      listeners.listen(topic("t", { value }), { groupId: "g", ...options }, () => {
        if (failure?.api === "Produce") throw new Reject("Invalid.");
      });
      await listeners.start();

      const fault = failure && cluster.failNext({ ...failure, times: Infinity });
      await cluster.send({ topic: "t", value: "a" });
      await runtime.clock.after(40_000);
      fault?.clear();
      isSerdeDown = false;
      await cluster.send({ topic: "t", value: "b" });
      await runtime.clock.after(40_000);
    });

    const own = lines.filter((line) => line.startsWith("listener") && !line.includes("Invalid."));
    assert.match(own.join("\n"), new RegExp(`^.*${text}.*\n.*recovered\\..*$`));
  });
}
