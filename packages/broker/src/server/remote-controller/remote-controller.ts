import type { ApiCall, BrokerConnection } from "@naru/connection";
import { chooseVersion } from "@naru/connection";
import {
  apis,
  errorByCode,
  ProtocolError,
  Reader,
  requestHeaderVersion,
  responseHeaderVersion,
  Writer,
} from "@naru/protocol";
import { apiCall } from "@naru/connection";
import { encodeDefaultPrincipalData } from "@naru/protocol/messages/default-principal-data";
import { decodeEnvelopeResponse, encodeEnvelopeRequest } from "@naru/protocol/messages/envelope";
import { encodeRequestHeader } from "@naru/protocol/messages/request-header";
import { decodeResponseHeader } from "@naru/protocol/messages/response-header";
import { controllerApiOf } from "../../controller/controller-apis.ts";
import { controllerCalls } from "../../controller/controller-calls.ts";
import type { ControllerChannel, RequestOrigin } from "../../controller/controller-channel.ts";
import { CLUSTER_METADATA_TOPIC } from "../../controller/create-topics.ts";
import type { MetadataDelta } from "../../metadata/metadata-delta.ts";
import type { MetadataImage } from "../../metadata/metadata-image.ts";
import { addressBytes } from "../../security/addresses.ts";
import { KeptConnection } from "../kept-connection.ts";
import type { ControllerAddress } from "./controller-address.ts";
import type { FollowedMetadata } from "./followed-metadata.ts";

const envelopeCall = apiCall(apis.Envelope, encodeEnvelopeRequest, decodeEnvelopeResponse);
const PRINCIPAL_VERSION = 0;

/**
 * A controller in another process, reached by Kafka's own requests. What clients ask for goes in an
 * Envelope, and is answered when this broker's metadata has the change.
 */
export class RemoteController implements ControllerChannel {
  readonly #metadata: FollowedMetadata;
  readonly #connection: KeptConnection;

  constructor(address: ControllerAddress, metadata: FollowedMetadata) {
    this.#metadata = metadata;
    this.#connection = new KeptConnection(async (signal) => {
      // A controller that is not followed must not decide anything for this broker either.
      await metadata.checked();
      return address.connect(signal);
    });
  }

  get image(): MetadataImage {
    return this.#metadata.image;
  }

  subscribe(listener: (delta: MetadataDelta) => void): () => void {
    return this.#metadata.subscribe(listener);
  }

  async request<RequestDraft, Response>(
    call: ApiCall<RequestDraft, Response>,
    draft: RequestDraft,
    origin?: RequestOrigin,
  ): Promise<Response> {
    const connection = await this.#connection.get();
    const response = await (origin === undefined
      ? connection.request(call, draft)
      : forward(connection, call, draft, origin));
    if (controllerApiOf(call).isPublished) await this.#untilApplied(connection);
    return response;
  }

  close(): void {
    this.#connection.close();
  }

  /** The answer names no offset: what was committed by now includes what it speaks of. */
  async #untilApplied(connection: BrokerConnection): Promise<void> {
    const partitions = [{ partitionIndex: 0 }];
    const { topics } = await connection.request(controllerCalls.describeQuorum, {
      topics: [{ topicName: CLUSTER_METADATA_TOPIC, partitions }],
    });
    await this.#metadata.applied(topics[0]?.partitions[0]?.highWatermark ?? 0);
  }
}

/** Sends a request as if the client had asked the controller itself (KIP-590). */
async function forward<RequestDraft, Response>(
  connection: BrokerConnection,
  call: ApiCall<RequestDraft, Response>,
  draft: RequestDraft,
  { principal, clientHost, clientId, apiVersion }: RequestOrigin,
): Promise<Response> {
  const newest = chooseVersion(call.api, connection.versions) ?? call.api.maxStableVersion;
  const version = Math.min(apiVersion ?? newest, newest);
  const writer = new Writer();
  const header = {
    requestApiKey: call.api.key,
    requestApiVersion: version,
    correlationId: 0,
    clientId,
  };
  encodeRequestHeader(writer, header, requestHeaderVersion(call.api, version));
  call.encode(writer, draft, version);
  const { responseData, errorCode } = await connection.request(envelopeCall, {
    requestData: Buffer.concat(writer.finish()),
    requestPrincipal: principalBytes(principal),
    clientHostAddress: addressBytes(clientHost),
  });
  if (errorCode !== 0 || responseData === null) {
    const error = errorByCode(errorCode);
    throw new ProtocolError(error, `The controller answered ${call.api.name} with ${error}.`);
  }
  const reader = new Reader(responseData);
  decodeResponseHeader(reader, responseHeaderVersion(call.api, version));
  return call.decode(reader, version);
}

function principalBytes(principal: string): Uint8Array {
  const colon = principal.indexOf(":");
  const writer = new Writer();
  writer.int16(PRINCIPAL_VERSION);
  const data = {
    type: principal.slice(0, colon),
    name: principal.slice(colon + 1),
    tokenAuthenticated: false,
  };
  encodeDefaultPrincipalData(writer, data, PRINCIPAL_VERSION);
  return Buffer.concat(writer.finish());
}
