import assert from "node:assert/strict";
import { serdes, topic } from "@naru/client";
import { KafkaStreams, StreamsBuilder } from "@naru/streams";
import { ImitatedCluster } from "./imitated-cluster.ts";
import {
  eventually,
  partitionsOf,
  QUICK_CONSUMER,
  ScenarioContext,
  pollValues,
} from "./scenario.ts";

/**
 * Restarts two brokers through `releases`, one broker at a time, while the same clients keep
 * running. Every record must be consumed, committed and counted exactly once.
 */
export async function upgradeUnderClients(
  [first, ...later]: readonly string[],
  directory: string,
): Promise<void> {
  await using cluster = await ImitatedCluster.start([first!, first!], directory);
  await using context = new ScenarioContext(cluster.bootstrap, "upgrade");
  await using clients = await startClients(context);
  await clients.exchangeRecords();

  for (const release of later) {
    for (const brokerId of [1, 2]) {
      await Promise.all([cluster.restart(brokerId, release), clients.exchangeRecords()]);
      await clients.exchangeRecords();
    }
  }
}

async function startClients(
  context: ScenarioContext,
): Promise<AsyncDisposable & { exchangeRecords(): Promise<void> }> {
  const { kafka, name } = context;
  // With one replica, leadership stays on a restarted broker, so the clients use both releases.
  const [plainTopic, transactionalTopic] = [
    await context.createTopic("plain"),
    await context.createTopic("atomic"),
  ];
  const producer = kafka.producer();
  const transactional = kafka.producer({ transactionalId: name });
  const consumer = kafka.consumer({
    ...QUICK_CONSUMER,
    groupId: name,
    topics: [plainTopic, transactionalTopic],
    isolationLevel: "read_committed",
  });

  const builder = new StreamsBuilder();
  const counts = builder
    .stream(topic(plainTopic, { key: serdes.string, value: serdes.string }))
    .groupBy(() => "all")
    .count({ store: "counts" });
  const streams = new KafkaStreams(kafka, builder, {
    applicationId: "counter",
    processingGuarantee: "at_least_once",
  });
  await streams.start();

  let round = 0;
  const exchangeRecords = async (): Promise<void> => {
    round += 1;
    const value = `${round}`;
    const records = (to: string) => partitionsOf(to).map((each) => ({ ...each, value }));
    await producer.send(records(plainTopic));
    await transactional.transaction((tx) => tx.send(records(transactionalTopic)));

    assert.deepEqual(await pollValues(consumer, 4), [value, value, value, value]);
    await consumer.commit();
    const committed = await consumer.committed(partitionsOf(plainTopic));
    assert.deepEqual(
      committed.map(({ offset }) => offset),
      [round, round],
    );
    await eventually(async () => assert.equal(await streams.store(counts).get("all"), 2 * round));
  };
  return { exchangeRecords, [Symbol.asyncDispose]: () => streams.close() };
}
