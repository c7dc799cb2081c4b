// Fixtures for the API tests: a broker stub with configurable metadata, and a function that calls
// an API through the codecs of a given version.
import type { ApiCall } from "@naru/connection";
import { Reader, Writer } from "@naru/protocol";
import { silentLogger, type Clock } from "@naru/runtime";
import { SimulatedClock } from "@naru/runtime/simulated";

import type { ControllerChannel } from "../controller/controller-channel.ts";
import {
  scriptedController,
  type ScriptedResponses,
} from "../controller/scripted-controller.fixture.ts";
import type { BrokerImage } from "../metadata/brokers-image.ts";
import { resolveBrokerConfig } from "../config/broker-config.ts";
import { emptyLayers } from "../config/config-layers.ts";
import { emptyImage, type MetadataImage } from "../metadata/metadata-image.ts";
import type { PartitionImage } from "../metadata/partition-image.ts";
import { SortedMap } from "../metadata/sorted-map.ts";
import { fullAccess } from "../security/access.ts";
import { allowAllGuard } from "../security/guard.ts";
import type { ApiBroker } from "./api-broker.ts";
import { RootLogger } from "./root-logger.ts";
import type { AnyApi, RequestContext } from "./api.ts";

/** The part of `ApiBroker` that the cluster, topic and configuration APIs use. */
type ClusterBroker = Pick<
  ApiBroker,
  | "nodeId"
  | "clusterId"
  | "logger"
  | "controller"
  | "image"
  | "advertisedImage"
  | "kraftVersion"
  | "config"
  | "configLayers"
  | "checkStores"
  | "logDirs"
>;

export interface TestBroker extends ClusterBroker {
  readonly clock: Clock;
  metadata: MetadataImage;
  settings: Map<string, string>;
  readonly calls: string[];
}

/**
 * Creates the only broker of a cluster, with id 1. Its controller records requests in `calls` and
 * replies from `responses`.
 */
export function testBroker(responses: ScriptedResponses = {}): TestBroker {
  const calls: string[] = [];
  const scripted = scriptedController(responses);
  const controller: ControllerChannel = {
    ...scripted,
    request: (call, draft) => {
      calls.push(`${call.api.name} ${JSON.stringify(draft)}`);
      return scripted.request(call, draft);
    },
  };
  const broker: TestBroker = {
    nodeId: 1,
    clusterId: "test-cluster",
    clock: new SimulatedClock(),
    logger: new RootLogger(silentLogger),
    controller,
    metadata: withBroker(emptyImage, { id: 1 }),
    settings: new Map(),
    calls,
    image: () => broker.metadata,
    advertisedImage: () => broker.metadata,
    kraftVersion: () => 1,
    config: () => resolveBrokerConfig(broker.configLayers()),
    configLayers: () => ({ ...emptyLayers, staticConfig: broker.settings }),
    logDirs: () => [],
    checkStores: () => undefined,
  };
  return broker;
}

export function withBroker(
  image: MetadataImage,
  broker: Partial<BrokerImage> & { readonly id: number },
): MetadataImage {
  const { id } = broker;
  const endpoint = { name: "PLAINTEXT", host: `host${id}`, port: 9_090 + id, securityProtocol: 0 };
  const whole: BrokerImage = {
    epoch: 1,
    incarnationId: "AAAAAAAAAAAAAAAAAAAAAA",
    endpoints: [endpoint],
    features: [],
    rack: null,
    fenced: false,
    inControlledShutdown: false,
    directories: [],
    cordonedDirectories: null,
    unknownTags: [],
    ...broker,
  };
  return { ...image, brokers: image.brokers.set(id, whole) };
}

/** A topic id made of one letter: `topicId("a")`. */
export function topicId(letter: string): string {
  return `${letter.repeat(21)}A`;
}

/** Adds a topic to an image. Its id is the `topicId` of its first letter. */
export function withTopic(
  image: MetadataImage,
  name: string,
  partitions: readonly Partial<PartitionImage>[],
): MetadataImage {
  let map = SortedMap.empty<number, PartitionImage>();
  for (const [index, partition] of partitions.entries()) {
    map = map.set(index, { ...onePartition, ...partition });
  }
  const id = topicId(name[0] ?? "x");
  return { ...image, topics: image.topics.with({ name, id, partitions: map, unknownTags: [] }) };
}

const onePartition: PartitionImage = {
  replicas: [1],
  isr: [1],
  directories: ["AAAAAAAAAAAAAAAAAAAAAA"],
  removing: [],
  adding: [],
  leader: 1,
  leaderRecoveryState: "RECOVERED",
  leaderEpoch: 3,
  partitionEpoch: 5,
  elr: [],
  lastKnownElr: [],
  unknownTags: [],
};

/** Calls an API, encoding and decoding both the request and the response in the given version. */
export async function call<RequestDraft, Response>(
  api: AnyApi,
  codec: ApiCall<RequestDraft, Response>,
  { version, request }: { readonly version: number; readonly request: RequestDraft },
): Promise<Response> {
  const writer = new Writer();
  codec.encode(writer, request, version);
  const decoded: unknown = api.decode(new Reader(writer.toBytes()), version);
  let handled: unknown;
  try {
    handled = await api.handle(decoded, testContext(version));
  } catch (error) {
    const code = (error as { code?: string }).code ?? "UNKNOWN_SERVER_ERROR";
    handled = api.errorResponse?.(decoded, code as never, (error as Error).message);
  }
  api.encode(writer, handled, version);
  const reader = new Reader(writer.toBytes());
  const response = codec.decode(reader, version);
  if (reader.remaining > 0)
    throw new Error(`${reader.remaining} bytes of the response are left over`);
  return response;
}

export function testContext(apiVersion: number): RequestContext {
  return {
    apiVersion,
    correlationId: 7,
    clientId: "test",
    clientHost: "127.0.0.1",
    listenerName: "PLAINTEXT",
    connectionId: "test",
    principal: "User:ANONYMOUS",
    apiName: "Test",
    access: fullAccess,
    guard: allowAllGuard,
    sizeBytes: 0,
    throttleMs: 0,
    receivedMs: 0,
    clientSoftware: { name: "unknown", version: "unknown" },
    onSent() {},
    onClosed() {},
    holdLaterRequests() {},
    onDisconnected() {},
    closeConnection() {},
  };
}
