import {
  isDecodeError,
  Reader,
  type Writer,
  type ApiError,
  errorByCode,
  apiByKey,
  requestHeaderVersion,
  responseHeaderVersion,
} from "@naru/protocol";
import { AssertionError, type Clock, isAssertionError, type Logger } from "@naru/runtime";

import { CLUSTER_NAME } from "../security/acl-codes.ts";
import { missingAclError } from "../security/required-acls.ts";
import type { AnyApi, RequestContext } from "./api.ts";
import { DeferredResponse } from "./deferred-response.ts";
import { failureOf } from "./handler-failure.ts";
import { readClientId, readHeaderPrefix, type RequestHeaderPrefix } from "./request-header.ts";
import { InFlightRequest, type RequestOrigin } from "./in-flight-request.ts";
import { forEachErrorCode } from "./response-errors.ts";

/** Looks up the supported APIs. */
export interface RequestTable {
  find(apiKey: number): AnyApi | undefined;
}

/** The part of a connection that the dispatch uses. */
export interface Requester extends RequestOrigin {
  /** Closes the connection immediately and logs the reason. */
  reject(reason: string): void;
  /** Mutes the connection for this long. For a forwarded request, the broker does it instead. */
  throttle?(delayMs: number): void;
  /** Registers a request with a deferred response. Later responses are queued behind it. */
  begin(request: InFlightRequest): void;
  /** Writes the response, or queues it behind earlier ones. `write` is undefined for acks=0. */
  respond(request: InFlightRequest, write: ((writer: Writer) => void) | undefined): void;
}

/** A decoded request with its API. */
export interface ObservedCall {
  readonly api: AnyApi;
  readonly body: unknown;
  readonly request: InFlightRequest;
  /** Set by the observer to the time at which the handler deferred its response. */
  deferredMs: number | undefined;
}

/** Measures requests. */
export interface RequestObserver {
  /** Called when a handler has returned and its response is not ready yet. */
  onDeferred(call: ObservedCall): void;
  /** Called when the response is ready. It is undefined for a request without one. */
  onCompleted(call: ObservedCall, response: unknown): void;
}

export interface DispatchOptions {
  readonly observer?: RequestObserver | undefined;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly table: RequestTable;
  /** Called when an invariant is broken. The broker must then stop. */
  onBug(error: AssertionError): void;
}

/** Dispatches a frame: parses the header, decodes the request, runs the handler and responds. */
export class RequestDispatch {
  readonly #options: DispatchOptions;
  requestCount = 0;

  constructor(options: DispatchOptions) {
    this.#options = options;
  }

  /** Returns whether requests for this API may start while earlier ones are in flight. */
  isPipelined(apiKey: number): boolean {
    return this.#options.table.find(apiKey)?.pipelined === true;
  }

  handleFrame(frame: Uint8Array, requester: Requester): void {
    this.requestCount += 1;
    const reader = new Reader(frame, { keepsClass: true });
    const headerPrefix = readHeaderPrefix(reader);
    const receivedMs = this.#options.clock.monotonicMs();
    if (requester.authenticator?.admitOrClose(headerPrefix, receivedMs) === false) return;

    const api = this.#options.table.find(headerPrefix.apiKey);
    if (api === undefined) {
      requester.reject(
        `sent a request with API key ${headerPrefix.apiKey}, which is not supported`,
      );
      return;
    }
    if (headerPrefix.apiVersion < api.minVersion || headerPrefix.apiVersion > api.maxVersion) {
      this.#handleUnsupportedVersion(api, headerPrefix, requester);
      return;
    }

    let clientId: string | null;
    let body: unknown;
    try {
      clientId = readClientId(reader, headerVersions(headerPrefix).request);
      body = api.decode(reader, headerPrefix.apiVersion);
    } catch (error) {
      if (!isDecodeError(error)) throw error;
      const reason = error.message.replace(/\.$/, "");
      requester.reject(`sent a malformed ${api.name} request: ${reason}`);
      return;
    }

    const request = new InFlightRequest(requester, {
      apiName: api.name,
      apiVersion: headerPrefix.apiVersion,
      correlationId: headerPrefix.correlationId,
      sizeBytes: frame.length,
      clientId,
      receivedMs,
      pipelined: api.pipelined === true,
    });
    this.#handle({ api, headerPrefix, body, request, requester, deferredMs: undefined });
  }

  #handleUnsupportedVersion(
    api: AnyApi,
    headerPrefix: RequestHeaderPrefix,
    requester: Requester,
  ): void {
    const response = api.unsupportedVersion?.();
    if (response === undefined) {
      const supported = `${api.minVersion} to ${api.maxVersion}`;
      requester.reject(
        `sent a ${api.name} request of version ${headerPrefix.apiVersion}, but the supported versions are ${supported}`,
      );
      return;
    }

    const request = new InFlightRequest(requester, {
      apiName: api.name,
      apiVersion: 0,
      correlationId: headerPrefix.correlationId,
      sizeBytes: 0,
      clientId: null,
      receivedMs: this.#options.clock.monotonicMs(),
      pipelined: false,
    });
    const v0 = { ...headerPrefix, apiVersion: 0 };
    const call = {
      api,
      headerPrefix: v0,
      body: undefined,
      request,
      requester,
      deferredMs: undefined,
    };
    this.#respond(call, response);
  }

  #handle(call: Call): void {
    const { api, request, requester } = call;

    let result: unknown;
    try {
      const denial = missingAclError(api.requiredAcls, call.body, request);
      result =
        denial === undefined ? api.handle(call.body, request) : this.#errorResponse(call, denial);
    } catch (error) {
      result = this.#handleException(call, error);
    }

    if (requester.guard.quotas.isActive) {
      call.requestThrottleMs = this.#chargeRequestQuota(call, request.receivedMs);
      // Mute now, or pipelined requests could start before the throttled response is sent.
      requester.throttle?.(request.throttleMs);
    }

    if (result instanceof DeferredResponse) {
      this.#defer(call);
      result.whenSettled(
        (response: unknown) => this.#respond(call, response),
        (error) => this.#respond(call, this.#handleException(call, error)),
      );
    } else if (result instanceof Promise) {
      this.#defer(call);
      result.then(
        (response: unknown) => this.#respond(call, response),
        (error: unknown) => this.#respond(call, this.#handleException(call, error)),
      );
    } else {
      this.#respond(call, result);
    }
  }

  #defer(call: Call): void {
    call.requester.begin(call.request);
    this.#options.observer?.onDeferred(call);
  }

  /** Charges the time since `sinceMs` to `request_percentage`, and returns the throttle time. */
  #chargeRequestQuota({ api, body, request }: Call, sinceMs: number): number {
    const { access, guard, authenticator } = request;
    const isFromBroker =
      api.requiredAcls.some(({ operation }) => operation === "CLUSTER_ACTION") &&
      api.isFromBroker?.(body) !== false &&
      access.allows("CLUSTER_ACTION", "CLUSTER", CLUSTER_NAME);
    if (isFromBroker || authenticator?.isAuthenticated === false) return 0;

    const nowMs = this.#options.clock.monotonicMs();
    return guard.quotas.recordBusyTime(request, nowMs - sinceMs, nowMs);
  }

  #respond(call: Call, response: unknown): void {
    const { api, headerPrefix, request, requester } = call;
    const { observer, logger, clock } = this.#options;

    observer?.onCompleted(call, response);
    if (logger.level === "debug")
      logger.debug(describeRequest(call, response, clock.monotonicMs()));

    if (response === undefined) {
      requester.respond(request, undefined);
      return;
    }

    const hasQuotas = requester.guard.quotas.isActive;
    const body = hasQuotas ? applyThrottle(call, response as object) : response;
    requester.respond(request, (writer) => {
      const startMs = hasQuotas ? this.#options.clock.monotonicMs() : 0;
      writer.int32(headerPrefix.correlationId);
      // No tagged fields.
      if (headerVersions(headerPrefix).response === 1) writer.uvarint(0);
      api.encode(writer, body, headerPrefix.apiVersion);
      if (hasQuotas) this.#chargeRequestQuota(call, startMs);
    });
  }

  /**
   * Returns the error response for an exception after decoding, or undefined if the connection was
   * closed instead.
   */
  #handleException(call: Call, error: unknown): unknown {
    if (isAssertionError(error)) this.#options.onBug(error);

    const { api, requester } = call;
    const failure = failureOf(error);
    if (failure.isUnexpected) {
      this.#options.logger.error(
        `${api.name} from ${requester.connectionId}: the handler failed: ${failure.stack}`,
      );
    }

    return this.#errorResponse(call, failure);
  }

  #errorResponse({ api, body, requester }: Call, failure: ApiError): unknown {
    const response = api.errorResponse?.(body, failure.error, failure.message);
    if (response === undefined)
      requester.closeConnection(`no response could be sent for ${api.name}`);
    return response;
  }
}

/** Adds the throttle time to a response, and mutes the connection for that long (KIP-219). */
function applyThrottle(
  { request, requester, requestThrottleMs = 0 }: Call,
  response: { throttleTimeMs?: number },
): object {
  const throttleTimeMs = Math.max(
    response.throttleTimeMs ?? 0,
    request.throttleMs,
    requestThrottleMs,
  );
  requester.throttle?.(throttleTimeMs);
  return throttleTimeMs === 0 ? response : { ...response, throttleTimeMs };
}

interface Call extends ObservedCall {
  /** The throttle time from `request_percentage`. Not applied to requests without a response. */
  requestThrottleMs?: number;
  readonly headerPrefix: RequestHeaderPrefix;
  readonly requester: Requester;
}

/** Returns the log message for a completed request. It omits the body, which may hold secrets. */
function describeRequest(
  { api, request }: { readonly api: AnyApi; readonly request: RequestContext },
  response: unknown,
  nowMs: number,
): string {
  const errors = new Set<string>();
  forEachErrorCode(api, response, (code) => errors.add(errorByCode(code)));
  return (
    `Completed ${api.name} v${request.apiVersion} in ${(nowMs - request.receivedMs).toFixed(2)} ms: ` +
    `errors=${[...errors].join() || "NONE"} bytes=${request.sizeBytes} ` +
    `correlationId=${request.correlationId} connection=${request.connectionId} ` +
    `principal=${JSON.stringify(request.principal)} clientId=${JSON.stringify(request.clientId)}`
  );
}

/** Returns the request and response header versions, which determine if there are tagged fields. */
function headerVersions(headerPrefix: RequestHeaderPrefix): { request: 1 | 2; response: 0 | 1 } {
  const api = apiByKey(headerPrefix.apiKey);
  if (api === undefined) return { request: 1, response: 0 };
  return {
    request: requestHeaderVersion(api, headerPrefix.apiVersion),
    response: responseHeaderVersion(api, headerPrefix.apiVersion),
  };
}
