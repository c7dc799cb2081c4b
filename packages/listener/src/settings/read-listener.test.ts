import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka, type KafkaOptions } from "@naru/client";
import type { ConfigError } from "@naru/config";
import type { Logger } from "@naru/runtime";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { KafkaListeners } from "../kafka-listeners.ts";
import type { ListenerOptions } from "../listener-options.ts";

const handler = (): void => {};

/** Creates listeners that are never started, and collects their warnings. */
function listenersOf(options: KafkaOptions = {}): { listeners: KafkaListeners; log: string[] } {
  const log: string[] = [];
  const logger: Logger = { ...silentLogger, warn: (line) => log.push(line) };
  const kafka = new Kafka({ runtime: simulatedRuntime({ seed: 1 }), logger, ...options });
  return { listeners: new KafkaListeners(kafka), log };
}

test("all invalid options of a listener are reported in one error", () => {
  const { listeners } = listenersOf();
  const options = {
    groupId: "g",
    concurency: 3,
    ordering: "topic",
    retry: { attempts: 0, backoff: { dellay: 5 } },
    consumer: { maxPollRecords: 0, sesionTimeoutMs: 5 },
  } as unknown as ListenerOptions;
  assert.throws(() => listeners.listen([], options, undefined as unknown as () => void), {
    name: "ConfigError",
    message: [
      "configuration: found 8 problems.",
      "  listener 'g': concurency is not a known option. Did you mean concurrency?",
      `  listener 'g': ordering is 'topic', expected "partition" or "key" or "none".`,
      "  listener 'g': retry.attempts is 0, expected an integer of at least 1.",
      "  listener 'g': retry.backoff.dellay is not a known option. Did you mean " +
        "retry.backoff.delay?",
      "  listener 'g': the handler is undefined, expected a function, or the URL of a module.",
      "  listener 'g': topics are missing, expected names, topics or a RegExp.",
      "  listener 'g': consumer: Invalid value 0 for configuration maxPollRecords: Value must be at least 1",
      "  listener 'g': consumer: sesionTimeoutMs is not a known option. Did you mean " +
        "sessionTimeoutMs?",
    ].join("\n"),
  });
  assert.equal(listeners.get("g"), undefined);
});

test("two listeners of one group may not read one topic", () => {
  const { listeners } = listenersOf();
  listeners.listen(["orders", "payments"], { groupId: "g" }, handler);
  const taken = /listener 'g' already reads payments in group g/;
  assert.throws(() => listeners.listen("payments", { groupId: "g", id: "b" }, handler), taken);
  assert.throws(() => listeners.listen(/^pay/, { groupId: "g", id: "c" }, handler), taken);
  assert.throws(() => listeners.listen("x", { groupId: "h", id: "g" }, handler), /different id/);
  listeners.listen("payments", { groupId: "other" }, handler);
  assert.equal(listeners.listen("refunds", { groupId: "g" }, handler).id, "g/refunds");
});

test("spring.kafka settings are the defaults for options that a listener does not set", () => {
  const spring = {
    "listener.concurrency": "3",
    "listener.ackTime": "5s",
    "listener.auto-startup": "false",
    "listener.ack-mode": "manual",
  };
  const { listeners, log } = listenersOf({ spring, consumer: { groupId: "from-file" } });
  const { settings } = listeners.listen("orders", {}, handler);
  assert.equal(settings.groupId, "from-file");
  assert.equal(settings.concurrency, 3);
  assert.equal(settings.commitIntervalMs, 5_000);
  assert.equal(settings.autoStartup, false);
  const own = listeners.listen("payments", { concurrency: 1 }, handler);
  assert.equal(own.settings.concurrency, 1);
  assert.deepEqual(log, [
    "spring.kafka.listener.ack-mode does not apply here. Offsets are committed every " +
      "commitIntervalMs, never past an unprocessed record. [NARU_CONFIGURATION]",
  ]);
});

test("invalid values and unknown keys under spring.kafka are reported by name", () => {
  const spring = { "listener.concurrency": "many", "listener.ack-tme": "5s" };
  assert.throws(() => listenersOf({ spring }), {
    message: [
      "configuration: found 2 problems.",
      "  spring.kafka.listener.concurrency: found 'many', expected an integer of at least 1.",
      "  spring.kafka.listener.ack-tme: it is not a key of Spring Boot. Did you mean listener.ack-time?",
    ].join("\n"),
  });
});

test("retryableTopic is rejected when it conflicts with other options or gives an invalid chain", () => {
  const { listeners } = listenersOf();
  const retryableTopic = {
    include: [RangeError],
    exclude: [TypeError],
    dltStrategy: "NO_DLT",
  } as const;
  const refused = (topics: string | RegExp, options: ListenerOptions): string[] => {
    try {
      listeners.listen(topics, options, handler);
      return [];
    } catch (error) {
      return (error as ConfigError).problems.map(({ problem }) => problem);
    }
  };
  assert.deepEqual(refused(/x/, { groupId: "g", retryableTopic, dltHandler: handler }), [
    "retryableTopic cannot be used: the topics are a RegExp, and retry topics require topic names.",
    "retryableTopic cannot be used: it has both errors to include and errors to exclude. Set " +
      "only one of them.",
    "dltHandler is never called: with dltStrategy NO_DLT there is no dead-letter topic.",
  ]);
  assert.deepEqual(refused("x", { retryableTopic: {} }), [
    "retryableTopic cannot be used: retry topics require a groupId.",
  ]);
  const chains = [
    { attempts: 40_000 },
    { attempts: 60, backoff: { multiplier: 2 } },
    { retryTopicSuffix: "-dlt" },
  ].map((options) => refused("x", { groupId: "g", retryableTopic: options }));
  assert.deepEqual(chains.flat(), [
    "retryableTopic cannot be used: attempts is 40000, expected at most 32767.",
    "retryableTopic cannot be used: the delay before attempt 46 would be unbounded. Set " +
      "backoff.maxDelay.",
    "retryableTopic cannot be used: two of its topics would have the suffix '-dlt'.",
  ]);
  assert.deepEqual(refused("x", { groupId: "g", retryableTopic: {}, retry: {} }), [
    "retryableTopic cannot be used: retry is also set. Use only one of the two options.",
  ]);
  assert.deepEqual(refused("x", { groupId: "g", dltHandler: handler }), [
    "dltHandler is never called: it requires deadLetterTopic or retryableTopic. Set one of them.",
  ]);
});

test("spring.kafka.retry.topic enables retry topics for every listener that supports them", () => {
  const spring = {
    "retry.topic.enabled": "true",
    "retry.topic.attempts": "5",
    "retry.topic.backoff.delay": "2s",
  };
  const { listeners } = listenersOf({ spring });
  const { settings } = listeners.listen("orders", { groupId: "g" }, handler);
  assert.deepEqual(settings.retryableTopic, {
    attempts: 5,
    backoff: { delay: 2_000 },
    topicSuffixingStrategy: "SUFFIX_WITH_INDEX_VALUE",
    autoCreateTopics: false,
  });
  const inPlace = listeners.listen("payments", { groupId: "g", retry: {} }, handler);
  assert.equal(inPlace.settings.retryableTopic, undefined);
  const ordered = listeners.listen("rows", { groupId: "g", deadLetterTopic: true }, handler);
  assert.equal(ordered.settings.retryableTopic, undefined);
});

test("batch needs an order, and orderingKey needs key ordering", () => {
  const { listeners } = listenersOf();
  const orderingKey = () => "k";

  for (const [options, message] of [
    [{ batch: true, ordering: "none" }, /'none', but batch requires 'partition' or 'key'/],
    [{ orderingKey }, /'partition', but orderingKey requires 'key'/],
    [{ orderingKey, groupType: "share" }, /'none', but orderingKey requires 'key'/],
    [{ orderingKey: "id" as never, ordering: "key" }, /orderingKey .* a function/],
  ] as const)
    assert.throws(() => listeners.listen("orders", { groupId: "g", ...options }, handler), message);
});

test("isolateHotKeys needs a group and Kafka keys, and has a limit", () => {
  const { listeners } = listenersOf();
  const valid = { groupId: "g", ordering: "key", isolateHotKeys: true } as const;

  for (const [options, message] of [
    [{ ordering: undefined }, /ordering is 'partition', and it requires 'key'/],
    [{ orderingKey: () => "k" }, /only Kafka keys can be isolated/],
    [{ groupId: undefined }, /isolateHotKeys cannot be used: it requires a groupId/],
    [{ groupType: "share", ordering: undefined }, /a share group does not order/],
    [{ isolateHotKeys: 129 }, /expected true, false, or an integer from 0 to 128/],
    [{ isolateHotKeys: "8" as never }, /from 0 to 128/],
  ] as const)
    assert.throws(() => listeners.listen("orders", { ...valid, ...options }, handler), message);

  listeners.listen("orders", { ...valid, isolateHotKeys: 128 }, handler);
  listeners.listen("payments", { isolateHotKeys: false }, handler);
});

test("batch and transactional reject incompatible options, including key ordering", () => {
  const { listeners } = listenersOf();
  const wrong = {
    transactional: true,
    batch: true,
    reply: true,
    ordering: "key",
    consumer: { isolationLevel: "read_uncommitted" },
  } as const;
  assert.throws(() => listeners.listen("orders", { groupId: "g", ...wrong }, handler), {
    message: [
      "configuration: found 3 problems.",
      "  listener 'g': ordering is 'key', but transactional requires 'partition'.",
      "  listener 'g': batch cannot be used with reply, because each request needs its own reply.",
      "  listener 'g': consumer: isolationLevel is 'read_uncommitted', but " +
        "'read_committed' is required with transactional.",
    ].join("\n"),
  });
  const groupless = /transactional requires a groupId/;
  assert.throws(() => listeners.listen("orders", { transactional: true }, handler), groupless);
  const { settings } = listeners.listen("a", { groupId: "g", transactional: true }, handler);
  assert.equal(settings.handlerTimeoutMs, 10_000);
});

test("Spring's transaction-id-prefix makes every eligible listener transactional", () => {
  const spring = { "producer.transaction-id-prefix": "tx-" };
  const { listeners } = listenersOf({ spring });
  const { settings } = listeners.listen("orders", { groupId: "g" }, handler);
  assert.deepEqual([settings.transactional, settings.transactionIdPrefix], [true, "tx-"]);
  const byKey = listeners.listen("refunds", { groupId: "h", ordering: "key" }, handler);
  assert.equal(byKey.settings.transactional, undefined);
});

test("an explicitly undefined groupId is rejected, unless a default group applies", () => {
  const { listeners, log } = listenersOf();
  listeners.listen("cache", {}, handler);
  assert.throws(
    () => listeners.listen("orders", { groupId: undefined }, handler),
    /'orders': groupId is undefined/,
  );
  assert.deepEqual(log, []);

  const withDefault = listenersOf({ consumer: { groupId: "g" } });
  withDefault.listeners.listen("orders", { groupId: undefined }, handler);
  assert.deepEqual(withDefault.log, []);
});

for (const [options, problem] of [
  [{ deadLetterTopic: true, retryableTopic: {} }, /retryableTopic has its own dead-letter topic/],
  [
    { deadLetterTopic: true, topics: /t/ },
    /deadLetterTopic cannot be used: the topics are a RegExp/,
  ],
  [{ deadLetterTopic: true, reply: true }, /deadLetterTopic cannot be used: reply is set/],
  [
    { deadLetterTopic: true, groupId: undefined },
    /deadLetterTopic cannot be used: it requires a gr/,
  ],
  [{ deadLetterTopic: "t-dlt" }, /deadLetterTopic is 't-dlt', expected true, false or an object/],
  [{ deadLetterTopic: { sufix: "-x" } }, /Did you mean deadLetterTopic.suffix/],
  [{ batch: { maxRecords: 5 } }, /batch needs both maxRecords and maxWaitMs/],
  [{ batch: { maxRecords: 0, maxWaitMs: 0 } }, /batch.maxRecords is 0, expected an integer/],
  [{ batch: { maxRecords: 5, maxWaitMs: 0 }, transactional: true }, /with transactional/],
  [{ batch: { maxRecords: 5, maxWaitMs: 0 }, groupType: "share" }, /with groupType 'share'/],
  [{ batch: { maxRecords: 5, maxWaitMs: 0 }, ordering: "none" }, /batch requires 'partition'/],
  [{ ordering: "key", orderingKey: async () => "k" }, /orderingKey is an async function/],
] as const) {
  test(`listen rejects with: ${problem.source}`, () => {
    const { topics = "t", ...rest } = options as ListenerOptions & { topics?: RegExp };
    assert.throws(
      () => listenersOf().listeners.listen(topics, { groupId: "g", ...rest }, handler),
      problem,
    );
  });
}

for (const [options, message] of [
  [{ retryableTopic: { replicationFactor: 0 } }, /is 0, expected an integer of at least 1, or -1/],
  [
    { retryableTopic: { exceptionBasedDltRouting: [{ suffix: "-x" }] } },
    /a list, expected a list of { suffix/,
  ],
  [{ retryableTopic: { exceptionBasedDltRouting: {} } }, /an object, expected a list/],
  [{ concurrency: handler }, /concurrency is a function/],
  [{ reply: true, retry: {} }, /retry cannot be used with reply/],
] as const) {
  test(`invalid options are rejected with ${String(message)}`, () => {
    const all = { groupId: "g", ...options } as unknown as ListenerOptions;
    assert.throws(() => listenersOf().listeners.listen("t", all, handler), message);
  });
}

test("retry topics accept the broker's default replication factor and dead-letter routes", () => {
  const exceptionBasedDltRouting = [{ suffix: "-range", exceptions: [RangeError] }];
  const options = {
    groupId: "g",
    retryableTopic: { replicationFactor: -1, exceptionBasedDltRouting },
  };
  assert.doesNotThrow(() => listenersOf().listeners.listen("t", options, handler));
});

test("a handler module is rejected with options that need a function", () => {
  const listen = (options: ListenerOptions) => () =>
    listenersOf().listeners.listen("t", { groupId: "g", ...options }, new URL(import.meta.url));
  assert.throws(listen({ batch: true }), /batch requires a function/);
  assert.throws(listen({ transactional: true }), /transactional requires a function/);
  assert.throws(listen({ retryableTopic: { include: [RangeError] } }), /Match them by name/);
});

test("two listeners of one group may not have the same pattern", () => {
  const { listeners } = listenersOf();
  listeners.listen(/^pay/, { groupId: "g" }, handler);
  listeners.listen(/^order/, { groupId: "g", id: "b" }, handler);
  assert.throws(
    () => listeners.listen(/^pay/, { groupId: "g", id: "c" }, handler),
    /already reads/,
  );
});
