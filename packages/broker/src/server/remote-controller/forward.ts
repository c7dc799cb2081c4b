import { chooseVersion, type ApiCall, type BrokerConnection } from "@naru/connection";
import {
  errorByCode,
  ProtocolError,
  Reader,
  requestHeaderVersion,
  responseHeaderVersion,
  Writer,
} from "@naru/protocol";
import { encodeDefaultPrincipalData } from "@naru/protocol/messages/default-principal-data";
import { envelopeCall } from "@naru/protocol/messages/envelope";
import { encodeRequestHeader } from "@naru/protocol/messages/request-header";
import { decodeResponseHeader } from "@naru/protocol/messages/response-header";
import type { RequestOrigin } from "../../controller/controller-channel.ts";
import { ADDED_LOOPBACK_TAG } from "../../security/added-loopback.ts";
import { addressBytes } from "../../security/addresses.ts";

const PRINCIPAL_VERSION = 0;

/** Forwards a request to the controller in an Envelope, with the client's identity (KIP-590). */
export async function forward<RequestDraft, Response>(
  connection: BrokerConnection,
  call: ApiCall<RequestDraft, Response>,
  draft: RequestDraft,
  {
    origin,
    host,
    timeoutMs,
  }: { readonly host: string; readonly origin: RequestOrigin; readonly timeoutMs: number },
): Promise<Response> {
  const newest = chooseVersion(call.api, connection.versions);
  if (newest === undefined) {
    const message = `The controller does not support ${call.api.name}. Upgrade the controllers.`;
    throw new ProtocolError("UNSUPPORTED_VERSION", message);
  }
  // Keep the client's version, which determines the request's fields and semantics.
  const version = Math.min(origin.apiVersion ?? newest, newest);
  const writer = new Writer();
  const header = {
    requestApiKey: call.api.key,
    requestApiVersion: version,
    correlationId: 0,
    clientId: origin.clientId,
  };
  encodeRequestHeader(writer, header, requestHeaderVersion(call.api, version));
  call.encode(writer, draft, version);

  const envelope = {
    requestData: Buffer.concat(writer.finish()),
    requestPrincipal: principalBytes(origin),
    clientHostAddress: addressBytes(host),
  };
  const { responseData, errorCode } = await connection.request(envelopeCall, envelope, {
    timeoutMs,
  });
  if (errorCode !== 0 || responseData === null) {
    const error = errorByCode(errorCode);
    throw new ProtocolError(error, `The controller rejected ${call.api.name} with ${error}.`);
  }
  const reader = new Reader(responseData);
  decodeResponseHeader(reader, responseHeaderVersion(call.api, version));
  return call.decode(reader, version);
}

function principalBytes({ principal, isOnAddedLoopback = false }: RequestOrigin): Uint8Array {
  const colon = principal.indexOf(":");
  const writer = new Writer();
  writer.int16(PRINCIPAL_VERSION);
  const data = {
    type: principal.slice(0, colon),
    name: principal.slice(colon + 1),
    tokenAuthenticated: false,
    unknownTaggedFields: isOnAddedLoopback
      ? [{ tag: ADDED_LOOPBACK_TAG, data: new Uint8Array() }]
      : [],
  };
  encodeDefaultPrincipalData(writer, data, PRINCIPAL_VERSION);
  return Buffer.concat(writer.finish());
}
