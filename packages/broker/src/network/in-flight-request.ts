import type { Access } from "../security/access.ts";
import type { ClientAddress } from "../security/added-loopback.ts";
import type { Guard } from "../security/guard.ts";
import type { ClientSoftware, RequestContext } from "./api.ts";
import type { SaslAuthenticator } from "./sasl-authenticator.ts";

/** The part of a connection that its requests can access. */
export interface RequestOrigin extends ClientAddress {
  readonly listenerName: string;
  readonly connectionId: string;
  readonly principal: string;
  readonly access: Access;
  readonly guard: Guard;
  readonly authenticator?: SaslAuthenticator | undefined;
  readonly clientSoftware: ClientSoftware;
  closeConnection(reason: string): void;
  /** A forwarded request has no connection of its own. */
  onDisconnected?(callback: () => void): void;
}

export interface RequestHead {
  readonly apiName: string;
  readonly apiVersion: number;
  readonly sizeBytes: number;
  readonly correlationId: number;
  readonly clientId: string | null;
  readonly receivedMs: number;
  /** Whether later pipelined requests may start before this one has a response. */
  readonly pipelined: boolean;
}

/** A request, from its decoding until its response has been sent. */
export class InFlightRequest implements RequestContext {
  readonly apiName: string;
  readonly apiVersion: number;
  readonly sizeBytes: number;
  readonly correlationId: number;
  readonly clientId: string | null;
  readonly receivedMs: number;
  pipelined: boolean;
  throttleMs = 0;
  readonly #origin: RequestOrigin;
  #sentCallbacks: (() => void)[] | undefined;
  #closedCallbacks: (() => void)[] | undefined;
  #isAbandoned = false;
  /** Whether the request is in the response queue because it did not complete synchronously. */
  isQueued = false;
  /** Writes the response. Set while a ready response waits for earlier ones. */
  write: (() => void) | undefined;

  constructor(origin: RequestOrigin, head: RequestHead) {
    this.#origin = origin;
    this.apiName = head.apiName;
    this.apiVersion = head.apiVersion;
    this.sizeBytes = head.sizeBytes;
    this.correlationId = head.correlationId;
    this.clientId = head.clientId;
    this.receivedMs = head.receivedMs;
    this.pipelined = head.pipelined;
  }

  get clientHost(): string {
    return this.#origin.clientHost;
  }

  get isOnAddedLoopback(): boolean | undefined {
    return this.#origin.isOnAddedLoopback;
  }

  get listenerName(): string {
    return this.#origin.listenerName;
  }

  get connectionId(): string {
    return this.#origin.connectionId;
  }

  get principal(): string {
    return this.#origin.principal;
  }

  get access(): Access {
    return this.#origin.access;
  }

  get guard(): Guard {
    return this.#origin.guard;
  }

  get authenticator(): SaslAuthenticator | undefined {
    return this.#origin.authenticator;
  }

  get clientSoftware(): ClientSoftware {
    return this.#origin.clientSoftware;
  }

  onSent(callback: () => void): void {
    if (this.#isAbandoned) callback();
    else (this.#sentCallbacks ??= []).push(callback);
  }

  onClosed(callback: () => void): void {
    if (this.#isAbandoned) callback();
    else (this.#closedCallbacks ??= []).push(callback);
  }

  onDisconnected(callback: () => void): void {
    this.#origin.onDisconnected?.(callback);
  }

  holdLaterRequests(): void {
    this.pipelined = false;
  }

  closeConnection(reason: string): void {
    this.#origin.closeConnection(reason);
  }

  /** Removes and returns the `onSent` callbacks. */
  takeSentCallbacks(): readonly (() => void)[] {
    const callbacks = this.#sentCallbacks ?? NO_CALLBACKS;
    this.#sentCallbacks = undefined;
    return callbacks;
  }

  /** Runs the `onSent` and `onClosed` callbacks when the connection closes before the response. */
  abandon(): void {
    this.#isAbandoned = true;
    const callbacks = this.#closedCallbacks ?? NO_CALLBACKS;
    this.#closedCallbacks = undefined;
    for (const callback of callbacks) callback();
    for (const callback of this.takeSentCallbacks()) callback();
  }
}

const NO_CALLBACKS: readonly (() => void)[] = [];
