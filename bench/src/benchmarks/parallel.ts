import { randomUUID } from "node:crypto";
import { Kafka } from "@naru/client";
import { SeededRandom } from "@naru/harness/seeded-random";
import { type Benchmark, selectedParts } from "../benchmark.ts";
import { naruOnDisk, availableBrokers, startAll } from "../brokers/available-brokers.ts";
import { ConsumerProcess } from "../load/parallel/consumer-process.ts";
import { buildConsumers, type ConsumerCommand, libraries } from "../load/parallel/consumers.ts";
import { Ledger } from "../load/parallel/ledger.ts";
import { HANDLER_MS, VALUE_BYTES } from "../load/parallel/parallel-load.ts";
import { type Scenario, scenarios } from "../load/parallel/scenarios.ts";
import { writtenBytesOf } from "../measure/process-usage.ts";
import { Spreads } from "../measure/spread.ts";
import { interleave } from "../table/table-config.ts";

interface Testbed {
  readonly bootstrap: string;
  readonly brokerPid: number;
  readonly consumers: ReadonlyMap<string, ConsumerCommand>;
  readonly rounds: number;
}

const scenarioNames = Object.keys(scenarios) as (keyof typeof scenarios)[];

/** Measures key-ordered processing with a handler that waits, as for a database. */
export const parallelBenchmark: Benchmark = {
  name: "parallel",
  about: `Key order with a ${HANDLER_MS} ms handler, beside KafkaJS's eachBatch and Parallel Consumer`,
  parts: [...scenarioNames, ...libraries],
  async run(report, { rounds, only }) {
    const consumers = await buildConsumers(report, selectedParts(libraries, only));
    const settings = { "group.initial.rebalance.delay.ms": "0" };
    const { broker } = (await startAll(await availableBrokers(report, [naruOnDisk]), settings))[0]!;
    const testbed = { bootstrap: broker.bootstrap, brokerPid: broker.pid, consumers, rounds };

    for (const part of selectedParts(scenarioNames, only)) {
      const { metrics, spreads } = await measureScenario(scenarios[part], testbed);

      const rows = [[part, ...metrics]];
      for (const name of consumers.keys()) {
        rows.push([name, ...metrics.map((metric) => spreads.of(name, metric).toString())]);
        for (const metric of metrics)
          report.record(`${part}: ${metric}`, name, spreads.of(name, metric));
      }
      report.line();
      report.table(rows);
    }
    await broker.stop();
  },
};

async function measureScenario(
  scenario: Scenario,
  { bootstrap, brokerPid, consumers, rounds }: Testbed,
): Promise<{ metrics: string[]; spreads: Spreads }> {
  const { jobCount, partitionCount } = scenario;
  const random = new SeededRandom(1);
  const jobs = Array.from({ length: jobCount }, (_, index) => scenario.jobs(random, index));
  const recordOf = (topic: string, index: number) => {
    const { key, handlerMs } = jobs[index]!;
    return { topic, key, value: `${index} ${handlerMs} `.padEnd(VALUE_BYTES, "x") };
  };
  function* recordsFrom(topic: string, first: number) {
    for (let index = first; index < jobCount; index += 1) yield recordOf(topic, index);
  }

  await using kafka = new Kafka({ bootstrapServers: bootstrap });
  await using importer = new Kafka({ bootstrapServers: bootstrap });
  const [admin, producer] = [kafka.admin(), kafka.producer()];
  const createTopic = async (): Promise<string> => {
    const name = randomUUID();
    await admin.createTopic({ name, numPartitions: partitionCount });
    return name;
  };
  const backlog = scenario.isLive ? undefined : await createTopic();
  if (backlog !== undefined) await producer.sendAll(recordsFrom(backlog, 0));

  const spreads = new Spreads();
  let figures: Record<string, number> = {};
  for (const [count, [name, commandOf]] of interleave([...consumers], rounds).entries()) {
    const [topic, groupId] = [backlog ?? (await createTopic()), randomUUID()];
    const command = commandOf({ bootstrap, topic, groupId, partitionCount });
    const bytesBefore = writtenBytesOf(brokerPid);
    figures = await scenario.measure({
      jobCount,
      phase: (Math.floor(count / consumers.size) + 0.5) / rounds,
      startConsumer: (earlier) => new ConsumerProcess(command, new Ledger(jobs, earlier)),
      send: (index) => producer.send(recordOf(topic, index)),
      sendRest: (index) => importer.producer().sendAll(recordsFrom(topic, index)),
      brokerBytes: () => writtenBytesOf(brokerPid) - bytesBefore,
      removeMembers: () => admin.removeMembersFromConsumerGroup(groupId),
    });
    for (const [metric, value] of Object.entries(figures)) spreads.of(name, metric).add(value);
    if (backlog === undefined) await admin.deleteTopics([topic]);
  }
  return { metrics: Object.keys(figures), spreads };
}
