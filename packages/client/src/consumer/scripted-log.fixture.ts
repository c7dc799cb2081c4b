// Shared by the consumer's tests: a broker whose fetch responses are scripted.
import { apis, codeOf, RecordBatchBuilder, type ErrorName } from "@naru/protocol";
import {
  decodeFetchRequest,
  encodeFetchResponse,
  type FetchResponsePartitionDataDraft as PartitionDraft,
} from "@naru/protocol/messages/fetch";
import {
  decodeListOffsetsRequest,
  encodeListOffsetsResponse,
} from "@naru/protocol/messages/list-offsets";
import type { ClusterOptions } from "../cluster/cluster.ts";
import { script, ScriptedCluster, TOPIC_ID } from "../scripted-broker.fixture.ts";
import { Consumer } from "./consumer.ts";
import type { ConsumerOptions } from "./consumer-options.ts";

type Responder = (fetchOffset: number, partition: number) => Partial<PartitionDraft> | undefined;

/** A broker with one topic, "t", whose log starts at offset 0. */
export class Broker {
  readonly cluster: ScriptedCluster;
  /** Returns the fetch response for a partition, or undefined if there is no new data. */
  respond: Responder = () => undefined;
  end = 10;
  lookup: ErrorName = "NONE";

  private constructor(cluster: ScriptedCluster) {
    this.cluster = cluster;
    cluster.on(
      apis.Fetch,
      script(decodeFetchRequest, encodeFetchResponse, async ({ topics, maxWaitMs }) => {
        const partitions = (topics[0]?.partitions ?? []).flatMap(({ partition, fetchOffset }) => {
          const found = this.respond(fetchOffset, partition);
          if (found === undefined) return [];
          const plain = { errorCode: 0, abortedTransactions: null, records: null };
          return { partitionIndex: partition, highWatermark: this.end, ...plain, ...found };
        });
        const hasNews = partitions.some(
          ({ records, errorCode }) => errorCode !== 0 || (records?.length ?? 0) > 0,
        );
        await cluster.sim.clock.after(hasNews ? 0 : maxWaitMs);
        return {
          throttleTimeMs: 0,
          errorCode: 0,
          sessionId: 0,
          responses: [{ topic: "t", topicId: TOPIC_ID, partitions }],
        };
      }),
    );
    cluster.on(
      apis.ListOffsets,
      script(decodeListOffsetsRequest, encodeListOffsetsResponse, ({ topics }) => ({
        topics: topics.map(({ name, partitions }) => ({
          name,
          partitions: partitions.map(({ partitionIndex, timestamp }) => ({
            partitionIndex,
            errorCode: codeOf(this.lookup),
            offset: timestamp === -1 ? this.end : 0,
          })),
        })),
      })),
    );
  }

  static async start(partitionCount = 1): Promise<Broker> {
    const cluster = await ScriptedCluster.start();
    cluster.topics.set("t", { leaders: Array.from({ length: partitionCount }, () => 1) });
    return new Broker(cluster);
  }

  consumer(options: ConsumerOptions = {}, shared: Partial<ClusterOptions> = {}): Consumer {
    return new Consumer(this.cluster.client(shared), {
      topics: ["t"],
      autoOffsetReset: "earliest",
      ...options,
    });
  }

  get fetchCount(): number {
    return this.cluster.requests.filter((each) => each.startsWith("Fetch")).length;
  }

  pass(ms: number): Promise<void> {
    return this.cluster.run(this.cluster.sim.clock.after(ms));
  }
}

export function batch(baseOffset: number, count: number, partitionLeaderEpoch = -1): Uint8Array {
  const builder = new RecordBatchBuilder().begin({ baseOffset, partitionLeaderEpoch });
  for (let at = 0; at < count; at += 1)
    builder.append({ key: null, value: Buffer.from(String(at)), timestamp: 0 });
  return Uint8Array.from(builder.build());
}
