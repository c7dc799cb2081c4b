// Envelope, api key 58, version 0: a request that a broker forwards for its client (KIP-590).
import { codeOf, Reader, Writer, type ErrorName } from "@naru/protocol";
import {
  decodeDefaultPrincipalData,
  type DefaultPrincipalData,
} from "@naru/protocol/messages/default-principal-data";
import {
  decodeEnvelopeRequest,
  encodeEnvelopeResponse,
  type EnvelopeRequest,
  type EnvelopeResponseDraft,
} from "@naru/protocol/messages/envelope";
import { DeferredResponse } from "../../network/deferred-response.ts";
import { RequestDispatch, type RequestTable } from "../../network/request-dispatch.ts";
import {
  ADDED_LOOPBACK_TAG,
  IPV6_LOOPBACK,
  type ClientAddress,
} from "../../security/added-loopback.ts";
import { addressText, javaAddress } from "../../security/addresses.ts";
import { onCluster } from "../../security/required-acls.ts";
import type { Api, EventualResponse, RequestContext } from "../api.ts";
import type { ApiController } from "./api-controller.ts";

/** Handles requests forwarded by brokers. `table` contains the APIs that may be forwarded. */
export function envelopeApi(
  { clock, logger }: Pick<ApiController, "clock" | "logger">,
  table: RequestTable,
): Api<EnvelopeRequest, EnvelopeResponseDraft> {
  const dispatch = new RequestDispatch({
    clock,
    logger,
    table,
    onBug: (error) => logger.error(`A forwarded request failed: ${error.message}`),
  });

  return {
    key: 58,
    name: "Envelope",
    minVersion: 0,
    maxVersion: 0,
    requiredAcls: [onCluster("CLUSTER_ACTION")],
    decode: decodeEnvelopeRequest,
    handle: (request, context) => handleEnvelope(request, context, dispatch),
    encode: encodeEnvelopeResponse,
    errorResponse: (_request, error) => errorResponse(error),
  };
}

function errorResponse(error: ErrorName): EnvelopeResponseDraft {
  return { responseData: null, errorCode: codeOf(error) };
}

function handleEnvelope(
  request: EnvelopeRequest,
  context: RequestContext,
  dispatch: RequestDispatch,
): EventualResponse<EnvelopeResponseDraft> {
  const sender = principalOf(request.requestPrincipal);
  if (sender === undefined) return errorResponse("PRINCIPAL_DESERIALIZATION_FAILURE");

  const principal = `${sender.type}:${sender.name}`;
  const deferredResponse = new DeferredResponse<EnvelopeResponseDraft>();
  const { listenerName, connectionId, clientSoftware, guard } = context;
  const address = clientAddressOf(request, sender);
  // Copied, because the envelope's frame buffer is reused after this function returns.
  dispatch.handleFrame(new Uint8Array(request.requestData), {
    ...address,
    guard,
    access: guard.accessOf(principal, address),
    listenerName,
    connectionId,
    clientSoftware,
    principal,
    closeConnection: () => deferredResponse.resolve(errorResponse("INVALID_REQUEST")),
    reject: () => deferredResponse.resolve(errorResponse("INVALID_REQUEST")),
    begin: () => {},
    respond: (_request, write) => {
      const writer = new Writer();
      write?.(writer);
      deferredResponse.resolve({ responseData: concatBytes(writer.finish()), errorCode: 0 });
    },
  });
  return deferredResponse;
}

function clientAddressOf(request: EnvelopeRequest, sender: DefaultPrincipalData): ClientAddress {
  return sender.unknownTaggedFields.some(({ tag }) => tag === ADDED_LOOPBACK_TAG)
    ? { clientHost: javaAddress(IPV6_LOOPBACK), isOnAddedLoopback: true }
    : { clientHost: addressText(request.clientHostAddress) };
}

/** Decodes `int16 version | DefaultPrincipalData`, Kafka's default principal format. */
function principalOf(bytes: Uint8Array | null): DefaultPrincipalData | undefined {
  if (bytes === null) return undefined;
  try {
    const reader = new Reader(bytes);
    return decodeDefaultPrincipalData(reader, reader.int16("version"));
  } catch {
    return undefined;
  }
}

function concatBytes(chunks: readonly Uint8Array[]): Uint8Array {
  if (chunks.length === 1) return chunks[0]!;
  const bytes = new Uint8Array(chunks.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const chunk of chunks) {
    bytes.set(chunk, at);
    at += chunk.length;
  }
  return bytes;
}
