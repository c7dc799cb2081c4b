import assert from "node:assert/strict";
import { serdes, topic } from "@naru/client";
import { KafkaListeners, KafkaTemplate } from "@naru/listener";
import { startSchemaRegistry } from "@naru/schema-registry";
import { KafkaStreams, StreamsBuilder } from "@naru/streams";
import {
  eventually,
  QUICK_CONSUMER,
  VALUES,
  type Scenario,
  type ScenarioContext,
} from "./scenario.ts";

/** Scenarios of listeners, streams and the schema registry. */
export const applicationScenarios: readonly Scenario[] = [
  { feature: "listeners with retry and dead-letter topics", since: "2.1", run: retryTopics },
  { feature: "transactional listeners", since: "2.5", run: transactionalListener },
  {
    feature: "at-least-once streams",
    since: "2.1",
    run: (context) => count(context, "at_least_once"),
  },
  {
    feature: "exactly-once streams",
    since: "2.5",
    run: (context) => count(context, "exactly_once_v2"),
  },
  { feature: "the schema registry", since: "2.1", run: registerSchema },
];

/** Runs a listener until "a" has succeeded on a retry, and "b" is in the topic NAME-dlt. */
export async function retryTopics(context: ScenarioContext): Promise<void> {
  const outcomes: string[] = [];
  await using listeners = new KafkaListeners(context.kafka);
  listeners.listen(
    await context.seed(),
    {
      consumer: QUICK_CONSUMER,
      groupId: context.name,
      retryableTopic: { attempts: 2, backoff: { delay: 10 } },
      dltHandler: (value) => void outcomes.push(`${value} failed`),
    },
    (value, { attempt }) => {
      if (value === "b" || (value === "a" && attempt === 1)) throw new Error("unavailable");
      outcomes.push(`${value} ${attempt}`);
    },
  );
  await listeners.start();

  await eventually(() => assert.deepEqual(outcomes.toSorted(), ["a 2", "b failed", "c 1", "d 1"]));
}

async function transactionalListener(context: ScenarioContext): Promise<void> {
  const { kafka, name } = context;
  const [input, output] = await Promise.all([context.seed(), context.createTopic(`${name}-out`)]);
  const template = new KafkaTemplate(kafka);
  await using listeners = new KafkaListeners(kafka);
  const options = { groupId: name, transactional: true, consumer: QUICK_CONSUMER };
  listeners.listen(input, options, (value, record) =>
    template.inTransactionOf(record).send(output, value),
  );
  await listeners.start();

  await context.untilCommitted([2, 2]);
  assert.deepEqual(await context.read(output, VALUES.length), VALUES);
}

/** Counts through a repartition topic. A second instance restores the counts from the changelog. */
async function count(
  context: ScenarioContext,
  processingGuarantee: "at_least_once" | "exactly_once_v2",
): Promise<void> {
  const { kafka, name } = context;
  const builder = new StreamsBuilder();
  const counts = builder
    .stream(topic(await context.seed(), { key: serdes.string, value: serdes.string }))
    .groupBy(() => "all")
    .count({ store: "counts" });
  const options = { applicationId: name, processingGuarantee, commitIntervalMs: 50 };

  for (const expected of [VALUES.length + 1, VALUES.length + 2]) {
    await kafka.producer().send({ topic: name, value: "e" });
    await using streams = new KafkaStreams(kafka, builder, options);
    await streams.start();
    await eventually(async () => assert.equal(await streams.store(counts).get("all"), expected));
  }
}

async function registerSchema({ bootstrapServers, logger }: ScenarioContext): Promise<void> {
  await using registry = await startSchemaRegistry({ bootstrapServers, logger, port: 0 });

  const response = await fetch(`${registry.url}/subjects/names/versions`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ schema: '"string"' }),
  });
  assert.partialDeepStrictEqual(await response.json(), { id: 1 });
}
