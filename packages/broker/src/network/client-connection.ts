import type { Writer } from "@naru/protocol";
import { isError } from "@naru/runtime";
import type { Clock, Connection, NetworkError, Receiver, Timer } from "@naru/runtime";

import { noAccess, type Access } from "../security/access.ts";
import { ANONYMOUS, type Guard } from "../security/guard.ts";
import type { ClientSoftware } from "./api.ts";
import type { Admission } from "./connection-rates.ts";
import { frameSizeError } from "./frame-size-check.ts";
import type { ListenerSecurity } from "./listener-security.ts";
import type { UnauthenticatedMemory } from "./unauthenticated-memory.ts";
import { SaslAuthenticator, type AuthenticatorOwner } from "./sasl-authenticator.ts";
import { ResponseQueue } from "./response-queue.ts";
import type { ResponseWriter } from "./response-writer.ts";
import { FrameAssembler, type FrameSink } from "./frame-assembler.ts";
import type { NetworkLimits } from "./network-limits.ts";
import { Outbox } from "./outbox.ts";
import { ReadTimeouts } from "./read-timeouts.ts";
import type { Requester, RequestDispatch } from "./request-dispatch.ts";
import { READ_BYTES, type MemoryOwner, type RequestMemory } from "./request-memory.ts";
import { InFlightRequest, type RequestHead } from "./in-flight-request.ts";
import {
  REQUEST_OVERHEAD_BYTES,
  type EventLoopBudget,
  type BudgetWaiter,
} from "./event-loop-budget.ts";

/** Deferred frames must be copied. Above this many buffered bytes, frames are not deferred. */
const WAITING_BYTES_MAX = 8_388_608;

const rawTokenHead: RequestHead = {
  apiName: "SaslAuthenticate",
  apiVersion: 0,
  correlationId: 0,
  clientId: null,
  sizeBytes: 0,
  receivedMs: 0,
  pipelined: false,
};

export interface ConnectionInfo {
  readonly isOnAddedLoopback: boolean;
  readonly listenerName: string;
  readonly connectionId: string;
  /** Undefined on a PLAINTEXT listener. */
  readonly security: ListenerSecurity | undefined;
}

/** The objects that all connections of a server share. */
export interface ServerContext {
  readonly clock: Clock;
  readonly dispatch: RequestDispatch;
  readonly guard: Guard;
  readonly memory: RequestMemory;
  readonly unauthenticatedMemory: UnauthenticatedMemory;
  readonly writer: ResponseWriter;
  readonly budget: EventLoopBudget;
  limits: NetworkLimits;
  /** Logs a warning, such as why a connection was closed. */
  warn(message: string): void;
  /** Schedules a timeout check no later than this monotonic time. */
  scheduleTimeoutCheck(atMs: number): void;
  onConnectionClosed(connection: ClientConnection): void;
}

/**
 * A client connection. Reads frames, writes responses in request order, and enforces the
 * per-connection limits.
 *
 *   open ──> closing (accepts no new requests, sends queued responses) ──> closed
 *     └──────────────────────────────────────────────────────────────────────^
 *
 * Reading pauses:
 * - while a frame is waiting for an earlier request or for a throttle to end
 * - while the peer is not reading its responses (backpressure)
 * - while request memory is exhausted
 * - while the connection is yielding to the event loop
 *
 * Once the connection is closing, received bytes are discarded.
 */
export class ClientConnection
  implements Receiver, FrameSink, Requester, MemoryOwner, AuthenticatorOwner, BudgetWaiter
{
  readonly clientHost: string;
  readonly isOnAddedLoopback: boolean;
  readonly listenerName: string;
  readonly connectionId: string;
  readonly guard: Guard;
  readonly authenticator: SaslAuthenticator | undefined;
  readonly clientSoftware: ClientSoftware = { name: "unknown", version: "unknown" };
  readonly #shared: ServerContext;
  readonly #connection: Connection;
  readonly #frames: FrameAssembler;
  readonly #responses = new ResponseQueue();
  readonly #outbox: Outbox;
  readonly #timeouts: ReadTimeouts;
  readonly #anonymousAccess: Access;
  /** Set while the connection is muted by the connection rate limit or by a quota. */
  #mute: { readonly timer: Timer; readonly untilMs: number } | undefined;
  /** Size of the last frame, which the authenticator retains while verifying it. */
  #frameBytes = 0;
  /** Set once a read has filled the default buffer. Later reads use the large buffer. */
  #usesLargeBuffer = false;
  /** Set while the connection is yielding to the event loop, until `onBudgetRenewed` is called. */
  #isYielding = false;
  #state: "open" | "closing" | "closed" = "open";
  #onDisconnected: (() => void)[] | undefined;
  #isPaused = false;
  /** Whether the connection is closing because of a server shutdown, not a client error. */
  #isGraceful = false;
  #closeDeadlineMs = Number.POSITIVE_INFINITY;

  constructor(shared: ServerContext, connection: Connection, info: ConnectionInfo) {
    this.#shared = shared;
    this.#connection = connection;
    this.clientHost = connection.remoteHost;
    this.isOnAddedLoopback = info.isOnAddedLoopback;
    this.listenerName = info.listenerName;
    this.connectionId = info.connectionId;

    this.#frames = new FrameAssembler(shared.memory, this);
    this.#outbox = new Outbox(connection, shared.writer);
    this.#timeouts = new ReadTimeouts(shared.clock.monotonicMs());

    this.guard = shared.guard;
    this.authenticator = info.security && new SaslAuthenticator(this, info.security, shared.clock);
    this.#anonymousAccess =
      this.authenticator === undefined ? this.guard.accessOf(ANONYMOUS, this) : noAccess;
  }

  get principal(): string {
    return this.authenticator?.principal ?? ANONYMOUS;
  }

  get access(): Access {
    return this.authenticator?.access ?? this.#anonymousAccess;
  }

  // Receiver implementation.

  receiveInto(): Uint8Array | undefined {
    const rest = this.#frames.receiveInto();
    return rest === undefined && this.#usesLargeBuffer ? this.#shared.memory.largeReadBuffer : rest;
  }

  received(bytes: Uint8Array): void {
    if (this.#state !== "open") return;

    this.#usesLargeBuffer ||= bytes.length >= READ_BYTES && this.access !== noAccess;
    this.#frames.onData(bytes);
    this.#shared.budget.spend(bytes.length);
    this.#updateReadState();
  }

  drained(): void {
    if (this.#state === "closed") return;

    this.#outbox.onDrain();
    this.#timeouts.recordActivity(this.#shared.clock.monotonicMs());
    this.#processWaitingFrames();
  }

  closed(_error: NetworkError | undefined): void {
    this.#onClosed();
  }

  onMemoryFreed(): void {
    this.#updateReadState();
  }

  onBudgetRenewed(): void {
    this.#isYielding = false;
    this.#processWaitingFrames();
  }

  // FrameSink implementation.

  checkFrameSize(size: number): string | undefined {
    if (this.authenticator?.access === noAccess) return this.authenticator.checkFrameSize(size);
    return frameSizeError(size, this.#shared.limits.requestMaxBytes);
  }

  isClosing(): boolean {
    return this.#state !== "open";
  }

  mayBegin(apiKey: number): boolean {
    if (this.#isBacklogged() || this.#mute !== undefined) return false;

    const { budget, memory } = this.#shared;
    if (budget.isSpent && memory.heldBytes < WAITING_BYTES_MAX) return false;

    if (this.#responses.count === 0) return true;
    return this.#responses.mayBegin(this.#shared.dispatch.isPipelined(apiKey));
  }

  onFrame(bytes: Uint8Array): void {
    this.#frameBytes = bytes.length;
    this.#shared.budget.spend(REQUEST_OVERHEAD_BYTES + bytes.length);

    try {
      if (this.authenticator?.expectsRawToken === true)
        this.#handleRawToken(this.authenticator, bytes);
      else this.#shared.dispatch.handleFrame(bytes, this);
    } catch (error) {
      this.#onInternalError(error);
    }
  }

  reject(reason: string): void {
    this.#shared.warn(`${this.connectionId}: the client ${reason}. The connection is closed.`);
    this.destroy();
  }

  // Requester implementation.

  begin(request: InFlightRequest): void {
    request.isQueued = true;
    this.#responses.add(request);
  }

  respond(request: InFlightRequest, write: ((writer: Writer) => void) | undefined): void {
    if (this.#state === "closed") {
      request.abandon();
      return;
    }

    if (!request.isQueued) {
      // The request completed synchronously. If others are in flight, it queues behind them.
      if (this.#responses.count === 0) return this.#write(request, write);
      this.begin(request);
    }

    const wasWritten = this.#responses.markReady(request, () => this.#write(request, write));
    if (wasWritten) this.#processWaitingFrames();
  }

  throttle(delayMs: number): void {
    if (delayMs > 0) this.#muteFor(delayMs, () => this.#processWaitingFrames());
  }

  closeConnection(reason: string): void {
    if (this.#state !== "open") return;
    this.#shared.warn(`${this.connectionId}: ${reason}. The connection is closed.`);
    this.endAfterResponse();
  }

  onDisconnected(callback: () => void): void {
    if (this.#state === "closed") callback();
    else (this.#onDisconnected ??= []).push(callback);
  }

  endAfterResponse(): void {
    if (this.#state !== "open") return;
    this.#startClosing();
    // Close after this event-loop iteration's responses are flushed, so that none is lost.
    const { clock } = this.#shared;
    clock.atEndOfTurn(() => clock.atEndOfTurn(() => this.#connection.end()));
  }

  // Methods called by the socket server.

  /** Starts reading an accepted, paused connection, after the TLS handshake if there is one. */
  start({ delayMs, refusal }: Admission): void {
    const begin = async (): Promise<void> => {
      if (this.#state !== "open") return;
      if (refusal !== undefined) return this.reject(refusal);

      if (this.authenticator !== undefined) this.#countUnauthenticatedMemory();
      await this.authenticator?.begin(this.#connection);
      if (this.#state === "open") this.#connection.resume();
    };

    if (delayMs === 0) void begin();
    else this.#muteFor(delayMs, () => void begin());
  }

  /** Stops accepting requests, and closes the connection once those in flight have completed. */
  closeGracefully(): void {
    if (this.#state !== "open") return;
    if (this.access === noAccess) return this.destroy();

    this.#isGraceful = true;
    this.#startClosing();
    this.#closeIfDrained();
  }

  /** Closes the connection immediately. */
  destroy(): void {
    if (this.#state === "closed") return;
    this.#connection.destroy();
    this.#onClosed();
  }

  /** Time of the last activity, or Infinity while a request or response is in progress. */
  get idleSinceMs(): number {
    const isIdle =
      this.#state === "open" &&
      this.#responses.count === 0 &&
      this.#outbox.unsentBytes === 0 &&
      this.#frames.bufferedBytes === 0;
    return isIdle ? this.#timeouts.lastActiveMs : Number.POSITIVE_INFINITY;
  }

  /** Closes the connection if a timeout has expired. Returns the time of the next check. */
  checkTimeouts(nowMs: number): number {
    const { limits } = this.#shared;
    if (this.#state === "closing") {
      // Stop waiting for the peer to read its responses and close its side.
      if (nowMs >= this.#closeDeadlineMs && !this.#isGraceful) this.destroy();
      return this.#closeDeadlineMs > nowMs ? this.#closeDeadlineMs : Number.POSITIVE_INFINITY;
    }

    const expired = this.#timeouts.check(nowMs, limits);
    if (expired === "frame") {
      const received = this.#frames.bufferedBytes;
      this.reject(
        `sent ${received} bytes of a frame, then less than 64 KiB within ` +
          `${limits.frameTimeoutMs} ms (naru.frame.timeout.ms)`,
      );
    } else if (expired === "idle" && this.#responses.count === 0) {
      // As in Kafka, closing an idle connection is not logged.
      this.destroy();
    } else if (expired === "idle") {
      this.#timeouts.recordActivity(nowMs);
    }

    return this.#timeouts.nextDeadlineMs(limits);
  }

  /**
   * Pauses or resumes reading, and updates the frame timeout and memory accounting. Called after
   * each read, and whenever a limit is lifted.
   */
  #updateReadState(): void {
    if (this.#state !== "open") return;

    const nowMs = this.#shared.clock.monotonicMs();
    const isReading = this.#updateReading();
    this.#timeouts.recordFrameProgress(isReading ? this.#frames.bufferedBytes : 0, nowMs);

    if (this.#frames.bufferedBytes === 0) this.#shared.memory.removeOwner(this);
    else this.#shared.scheduleTimeoutCheck(this.#timeouts.nextDeadlineMs(this.#shared.limits));
    if (this.access === noAccess) this.#countUnauthenticatedMemory();
  }

  #countUnauthenticatedMemory(): void {
    const verifyingBytes = this.#responses.count > 0 ? this.#frameBytes : 0;
    const bytes = this.#frames.heldBytes + verifyingBytes + this.#outbox.unsentBytes;
    this.#shared.unauthenticatedMemory.recordUsage(this, bytes);
  }

  onAuthenticated(): void {
    this.#shared.unauthenticatedMemory.release(this);
  }

  #muteFor(delayMs: number, onUnmuted: () => void): void {
    const { clock } = this.#shared;
    const untilMs = clock.monotonicMs() + delayMs;
    if (this.#state !== "open" || untilMs <= (this.#mute?.untilMs ?? 0)) return;

    this.#mute?.timer.cancel();
    const timer = clock.schedule(delayMs, () => {
      this.#mute = undefined;
      onUnmuted();
    });
    this.#mute = { timer, untilMs };
  }

  /** Handles a raw SASL token (SaslHandshake v0). On failure, closes without a response. */
  #handleRawToken(authenticator: SaslAuthenticator, message: Uint8Array): void {
    const request = new InFlightRequest(this, rawTokenHead);
    this.begin(request);

    authenticator.authenticate(message).then(
      (reply) =>
        this.respond(
          request,
          reply?.error === "NONE" ? (writer) => writer.raw(reply.bytes) : undefined,
        ),
      (error: unknown) => this.#onInternalError(error),
    );
  }

  /** Processes waiting frames after a response was sent or another limit was lifted. */
  #processWaitingFrames(): void {
    if (this.#state === "closing") this.#closeIfDrained();
    if (this.#state !== "open" || !this.#isPaused) return;
    this.#frames.deliverBuffered();
    this.#updateReadState();
  }

  #updateReading(): boolean {
    const { budget } = this.#shared;
    if (budget.isSpent && this.#frames.bufferedBytes > 0 && !this.#isYielding) {
      this.#isYielding = true;
      budget.wait(this);
    }

    const mayRead =
      !this.#isYielding &&
      !this.#frames.hasWaitingFrame &&
      !this.#isBacklogged() &&
      (this.#frames.bufferedBytes === 0 || this.#shared.memory.mayReceive(this));
    if (mayRead === this.#isPaused) {
      this.#isPaused = !mayRead;
      if (mayRead) this.#connection.resume();
      else this.#connection.pause();
    }

    return mayRead;
  }

  #closeIfDrained(): void {
    if (!this.#isGraceful || this.#responses.count > 0 || this.#outbox.unsentBytes > 0) return;
    this.#connection.end();
  }

  /**
   * Discards all further input, but keeps reading to detect the peer's close. The frame buffer is
   * not released, because the socket may still read into it.
   */
  #startClosing(): void {
    this.#state = "closing";
    if (this.#isPaused) this.#connection.resume();
    this.#isPaused = false;

    const { clock, limits } = this.#shared;
    this.#closeDeadlineMs = clock.monotonicMs() + limits.frameTimeoutMs;
    this.#shared.scheduleTimeoutCheck(this.#closeDeadlineMs);
  }

  #onClosed(): void {
    if (this.#state === "closed") return;
    this.#state = "closed";

    this.#mute?.timer.cancel();
    this.authenticator?.close();
    this.#shared.unauthenticatedMemory.release(this);
    this.#frames.release();
    this.#shared.memory.removeOwner(this);

    this.#responses.abandonAll();
    this.#outbox.close();

    for (const callback of this.#onDisconnected ?? []) callback();
    this.#shared.onConnectionClosed(this);
  }

  #isBacklogged(): boolean {
    return this.#outbox.unsentBytes > this.#shared.limits.responseBacklogBytes;
  }

  #write(request: InFlightRequest, write: ((writer: Writer) => void) | undefined): void {
    if (this.#state === "closed") {
      request.abandon();
      return;
    }

    if (write === undefined) {
      for (const callback of request.takeSentCallbacks()) callback();
      return;
    }

    try {
      this.#shared.budget.spend(this.#outbox.add(request, write));
    } catch (error) {
      this.#onInternalError(error);
      // The request is no longer in the queue, so its callbacks are called here.
      request.abandon();
    }
  }

  /** Handles an unexpected exception by closing only this connection. */
  #onInternalError(error: unknown): void {
    const stack = isError(error) ? error.stack : String(error);
    this.#shared.warn(`${this.connectionId}: a request failed inside the broker: ${stack}`);
    this.destroy();
  }
}
