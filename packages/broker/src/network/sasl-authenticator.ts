/**
 * The authentication state machine of a connection (Kafka's SaslServerAuthenticator).
 *
 *   new ── ApiVersions ──► greeted ── SaslHandshake ──► exchanging ── SaslAuthenticate ──► in
 *    │└──────────────── SaslHandshake ───────────────────►│  ▲                             │
 *    └── TLS handshake, on a listener without SASL ──► in  │  └── SaslHandshake (KIP-368) ──┘
 *                                                          └──► over
 *
 * Invariants:
 *   only the state `in` admits requests other than those on the arrows
 *   `access` is `noAccess` until the first authentication, and the principal never changes after it
 */
import { apiByKey, apis, type ApiError, type ErrorName } from "@naru/protocol";
import { messageOf, TextDecoder, type Clock, type Connection, type Timer } from "@naru/runtime";
import { noAccess } from "../security/access.ts";
import type { ClientAddress } from "../security/added-loopback.ts";
import { ANONYMOUS, type Guard } from "../security/guard.ts";
import {
  utf8,
  type Identity,
  type SaslExchange,
  type SaslFailure,
} from "../security/sasl/sasl-exchange.ts";
import { frameSizeError, SHORTEST_FRAME_BYTES } from "./frame-size-check.ts";
import type { ListenerSecurity, AuthenticationReport } from "./listener-security.ts";
import type { RequestHeaderPrefix } from "./request-header.ts";

/** The operations that the authenticator needs from its connection. */
export interface AuthenticatorOwner extends ClientAddress {
  readonly listenerName: string;
  readonly guard: Guard;
  /** Closes the connection after the pending response is sent. */
  endAfterResponse(): void;
  destroy(): void;
  onAuthenticated(): void;
}

/** The response to one SASL message. */
export interface SaslReply extends ApiError {
  readonly bytes: Uint8Array;
  /** The session lifetime, or 0 if the session does not expire. */
  readonly sessionMs: number;
}

const HANDSHAKE = apis.SaslHandshake.key;
const AUTHENTICATE = apis.SaslAuthenticate.key;
/** Kafka's minimum interval between two re-authentications. */
const REAUTHENTICATION_INTERVAL_MS = 1_000;

export class SaslAuthenticator {
  principal = ANONYMOUS;
  access = noAccess;
  /** After SaslHandshake v0, SASL messages arrive as frames without a request header. */
  expectsRawToken = false;
  readonly #owner: AuthenticatorOwner;
  readonly #security: ListenerSecurity;
  readonly #clock: Clock;
  #state: "new" | "greeted" | "exchanging" | "in" | "over" = "new";
  #mechanism: string | undefined;
  #exchange: SaslExchange | undefined;
  #identity: Identity | undefined;
  #deadline: Timer | undefined;
  #sessionEndsMs = Number.POSITIVE_INFINITY;
  #reauthenticatedMs = Number.NEGATIVE_INFINITY;
  #hasReportedFailure = false;

  constructor(owner: AuthenticatorOwner, security: ListenerSecurity, clock: Clock) {
    this.#owner = owner;
    this.#security = security;
    this.#clock = clock;
  }

  get isAuthenticated(): boolean {
    return this.#state === "in";
  }

  /** Whether the credential that authenticated this connection was deleted. */
  get isRevoked(): boolean {
    return this.#identity?.isRevoked?.() === true;
  }

  /** Starts the authentication timeout. Resolves when the TLS handshake, if any, has ended. */
  async begin(connection: Connection): Promise<void> {
    const { tls, mechanisms } = this.#security;
    this.#armDeadline();
    if (tls === undefined) return;
    try {
      const certificate = await connection.acceptTls(tls.server);
      if (mechanisms !== undefined) return;
      this.#mechanism = "SSL";
      this.#completeAuthentication({
        user: certificate === undefined ? "ANONYMOUS" : tls.userOf(certificate),
      });
    } catch (error) {
      // A health check that connects and disconnects is not an authentication failure.
      const isDisconnected = (error as { code?: unknown }).code === "ECONNRESET";
      if (!isDisconnected)
        this.#reportFailure({ message: "SSL handshake failed", reason: messageOf(error) });
      this.#owner.destroy();
    }
  }

  /** Called when the connection has closed. */
  close(): void {
    this.#state = "over";
    this.#deadline?.cancel();
  }

  /** Returns the reason to reject a frame of this size before authentication, if there is one. */
  checkFrameSize(size: number): string | undefined {
    if (this.expectsRawToken && size >= 0 && size < SHORTEST_FRAME_BYTES) return undefined;
    return frameSizeError(size, this.#security.saslFrameMaxBytes, "sasl.server.max.receive.size");
  }

  /** Returns whether a request is allowed in the current state. If not, closes the connection. */
  admitOrClose({ apiKey, apiVersion }: RequestHeaderPrefix, nowMs: number): boolean {
    if (this.#state === "in" && (nowMs < this.#sessionEndsMs || apiKey === HANDSHAKE)) return true;
    if (this.#isExpectedRequest(apiKey)) {
      // After an unsupported ApiVersions version, the client retries, so the state must not change.
      const isSupportedApiVersions =
        apiKey === apis.ApiVersions.key && apiVersion <= apis.ApiVersions.maxStableVersion;
      if (isSupportedApiVersions) this.#state = "greeted";
      return true;
    }
    this.#reportFailure(this.isAuthenticated ? sessionExpired : unexpectedRequest(apiKey));
    this.#owner.destroy();
    return false;
  }

  /** Handles SaslHandshake: selects the mechanism, or begins a re-authentication. */
  handshake(name: string, apiVersion: number): { error: ErrorName; mechanisms: string[] } {
    const offered = this.#security.mechanisms;
    if (offered === undefined || (this.isAuthenticated && !this.#beginReauthentication())) {
      return { error: "ILLEGAL_SASL_STATE", mechanisms: [] };
    }
    const mechanisms = [...offered.keys()];
    this.#exchange = (this.#mechanism ?? name) === name ? offered.get(name)?.exchange : undefined;
    if (this.#exchange === undefined) {
      const reason = `expected ${this.#mechanism ?? mechanisms.join(", ")}`;
      this.#reportFailure({ message: `Unsupported SASL mechanism ${name}`, reason });
      this.#state = "over";
      this.#owner.endAfterResponse();
      return { error: "UNSUPPORTED_SASL_MECHANISM", mechanisms };
    }
    this.#state = "exchanging";
    this.#mechanism = name;
    this.expectsRawToken = apiVersion === 0;
    return { error: "NONE", mechanisms };
  }

  /** Handles SaslAuthenticate. Returns undefined if no exchange is in progress. */
  async authenticate(message: Uint8Array): Promise<SaslReply | undefined> {
    const exchange = this.#exchange;
    if (exchange === undefined) return undefined;

    this.#exchange = undefined;
    const step = await exchange(new TextDecoder().decode(message));
    if (step.kind === "failure") return this.#fail(step);
    if (step.kind === "challenge") {
      this.#exchange = step.next;
      return replyOf(step.reply);
    }

    const { user, expiresAtMs = Number.POSITIVE_INFINITY } = step.identity;
    const previousUser = this.#identity?.user ?? user;
    if (previousUser !== user) {
      const message = `Cannot change principals during re-authentication from User.${previousUser}: User.${user}`;
      return this.#fail({ kind: "failure", message, reason: "another user", user });
    }

    const { sessionMaxMs } = this.#security.mechanisms!.get(this.#mechanism!)!;
    const sessionMs = Math.max(1, Math.min(sessionMaxMs, expiresAtMs - this.#clock.nowMs()));
    this.#sessionEndsMs = this.#clock.monotonicMs() + sessionMs;

    this.#completeAuthentication(step.identity);
    return { ...replyOf(step.reply), sessionMs: Number.isSafeInteger(sessionMs) ? sessionMs : 0 };
  }

  #isExpectedRequest(apiKey: number): boolean {
    if (this.#state === "exchanging") return apiKey === AUTHENTICATE;
    if (this.#state === "greeted") return apiKey === HANDSHAKE;
    return this.#state === "new" && (apiKey === HANDSHAKE || apiKey === apis.ApiVersions.key);
  }

  #beginReauthentication(): boolean {
    const nowMs = this.#clock.monotonicMs();
    const isTooSoon = nowMs - this.#reauthenticatedMs < REAUTHENTICATION_INTERVAL_MS;
    if (isTooSoon || this.#sessionEndsMs === Number.POSITIVE_INFINITY) return false;
    this.#reauthenticatedMs = nowMs;
    this.#armDeadline();
    return true;
  }

  #completeAuthentication(identity: Identity): void {
    if (this.#state === "over") return;
    const { guard, clientHost, listenerName } = this.#owner;
    this.#state = "in";
    this.#deadline?.cancel();
    this.#identity = identity;
    this.expectsRawToken = false;
    this.principal = `User:${identity.user}`;
    this.access = guard.accessOf(this.principal, this.#owner);
    this.#owner.onAuthenticated();
    this.#security.report({
      clientHost,
      listenerName,
      mechanism: this.#mechanism,
      user: identity.user,
    });
  }

  async #fail(failure: SaslFailure): Promise<SaslReply> {
    const phase = this.#identity === undefined ? "authentication" : "re-authentication";
    const message =
      failure.message ??
      `Authentication failed during ${phase} due to invalid credentials ` +
        `with SASL mechanism ${this.#mechanism}`;
    this.#reportFailure({ message, reason: failure.reason }, failure.user);
    this.#state = "over";
    await this.#clock.after(this.#security.failureDelayMs);
    this.#owner.endAfterResponse();
    return { ...replyOf(""), error: "SASL_AUTHENTICATION_FAILED", message };
  }

  #armDeadline(): void {
    const { loginTimeoutMs } = this.#security;
    this.#deadline = this.#clock.schedule(loginTimeoutMs, () => {
      const reason = `no login within ${loginTimeoutMs} ms (naru.login.timeout.ms)`;
      this.#reportFailure({ message: "Authentication timed out", reason });
      this.#owner.destroy();
    });
  }

  #reportFailure(failure: AuthenticationFailure, user = this.#identity?.user): void {
    if (this.#hasReportedFailure) return;
    this.#hasReportedFailure = true;
    const { clientHost, listenerName } = this.#owner;
    this.#security.report({ clientHost, listenerName, mechanism: this.#mechanism, user, failure });
  }
}

type AuthenticationFailure = NonNullable<AuthenticationReport["failure"]>;

const sessionExpired: AuthenticationFailure = {
  message: "Session expired",
  reason: "the client has not logged in again in time (connections.max.reauth.ms, or its token)",
};

function unexpectedRequest(apiKey: number): AuthenticationFailure {
  const name =
    apiByKey(apiKey)
      ?.name.replaceAll(/\B[A-Z]/g, "_$&")
      .toUpperCase() ?? apiKey;
  return {
    message: `Unexpected Kafka request of type ${name} during SASL handshake.`,
    reason: "the client has not logged in; see its security.protocol",
  };
}

function replyOf(text: string): SaslReply {
  return { error: "NONE", message: "", bytes: utf8(text), sessionMs: 0 };
}
