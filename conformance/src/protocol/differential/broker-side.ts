import type { RunningBroker } from "@naru/harness/brokers/target";
import { until, within } from "@naru/harness/waiting";
import { calls } from "@naru/harness/wire/calls";
import { type Call, requestFrame, WireConnection } from "@naru/harness/wire/connection";
import { untilMetadataApplied } from "@naru/harness/wire/metadata-barrier";
import { newProducer, untilLeadersElected } from "@naru/harness/wire/topic";
import { type FlatResponse, flattenResponse, type IdNamer } from "./normalize-response.ts";

const METADATA_VERSION = 12;
const LATEST = -1;
const RESPONSE_TIMEOUT_MS = 3_000;
const LEADER_WAIT_MS = 10_000;
const UNUSED_CORRELATION_ID = 0x7fff_0000;

export interface ProducerIdentity {
  readonly id: number;
  readonly epoch: number;
}

/** One broker of the pair, with the producer, session and topic ids that it has issued. */
export class BrokerSide implements IdNamer {
  readonly name: "naru" | "kafka";
  broker: RunningBroker;
  /** Producer ids in the order of their creation. */
  producers: ProducerIdentity[] = [];
  /** Fetch session ids, keyed by the scenario's session names. */
  readonly sessions = new Map<string, number>();
  readonly #topicIds = new Map<string, string>();
  #connection: WireConnection;

  private constructor(name: "naru" | "kafka", broker: RunningBroker, connection: WireConnection) {
    this.name = name;
    this.broker = broker;
    this.#connection = connection;
  }

  static async open(name: "naru" | "kafka", broker: RunningBroker): Promise<BrokerSide> {
    return new BrokerSide(name, broker, await WireConnection.open(broker));
  }

  get connection(): WireConnection {
    return this.#connection;
  }

  async send<Draft, Response>(
    call: Call<Draft, Response>,
    version: number,
    draft: Draft,
  ): Promise<Response | undefined | "no answer"> {
    if (this.#connection.isClosed) await this.reconnect();
    try {
      return await within(
        "an answer",
        RESPONSE_TIMEOUT_MS,
        this.#connection.tryRequest(call, version, draft),
      );
    } catch {
      if (this.#connection.isClosed) return undefined;
      await this.reconnect();
      return "no answer";
    }
  }

  /** Sends a request that has no response. */
  async sendWithoutResponse<Draft, Response>(
    call: Call<Draft, Response>,
    version: number,
    draft: Draft,
  ): Promise<void> {
    if (this.#connection.isClosed) await this.reconnect();
    this.#connection.send(requestFrame(call, version, draft, UNUSED_CORRELATION_ID));
  }

  async reconnect(): Promise<void> {
    this.#connection[Symbol.dispose]();
    this.#connection = await WireConnection.open(this.broker);
  }

  close(): void {
    this.#connection[Symbol.dispose]();
  }

  /** Fetches and stores the ids of the topics that exist. */
  async loadTopicIds(names: readonly string[]): Promise<void> {
    const topics = names.map((name) => ({ name }));
    if (this.#connection.isClosed) await this.reconnect();
    const response = await this.#connection.response(calls.metadata, METADATA_VERSION, {
      topics,
      allowAutoTopicCreation: false,
    });
    for (const { name, topicId, errorCode } of response.topics) {
      // Keep the ids of deleted topics, because requests may still use them.
      if (name !== null && errorCode === 0) this.#topicIds.set(name, topicId);
    }
  }

  async untilMetadataApplied(): Promise<void> {
    if (this.#connection.isClosed) await this.reconnect();
    await untilMetadataApplied(this.#connection);
  }

  async untilLeadersReady(name: string, partitions: number): Promise<void> {
    if (this.#connection.isClosed) await this.reconnect();
    await untilLeadersElected(this.#connection, name, partitions);
    await this.#untilListOffsetsSucceeds(name, partitions);
    await this.loadTopicIds([name]);
  }

  /**
   * Waits for ListOffsets to succeed, because Kafka's metadata lists a leader before it is ready.
   */
  async #untilListOffsetsSucceeds(name: string, partitions: number): Promise<void> {
    const requested = Array.from({ length: partitions }, (_, partitionIndex) => ({
      partitionIndex,
      timestamp: LATEST,
    }));
    await until(`${name} is served`, LEADER_WAIT_MS, async () => {
      const topics = [{ name, partitions: requested }];
      const response = await this.#connection.response(calls.listOffsets, 5, {
        replicaId: -1,
        topics,
      });
      const failed = response.topics[0]!.partitions.some(({ errorCode }) => errorCode !== 0);
      return failed ? undefined : true;
    });
  }

  /** Returns the id of a topic, or an unused id if the topic is unknown. */
  topicId(name: string): string {
    return this.#topicIds.get(name) ?? "AAAAAAAAAAAAAAAAAAAAAg";
  }

  /** Adopts the other broker's ids, after the brokers have swapped data directories. */
  adoptIds(other: BrokerSide): void {
    this.producers = [...other.producers];
    for (const [name, id] of other.#topicIds) this.#topicIds.set(name, id);
  }

  async addProducer(): Promise<void> {
    const { producerId, producerEpoch } = await newProducer(this.#connection);
    this.producers.push({ id: producerId, epoch: producerEpoch });
  }

  flatten(response: unknown): FlatResponse {
    if (typeof response === "object") return flattenResponse(response, this);
    return new Map([["", typeof response === "string" ? response : "closed"]]);
  }

  topicNameOf(topicId: string): string {
    for (const [name, id] of this.#topicIds) if (id === topicId) return `id of ${name}`;
    return "some id";
  }

  producerNameOf(producerId: number): string {
    if (producerId < 0) return String(producerId);
    const index = this.producers.findIndex(({ id }) => id === producerId);
    return index === -1 ? `producer ${producerId}` : `given ${index}`;
  }
}
