import { calls } from "@naru/harness/wire/calls";
import { type Address, WireConnection } from "@naru/harness/wire/connection";
import { batchOf, errorName } from "@naru/harness/wire/topic";

const LIMIT_MS = 60_000;
const STEP_MS = 2;
const CALL_LIMIT_MS = 10_000;

/** Waits until the broker has created a topic and acknowledged a record in it. */
export async function untilServing(address: Address): Promise<void> {
  await untilAcknowledged(address, "warm-up");
}

/** Retries connecting until the broker accepts a connection. */
export async function untilListening(address: Address): Promise<void> {
  for (const endMs = performance.now() + LIMIT_MS; ; await sleep(STEP_MS)) {
    try {
      (await WireConnection.open(address)).socket.destroy();
      return;
    } catch (error) {
      if (performance.now() > endMs) throw error;
    }
  }
}

/** Produces one record, creating the topic if necessary, and retries until it is acknowledged. */
export async function untilAcknowledged(address: Address, topic: string): Promise<void> {
  const endMs = performance.now() + LIMIT_MS;
  let lastError = "no connection";
  while (performance.now() < endMs) {
    try {
      using connection = await WireConnection.open(address);
      for (let attempt = 1; performance.now() < endMs; attempt += 1) {
        lastError = await tryToProduce(connection, topic);
        if (lastError === "NONE") return;
        if (lastError === "closed") break;
        // The first attempt creates the topic. A delay here would count as broker startup time.
        if (attempt > 1) await sleep(STEP_MS);
      }
    } catch {
      // The broker is not listening yet.
    }
    await sleep(STEP_MS);
  }
  throw new Error(`no record was acknowledged within ${LIMIT_MS} ms; last: ${lastError}`);
}

async function tryToProduce(connection: WireConnection, topic: string): Promise<string> {
  const records = batchOf([
    { timestamp: Date.now(), key: null, value: new TextEncoder().encode("first") },
  ]);
  const response = await connection.tryRequest(calls.produce, 9, {
    transactionalId: null,
    acks: 1,
    timeoutMs: CALL_LIMIT_MS,
    topicData: [{ name: topic, partitionData: [{ index: 0, records }] }],
  });
  const error = response?.responses[0]?.partitionResponses[0]?.errorCode;
  if (error === undefined) return "closed";
  if (errorName(error) === "UNKNOWN_TOPIC_OR_PARTITION") {
    await connection.tryRequest(calls.createTopics, 5, {
      topics: [
        { name: topic, numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] },
      ],
      timeoutMs: CALL_LIMIT_MS,
    });
  }
  return errorName(error);
}

function sleep(delayMs: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, delayMs));
}
