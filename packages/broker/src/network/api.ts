import type { ErrorName, Reader, Writer } from "@naru/protocol";
import type { Caller } from "../security/access.ts";
import type { ClientAddress } from "../security/added-loopback.ts";
import type { Guard } from "../security/guard.ts";
import type { RequiredAcl } from "../security/required-acls.ts";
import type { DeferredResponse } from "./deferred-response.ts";
import type { SaslAuthenticator } from "./sasl-authenticator.ts";

/**
 * Definition of one Kafka API: its key, supported versions, codecs and handler.
 *
 * `decode` copies strings, but byte fields such as records and member metadata are views into the
 * frame buffer, which is valid only until `handle` returns. An asynchronous handler must copy any
 * byte fields that it needs before it returns.
 */
export interface Api<Request, Response> {
  readonly key: number;
  readonly name: string;
  /** The supported versions. As in Apache Kafka, any other version closes the connection. */
  readonly minVersion: number;
  readonly maxVersion: number;
  /**
   * The minimum version to advertise in ApiVersions, if it is lower than `minVersion`. Produce is
   * advertised from version 0.
   */
  readonly advertisedMinVersion?: number;
  /** Limitations compared with Apache Kafka, as sentences for the documentation. */
  readonly limitations?: readonly string[];
  /** The required ACLs, in the order in which they are checked. */
  readonly requiredAcls: readonly RequiredAcl<Request>[];
  /** Returns whether a broker sent the request. Brokers are exempt from the request time quota. */
  isFromBroker?(request: Request): boolean;
  decode(reader: Reader, version: number): Request;
  handle(request: Request, context: RequestContext): EventualResponse<Response>;
  encode(writer: Writer, response: Response, version: number): void;
  /**
   * Builds a response in which every item has failed, used for errors after decoding. If this is
   * absent or returns undefined, the connection is closed.
   */
  errorResponse?(request: Request, error: ErrorName, message: string | null): Response | undefined;
  /** Lets metrics skip the generic search for error codes in the responses of a frequent API. */
  hasErrors?(response: Response): boolean;
  /** Whether the connection may start another pipelined request while this one is in flight. */
  readonly pipelined?: boolean;
  /**
   * Returns the version 0 response to an unsupported version. Only ApiVersions defines this,
   * because clients send it before they know which versions the broker supports.
   */
  unsupportedVersion?(): Response;
}

/**
 * A handler's result: the response, undefined if none is sent (acks=0), or a promise or deferred
 * response if the request has to wait.
 */
export type EventualResponse<Response> =
  | Response
  | undefined
  | Promise<Response | undefined>
  | DeferredResponse<Response>;

/** An API with its request and response types erased, for use in tables. */
// oxlint-disable-next-line typescript/no-explicit-any -- invariant types, so unknown fails.
export type AnyApi = Api<any, any>;

/** A request's header and connection. It is created per request, so handlers may retain it. */
export interface RequestContext extends Caller, ClientAddress {
  readonly apiVersion: number;
  readonly correlationId: number;
  /** The client id from the request header. Apache Kafka treats null and "" as the same client. */
  readonly clientId: string | null;
  readonly listenerName: string;
  /** `localHost:localPort-remoteHost:remotePort-index`, as Apache Kafka logs it. */
  readonly connectionId: string;
  readonly principal: string;
  readonly guard: Guard;
  /** Undefined on a PLAINTEXT listener. */
  readonly authenticator?: SaslAuthenticator | undefined;
  /** The size of the request on the wire. */
  readonly sizeBytes: number;
  /** Set by a handler when a quota is exceeded. The connection is muted for this long. */
  throttleMs: number;
  /** Time at which the request was received, on the monotonic clock. */
  readonly receivedMs: number;
  /** The software that the client reported in ApiVersions (KIP-511), shared per connection. */
  readonly clientSoftware: ClientSoftware;
  /**
   * Calls back once the response has been passed to the operating system, or dropped because the
   * connection closed. Buffers that the response references can then be reused.
   */
  onSent(callback: () => void): void;
  /** Calls back if the connection closes while the request is pending, so it can be cancelled. */
  onClosed(callback: () => void): void;
  /** Calls back when the connection closes, even after the response. Use once per connection. */
  onDisconnected(callback: () => void): void;
  /**
   * Blocks later requests on the connection until this one completes, so that they cannot overtake
   * it. Only pipelined requests need this.
   */
  holdLaterRequests(): void;
  /** Closes the connection after sending the queued responses, and logs `reason`. */
  closeConnection(reason: string): void;
}

/** Name and version of the client library, or "unknown" until the client reports them. */
export interface ClientSoftware {
  name: string;
  version: string;
}
