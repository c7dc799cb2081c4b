import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka, type KafkaOptions } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { KafkaListeners } from "../kafka-listeners.ts";
import type { ListenerOptions, TopicBatchListenerOptions } from "../listener-options.ts";

type Options = ListenerOptions | TopicBatchListenerOptions;

/** Returns the warnings of a client that registers the same listener twice. */
function warningsOf(options: Options, spring?: KafkaOptions["spring"]): string[] {
  const warnings: string[] = [];
  const logger = { ...silentLogger, warn: (line: string) => void warnings.push(line) };
  const kafka = new Kafka({ runtime: simulatedRuntime({ seed: 1 }), logger, spring });

  for (const listeners of [new KafkaListeners(kafka), new KafkaListeners(kafka)])
    listeners.listen("orders", { groupId: "g", ...(options as ListenerOptions) }, () => {});
  return warnings;
}

for (const options of [
  { ordering: "key" },
  { ordering: "none" },
  { ordering: "key", concurrency: undefined },
  { ordering: "key", batch: false, retryableTopic: { concurrency: 5 } },
] satisfies Options[]) {
  test(`the default concurrency is advised against once: ${JSON.stringify(options)}`, () => {
    const warnings = warningsOf(options);

    assert.equal(warnings.length, 1);
    assert.match(
      warnings[0]!,
      /^listener 'g': .*concurrency: 1\. \[NARU_ORDERING_WITHOUT_CONCURRENCY\]$/,
    );
  });
}

for (const options of [
  {},
  { ordering: "partition" },
  { ordering: "key", concurrency: 1 },
  { ordering: "key", batch: true },
  { ordering: "key", batch: { maxRecords: 10, maxWaitMs: 10 } },
  { groupType: "share" },
  { groupType: "share", ordering: "none" },
] satisfies Options[]) {
  test(`a listener gets no advice on concurrency: ${JSON.stringify(options)}`, () => {
    assert.deepEqual(warningsOf(options), []);
  });
}

test("the concurrency of Spring's properties counts as set", () => {
  assert.deepEqual(warningsOf({ ordering: "key" }, { "listener.concurrency": "1" }), []);
});
