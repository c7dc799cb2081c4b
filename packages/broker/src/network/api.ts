import type { ErrorName, Reader, Writer } from "@naru/protocol";
import type { Caller } from "../security/access.ts";
import type { Guard } from "../security/guard.ts";
import type { Need } from "../security/needs.ts";
import type { DeferredResponse } from "./deferred-response.ts";
import type { SaslAuthenticator } from "./sasl-authenticator.ts";

/**
 * One API of the broker: its key, the versions it serves, and how a request becomes a response.
 *
 * Memory: `decode` copies strings, but byte fields (records, metadata of a member) are views into
 * the frame, which is valid until `handle` returns. An asynchronous handler must copy the byte
 * fields that it still needs before it returns.
 */
export interface Api<Request, Response> {
  readonly key: number;
  readonly name: string;
  /** The versions that are served. Like Apache Kafka, any other version ends the connection. */
  readonly minVersion: number;
  readonly maxVersion: number;
  /**
   * The lowest version in ApiVersions, when it is below the lowest served one: Produce is
   * advertised from 0.
   */
  readonly advertisedMinVersion?: number;
  /** What Apache Kafka does in these versions and we do not, in sentences for the documentation. */
  readonly gaps?: readonly string[];
  /** The permissions that a sender needs, in the order in which they are checked. */
  readonly needs: readonly Need<Request>[];
  /** Tells brokers from clients, where both send this API. Brokers have no quota of time. */
  isFromNode?(request: Request): boolean;
  decode(reader: Reader, version: number): Request;
  handle(request: Request, context: RequestContext): EventualResponse<Response>;
  encode(writer: Writer, response: Response, version: number): void;
  /**
   * The whole response with every item failed, for an exception after decoding. Without it (or when
   * it returns undefined) the connection is closed.
   */
  failed?(request: Request, error: ErrorName, message: string | null): Response | undefined;
  /** Lets metrics skip the generic search for error codes in the responses of a frequent API. */
  hasErrors?(response: Response): boolean;
  /** Whether another pipelined request of the connection may begin before this one is answered. */
  readonly pipelined?: boolean;
  /**
   * The response, in the format of version 0, to a version that is not served. Only ApiVersions has
   * one: a client asks it before it knows what the broker speaks.
   */
  unsupportedVersion?(): Response;
}

/**
 * What a handler returns: the response; undefined when none is sent (acks=0); a promise only when
 * the response must wait for something.
 */
export type EventualResponse<Response> =
  | Response
  | undefined
  | Promise<Response | undefined>
  | DeferredResponse<Response>;

/** An API of any request and response, as tables hold it. */
// oxlint-disable-next-line typescript/no-explicit-any -- argument and result: only any fits.
export type AnyApi = Api<any, any>;

/** The request's connection and header, for handlers. One object a request: it may be kept. */
export interface RequestContext extends Caller {
  readonly apiVersion: number;
  readonly correlationId: number;
  /** The client id as the request has it. Apache Kafka treats null and "" as the same client. */
  readonly clientId: string | null;
  readonly clientHost: string;
  readonly listenerName: string;
  /** `localHost:localPort-remoteHost:remotePort-index`, as Apache Kafka logs it. */
  readonly connectionId: string;
  readonly principal: string;
  readonly guard: Guard;
  /** undefined on a PLAINTEXT listener. */
  readonly login?: SaslAuthenticator | undefined;
  /** The size of the request on the wire. */
  readonly sizeBytes: number;
  /** Set by a handler whose client is over a quota: the connection is not read for so long. */
  throttleMs: number;
  /** Monotonic. */
  readonly receivedMs: number;
  /** What the client said in ApiVersions (KIP-511); kept for the connection. */
  readonly clientSoftware: ClientSoftware;
  /**
   * Calls back once this request's response has been handed to the operating system or is lost with
   * the connection: when memory that the response refers to may be used again.
   */
  onSent(callback: () => void): void;
  /**
   * Calls back when the connection ends while this request waits: a waiting Fetch can then be
   * dropped.
   */
  onClosed(callback: () => void): void;
  /** Calls back when the connection ends, even after the response. Call it once per connection. */
  onDisconnected(callback: () => void): void;
  /**
   * Holds later requests of the connection until this one is answered, for a pipelined request that
   * must not be overtaken.
   */
  holdLaterRequests(): void;
  /** Ends the connection after what is queued; `reason` goes to the log. */
  closeConnection(reason: string): void;
}

/** Name and version of the client library; "unknown" until it says. */
export interface ClientSoftware {
  name: string;
  version: string;
}
