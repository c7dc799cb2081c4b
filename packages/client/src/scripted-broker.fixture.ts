// A fixture for client tests: brokers with scripted responses on a simulated network.
import { FrameCollector } from "@naru/connection";
import {
  apiByKey,
  apis,
  codeOf,
  Reader,
  requestHeaderVersion,
  responseHeaderVersion,
  Writer,
  type ApiDefinition,
  type ErrorName,
} from "@naru/protocol";
import { encodeApiVersionsResponse } from "@naru/protocol/messages/api-versions";
import {
  decodeInitProducerIdRequest,
  encodeInitProducerIdResponse,
} from "@naru/protocol/messages/init-producer-id";
import {
  decodeMetadataRequest,
  encodeMetadataResponse,
  type MetadataRequest,
} from "@naru/protocol/messages/metadata";
import { decodeRequestHeader } from "@naru/protocol/messages/request-header";
import { encodeResponseHeader } from "@naru/protocol/messages/response-header";
import { silentLogger, type Connection, type Random, type Receiver } from "@naru/runtime";
import { simulatedRuntime, type SimulatedRuntime } from "@naru/runtime/simulated";
import { Cluster, type ClusterOptions } from "./cluster/cluster.ts";

/** The ways in which a broker can fail to respond. */
type Silence = "silent" | "hang-up";

/** Handles one request. Either writes the response body or returns a `Silence`. */
export type Script = (
  reader: Reader,
  writer: Writer,
  version: number,
) => Promise<Silence | undefined>;

/** Creates a script from an API's request decoder and response encoder. */
export function script<Request, Response extends object>(
  decode: (reader: Reader, version: number) => Request,
  encode: (writer: Writer, response: Response, version: number) => void,
  respond: (request: Request, version: number) => Response | Silence | Promise<Response>,
): Script {
  return async (reader, writer, version) => {
    const response = await respond(decode(reader, version), version);
    if (typeof response === "string") return response;
    encode(writer, response, version);
    return undefined;
  };
}

/** A topic in the scripted metadata, with the leader of each partition. */
export interface ScriptedTopic {
  leaders: number[];
  error?: ErrorName;
  /** Default: `TOPIC_ID`. */
  topicId?: string;
}

export interface ScriptedClusterOptions {
  readonly seed?: number;
  readonly brokerCount?: number;
  /** Maximum one-way latency. With 0, a test can assert exact times. Default: 2. */
  readonly networkLatencyMsMax?: number;
}

/** Returns a stream whose `next` is always `value`, which makes a jittered backoff exact. */
export function withFixedJitter(random: Random, value: number): Random {
  return {
    next: () => value,
    integer: (limit) => random.integer(limit),
    bytes: (target) => random.bytes(target),
    fork: (name) => random.fork(name),
  };
}

/** Returns the rounded intervals between consecutive times. */
export function intervalsOf(timesMs: readonly number[]): number[] {
  return timesMs.slice(1).map((atMs, index) => Math.round(atMs - timesMs[index]!));
}

export const TOPIC_ID = "AAAAAAAAAAAAAAAAAAAAAg";

/**
 * Simulated brokers with ids from 1. They share their scripts, which can be replaced at any time.
 */
export class ScriptedCluster {
  readonly sim: SimulatedRuntime;
  readonly scripts = new Map<number, Script>();
  readonly topics = new Map<string, ScriptedTopic>();
  /** Every request except ApiVersions, formatted as "Produce@1" with the broker id. */
  readonly requests: string[] = [];
  readonly versions = new Map<number, { min: number; max: number }>();
  /** The finalized level of each feature. */
  readonly features = new Map<string, number>();
  /** Connections that the brokers have accepted. */
  connectionCount = 0;
  /** Accepted connections that have since been closed. */
  closedCount = 0;
  /** Added to every response, as the round-trip time of a network. */
  roundTripMs = 0;
  /** The warnings that the clients have logged. */
  readonly warnings: string[] = [];
  readonly #brokerCount: number;

  private constructor({ seed = 1, brokerCount = 1, ...network }: ScriptedClusterOptions) {
    this.sim = simulatedRuntime({ seed, ...network });
    this.#brokerCount = brokerCount;
    this.scripts.set(apis.Metadata.key, this.#metadata);
    this.scripts.set(apis.InitProducerId.key, this.#initProducerId);
  }

  static async start(options: ScriptedClusterOptions = {}): Promise<ScriptedCluster> {
    const cluster = new ScriptedCluster(options);
    for (let nodeId = 1; nodeId <= cluster.#brokerCount; nodeId += 1) {
      await cluster.listen(nodeId, `broker${nodeId}`);
    }
    return cluster;
  }

  /** Starts a broker. The metadata lists only the first `brokerCount` brokers. */
  async listen(nodeId: number, host: string): Promise<void> {
    const { network } = this.sim.node(host);
    await this.sim.run(
      network.listen({ host, port: 9092 }, (connection) => this.#accept(nodeId, connection)),
    );
  }

  on(api: ApiDefinition, originalScript: Script): void {
    this.scripts.set(api.key, originalScript);
  }

  client(options: Partial<ClusterOptions> = {}): Cluster {
    const logger = { ...silentLogger, warn: (line: string) => void this.warnings.push(line) };
    return new Cluster({ runtime: this.sim, bootstrapServers: "broker1:9092", logger, ...options });
  }

  /** Creates a client whose jitter is always `value`, in the range 0 <= value < 1. */
  clientWithJitter(value: number, options: Partial<ClusterOptions> = {}): Cluster {
    const runtime = { ...this.sim, random: withFixedJitter(this.sim.random, value) };
    return this.client({ runtime, ...options });
  }

  get nowMs(): number {
    return this.sim.clock.monotonicMs();
  }

  /** Advances virtual time. */
  pass(ms: number): Promise<void> {
    return this.sim.run(this.sim.clock.after(ms));
  }

  /** Returns the number of requests to this API. */
  countOf(api: ApiDefinition): number {
    return this.requests.filter((each) => each.startsWith(`${api.name}@`)).length;
  }

  run<T>(promise: Promise<T>): Promise<T> {
    return this.sim.run(promise);
  }

  #accept(nodeId: number, connection: Connection): Receiver {
    this.connectionCount += 1;
    const frames = new FrameCollector((frame) => void this.#respond(nodeId, connection, frame));
    return {
      receiveInto: () => frames.free,
      received: (bytes) => frames.add(bytes),
      drained() {},
      closed: () => void (this.closedCount += 1),
    };
  }

  async #respond(nodeId: number, connection: Connection, frame: Uint8Array): Promise<void> {
    const peek = new Reader(frame);
    const api = apiByKey(peek.int16("key"))!;
    const version = peek.int16("version");
    const reader = new Reader(frame);
    const { correlationId } = decodeRequestHeader(reader, requestHeaderVersion(api, version));
    const writer = new Writer();
    const mark = writer.beginFrame();
    encodeResponseHeader(writer, { correlationId }, responseHeaderVersion(api, version));
    if (api.key === apis.ApiVersions.key) {
      const finalizedFeatures = Array.from(this.features, ([name, level]) => ({
        name,
        minVersionLevel: level,
        maxVersionLevel: level,
      }));
      const supportedFeatures = Array.from(this.features, ([name, level]) => ({
        name,
        minVersion: 0,
        maxVersion: level,
      }));
      const features = { supportedFeatures, finalizedFeatures };
      const response = { errorCode: 0, apiKeys: this.#apiKeys(), ...features };
      encodeApiVersionsResponse(writer, response, version);
    } else {
      this.requests.push(`${api.name}@${nodeId}`);
      const result = await this.scripts.get(api.key)?.(reader, writer, version);
      if (result === "hang-up") connection.destroy();
      if (result !== undefined) return;
    }
    writer.endFrame(mark);
    if (this.roundTripMs > 0) await this.sim.clock.after(this.roundTripMs);
    connection.write(writer.finish());
  }

  #apiKeys(): { apiKey: number; minVersion: number; maxVersion: number }[] {
    return [apis.ApiVersions.key, ...this.scripts.keys()].map((apiKey) => {
      const { minVersion, maxStableVersion } = apiByKey(apiKey)!;
      const { min, max } = this.versions.get(apiKey) ?? { min: minVersion, max: maxStableVersion };
      return { apiKey, minVersion: min, maxVersion: max };
    });
  }

  #lastProducerId = 0;
  readonly #initProducerId = script(
    decodeInitProducerIdRequest,
    encodeInitProducerIdResponse,
    () => {
      this.#lastProducerId += 1;
      return {
        throttleTimeMs: 0,
        errorCode: 0,
        producerId: this.#lastProducerId,
        producerEpoch: 0,
      };
    },
  );

  readonly #metadata = script(
    decodeMetadataRequest,
    encodeMetadataResponse,
    ({ topics }: MetadataRequest) => ({
      brokers: Array.from({ length: this.#brokerCount }, (_, index) => ({
        nodeId: index + 1,
        host: `broker${index + 1}`,
        port: 9092,
      })),
      clusterId: "scripted",
      controllerId: 1,
      topics: (topics?.map(({ name }) => name ?? "") ?? [...this.topics.keys()]).map((name) => {
        const topic = this.topics.get(name);
        return {
          errorCode: codeOf(
            topic === undefined ? "UNKNOWN_TOPIC_OR_PARTITION" : (topic.error ?? "NONE"),
          ),
          name,
          topicId: topic?.topicId ?? TOPIC_ID,
          partitions: (topic?.leaders ?? []).map((leaderId, partitionIndex) => ({
            errorCode: 0,
            partitionIndex,
            leaderId,
            leaderEpoch: 3,
            replicaNodes: [leaderId],
            isrNodes: [leaderId],
            offlineReplicas: [],
          })),
        };
      }),
    }),
  );
}
