import assert from "node:assert/strict";
import { test } from "node:test";
import { topic } from "@naru/client";
import type { KStream } from "../dsl/kstream.ts";
import type { StreamsBuilder } from "../dsl/streams-builder.ts";
import { a, b, out, ScriptedTasks, text } from "../instance/scripted-tasks.fixture.ts";
import type { ErrorHandlerContext } from "../options/streams-options.ts";
import { DrivenTopology, NO_CACHE, output, topics } from "../processors/driven-topology.fixture.ts";
import { INLINE_STEP_COUNT_MAX } from "./deferred-work.ts";

type Texts = KStream<string | null, string | null>;

const keys = Array.from({ length: 3 * INLINE_STEP_COUNT_MAX }, (_, index) => `${1_000 + index}`);
const windows = { withinMs: 10, graceMs: 0 };
const emitters: Record<
  string,
  (stream: Texts, builder: StreamsBuilder) => { to(topic: typeof out | typeof output): void }
> = {
  suppress: (stream) =>
    stream
      .groupByKey()
      .windowedBy({ sizeMs: 10, graceMs: 0 })
      .reduce(String)
      .suppress({ until: "windowCloses" })
      .toStream(({ key }) => key),
  leftJoin: (stream, builder) => stream.leftJoin(builder.stream(b), String, windows),
};

for (const [name, emit] of Object.entries(emitters)) {
  const define = (builder: StreamsBuilder): void => {
    const stream = builder.stream(a, { timestampExtractor: ({ value }) => Number(value) });
    emit(stream, builder).to(out);
    stream.to(out);
  };

  test(`${name} emits a large window in steps, before later branches, records and changelogs`, () =>
    ScriptedTasks.run({ define, options: NO_CACHE }, async (script) => {
      const { task } = script.tasks[0]!;
      await script.process("a", keys, "0");
      await script.poll("a", ["closing", "next"], "100");
      script.takeEvents();

      task.process();
      assert.equal(task.process(), undefined);
      assert.equal(script.events.length, INLINE_STEP_COUNT_MAX);

      await script.parts.timeSlicer.run(task.pipeline.flush({ awaitsCalls: false }));
      const results = script.events.splice(0, keys.length + 1);
      assert.deepEqual(
        results,
        [...keys, "closing"].map((key) => `send out ${key}`),
      );
      assert.ok(script.events.filter((event) => event.includes("changelog")).length > keys.length);
    }));
}

test("the match of the record that closes many windows follows their results", () => {
  const topology = new DrivenTopology((builder) =>
    builder.stream(topics.left).leftJoin(builder.stream(topics.right), String, windows).to(output),
  );
  topology.pipe(...keys.map((key) => ({ key, value: "v", timestamp: 0 })));
  topology.pipe({ side: "right", value: "w", timestamp: 9 }, { value: "v", timestamp: 11 });
  assert.deepEqual(topology.results(), [...keys.map((key) => `${key}: v @0`), "k: v @11"]);
});

function checked(value: string): string {
  if (value === "bad") throw new Error("malformed");
  return value;
}

for (const [location, joiner] of [
  ["the joiner", checked],
  ["a later operator", String],
] as const) {
  test(`when ${location} fails for an unmatched record, only that record is skipped and reported`, () => {
    const contexts: ErrorHandlerContext[] = [];
    const topology = new DrivenTopology(
      (builder) =>
        builder
          .stream(topics.left)
          .leftJoin(builder.stream(topics.right), joiner, windows)
          .mapValues(checked)
          .to(output),
      {
        errorsDeadLetterQueueTopicName: "dead",
        processingExceptionHandler(_error, context) {
          contexts.push(context);
          return "continue";
        },
      },
    ).pipe(
      { key: "x", value: "bad", timestamp: 0 },
      { key: "y", value: "good", timestamp: 1 },
      { value: "v", timestamp: 50 },
      { side: "right", value: "w", timestamp: 51 },
    );

    assert.deepEqual(topology.results(), ["y: good @1", "k: v @51"]);
    assert.deepEqual(topology.driver.outputTopic(topic("dead", text)).readKeyValuesToList(), [
      ["x", "bad"],
    ]);
    assert.deepEqual(
      contexts.map(({ key, offset }) => [key, offset]),
      [["x", undefined]],
    );
  });
}

for (const [kind, cache] of [
  ["suppressed", NO_CACHE],
  ["cached", {}],
] as const) {
  test(`a ${kind} result that cannot be deserialized does not block the others`, () => {
    const value = { serialize: String, deserialize: (bytes: Buffer) => checked(bytes.toString()) };
    const topology = new DrivenTopology(
      (builder) =>
        emitters["suppress"]!(
          builder.stream(topics.left).mapValues((each) => each, { value }),
          builder,
        ).to(output),
      { ...cache, processingExceptionHandler: "continue" },
    ).pipe(
      { key: "x", value: "bad", timestamp: 0 },
      { key: "y", value: "good", timestamp: 1 },
      { value: "v", timestamp: 50 },
      { value: "v", timestamp: 51 },
    );
    assert.deepEqual([topology.results(), topology.droppedCount], [["y: good @1"], 1]);
  });
}
