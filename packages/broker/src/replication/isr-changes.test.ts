// The handling of each error follows Kafka's Partition.handleAlterPartitionError.
import assert from "node:assert/strict";
import { test } from "node:test";
import { codeOf, type ErrorName } from "@naru/protocol";
import type { AlterPartitionRequestDraft } from "@naru/protocol/messages/alter-partition";
import { silentLogger } from "@naru/runtime";
import { scriptedController } from "../controller/scripted-controller.fixture.ts";
import { batch, TOPIC_ID } from "../log/log.fixture.ts";
import { noBrokers, type BrokerImage } from "../metadata/brokers-image.ts";
import { LOST_DIRECTORY, type PartitionImage } from "../metadata/partition-image.ts";
import { PartitionRig } from "../partition/partition.fixture.ts";
import { IsrChanges } from "./isr-changes.ts";

const LAG_MS = 30_000;
const RETRY_MS = 50;

function broker(id: number, more?: Partial<BrokerImage>): BrokerImage {
  const lists = { endpoints: [], features: [], directories: [], unknownTags: [] };
  const state = { fenced: false, inControlledShutdown: false, cordonedDirectories: null };
  return { id, epoch: 10 + id, incarnationId: "", rack: null, ...lists, ...state, ...more };
}

/** An AlterPartition request that the test has yet to respond to. */
class InFlight {
  readonly request: AlterPartitionRequestDraft;
  readonly response = Promise.withResolvers<unknown>();

  constructor(request: AlterPartitionRequestDraft) {
    this.request = request;
  }

  /** The proposed ISR of each partition. */
  get isrs(): number[][] {
    const proposals = this.request.topics.flatMap(({ partitions }) => partitions);
    return proposals.map((each) => each.newIsrWithEpochs!.map(({ brokerId }) => brokerId));
  }

  /** Responds with one error for each partition. */
  respond(...errors: ErrorName[]): void {
    const topics = errors.map((error, index) => {
      const partitionEpoch = this.request.topics[index]!.partitions[0]!.partitionEpoch + 1;
      return { partitions: [{ errorCode: codeOf(error), isr: this.isrs[index], partitionEpoch }] };
    });
    this.response.resolve({ errorCode: 0, topics });
  }
}

/** Broker 1 leads replicas 1, 2 and 3. By default, broker 3 is outside the ISR. */
async function leader(metadata?: Partial<PartitionImage>, brokers = [broker(2), broker(3)]) {
  const rig = await PartitionRig.open();
  rig.applyMetadata({ isr: [1, 2], ...metadata });
  const sent: InFlight[] = [];
  const changes = new IsrChanges({
    clock: rig.clock,
    logger: silentLogger,
    controller: scriptedController({
      AlterPartition: (request) => {
        sent.push(new InFlight(request));
        return sent.at(-1)!.response.promise;
      },
    }),
    identity: () => ({ brokerId: 1, brokerEpoch: 11 }),
    brokers: () => brokers.reduce((all, each) => all.set(each.id, each), noBrokers),
    partitions: () => [rig.partition],
    config: () => ({ replicaLagTimeMaxMs: LAG_MS }),
  });
  /** Broker 3 fetches at offset 0, which triggers an evaluation. */
  const catchUp = (of = rig): Promise<void> => {
    of.fetched(3, 0);
    changes.scheduleEvaluation(of.partition);
    return rig.turn();
  };
  return { rig, partition: rig.partition, changes, sent, catchUp };
}

/** The addition of broker 3 is in flight, and a record waits only for that broker. */
async function expanding() {
  const world = await leader();
  await world.catchUp();
  const produced = world.rig.send(batch());
  await world.rig.syncs();
  world.rig.fetched(2, 1);
  return { ...world, produced };
}

test("a caught-up follower is proposed with leader, partition and broker epochs, and joins once accepted", async () => {
  const { rig, partition, sent, catchUp } = await leader({ leaderEpoch: 4, partitionEpoch: 7 });
  await catchUp();
  const newIsrWithEpochs = [1, 2, 3].map((brokerId) => ({ brokerId, brokerEpoch: 10 + brokerId }));
  const partitions = [{ partitionIndex: 0, leaderEpoch: 4, partitionEpoch: 7, newIsrWithEpochs }];
  const topics = [{ topicId: TOPIC_ID, partitions }];
  assert.deepEqual(sent[0]!.request, { brokerId: 1, brokerEpoch: 11, topics });
  assert.deepEqual(partition.isr, [1, 2]);
  sent[0]!.respond("NONE");
  await rig.clock.advance(RETRY_MS);
  assert.deepEqual([partition.isr, partition.partitionEpoch, sent.length], [[1, 2, 3], 8, 1]);
});

test("an in-sync follower that is not registered is proposed with broker epoch -1", async () => {
  const { sent, catchUp } = await leader({}, [broker(3)]);
  await catchUp();
  const { newIsrWithEpochs } = sent[0]!.request.topics[0]!.partitions[0]!;
  assert.deepEqual(newIsrWithEpochs![1], { brokerId: 2, brokerEpoch: -1 });
});

for (const [what, metadata, brokers] of [
  ["is fenced", {}, [broker(3, { fenced: true })]],
  ["is shutting down", {}, [broker(3, { inControlledShutdown: true })]],
  ["has restarted", {}, [broker(3, { epoch: 99 })]],
  ["is not registered", {}, []],
  ["has an offline replica", { directories: ["", "", LOST_DIRECTORY] }, [broker(3)]],
] as const) {
  test(`a follower that ${what} is not proposed`, async () => {
    const { sent, catchUp } = await leader(metadata, [broker(2), ...brokers]);
    await catchUp();
    assert.deepEqual(sent, []);
  });
}

test("a broker that loses leadership before a scheduled ISR check proposes nothing", async () => {
  const { rig, partition, changes, sent } = await leader();
  rig.fetched(3, 0);
  changes.scheduleEvaluation(partition);
  rig.applyMetadata({ leader: 2, leaderEpoch: 2 });
  await rig.turn();
  assert.deepEqual(sent, []);
});

test("the leader checks for lagging followers twice per replica.lag.time.max.ms", async () => {
  const { rig, sent } = await leader({ isr: [1, 2, 3] });
  rig.fetched(2, 0);
  await rig.clock.advance(1.5 * LAG_MS - 1);
  assert.equal(sent.length, 0);
  await rig.clock.advance(1);
  assert.deepEqual(sent[0]!.isrs, [[1, 2]]);
});

test("the high watermark stops waiting for a follower that no longer catches up", async () => {
  const { rig, partition, changes, sent } = await leader();
  rig.send(batch());
  await rig.syncs();
  rig.fetched(2, 1);
  rig.fetched(3, 0);
  rig.send(batch());
  await rig.syncs();
  rig.fetched(2, 2);
  rig.fetched(3, 1);
  changes.evaluateAll();
  rig.send(batch());
  await rig.syncs();
  rig.fetched(2, 3);
  assert.equal(partition.highWatermark, 2);
  await rig.clock.advance(1.5 * LAG_MS);
  assert.deepEqual([partition.highWatermark, sent], [3, []]);
});

test("ISR changes that arise while a request is in flight are sent together in the next request", async () => {
  const { rig, sent, catchUp } = await leader();
  await catchUp();
  const others = [];
  for (const index of [1, 2]) {
    const other = await PartitionRig.open({ partition: { index } });
    other.applyMetadata({ isr: [1, 2] });
    await catchUp(other);
    others.push(other.partition);
  }
  assert.equal(sent.length, 1);
  sent[0]!.respond("NONE");
  await rig.turn();
  sent[1]!.respond("INELIGIBLE_REPLICA", "NONE");
  await rig.turn();
  assert.deepEqual(
    others.map(({ isr }) => isr.join()),
    ["1,2", "1,2,3"],
  );
});

for (const error of ["INELIGIBLE_REPLICA", "OPERATION_NOT_ATTEMPTED"] as const) {
  test(`after ${error}, the high watermark no longer waits for the proposed replica`, async () => {
    const { rig, partition, sent, produced } = await expanding();
    assert.equal(produced.error, undefined);
    sent[0]!.respond(error);
    await rig.turn();
    assert.deepEqual([produced.error, partition.isr], ["NONE", [1, 2]]);
  });
}

for (const error of [
  "FENCED_LEADER_EPOCH",
  "INVALID_UPDATE_VERSION",
  "UNKNOWN_TOPIC_ID",
  "UNKNOWN_TOPIC_OR_PARTITION",
  "NEW_LEADER_ELECTED",
  "INVALID_REQUEST",
] as const) {
  test(`after ${error}, the proposal stays pending until new metadata arrives`, async () => {
    const { rig, sent, produced } = await expanding();
    sent[0]!.respond(error);
    await rig.clock.advance(LAG_MS);
    assert.deepEqual([produced.error, sent.length], [undefined, 1]);
    rig.applyMetadata({ isr: [1, 2] });
    assert.equal(produced.error, "NONE");
  });
}

for (const [what, fail] of Object.entries({
  "a lost response": ({ response }: InFlight) => response.reject(new Error("disconnected")),
  "a top-level error": ({ response }: InFlight) =>
    response.resolve({ errorCode: codeOf("STALE_BROKER_EPOCH"), topics: [] }),
})) {
  test(`after ${what}, the same request is retried and the proposal stays pending`, async () => {
    const { rig, sent, produced } = await expanding();
    fail(sent[0]!);
    await rig.clock.advance(RETRY_MS - 1);
    assert.equal(sent.length, 1);
    await rig.clock.advance(1);
    assert.deepEqual([sent[1]!.request, produced.error], [sent[0]!.request, undefined]);
  });
}

for (const [what, supersede] of Object.entries({
  "newer metadata": (rig: PartitionRig) => rig.applyMetadata({ isr: [1, 2] }),
  "the partition's removal": (rig: PartitionRig) => rig.partition.retire(),
})) {
  test(`a proposal is not retried after ${what}`, async () => {
    const { rig, sent } = await expanding();
    sent[0]!.response.reject(new Error("disconnected"));
    supersede(rig);
    await rig.clock.advance(2 * RETRY_MS);
    assert.equal(sent.length, 1);
  });
}

test("a response does not change the ISR of a partition that was removed", async () => {
  const { rig, partition, sent } = await expanding();
  partition.retire();
  sent[0]!.respond("NONE");
  await rig.turn();
  assert.deepEqual(partition.isr, []);
});

test("a rejected follower is proposed again after its next fetch", async () => {
  const { rig, sent, catchUp } = await leader();
  await catchUp();
  sent[0]!.respond("INELIGIBLE_REPLICA");
  await rig.turn();
  await catchUp();
  assert.deepEqual(sent[1]!.isrs, [[1, 2, 3]]);
});

test("closing stops retries and leaves no timer", async () => {
  const { rig, changes, sent } = await expanding();
  const closedMs = rig.clock.monotonicMs();
  changes.close();
  sent[0]!.response.reject(new Error("disconnected"));
  await rig.clock.runUntilIdle();
  assert.deepEqual([sent.length, rig.clock.monotonicMs()], [1, closedMs]);
});
