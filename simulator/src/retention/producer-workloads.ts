import { errorByCode, RecordBatchBuilder } from "@naru/protocol";
import { produceCall } from "@naru/protocol/messages/produce";
import { WireClient } from "../../../packages/broker/test/wire-client.ts";
import { SEGMENT_MS } from "./log-model.ts";
import { HOUR_MS, isPast, isWithin, type RetentionWorkload, type Scenario } from "./scenario.ts";

export const PRODUCER_ID_EXPIRATION_MS = 53 * HOUR_MS;
export const TRANSACTIONAL_ID_EXPIRATION_MS = 101 * HOUR_MS;

const TOPIC = "payments";
const TRANSACTIONAL_ID_COUNT = 8;
/** The last version of Produce that identifies topics by name. */
const PRODUCE_VERSION = 12;

/**
 * Checks that the leader detects a duplicate batch until its producer id expires. All batches have
 * the same key, so a new replica must restore the producers from batches that compaction emptied.
 */
export function idempotenceWorkload(scenario: Scenario): RetentionWorkload {
  const { kafka, clock, audit } = scenario;
  const writes: { producerId: number; atMs: number; batch: Uint8Array; offset: number }[] = [];

  return {
    async prepare(): Promise<void> {
      const configs = { "cleanup.policy": "compact", "segment.ms": String(SEGMENT_MS) };
      await kafka.admin().createTopic({ name: TOPIC, replicationFactor: 3, configs });
    },

    async act(): Promise<void> {
      const [producerId, atMs] = [9_000_000 + writes.length, clock.nowMs()];
      const builder = new RecordBatchBuilder().begin({
        producerId,
        producerEpoch: 3,
        baseSequence: 0,
      });
      builder.append({ timestamp: atMs, key: Buffer.from("key"), value: Buffer.from("value") });

      const batch = builder.build();
      writes.push({ producerId, atMs, batch, offset: await produce(scenario, batch) });
    },

    async check(): Promise<void> {
      const [described] = await kafka.admin().describeProducers([{ topic: TOPIC, partition: 0 }]);

      for (const { producerId, atMs, batch, offset } of writes) {
        const ageMs = clock.nowMs() - atMs;
        if (isWithin(ageMs, PRODUCER_ID_EXPIRATION_MS)) {
          const exists = (await produce(scenario, batch)) === offset;
          audit.check(`${producerId}`, "producer within producer.id.expiration.ms", { exists });
        } else if (isPast(ageMs, PRODUCER_ID_EXPIRATION_MS)) {
          const exists = described!.producers.some((each) => each.producerId === producerId);
          audit.check(`${producerId}`, "producer past producer.id.expiration.ms", { exists });
        }
      }
    },
  };
}

/** Checks that a transactional id keeps its producer id until it expires. */
export function transactionalIdWorkload({
  kafka,
  clock,
  random,
  audit,
}: Scenario): RetentionWorkload {
  const lastUseById = new Map<string, { producerId: number | bigint; atMs: number }>();

  return {
    async act(): Promise<void> {
      const id = `application-${random.integer(TRANSACTIONAL_ID_COUNT)}`;
      const [fenced] = await kafka.admin().fenceProducers([id]);
      lastUseById.set(id, { producerId: fenced!.producerId, atMs: clock.nowMs() });
    },

    async check(): Promise<void> {
      const listed = await kafka.admin().listTransactions();

      for (const [id, { producerId, atMs }] of lastUseById) {
        const found = listed.find(({ transactionalId }) => transactionalId === id);
        const ageMs = clock.nowMs() - atMs;
        if (isWithin(ageMs, TRANSACTIONAL_ID_EXPIRATION_MS)) {
          const exists = found?.producerId === producerId;
          audit.check(id, "id within transactional.id.expiration.ms", { exists });
        } else if (isPast(ageMs, TRANSACTIONAL_ID_EXPIRATION_MS)) {
          audit.check(id, "id past transactional.id.expiration.ms", {
            exists: found !== undefined,
          });
        }
      }
    },
  };
}

/** Sends a batch to the leader and returns its offset. A `Producer` cannot resend after days. */
async function produce({ kafka, cluster }: Scenario, records: Uint8Array): Promise<number> {
  const { leader } = (await kafka.admin().describeTopic(TOPIC)).partitions[0]!;
  const wire = await WireClient.connect(cluster.machine("app").network, `b${leader}:9092`);

  const topicData = [{ name: TOPIC, partitionData: [{ index: 0, records }] }];
  const request = { acks: -1, timeoutMs: 30_000, topicData };
  const { responses } = await wire.call(produceCall, request, PRODUCE_VERSION);
  wire.close();

  const { errorCode, baseOffset } = responses[0]!.partitionResponses[0]!;
  if (errorCode !== 0) throw new Error(`a write to ${TOPIC} failed: ${errorByCode(errorCode)}`);
  return baseOffset;
}
