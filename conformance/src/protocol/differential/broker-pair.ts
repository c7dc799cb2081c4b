import { isDeepStrictEqual } from "node:util";
import { startKafka } from "@naru/harness/apache-kafka/server";
import { startNaru } from "@naru/harness/brokers/naru";
import type { RunningBroker, StartOptions } from "@naru/harness/brokers/target";
import type { Call } from "@naru/harness/wire/connection";
import { BrokerSide } from "./broker-side.ts";
import { type Difference, differencesOf } from "./difference.ts";

/**
 * Without this setting, Kafka computes assignments on another thread and responds before they
 * exist.
 */
const kafkaSettings = { "group.consumer.assignor.offload.enable": "false" };

/** Kafka responds to these APIs before its broker has applied the change. */
const metadataWrites = new Set([
  "CreateTopics",
  "CreatePartitions",
  "DeleteTopics",
  "AlterConfigs",
  "IncrementalAlterConfigs",
]);

/** A request for both brokers, or a function that builds it with each broker's own ids. */
export type DraftFor<Draft> = Draft | ((side: BrokerSide) => Draft);

export interface BrokerPairOptions {
  readonly settings?: Readonly<Record<string, string>>;
  readonly directories?: { readonly naru: string; readonly kafka: string };
}

/** Sends the same requests to Naru and Apache Kafka, and collects the differences. */
export class BrokerPair implements AsyncDisposable {
  readonly naru: BrokerSide;
  readonly kafka: BrokerSide;
  readonly differences: Difference[] = [];
  requestCount = 0;
  /** The current position in the sequence, for reporting differences. */
  #position = "";
  #step = "";

  private constructor(naru: BrokerSide, kafka: BrokerSide) {
    this.naru = naru;
    this.kafka = kafka;
  }

  static async start(options: BrokerPairOptions = {}): Promise<BrokerPair> {
    const settings = options.settings ?? {};
    const [naru, kafka] = await Promise.all([
      startNaru(startOptions(settings, options.directories?.naru)),
      startKafka(startOptions({ ...settings, ...kafkaSettings }, options.directories?.kafka)),
    ]);
    return BrokerPair.of(naru, kafka);
  }

  static async of(naru: RunningBroker, kafka: RunningBroker): Promise<BrokerPair> {
    return new BrokerPair(
      await BrokerSide.open("naru", naru),
      await BrokerSide.open("kafka", kafka),
    );
  }

  get sides(): readonly [BrokerSide, BrokerSide] {
    return [this.naru, this.kafka];
  }

  /** Sets the position that is reported with subsequent differences. */
  at(label: string): void {
    this.#position = label;
    this.#step = "";
  }

  /** Labels the next requests, so that rules for accepted differences can match them. */
  step(description: string): void {
    this.#step = `, ${description}`;
  }

  /**
   * Sends a request to both brokers, records the differences, and returns both responses. A
   * response is undefined if the connection closed or the request timed out.
   */
  async send<Draft, Response>(
    call: Call<Draft, Response>,
    version: number,
    draft: DraftFor<Draft>,
  ): Promise<[Response | undefined, Response | undefined]> {
    this.requestCount += 1;
    const draftFor = (side: BrokerSide): Draft =>
      typeof draft === "function" ? (draft as (side: BrokerSide) => Draft)(side) : draft;
    const [naruResponse, kafkaResponse] = await Promise.all([
      this.naru.send(call, version, draftFor(this.naru)),
      this.kafka.send(call, version, draftFor(this.kafka)),
    ]);
    if (metadataWrites.has(call.api.name)) await this.kafka.untilMetadataApplied();
    const found = differencesOf(this.naru.flatten(naruResponse), this.kafka.flatten(kafkaResponse));
    for (const { path, naru, kafka } of found) {
      this.differences.push({
        at: `${this.#position}${this.#step}`,
        api: call.api.name,
        version,
        path,
        naru,
        kafka,
        request: draftFor(this.kafka),
      });
    }
    return [responseOrUndefined(naruResponse), responseOrUndefined(kafkaResponse)];
  }

  /** Compares results that do not come from a single response. */
  compare(subject: string, naru: unknown, kafka: unknown): void {
    if (isDeepStrictEqual(naru, kafka)) return;
    this.differences.push({
      at: `${this.#position}${this.#step}`,
      api: subject,
      version: 0,
      path: "",
      naru: JSON.stringify(naru),
      kafka: JSON.stringify(kafka),
      request: undefined,
    });
  }

  async reconnect(): Promise<void> {
    for (const side of this.sides) await side.reconnect();
  }

  /** Stops or kills both brokers, and keeps their data directories. */
  async end(method: "stop" | "kill"): Promise<void> {
    await Promise.all(
      this.sides.map(async (side) => {
        side.close();
        await side.broker[method]();
      }),
    );
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const side of this.sides) {
      side.close();
      await side.broker.kill();
    }
  }
}

function responseOrUndefined<Response>(
  response: Response | undefined | "no answer",
): Response | undefined {
  return response === "no answer" ? undefined : response;
}

function startOptions(
  settings: Readonly<Record<string, string>>,
  directory: string | undefined,
): StartOptions {
  return directory === undefined ? { settings } : { settings, directory };
}
