import { FrameCollector } from "@naru/connection";
import {
  apiByKey,
  apis,
  codeOf,
  Reader,
  requestHeaderVersion,
  responseHeaderVersion,
  Writer,
} from "@naru/protocol";
import { encodeApiVersionsResponse } from "@naru/protocol/messages/api-versions";
import { encodeMetadataResponse } from "@naru/protocol/messages/metadata";
import { decodeRequestHeader } from "@naru/protocol/messages/request-header";
import { encodeResponseHeader } from "@naru/protocol/messages/response-header";
import {
  decodeSaslAuthenticateRequest,
  encodeSaslAuthenticateResponse,
} from "@naru/protocol/messages/sasl-authenticate";
import {
  decodeSaslHandshakeRequest,
  encodeSaslHandshakeResponse,
} from "@naru/protocol/messages/sasl-handshake";
import type { Listener } from "@naru/runtime";
import { nodeRuntime } from "@naru/runtime/node";

const MECHANISM = "AWS_MSK_IAM";

/** Request handlers by API key. */
const handlers: Record<number, (request: Reader, response: Writer, version: number) => void> = {
  [apis.ApiVersions.key](_, response, version) {
    const apiKeys = Object.keys(handlers)
      .map(Number)
      .map((apiKey) => ({ apiKey, minVersion: 0, maxVersion: apiByKey(apiKey)!.maxStableVersion }));
    encodeApiVersionsResponse(response, { errorCode: 0, apiKeys }, version);
  },
  [apis.SaslHandshake.key](request, response, version) {
    const isOffered = decodeSaslHandshakeRequest(request, version).mechanism === MECHANISM;
    encodeSaslHandshakeResponse(
      response,
      {
        errorCode: codeOf(isOffered ? "NONE" : "UNSUPPORTED_SASL_MECHANISM"),
        mechanisms: [MECHANISM],
      },
      version,
    );
  },
  [apis.SaslAuthenticate.key](request, response, version) {
    const signedPayload = Buffer.from(
      decodeSaslAuthenticateRequest(request, version).authBytes,
    ).toString();
    const isKnown =
      /^\{.*"x-amz-credential":"KNOWN\/.*\}$/.test(signedPayload) &&
      signedPayload.includes('"host":"127.0.0.1"');
    const outcome = isKnown
      ? { errorCode: 0, errorMessage: null }
      : { errorCode: codeOf("SASL_AUTHENTICATION_FAILED"), errorMessage: "Access denied" };
    encodeSaslAuthenticateResponse(
      response,
      { ...outcome, authBytes: Buffer.from('{"version":"2020_10_22"}') },
      version,
    );
  },
  [apis.Metadata.key]: (_, response, version) =>
    encodeMetadataResponse(response, { brokers: [], controllerId: -1, topics: [] }, version),
};

/**
 * Starts a mock broker that implements Amazon MSK IAM authentication for the access key "KNOWN".
 */
export function startMockMsk(): Promise<Listener> {
  return nodeRuntime().network.listen({ host: "127.0.0.1", port: 0 }, (connection) => {
    const frames = new FrameCollector((frame) => connection.write(respond(frame)));
    return {
      receiveInto: () => frames.free,
      received: (bytes) => frames.add(bytes),
      drained() {},
      closed() {},
    };
  });
}

function respond(frame: Uint8Array): Uint8Array[] {
  const {
    requestApiKey,
    requestApiVersion: version,
    correlationId,
  } = decodeRequestHeader(new Reader(frame), 1);
  const [api, request, response] = [apiByKey(requestApiKey)!, new Reader(frame), new Writer()];
  decodeRequestHeader(request, requestHeaderVersion(api, version));
  const frameStart = response.beginFrame();
  encodeResponseHeader(response, { correlationId }, responseHeaderVersion(api, version));
  handlers[api.key]!(request, response, version);
  response.endFrame(frameStart);
  return response.finish();
}
