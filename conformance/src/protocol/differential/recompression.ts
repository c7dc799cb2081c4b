import type { SeededRandom } from "@naru/harness/seeded-random";
import { calls } from "@naru/harness/wire/calls";
import { type BatchPlan, build, codecs, randomRecords } from "./batches.ts";
import type { BrokerSide } from "./broker-side.ts";
import { createCommonTopic } from "./common-topic.ts";
import type { BrokerPair } from "./broker-pair.ts";
import type { Scenario } from "./scenario.ts";
import { transactionCalls } from "./transaction-calls.ts";
import { compareBatches } from "./whole-partition.ts";

const STEPS = 60;
const TIMEOUT_MS = 10_000;
const PRODUCE_VERSION = 9;
const MARKERS_VERSION = 1;

const topicConfigs: readonly Readonly<Record<string, string>>[] = [
  { "compression.type": "uncompressed" },
  { "compression.type": "gzip", "compression.gzip.level": "9" },
  { "compression.type": "snappy" },
  { "compression.type": "lz4" },
  { "compression.type": "zstd", "compression.zstd.level": "19" },
  { "compression.type": "zstd", "message.timestamp.type": "LogAppendTime" },
  { "compression.type": "uncompressed", "message.timestamp.type": "LogAppendTime" },
  { "compression.type": "gzip", "cleanup.policy": "compact" },
  { "compression.type": "uncompressed", "max.message.bytes": "400" },
  { "compression.type": "lz4", "max.message.bytes": "400" },
];

interface SentBatch extends BatchPlan {
  readonly hasProducer: boolean;
}

/** Produces batches of every codec to topics whose `compression.type` forces recompression. */
export const recompression: Scenario = {
  name: "recompression",
  async run(pair, random, scope) {
    const producer = pair.naru.producers.length;
    for (const side of pair.sides) await side.addProducer();
    for (const [index, configs] of topicConfigs.entries()) {
      const topic = `${scope.topic}-${index}`;
      const settingTexts = Object.entries(configs).map(([key, value]) => `${key}=${value}`);
      await createCommonTopic(pair, { name: topic, configs: { "retention.ms": "-1", ...configs } });
      await produceSome(pair, { random, topic, producer, label: settingTexts.join(" ") });
      await endTransaction(pair, { topic, producer });
      await compareBatches(pair, { topic, partition: 0 }, { decompresses: true });
    }
  },
};

interface Run {
  readonly random: SeededRandom;
  readonly topic: string;
  /** Index into each side's `producers`. */
  readonly producer: number;
  readonly label: string;
}

async function produceSome(
  pair: BrokerPair,
  { random, topic, producer, label }: Run,
): Promise<void> {
  let nextSequence = 0;
  let last: SentBatch | undefined;
  for (let step = 0; step < STEPS / topicConfigs.length; step += 1) {
    const isRepeated = last?.hasProducer === true && random.chance(0.2);
    const sent = isRepeated ? last! : planFor(random, nextSequence);
    pair.step(`${label} gets ${sent.options.compression}`);
    const [naruResponse] = await pair.send(calls.produce, PRODUCE_VERSION, (side: BrokerSide) => ({
      transactionalId: null,
      acks: -1,
      timeoutMs: TIMEOUT_MS,
      topicData: [{ name: topic, partitionData: [{ index: 0, records: bytesOf(sent, side) }] }],
    }));
    const isAccepted = naruResponse?.responses[0]?.partitionResponses[0]?.errorCode === 0;
    if (isAccepted && sent.hasProducer && !isRepeated) nextSequence += sent.records.length;
    if (isAccepted) last = sent;
  }

  function bytesOf(sent: SentBatch, side: BrokerSide): Uint8Array {
    const { id, epoch } = side.producers[producer]!;
    return build(sent, sent.hasProducer ? { producerId: id, producerEpoch: epoch } : {});
  }
}

function planFor(random: SeededRandom, baseSequence: number): SentBatch {
  const hasProducer = random.chance(0.5);
  const valueBytesMax = random.chance(0.3) ? 20_000 : 100;
  const count = random.between(1, 30);
  return {
    hasProducer,
    records: randomRecords(random, { count, timeMs: Date.now(), valueBytesMax }),
    options: { compression: random.pick(codecs), ...(hasProducer ? { baseSequence } : {}) },
  };
}

/** Appends a transaction marker, which must not be recompressed. */
async function endTransaction(
  pair: BrokerPair,
  { topic, producer }: { readonly topic: string; readonly producer: number },
): Promise<void> {
  await pair.send(transactionCalls.writeMarkers, MARKERS_VERSION, (side: BrokerSide) => ({
    markers: [
      {
        producerId: side.producers[producer]!.id,
        producerEpoch: side.producers[producer]!.epoch,
        transactionResult: true,
        topics: [{ name: topic, partitionIndexes: [0] }],
        coordinatorEpoch: 0,
      },
    ],
  }));
}
