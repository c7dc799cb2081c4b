import { createHmac, randomBytes } from "node:crypto";
import { Kafka } from "@naru/client";
import type { Sight } from "@naru/monitor";
import { bearerOf, isSameSecret } from "@naru/monitor/server/parts";
import { HOUR_MS } from "@naru/monitor/words";
import type { Timer } from "@naru/runtime";
import type { Context } from "hono";
import type { Session } from "./api.ts";
import { Caller } from "./caller.ts";
import { httpError } from "./input.ts";
import type { LoginOptions } from "./login-options.ts";

const SESSION_MS = 12 * HOUR_MS;
/** Maximum number of sessions. The oldest is closed first. */
const SESSIONS_MAX = 200;
const CONCURRENT_LOGINS_MAX = 8;

interface OpenSession {
  readonly caller: Caller;
  readonly expiry: Timer;
  readonly end: AbortController;
}

/**
 * Authenticates requests. A session is a bearer token rather than a cookie, because a browser sends
 * the cookies of `localhost` to every port, and so to every other local server.
 */
export class Sessions {
  readonly kind: Session["login"];
  readonly #defaultCaller: Caller;
  readonly #options: LoginOptions;
  readonly #sessions = new Map<string, OpenSession>();
  readonly #basicKey = randomBytes(32);
  #loginCount = 0;

  constructor(kafka: Kafka, options: LoginOptions) {
    this.#defaultCaller = new Caller(kafka, null);
    this.#options = options;
    this.kind =
      options.logIn === undefined ? (options.token === undefined ? "none" : "token") : "user";
  }

  /** Returns the caller of a request without contacting Kafka, or undefined without a session. */
  callerOf(c: Context): Caller | undefined {
    return this.kind === "none" || this.#isToken(bearerOf(c))
      ? this.#defaultCaller
      : this.#sessions.get(this.#idOf(c))?.caller;
  }

  /** Returns a signal that aborts when the request's session ends, if it has a session. */
  endSignalOf(c: Context): AbortSignal | undefined {
    return this.#sessions.get(this.#idOf(c))?.end.signal;
  }

  /**
   * Returns the caller and the resources it may see. Scrapers may use HTTP basic authentication.
   */
  async authenticate(
    c: Context,
  ): Promise<{ caller: Caller; sight: Sight | undefined } | undefined> {
    const basic = basicCredentialsOf(c);
    if (basic !== undefined && this.callerOf(c) === undefined)
      await this.logIn(basic, this.#idOf(c));
    const caller = this.callerOf(c);
    try {
      return caller && { caller, sight: await caller.visibleResources() };
    } catch (error) {
      if (!isAuthenticationFailure(error)) throw error;
      // The user was deleted, or the password was changed.
      await this.logOut(c);
      return undefined;
    }
  }

  /** Starts a session and returns its id, or undefined if the credentials are wrong. */
  async logIn(
    login: { user: string; password: string },
    id = randomBytes(32).toString("base64url"),
  ): Promise<string | undefined> {
    const byToken = this.#isToken(login.password) ? this.#defaultCaller : undefined;
    const caller = this.kind === "user" ? await this.#authenticateUser(login) : byToken;
    if (caller === undefined) return undefined;
    void this.#endSession(id);
    this.#sessions.set(id, {
      caller,
      end: new AbortController(),
      expiry: caller.kafka.runtime.clock.schedule(SESSION_MS, () => void this.#endSession(id)),
    });
    if (this.#sessions.size > SESSIONS_MAX)
      await this.#endSession(this.#sessions.keys().next().value!);
    return id;
  }

  logOut(c: Context): Promise<void> {
    return this.#endSession(this.#idOf(c));
  }

  async close(): Promise<void> {
    await Promise.all(Array.from(this.#sessions.keys(), (id) => this.#endSession(id)));
  }

  async #authenticateUser({
    user,
    password,
  }: {
    user: string;
    password: string;
  }): Promise<Caller | undefined> {
    if (user === "" || password === "") return undefined;
    if (this.#loginCount >= CONCURRENT_LOGINS_MAX)
      throw httpError(429, "Too many logins are in progress. Try again in a moment.");

    const { runtime, logger } = this.#defaultCaller.kafka;
    const caller = new Caller(
      new Kafka({
        runtime,
        logger,
        clientId: "naru-console",
        ...this.#options.logIn!(user, password),
      }),
      user,
    );

    this.#loginCount += 1;
    try {
      await caller.visibleResources();
      return caller;
    } catch (error) {
      await caller.kafka.close();
      if (isAuthenticationFailure(error)) return undefined;
      throw error;
    } finally {
      this.#loginCount -= 1;
    }
  }

  async #endSession(id: string): Promise<void> {
    const session = this.#sessions.get(id);
    this.#sessions.delete(id);
    session?.expiry.cancel();
    session?.end.abort();
    if (session?.caller !== this.#defaultCaller) await session?.caller.kafka.close();
  }

  #idOf(c: Context): string {
    return (
      bearerOf(c) ||
      createHmac("sha256", this.#basicKey)
        .update(c.req.header("authorization") ?? "")
        .digest("hex")
    );
  }

  #isToken(token: string): boolean {
    return this.#options.token !== undefined && isSameSecret(token, this.#options.token);
  }
}

function basicCredentialsOf({ req }: Context): { user: string; password: string } | undefined {
  const encoded = /^Basic +(.+)$/i.exec(req.header("authorization") ?? "")?.[1] ?? "";
  const [, user, password = ""] =
    /^([^:]*):(.*)$/s.exec(Buffer.from(encoded, "base64").toString()) ?? [];
  return user === undefined ? undefined : { user, password };
}

function isAuthenticationFailure(error: unknown): boolean {
  return (error as { code?: string }).code === "SASL_AUTHENTICATION_FAILED";
}
