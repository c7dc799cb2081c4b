/**
 * A proxy that makes a Naru broker imitate an older Apache Kafka release.
 *
 * It advertises the release's API versions, and closes the connection on a newer request. Feature
 * levels and topic IDs are hidden until every broker of the cluster supports them. Everything else,
 * including validation and error codes, remains Naru's behaviour.
 */
import { once } from "node:events";
import * as net from "node:net";
import { FrameCollector } from "@naru/connection";
import {
  apiByKey,
  apis,
  codeOf,
  Reader,
  responseHeaderVersion,
  Writer,
  ZERO_UUID,
  type ApiDefinition,
} from "@naru/protocol";
import {
  decodeApiVersionsResponse,
  encodeApiVersionsResponse,
  type ApiVersionsResponse,
} from "@naru/protocol/messages/api-versions";
import { decodeMetadataResponse, encodeMetadataResponse } from "@naru/protocol/messages/metadata";
import { isAtLeast, maxVersionIn, NEWEST, OLDEST } from "./releases.ts";

const TOPIC_IDS_SINCE = "2.8";
const FEATURES_SINCE: Readonly<Record<string, string>> = {
  "metadata.version": "3.3",
  "kraft.version": "3.9",
  "group.version": "4.0",
  "transaction.version": "4.0",
  "eligible.leader.replicas.version": "4.0",
  "share.version": "4.1",
};
/** Earlier releases have these APIs as a preview that is disabled by default. */
const ENABLED_SINCE: Readonly<Record<string, string>> = {
  ConsumerGroupHeartbeat: "4.0",
  ConsumerGroupDescribe: "4.0",
};
const CORRELATION_ID_BYTES = 4;

interface ProxyOptions {
  readonly port: number;
  readonly brokerPort: number;
  readonly release: string;
  /** Returns whether every broker of the cluster has at least this release. */
  readonly isClusterAtLeast: (release: string) => boolean;
  /** Called for a request that the release does not support. */
  readonly onRejected: (request: string) => void;
}

interface Request {
  readonly api: ApiDefinition;
  readonly version: number;
}

/** Starts a proxy on loopback. Its connections close when the broker closes them. */
export async function startVersionProxy(options: ProxyOptions): Promise<net.Server> {
  const server = net.createServer({ noDelay: true }, (client) => forward(client, options));
  await once(server.listen(options.port, "127.0.0.1"), "listening");
  return server;
}

function forward(client: net.Socket, options: ProxyOptions): void {
  const broker = net.connect({ host: "127.0.0.1", port: options.brokerPort, noDelay: true });
  client.on("error", () => {}).on("close", () => broker.end());
  broker.on("error", () => {}).on("close", () => client.destroy());
  const inFlight = new Map<number, Request>();

  readFrames(client, (frame) => {
    const [api, version] = [apiByKey(frame.readInt16BE(0))!, frame.readInt16BE(2)];
    if (api === apis.ApiVersions || version <= maxVersion(options.release, api)) {
      inFlight.set(frame.readInt32BE(4), { api, version });
      writeFrame(broker, frame);
    } else {
      options.onRejected(`${api.name} version ${version} on Kafka ${options.release}`);
      client.destroy();
    }
  });

  readFrames(broker, (frame) => {
    const correlationId = frame.readInt32BE(0);
    writeFrame(client, imitate(frame, inFlight.get(correlationId)!, options));
    inFlight.delete(correlationId);
  });
}

function imitate(response: Buffer, { api, version }: Request, options: ProxyOptions): Buffer {
  const hidesTopicIds = api === apis.Metadata && !options.isClusterAtLeast(TOPIC_IDS_SINCE);
  if (api !== apis.ApiVersions && !hidesTopicIds) return response;

  const headerBytes = CORRELATION_ID_BYTES + responseHeaderVersion(api, version);
  const [reader, writer] = [new Reader(response.subarray(headerBytes)), new Writer()];
  const max = maxVersion(options.release, api);
  if (hidesTopicIds) {
    const metadata = decodeMetadataResponse(reader, version);
    const topics = metadata.topics.map((topic) => ({ ...topic, topicId: ZERO_UUID }));
    encodeMetadataResponse(writer, { ...metadata, topics }, version);
  } else if (version <= max) {
    const versions = capVersions(decodeApiVersionsResponse(reader, version), options);
    encodeApiVersionsResponse(writer, versions, version);
  } else {
    // The error has listed the supported ApiVersions versions since version 3 (KIP-511).
    const apiKeys = max < 3 ? [] : [{ apiKey: api.key, minVersion: 0, maxVersion: max }];
    encodeApiVersionsResponse(writer, { errorCode: codeOf("UNSUPPORTED_VERSION"), apiKeys }, 0);
  }
  return Buffer.concat([response.subarray(0, headerBytes), ...writer.finish()]);
}

function capVersions(response: ApiVersionsResponse, options: ProxyOptions): ApiVersionsResponse {
  const apiKeys = response.apiKeys.map((range) => ({
    ...range,
    maxVersion: Math.min(range.maxVersion, maxVersion(options.release, apiByKey(range.apiKey)!)),
  }));
  const isKnown = ({ name }: { readonly name: string }): boolean =>
    options.isClusterAtLeast(FEATURES_SINCE[name] ?? NEWEST);

  return {
    ...response,
    apiKeys: apiKeys.filter((range) => range.maxVersion >= range.minVersion),
    supportedFeatures: response.supportedFeatures.filter(isKnown),
    finalizedFeatures: response.finalizedFeatures.filter(isKnown),
  };
}

function maxVersion(release: string, { name }: ApiDefinition): number {
  return isAtLeast(release, ENABLED_SINCE[name] ?? OLDEST) ? maxVersionIn(release, name) : -1;
}

function readFrames(socket: net.Socket, onFrame: (frame: Buffer) => void): void {
  const frames = new FrameCollector((frame) => onFrame(Buffer.from(frame)));
  socket.on("data", (bytes: Buffer) => frames.add(bytes));
}

function writeFrame(socket: net.Socket, frame: Buffer): void {
  const size = Buffer.alloc(4);
  size.writeInt32BE(frame.length);
  socket.write(Buffer.concat([size, frame]));
}
