import { diagnosticsChannel } from "@naru/runtime/node";
import { messageOf, scheduleExpiry, toError } from "@naru/runtime";
import type { Connection, NetworkError, Receiver, Timer } from "@naru/runtime";
import {
  apis,
  ClosedError,
  ConnectionError,
  isConnectionError,
  Reader,
  requestHeaderVersion,
  responseHeaderVersion,
  TimeoutError,
  Writer,
  type ApiDefinition,
} from "@naru/protocol";
import { encodeRequestHeader } from "@naru/protocol/messages/request-header";
import { decodeResponseHeader } from "@naru/protocol/messages/response-header";
import { chooseVersion, type ApiCall, type BrokerVersions } from "./api-call.ts";
import { connectionFailure, withBrokerAddress } from "./connection-errors.ts";
import type { BrokerAddress, ConnectionOptions, RequestOptions } from "./connection-options.ts";
import { FrameCollector } from "./frame-collector.ts";
import { RequestQueue, type SentRequest } from "./request-queue.ts";
import { authenticate, type SendRequest } from "./sasl/authenticate.ts";
import { withCurrentStores } from "./security/store-reload.ts";
import { encodingError, unsupportedApiError } from "./unsupported-version.ts";

/** As in the Java client, a session is renewed after 85% to 95% of its lifetime (KIP-368). */
const RENEWAL = { earliest: 0.85, spread: 0.1 };

/** Published on `node:diagnostics_channel` when a request succeeds or fails. */
export interface RequestMessage {
  /** host:port */
  readonly broker: string;
  readonly api: string;
  readonly version: number;
  readonly durationMs: number;
  readonly error: Error | undefined;
}

const channel = diagnosticsChannel<RequestMessage>("naru:connection:request");

interface PendingRequest {
  readonly name: string;
  readonly headerVersion: 0 | 1;
  /** Set only if a `RequestWatch` is configured. */
  readonly sent: SentRequest | undefined;
  readonly sentMs: number;
  readonly maxWaitMs: number;
  timer: Timer;
  /** For a request without a response. Called when the socket's write buffer has drained. */
  readonly onSent: (() => void) | undefined;
  readonly allocate: RequestOptions["allocate"];
  onResponse(reader: Reader): void;
  fail(error: Error): void;
}

/** Shared by all connections, so idle ones hold no buffer. Requests are encoded synchronously. */
const writer = new Writer();

/**
 * A connection to one broker. Requests are pipelined, and responses arrive in the same order. As in
 * Kafka's clients, a request timeout closes the connection, because later responses would be
 * blocked behind the missing one.
 */
export class BrokerConnection implements Receiver {
  readonly address: BrokerAddress;
  readonly #options: ConnectionOptions;
  readonly #frames = new FrameCollector(
    (frame) => this.#onResponse(frame),
    undefined,
    (bytes) => this.#inFlight.values().next().value?.allocate?.(bytes),
  );
  readonly #inFlight = new Map<number, PendingRequest>();
  readonly #usedApis = new Set<string>();
  readonly #queue: RequestQueue | undefined;
  #connection: Connection | undefined;
  #isAbandoned = false;
  #correlationId = 0;
  /** Requests held until authentication completes. Undefined if none is in progress. */
  #heldWrites: Uint8Array[][] | undefined;
  /** Aborts authentication when the connection closes, even while it waits for a token. */
  #abortLogin: ((error: Error) => void) | undefined;
  /** Whether the broker has responded to any request other than ApiVersions. */
  #hasResponded = false;
  #hasAuthenticated = false;
  #hasSentWithoutAcks = false;
  /** When the last request completed. */
  #idleSinceMs: number;
  /** When the last bytes arrived. */
  #receivedMs = Number.NEGATIVE_INFINITY;
  #renewAtMs = Number.POSITIVE_INFINITY;
  /** The broker mutes this connection until then, because a quota was exceeded (KIP-219). */
  #throttledUntilMs = Number.NEGATIVE_INFINITY;
  #error: Error | undefined;
  /** The versions that the broker supports. Empty until the ApiVersions response arrives. */
  versions: BrokerVersions = new Map();
  /** The shortest response time so far, which approximates the network's round-trip time. */
  fastestResponseMs: number = Number.POSITIVE_INFINITY;
  /** Called when the broker or the network closes the connection. */
  onLost: (() => void) | undefined;

  private constructor(address: BrokerAddress, options: ConnectionOptions) {
    this.address = address;
    this.#options = options;
    this.#idleSinceMs = options.runtime.clock.monotonicMs();
    const { maxInFlightRequests, watch } = options;
    if (maxInFlightRequests === undefined) return;
    this.#queue = new RequestQueue(maxInFlightRequests, (count) =>
      watch?.queueChanged(this.#name, count),
    );
  }

  /** Opens a connection. Rejects with a ConnectionError, or with the signal's reason if aborted. */
  static async connect(
    address: BrokerAddress,
    options: ConnectionOptions,
    signal?: AbortSignal,
  ): Promise<BrokerConnection> {
    const connection = new BrokerConnection(address, options);
    const { runtime, connectTimeoutMs: timeoutMs, addressRotation: rotation, logger } = options;
    const tls = options.tls && withCurrentStores(options.tls, logger);

    try {
      connection.#connection = await runtime.network.connect(
        { ...address, timeoutMs, rotation, signal, ...(tls === undefined ? {} : { tls }) },
        connection,
      );
    } catch (error) {
      signal?.throwIfAborted();
      const advice = "could not connect. Check that a Kafka broker is listening at this address.";
      throw connectionFailure(error, connection.#name, `${advice} ${messageOf(error)}`);
    }

    return connection;
  }

  /** False once the connection has failed or was closed. */
  get isOpen(): boolean {
    return this.#error === undefined;
  }

  /** Whether the connection was closed because a request timed out. */
  get hasTimedOut(): boolean {
    return this.#error?.name === "TimeoutError";
  }

  /** Whether `abandon` caused that timeout. */
  get isAbandoned(): boolean {
    return this.#isAbandoned;
  }

  /** Whether no request is waiting for a response. */
  get isIdle(): boolean {
    return this.#inFlight.size === 0;
  }

  /** Time since the last request completed, or 0 while one is in flight. */
  get idleMs(): number {
    return this.isIdle ? this.#options.runtime.clock.monotonicMs() - this.#idleSinceMs : 0;
  }

  /** How long the oldest request has waited without any bytes from the broker, or 0 if idle. */
  get silentMs(): number {
    const [oldest] = this.#inFlight.values();
    if (oldest === undefined) return 0;

    const sinceMs = Math.max(oldest.sentMs, this.#receivedMs, this.#throttledUntilMs);
    return Math.max(0, this.#options.runtime.clock.monotonicMs() - sinceMs);
  }

  /** The names of the APIs for which this connection has been used. */
  get usedApis(): ReadonlySet<string> {
    return this.#usedApis;
  }

  /** The part of `silentMs` that exceeds the time for which the broker may hold the request. */
  get overdueMs(): number {
    const [oldest] = this.#inFlight.values();
    return Math.max(0, this.silentMs - (oldest?.maxWaitMs ?? 0));
  }

  /** Sends a request in the highest version that both sides support, or in `options.version`. */
  request<RequestDraft, Response>(
    call: ApiCall<RequestDraft, Response>,
    request: RequestDraft,
    options: RequestOptions = {},
  ): Promise<Response> {
    if (this.#queue === undefined || options.isLogin === true)
      return this.#send(call, request, options);
    const queuedAtMs = this.#options.runtime.clock.nowMs();
    return this.#queue.run(() => this.#send(call, request, { ...options, queuedAtMs }));
  }

  #send<RequestDraft, Response>(
    call: ApiCall<RequestDraft, Response>,
    request: RequestDraft,
    options: RequestOptions,
  ): Promise<Response> {
    if (this.#renewAtMs < this.#options.runtime.clock.monotonicMs())
      void this.logIn().catch(() => {});
    const version = options.version ?? chooseVersion(call.api, this.versions);
    if (version === undefined)
      return Promise.reject(unsupportedApiError(this.#name, call.api, this.versions));
    if (this.#error !== undefined) return Promise.reject(this.#error);

    const correlationId = this.#correlationId;
    this.#correlationId = (this.#correlationId + 1) & 0x7fff_ffff;
    let chunks: Uint8Array[];
    try {
      chunks = this.#encodeFrame(call, { correlationId, version, request });
    } catch (error) {
      writer.reset();
      return Promise.reject(encodingError(this.#name, call.api, version, error));
    }
    if (this.#heldWrites === undefined || options.isLogin === true) this.#connection?.write(chunks);
    else this.#heldWrites.push(chunks);
    this.#usedApis.add(call.api.name);

    const response = new Promise<Response>((resolve, reject) => {
      const timeoutMs = options.timeoutMs ?? this.#options.requestTimeoutMs;
      const { clock } = this.#options.runtime;
      const sentMs = clock.monotonicMs();
      this.#inFlight.set(correlationId, {
        name: call.api.name,
        sentMs,
        maxWaitMs: options.maxWaitMs ?? 0,
        sent: this.#sentRequest(call.api, version, correlationId, options),
        headerVersion: responseHeaderVersion(call.api, version),
        timer: scheduleExpiry(clock, timeoutMs, () => this.#onTimeout(correlationId, timeoutMs)),
        onSent: options.isUnanswered === true ? () => resolve(undefined as Response) : undefined,
        allocate: options.allocate,
        onResponse: (reader) => {
          this.#idleSinceMs = clock.monotonicMs();
          this.fastestResponseMs = Math.min(this.fastestResponseMs, this.#idleSinceMs - sentMs);
          const result = call.decode(reader, version);
          this.#recordThrottle(result);
          resolve(result);
        },
        fail: reject,
      });
    });
    if (channel.hasSubscribers) this.#publishDiagnostics(response, call.api.name, version);
    return response;
  }

  /**
   * Authenticates if the options have credentials. Other requests wait meanwhile. The first request
   * near the end of a session starts a re-authentication.
   */
  async logIn(): Promise<void> {
    const { sasl, runtime, logger, connectTimeoutMs, requestTimeoutMs } = this.#options;
    const { loginTimeoutMs = connectTimeoutMs + requestTimeoutMs } = this.#options;
    const { renewLoginBeforeMs = Infinity } = this.#options;
    if (sasl === undefined) return;
    this.#renewAtMs = Number.POSITIVE_INFINITY;
    const heldWrites: Uint8Array[][] = [];
    this.#heldWrites = heldWrites;
    const beganMs = runtime.clock.monotonicMs();

    const onTimeout = (): void =>
      this.#fail(
        new TimeoutError(
          `${this.#name}: authentication did not complete within ${loginTimeoutMs} ms.`,
        ),
      );
    const timer = scheduleExpiry(runtime.clock, loginTimeoutMs, onTimeout);
    try {
      const sessionMs = await new Promise<number>((resolve, reject) => {
        this.#abortLogin = reject;
        const send: SendRequest = (call, request) => this.request(call, request, { isLogin: true });
        authenticate(sasl, runtime, send, this.address, logger).then(resolve, reject);
      });
      const lifetimeFraction = RENEWAL.earliest + runtime.random.next() * RENEWAL.spread;
      const renewAfterMs =
        renewLoginBeforeMs >= sessionMs
          ? sessionMs * lifetimeFraction
          : sessionMs - renewLoginBeforeMs;
      if (sessionMs > 0) this.#renewAtMs = beganMs + renewAfterMs;
    } catch (error) {
      this.#fail(this.#authenticationError(error));
      throw this.#error;
    } finally {
      timer.cancel();
    }

    this.#hasAuthenticated = true;
    this.#heldWrites = undefined;
    for (const chunks of heldWrites) this.#connection?.write(chunks);
  }

  /**
   * Makes a failed re-authentication retriable, because a broker also rejects valid credentials
   * whose principal has changed. Invalid credentials then fail on the next connection.
   */
  #authenticationError(cause: unknown): Error {
    if (!this.#hasAuthenticated && !isConnectionError(cause))
      return withBrokerAddress(cause, this.#name);
    const prefix = this.#hasAuthenticated ? "re-authentication failed: " : "";
    const broker = this.#name;
    return new ConnectionError(`${broker}: ${prefix}${messageOf(cause)}`, { cause, broker });
  }

  #sentRequest(
    { key: apiKey, name: apiName }: ApiDefinition,
    apiVersion: number,
    correlationId: number,
    { queuedAtMs }: RequestOptions,
  ): SentRequest | undefined {
    if (this.#options.watch === undefined) return undefined;
    const sentAtMs = this.#options.runtime.clock.nowMs();
    const createdAtMs = queuedAtMs ?? sentAtMs;
    return {
      broker: this.#name,
      apiKey,
      apiName,
      apiVersion,
      correlationId,
      createdAtMs,
      sentAtMs,
    };
  }

  /** Publishes the request's duration and error on the diagnostics channel. */
  #publishDiagnostics(response: Promise<unknown>, api: string, version: number): void {
    const { clock } = this.#options.runtime;
    const beganMs = clock.monotonicMs();
    const broker = this.#name;
    const end = (error: Error | undefined): void =>
      channel.publish({ broker, api, version, durationMs: clock.monotonicMs() - beganMs, error });
    response.then(
      () => end(undefined),
      (error: unknown) => end(toError(error)),
    );
  }

  /** Closes the connection, and rejects the requests in flight. */
  close(): void {
    this.#fail(new ClosedError(`${this.#name}: the connection was closed by the client.`));
  }

  /** Closes the connection as a request timeout does, without waiting for the timeout. */
  abandon(error: TimeoutError): void {
    this.#isAbandoned = true;
    this.#fail(error);
    this.#options.onRequestTimeout?.(this.address);
  }

  receiveInto(): Uint8Array | undefined {
    return this.#frames.free;
  }

  received(bytes: Uint8Array): void {
    this.#receivedMs = this.#options.runtime.clock.monotonicMs();
    try {
      this.#frames.add(bytes);
    } catch (error) {
      this.#fail(connectionFailure(error, this.#name, messageOf(error)));
    }
  }

  drained(): void {
    for (const [correlationId, { onSent, timer, sent }] of this.#inFlight) {
      if (onSent === undefined) continue;
      this.#inFlight.delete(correlationId);
      this.#hasSentWithoutAcks = true;
      this.#idleSinceMs = this.#options.runtime.clock.monotonicMs();
      timer.cancel();
      onSent();
      if (sent !== undefined) this.#options.watch?.answered(sent, 0);
    }
  }

  closed(error: NetworkError | undefined): void {
    if (this.isOpen) this.onLost?.();
    const reason = error === undefined ? this.#disconnectReason() : error.message;
    this.#fail(connectionFailure(error, this.#name, reason));
  }

  /** Describes the disconnect. Kafka disconnects an unauthenticated client without a response. */
  #disconnectReason(): string {
    const [first] = this.#inFlight.values();
    if (first === undefined || this.#hasResponded || this.#options.sasl !== undefined) {
      return "the broker closed the connection.";
    }
    return (
      `the broker closed the connection without responding to ${first.name}. The listener ` +
      "may require authentication (sasl) or TLS. The broker may also have stopped."
    );
  }

  get #name(): string {
    return `${this.address.host}:${this.address.port}`;
  }

  #encodeFrame<RequestDraft>(
    call: ApiCall<RequestDraft, unknown>,
    {
      correlationId,
      version,
      request,
    }: { correlationId: number; version: number; request: RequestDraft },
  ): Uint8Array[] {
    const frameStart = writer.beginFrame();
    encodeRequestHeader(
      writer,
      {
        requestApiKey: call.api.key,
        requestApiVersion: version,
        correlationId,
        clientId: this.#options.clientId,
      },
      requestHeaderVersion(call.api, version),
    );
    call.encode(writer, request, version);

    writer.endFrame(frameStart);
    return writer.finish();
  }

  #onResponse(frame: Uint8Array): void {
    const reader = new Reader(frame);
    // The correlation id is first in every header version. Its request gives the actual version.
    const correlationId = decodeResponseHeader(new Reader(frame), 0).correlationId;
    const pending = this.#inFlight.get(correlationId);
    if (pending === undefined) {
      // Azure Event Hubs responds to Produce even with acks=0.
      if (this.#hasSentWithoutAcks) return;
      throw new RangeError(`a response to request ${correlationId}, which is not in flight`);
    }
    decodeResponseHeader(reader, pending.headerVersion);
    this.#inFlight.delete(correlationId);
    pending.timer.cancel();
    this.#hasResponded ||= pending.name !== apis.ApiVersions.name;

    try {
      pending.onResponse(reader);
    } catch (error) {
      pending.fail(toError(error));
    }
    if (pending.sent !== undefined) this.#options.watch?.answered(pending.sent, frame.length);
  }

  #recordThrottle(response: unknown): void {
    if (typeof response !== "object" || response === null || !("throttleTimeMs" in response))
      return;
    const untilMs = this.#options.runtime.clock.monotonicMs() + Number(response.throttleTimeMs);
    this.#throttledUntilMs = Math.max(this.#throttledUntilMs, untilMs);
  }

  /**
   * Closes the connection. If the broker is throttling, the timeout counts from the end of the
   * throttle instead.
   */
  #onTimeout(correlationId: number, timeoutMs: number): void {
    const pending = this.#inFlight.get(correlationId);
    if (pending === undefined) return;
    const { clock } = this.#options.runtime;
    const remainingMs = this.#throttledUntilMs + timeoutMs - clock.monotonicMs();
    if (remainingMs > 0) {
      pending.timer = scheduleExpiry(clock, remainingMs, () =>
        this.#onTimeout(correlationId, timeoutMs),
      );
      return;
    }

    const error = new TimeoutError(
      `${this.#name}: ${pending.name} timed out after ${timeoutMs} ms. Closing the connection.`,
      { broker: this.#name },
    );
    const { sent: request } = pending;
    this.#fail(request === undefined ? error : Object.assign(error, { request }));
    if (request !== undefined) this.#options.watch?.timedOut(request);
    this.#options.onRequestTimeout?.(this.address);
  }

  #fail(error: Error): void {
    if (this.#error !== undefined) return;
    this.#error = error;
    this.#connection?.destroy();
    this.#abortLogin?.(error);
    for (const pending of this.#inFlight.values()) {
      pending.timer.cancel();
      pending.fail(error);
    }
    this.#inFlight.clear();
  }
}
