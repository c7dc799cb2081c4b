// Goal: an idle producer keeps its transactional id, and its renewals harm no producer.
// Method: a broker in virtual time that expires ids after 30 s. Clients renew every 10 s.
import assert from "node:assert/strict";
import { mock, test } from "node:test";
import { Kafka, type Producer } from "@naru/client";
import { withShortenedTimers } from "@naru/harness/short-hours";
import { withMaxVersions, type Imitation } from "@naru/harness/simulation/imitated-brokers";
import { BROKER, clientOn, startBrokerOn } from "@naru/harness/simulation/simulated-broker";
import { KafkaTemplate } from "@naru/listener";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime, type SimulatedRuntime } from "@naru/runtime/simulated";

const INTERVAL_MS = 10_000;
const FENCED = { code: "PRODUCER_FENCED", fatal: true };
const options = { transactionalId: "billing" };
const commit = (producer: Producer, value = "v") =>
  producer.transaction((tx) => tx.send({ topic: "t", value }));

async function start(sim: SimulatedRuntime, version: number) {
  const broker = { version, faults: {} as Record<string, Imitation> };
  const config = {
    "transactional.id.expiration.ms": 3 * INTERVAL_MS,
    "transaction.remove.expired.transaction.cleanup.interval.ms": 5_000,
    "transaction.state.log.num.partitions": 1,
    "offsets.topic.num.partitions": 1,
  };
  await startBrokerOn(sim.node(BROKER), config, (request) => {
    if (request.api in broker.faults) return broker.faults[request.api]!(request);
    // A client that sees no features uses the older protocol.
    return broker.version === 2 ? request.handle() : withMaxVersions({})(request);
  });

  const warnings: string[] = [];
  const kafka = new Kafka({
    bootstrapServers: `${BROKER}:9092`,
    runtime: withShortenedTimers(sim.node("app"), INTERVAL_MS),
    logger: { ...silentLogger, warn: (line) => warnings.push(line) },
  });
  const producer = kafka.producer(options);
  await commit(producer, "first");

  const committed = async (): Promise<string> => {
    await sim.clock.after(200);
    const reader = kafka.consumer({
      topics: ["t"],
      autoOffsetReset: "earliest",
      isolationLevel: "read_committed",
    });
    const values: string[] = [];
    for await (const { value } of reader.records({ until: "end" })) values.push(String(value));
    return values.join(" ");
  };
  const idle = (intervals: number) => sim.clock.after(intervals * INTERVAL_MS);
  return { sim, broker, kafka, producer, warnings, committed, idle };
}

function idleTest(
  name: string,
  run: (context: Awaited<ReturnType<typeof start>>) => Promise<void>,
) {
  for (const version of [1, 2]) {
    test(`${name}, with transaction.version ${version}`, () => {
      const sim = simulatedRuntime({ seed: 1, isFast: true });
      return sim.run(async () => run(await start(sim, version)));
    });
  }
}

/** Applies a request, and responds as if it had timed out. */
const appliedButFailed: Imitation = (request) =>
  request.handle(request.body, (response: object) => ({ ...response, errorCode: 7 }));

idleTest(
  "renewals keep the id, and write nothing to a topic",
  async ({ kafka, producer, idle, warnings }) => {
    await idle(5);
    assert.equal((await commit(producer)).offset, 2);

    await producer.close();
    await idle(4);
    assert.deepEqual([await kafka.admin().listTransactions(), warnings], [[], []]);
  },
);

idleTest("the interval is an hour, or three days below version 2", async ({ sim, broker }) => {
  const machine = sim.node("other");
  const schedule = mock.method(machine.clock, "schedule");
  await commit(clientOn(machine).producer(options));

  const longestMs = Math.max(...schedule.mock.calls.map((call) => call.arguments[0]));
  assert.equal(longestMs / 3_600_000, broker.version === 2 ? 1 : 72);
});

idleTest(
  "a transaction is renewed only until its first write",
  async ({ producer, idle, committed }) => {
    await producer.transaction(async (tx) => {
      await idle(5);
      await tx.send({ topic: "t", value: "a" });
      await idle(2.5);
      await tx.send({ topic: "t", value: "b" });
    });
    assert.equal(await committed(), "first a b");
  },
);

idleTest(
  "a transaction can start at any point of a renewal",
  async ({ sim, producer, committed }) => {
    const delaysMs = [-8, -2, 0, 1, 2, 4, 6, 9, 12, 16, 24];
    for (const delayMs of delaysMs) {
      await sim.clock.after(INTERVAL_MS + delayMs);
      await commit(producer, `${delayMs}`);
    }
    assert.equal(await committed(), `first ${delaysMs.join(" ")}`);
  },
);

idleTest("a write first resolves a renewal whose outcome is unknown", async (context) => {
  const { broker, producer, idle, committed } = context;
  const group = { groupId: "g", memberId: "", generationId: -1, groupInstanceId: null };
  const offsets = [{ topic: "t", partition: 0, offset: 1 }];

  for (const write of [
    () => commit(producer),
    () => producer.transaction((tx) => tx.sendOffsets(offsets, group)),
  ]) {
    broker.faults = { EndTxn: appliedButFailed };
    await idle(1.5);
    broker.faults = {};
    await write();
  }
  assert.equal(await committed(), "first v");
});

for (const error of ["TRANSACTIONAL_ID_AUTHORIZATION_FAILED", "NOT_COORDINATOR"] as const) {
  idleTest(`a renewal that fails with ${error} is retried in the background`, async (context) => {
    const { broker, kafka, producer, idle, warnings } = context;
    const keepers = (["after", "keepAlive"] as const).map((name) =>
      mock.method(kafka.runtime.clock, name),
    );
    broker.faults = { EndTxn: (request) => request.fail(error) };
    await idle(2.4);
    assert.deepEqual(
      keepers.map((each) => each.mock.callCount()),
      [0, 0],
    );

    broker.faults = {};
    await commit(producer);
    assert.equal(warnings.length, 2);
    assert.match(warnings.join(), new RegExp(`renewal.*billing.*${error}.*recovered`));
  });
}

idleTest("a fenced producer does not abort its successor's transaction", async (context) => {
  const { kafka, producer, idle, committed } = context;
  await kafka.producer(options).transaction(async (tx) => {
    await tx.send({ topic: "t", value: "successor" });
    await idle(2);
  });

  await assert.rejects(commit(producer), FENCED);
  assert.equal(await committed(), "first successor");
});

idleTest(
  "a fenced producer does not take the epoch of an older client that aborted",
  async (context) => {
    const { broker, kafka, producer, idle } = context;
    broker.version = 1;
    const successor = kafka.producer(options);
    const aborted = await successor.beginTransaction();
    await aborted.send({ topic: "t", value: "aborted" });
    await aborted.abort();
    await idle(2.5);

    await assert.rejects(commit(producer), FENCED);
    await commit(successor);
  },
);

idleTest("an id that expired during an outage is not reclaimed", async (context) => {
  const { broker, kafka, producer, idle } = context;
  const fail: Imitation = (request) => request.fail("COORDINATOR_NOT_AVAILABLE");
  broker.faults = { DescribeTransactions: fail, AddPartitionsToTxn: fail, EndTxn: fail };
  await idle(4);
  broker.faults = {};
  await idle(4);

  assert.deepEqual(await kafka.admin().listTransactions(), []);
  await assert.rejects(commit(producer), { code: "INVALID_PRODUCER_ID_MAPPING" });
});

idleTest(
  "a template keeps an idle producer, and replaces a fenced one",
  async ({ kafka, idle }) => {
    const template = new KafkaTemplate(kafka);
    const idsAfterSend = async (): Promise<string[]> => {
      await template.inTransaction((tx) => tx.send("t", "v"));
      const listed = await kafka.admin().listTransactions();
      return listed.map((each) => each.transactionalId).filter((id) => id !== "billing");
    };
    const ids = await idsAfterSend();
    await idle(7);
    assert.deepEqual(await idsAfterSend(), ids);

    await kafka.admin().fenceProducers(ids);
    await idle(1.5);
    assert.equal((await idsAfterSend()).length, 2);
  },
);
