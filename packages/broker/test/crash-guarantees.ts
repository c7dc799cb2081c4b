// Verifies the contents of a disk after a crash.
import assert from "node:assert/strict";
import type { Logger } from "@naru/runtime";
import type { SimulatedNode, SimulatedRuntime } from "@naru/runtime/simulated";
import { connect, nameOf, orders, startBrokerOn, type Guarantees } from "./crash-workload.ts";
import { batchOf, type FetchedLog, type TopicPartition, type TestClient } from "./test-client.ts";

/**
 * Starts a broker on the post-crash disk, and checks its data against the responses that clients
 * received.
 */
export async function checkGuarantees(
  sim: SimulatedRuntime,
  machine: SimulatedNode,
  guarantees: Guarantees,
): Promise<void> {
  const lines: string[] = [];
  const broker = await startBrokerOn(machine, loggerInto(lines));
  const client = await connect(sim, broker);
  const topics = await client.topics();
  for (const [name, count] of guarantees.topics) {
    if (guarantees.pendingDeletions.has(name) && !topics.has(name)) continue;
    assert.equal(topics.get(name), count, `topic ${name} was acknowledged`);
  }
  for (const name of guarantees.deletedTopics)
    assert.ok(!topics.has(name), `deleted topic ${name} has reappeared`);
  for (const [topic, count] of topics) {
    for (let partition = 0; partition < count; partition += 1) {
      await checkLog(client, { topic, partition }, guarantees);
    }
  }
  if (guarantees.isClean)
    assert.deepEqual(recoveryLogLines(lines), [], "a clean stop needs no recovery");
  else if (!guarantees.mayBeClean && hasRecords(topics, guarantees)) {
    assert.notDeepEqual(recoveryLogLines(lines), [], "the startup logs the recovery");
  }
  await checkProducer(client, guarantees, sim.clock.nowMs());
  assert.ok(!guarantees.producerIds.has(await client.initProducerId()), "a producer id was reused");
  await broker.close();
}

async function checkLog(
  client: TestClient,
  topicPartition: TopicPartition,
  guarantees: Guarantees,
): Promise<void> {
  const name = nameOf(topicPartition);
  const log = await client.fetchAll(topicPartition);
  assert.equal(log.error, "NONE", name);
  const offsets = [...log.records.keys()];
  for (const [index, offset] of offsets.entries()) {
    assert.equal(offset, offsets[0]! + index, `${name} has a hole at ${offset}`);
  }
  assert.ok(
    log.logStartOffset <= (guarantees.requestedLogStarts.get(name) ?? 0),
    `${name} starts at ${log.logStartOffset}`,
  );
  // Records that retention may have deleted can be missing. The remaining records must be correct.
  const isFullyRetained = (guarantees.requestedLogStarts.get(name) ?? 0) < Number.MAX_SAFE_INTEGER;
  // An offset that was visible to consumers must never be reused for another record.
  const seenEnd = Math.max(-1, ...(guarantees.durable.get(name)?.keys() ?? [])) + 1;
  assert.ok(log.highWatermark >= seenEnd, `${name} ends at ${log.highWatermark}, not ${seenEnd}`);
  checkRecords(log, guarantees.durable.get(name), { label: `${name}, acks=all`, isFullyRetained });
  if (!guarantees.isClean) return;
  checkRecords(log, guarantees.written.get(name), {
    label: `${name}, clean stop`,
    isFullyRetained,
  });
}

function checkRecords(
  log: FetchedLog,
  acknowledged: ReadonlyMap<number, string> | undefined,
  { label, isFullyRetained }: { label: string; isFullyRetained: boolean },
): void {
  for (const [offset, value] of acknowledged ?? []) {
    if (offset < log.logStartOffset || (!isFullyRetained && !log.records.has(offset))) continue;
    assert.equal(log.records.get(offset), value, `${label}: the record at ${offset}`);
    assert.ok(log.highWatermark > offset, `${label}: the high watermark went back`);
  }
}

/** Checks that the idempotent producer can retry its last batch and continue its sequence. */
async function checkProducer(
  client: TestClient,
  { producer }: Guarantees,
  timestamp: number,
): Promise<void> {
  if (producer === undefined || producer.batches.length === 0) return;
  const last = producer.batches.at(-1)!;
  const next = { baseSequence: last.baseSequence + last.values.length, values: ["on"] };
  for (const { baseSequence, values } of [last, next]) {
    const sequence = { producerId: producer.id, baseSequence };
    const response = await client.produce(orders, batchOf(values, { timestamp, sequence }));
    assert.equal(response.error, "NONE", `sequence ${baseSequence}`);
    if (baseSequence !== last.baseSequence || last.offset === undefined) continue;
    assert.equal(response.baseOffset, last.offset, "a duplicate gets its original offset");
  }
}

function recoveryLogLines(lines: readonly string[]): string[] {
  return lines.filter((line) => line.includes("opened after"));
}

function hasRecords(topics: ReadonlyMap<string, number>, { durable }: Guarantees): boolean {
  return [...durable].some(([name, records]) => {
    return records.size > 0 && topics.has(name.slice(0, name.lastIndexOf("-")));
  });
}

/** Returns a logger that appends all messages except debug messages to `lines`. */
export function loggerInto(lines: string[]): Logger {
  const add = (line: string): void => void lines.push(line);
  return { error: add, warn: add, info: add, debug() {} };
}
